(** The remaining proofs, and the check that no law depends on an axiom or an unfinished proof. *)
From Routing Require Import Pair Bystander Lookups Validity Reduction.

(** * Only the set of live routes matters *)

Lemma same_set_if {A} (test : bool) (a b c d : list A) : a == c -> b == d -> (if test then a else b) == (if test then c else d).
Proof. now destruct test. Qed.

Lemma same_live_routes s owner a b :
  EXPIRY_1 (now s) a == EXPIRY_1 (now s) b -> permitted (with_table s owner a) == permitted (with_table s owner b).
Proof.
  intro Live.
  assert (Search : forall x sender, now x = now s -> search_in x sender a == search_in x sender b).
  { intros x sender Now. unfold search_in. rewrite Now. exact (ranked_same_set _ (search_ranked _ _ _ _) _ _ Live). }
  assert (Incoming : forall x, now x = now s -> incoming (with_table x OfMsdb a) == incoming (with_table x OfMsdb b)).
  { intros x Now%(Search x None). destruct x. apply same_set_if; [easy |]. apply same_set_flat_map; [| easy]. now apply same_set_if. }
  pose (s' := s). destruct s as [? m ? ? [sender |]], owner; [| | easy | now apply Incoming]; (apply same_set_if; [easy |]).
  - apply same_set_flat_map; [now apply (Search s') | easy].
  - apply same_set_flat_map; [easy |]. intros [| r | | |]; try easy. unfold conclude, send, to_next_hop. simpl.
    specialize (Incoming (with_identifier s' (identifier_on_leaving s' r)) eq_refl).
    destruct (route_address r), (TRANSPORT_1 m); try easy; now apply same_set_if.
Qed.

Theorem expired_routes : expired_routes_change_nothing.
Proof.
  intros s owner table r expiry Lifetime Past%Nat.ltb_ge. apply same_live_routes.
  unfold EXPIRY_1, is_live. simpl. now rewrite Lifetime, Past.
Qed.

Theorem identical_routes : identical_routes_change_nothing.
Proof.
  intros s owner table r copy I Live (? & ? & ?) ?. apply same_live_routes.
  assert (E : row_route copy = row_route r) by (destruct (row_route copy), (row_route r); simpl in *; congruence).
  unfold EXPIRY_1. simpl. destruct (is_live (now s) copy); [| easy]. split; [| now right].
  intros [<- |]; trivial. rewrite E. now apply in_map, filter_In.
Qed.

Theorem route_order : route_order_does_not_matter.
Proof.
  intros s owner table shuffled P. apply same_live_routes. intro. unfold EXPIRY_1. rewrite !in_map_iff.
  setoid_rewrite filter_In. now setoid_rewrite P.
Qed.

(** * Only the relevant routes matter *)

Lemma live_routes_of_filter t test table :
  EXPIRY_1 t (filter (fun r => test (row_route r)) table) = filter test (EXPIRY_1 t table).
Proof.
  unfold EXPIRY_1. induction table as [| r table IH]; simpl; trivial.
  destruct (test (row_route r)) eqn:T; simpl; destruct (is_live t r); simpl; now rewrite ?T, IH.
Qed.

Theorem irrelevant_routes : irrelevant_routes_change_nothing.
Proof.
  intros s sender table. unfold search_in. rewrite live_routes_of_filter. unfold search. cbn [first_step].
  rewrite !(filter_weaker _ (is_relevant (message_target s))); trivial; intro r;
    unfold is_relevant, MATCH_1, MATCH_2, MATCH_3, MATCH_4, MATCH_5, NULL_1, gives_identifier;
    destruct (is_for dynamic_routing_service r), (is_for (to_service_name _) r), (same _ _);
    now destruct (remote_service_name r), (broker_instance r), (to_broker_instance _).
Qed.

(** * There is always an outcome *)

Lemma first_step_nonempty (steps : list ((route -> bool) * _)) (otherwise : list result) routes :
  Forall (fun step => forall l, l <> [] -> snd step l <> []) steps -> otherwise <> [] -> first_step steps otherwise routes <> [].
Proof. induction 1 as [| [test next] later Next]; simpl; trivial. destruct (filter test routes); trivial. intro. now apply Next. Qed.

Lemma choose_nonempty m sender dbs l : choose m sender dbs l <> [].
Proof.
  apply first_step_nonempty; [| easy]. apply Forall_map, Forall_forall. intros test _ found Found.
  apply flat_map_nonempty; trivial. intro r. unfold follow. destruct (is_local r); [now apply or_else_nonempty | easy].
Qed.

Lemma search_nonempty m pending sender dbs l : search m pending sender dbs l <> [].
Proof.
  apply first_step_nonempty.
  - unfold pick_identifier. repeat constructor; cbn [snd]; auto using choose_nonempty, @flat_map_nonempty; easy.
  - destruct (MATCH_6 m dbs); [apply choose_nonempty | easy].
Qed.

Lemma to_next_hop_cases (P : list outcome -> Prop) m sender go r :
  P [TRANSPORT_2 sender] -> (forall h mirror, P (go h mirror)) -> P (to_next_hop m sender go r).
Proof. unfold to_next_hop. now destruct (route_address r), (TRANSPORT_1 m). Qed.

Lemma incoming_nonempty s : incoming s <> [].
Proof.
  unfold incoming. destruct (ENABLED_3 s); [easy |]. apply flat_map_nonempty.
  - destruct (is_reply_to_this_instance s); [now apply or_else_nonempty | apply search_nonempty].
  - intros []; try easy. unfold conclude, forward. destruct (is_forwarding_enabled s); [now apply to_next_hop_cases | easy].
Qed.

Theorem always_an_outcome : there_is_always_an_outcome.
Proof.
  intro s. unfold permitted, outgoing. destruct (origin_database s) as [sender |]; [| apply incoming_nonempty].
  destruct (ENABLED_2 s sender); [easy |]. apply flat_map_nonempty; [apply search_nonempty |].
  intros []; try easy. unfold conclude, send. apply to_next_hop_cases; [easy |].
  intros h mirror. destruct (LOOP_1 s h); [apply incoming_nonempty | easy].
Qed.

(** * Forwarding and order *)

Theorem forwarding_off : nothing_is_forwarded_while_forwarding_is_off.
Proof.
  intros s h mirror Off. assert (Incoming : forall x, is_forwarding_enabled x = false -> ~ In (Forward h mirror) (incoming x)).
  { unfold incoming, forward. intros x ->. destruct (ENABLED_3 x); [now intros [] |].
    intros (result & _ & O)%in_flat_map. now destruct result, O. }
  unfold permitted, outgoing. destruct (origin_database s) as [sender |]; auto.
  destruct (ENABLED_2 s sender); [now intros [] |]. intros (result & _ & O)%in_flat_map. revert O.
  destruct result; try now intros []. unfold conclude, send. apply to_next_hop_cases; [now intros [] |].
  intros next ?. destruct (LOOP_1 s next); [now apply Incoming | now intros []].
Qed.

Theorem order : ORDER permitted.
Proof.
  intros q dbs table _ Databases Routes. rewrite (database_order q dbs Databases).
  pose proof (route_order (with_instance q dbs) (searched_first (with_instance q dbs)) _ _ (Permutation_map permanent Routes)).
  now destruct q as [? ? ? []].
Qed.

Theorem model_obeys_laws : obeys_laws permitted.
Proof.
  unfold obeys_laws.
  auto 13 using lifetimes, carried, arrival, disabled, user_databases, reply, dynamic, pair, unrelated, transport, bystander, order.
Qed.

Theorem all_laws_hold : all_laws.
Proof.
  unfold all_laws.
  auto 12 using expired_routes, identical_routes, route_order, irrelevant_routes, always_an_outcome, forwarding_off,
    example_is_valid, model_obeys_laws, validity_is_preserved, four_databases, reduction.
Qed.

Print Assumptions all_laws_hold.
