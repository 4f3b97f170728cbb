(** The model obeys LIFETIME and the laws about lookups. Most proofs are instances of [simulation]. *)
From Routing Require Export Simulation.

Theorem lifetimes : LIFETIME permitted.
Proof.
  intros s _. unfold permitted, outgoing, send, incoming, REPLY_2, search_in. cbn -[search EXPIRY_1 REPLY_1].
  now rewrite !permanent_is_live.
Qed.

Theorem reply : REPLY permitted.
Proof.
  intros [m p dbs ? table] forwarding _ E. simpl in E. subst. unfold is_reply_to_this_instance. simpl.
  destruct (to_broker_instance m) eqn:Id; [destruct (existsb _ dbs) eqn:Held |];
    rewrite !permitted_lookup; unfold is_reply; simpl; now rewrite Id, ?Held.
Qed.

(** * Locating in corresponding databases *)

Definition located q id :=
  let found := providers (message q) (instance q) in
  match to_broker_instance (message q), id with
  | Some id, _ | None, Some id => filter (has_identifier id) found
  | None, None => or_else (filter (is_sender (sender_of q)) found) found
  end.

Definition deciding q id := match to_broker_instance (message q) with Some given => Some given | None => id end.

Lemma locates_alike_by q q' back f id :
  to_broker_instance (message q') = to_broker_instance (message q) ->
  providers (message q') (instance q') == map f (providers (message q) (instance q)) ->
  (forall d, back (Deliver (database_name (f d))) = Deliver (database_name d)) ->
  (forall d, is_sender (sender_of q') (f d) = is_sender (sender_of q) d) ->
  (forall d i, deciding q id = Some i -> has_identifier i (f d) = has_identifier i d) ->
  locates_alike q q' back id.
Proof.
  intros Id Providers Back Sender Held.
  assert (Filter : forall test' test, (forall d, test' (f d) = test d) ->
    filter test' (providers (message q') (instance q')) == map f (filter test (providers (message q) (instance q)))).
  { intros test' test T. rewrite <- (filter_map f _ _ _ T). now apply same_set_filter. }
  assert (Located : located q' id == map f (located q id)).
  { unfold located, deciding, or_else in *. rewrite Id. destruct (to_broker_instance (message q)); [| destruct id]; auto.
    rewrite (same_set_is_empty _ _ (Filter _ _ Sender)), is_empty_map. destruct (is_empty _); auto. }
  assert (Outcomes : forall x, outcomes x (locate_in x id) = map (fun d => Deliver (database_name d)) (located x id)).
  { intro x. change (locate_in x id) with (map (fun d => Model.Located (database_name d)) (located x id)).
    induction (located x id); simpl; congruence. }
  split.
  - unfold locate_in, locate. rewrite !is_empty_map. exact (eq_trans (same_set_is_empty _ _ Located) (is_empty_map _ _)).
  - unfold simulates. rewrite !Outcomes, map_map, (same_set_map _ _ _ Located), map_map. now erewrite map_ext.
Qed.

Lemma here_alike m m' dbs dbs' f : providers m' dbs' == map f (providers m dbs) -> service_is_here m' dbs' = service_is_here m dbs.
Proof. unfold service_is_here. intros ->%same_set_is_empty. now rewrite is_empty_map. Qed.

Lemma same_services l : map (with_service (fun n => n)) l = l.
Proof. induction l as [| [[]] l IH]; simpl; now rewrite ?IH. Qed.

(** * Laws that keep the message and the routes *)

Lemma same_providers q dbs :
  providers (message q) dbs == providers (message q) (instance q) ->
  is_stopped (with_instance q dbs) = is_stopped q ->
  (forall id, existsb (has_identifier id) dbs = existsb (has_identifier id) (instance q)) ->
  permitted q == permitted (with_instance q dbs).
Proof.
  intros Providers Stopped Held. rewrite <- (map_id (providers _ (instance q))) in Providers.
  assert (forall id, locates_alike q (with_instance q dbs) (fun o => o) id) by (intro; now apply locates_alike_by with (f := fun d => d)).
  rewrite <- (map_id (permitted (with_instance q dbs))). apply simulation with (rename := fun n => n); try easy.
  - now rewrite same_services.
  - unfold is_reply. simpl. destruct (to_broker_instance _); now rewrite ?Held.
  - exact (here_alike _ _ _ _ _ Providers).
  - intros r _. split; trivial. now rewrite map_id.
Qed.

Lemma database_order q dbs : Permutation (instance q) dbs -> permitted q == permitted (with_instance q dbs).
Proof.
  intro P. assert (Same : dbs == instance q) by (intro; now rewrite P).
  apply same_providers; [now apply same_set_filter | rewrite !is_stopped_eq | intro]; now apply same_set_existsb.
Qed.

Lemma enabled_is_not_stopped q : all_enabled q -> is_stopped q = false.
Proof. intro E. rewrite is_stopped_eq. apply existsb_none. intros d ->%E. apply andb_false_r. Qed.

Theorem disabled : DISABLED permitted.
Proof.
  intros q _. destruct (is_stopped q) eqn:Stopped.
  - rewrite permitted_lookup, Stopped. now destruct q as [? ? ? []].
  - apply same_providers.
    + unfold providers. rewrite filter_weaker; [easy |]. now intros d [E _]%andb_prop.
    + rewrite Stopped. apply enabled_is_not_stopped. now intros d [_ E]%filter_In.
    + intro id. apply existsb_weaker. now intros d [E _]%andb_prop.
Qed.

Theorem user_databases : MSDB permitted.
Proof.
  intros q _ Enabled.
  pose (f d := Build_database (S (database_name d)) (service_broker_guid d) (is_broker_enabled d) (services d)).
  assert (Providers : providers (message q) (map f (instance q)) == map f (providers (message q) (instance q))).
  { unfold providers. now erewrite filter_map. }
  assert (forall id, locates_alike q (as_user_databases q) with_original_name id).
  { intro. apply locates_alike_by with (f := f); try easy. now destruct q as [? ? ? []]. }
  apply simulation with (rename := fun n => n); try easy.
  - now destruct q as [? ? ? []].
  - now rewrite same_services.
  - rewrite !enabled_is_not_stopped; trivial. intros ? (d & <- & D)%in_map_iff. now apply (Enabled d).
  - unfold is_reply. simpl. destruct (to_broker_instance _), (direction_of q) as [| ? []]; trivial. now apply existsb_map.
  - exact (here_alike _ _ _ _ _ Providers).
  - intros r _. split; trivial. unfold leave, to_next_hop. simpl.
    now destruct (direction_of q) as [| []], (route_address r), (TRANSPORT_1 (message q)).
Qed.

(** * Laws about names *)

Theorem dynamic : DYNAMIC permitted.
Proof.
  intros q _. set (q' := with_ordinary_services q).
  pose (f d := Build_database (database_name d) (service_broker_guid d) (is_broker_enabled d) (map ordinary (services d))).
  assert (Names : forall l, existsb (NAME_1 (ordinary (service q))) (map ordinary l) = existsb (NAME_1 (service q)) l).
  { intro. now apply existsb_map. }
  assert (Providers : providers (message q') (instance q') == map f (providers (message q) (instance q))).
  { unfold providers. erewrite <- filter_map; [reflexivity |]. intro d. unfold has_service, ENABLED_1. f_equal. apply Names. }
  assert (forall id, locates_alike q q' (fun o => o) id) by (intro; now apply locates_alike_by with (f := f)).
  rewrite <- (map_id (permitted q')). apply simulation with (rename := ordinary); try easy.
  - unfold candidates. cbn [q' routes with_ordinary_services].
    rewrite filter_app, (filter_none _ (map (fun _ => request_route) _)), app_nil_r by now intros ? (? & <- & _)%in_map_iff.
    apply filter_map. now intros [[]].
  - unfold requests_route. f_equal; [| f_equal; apply Names]. cbn [q' routes with_ordinary_services].
    rewrite existsb_app, existsb_none by now intros ? ([[]] & <- & _)%in_map_iff.
    rewrite <- (negb_involutive (existsb is_dynamic (routes q))), <- is_empty_filter. now destruct (filter is_dynamic _).
  - rewrite !is_stopped_eq. now apply existsb_map.
  - unfold is_reply. simpl. destruct (to_broker_instance _), (direction_of q) as [| ? []]; trivial. now apply existsb_map.
  - exact (here_alike _ _ _ _ _ Providers).
  - intros r _. split; trivial. now rewrite map_id.
Qed.

Lemma only_target_has_target q l : existsb (NAME_1 (service q)) (only_target q l) = existsb (NAME_1 (service q)) l.
Proof. unfold only_target. destruct (existsb _ l); simpl; trivial. unfold NAME_1. now rewrite Nat.eqb_refl. Qed.

Lemma in_play_lookup (q : lookup) :
  identifiers_in_play q = match to_broker_instance (message q) with Some id => [Some id] | None => map broker_instance (routes q) end.
Proof. destruct q as [? ? ? []]; unfold identifiers_in_play; simpl; now rewrite ?app_nil_r, map_map. Qed.

Theorem unrelated : UNRELATED permitted.
Proof.
  intros q _. set (q' := without_unrelated q). pose (related := with_routes q (filter (is_related q) (routes q))).
  pose (f d := Build_database (database_name d)
    (if is_in_play related (service_broker_guid d) then service_broker_guid d else None)
    (is_broker_enabled d) (only_target q (services d))).
  assert (Providers : providers (message q') (instance q') == map f (providers (message q) (instance q))).
  { unfold providers. erewrite <- filter_map; [reflexivity |]. intro d. unfold has_service, ENABLED_1. f_equal.
    apply (only_target_has_target q). }
  assert (Held : forall d i, In (Some i) (identifiers_in_play related) -> has_identifier i (f d) = has_identifier i d).
  { intros d i I. unfold has_identifier, ENABLED_1. simpl. f_equal. destruct (is_in_play _ _) eqn:E; trivial.
    symmetry. apply not_true_is_false. intro Same. apply not_true_iff_false in E. apply E, existsb_exists. eauto. }
  rewrite in_play_lookup in Held. simpl in Held.
  assert (Locate : forall id, id = None \/ In id (map broker_instance (routes related)) -> locates_alike q q' (fun o => o) id).
  { intros id Known. apply locates_alike_by with (f := f); try easy. unfold deciding. intros d i E. apply Held.
    destruct (to_broker_instance _); [now left | subst; now destruct Known]. }
  assert (Related : forall r, is_candidate q r = true -> is_related q r = true).
  { intros r E. apply orb_true_iff. now left. }
  rewrite <- (map_id (permitted q')). apply simulation with (rename := fun n => n); try easy; auto.
  - rewrite same_services. now apply filter_weaker.
  - unfold requests_route. simpl. rewrite existsb_weaker by (intros r E; apply orb_true_iff; now right).
    destruct (existsb is_dynamic _); trivial. simpl. f_equal. apply (only_target_has_target q).
  - rewrite !is_stopped_eq. now apply existsb_map.
  - unfold is_reply. simpl. destruct (to_broker_instance _), (direction_of q) as [| ? []]; trivial.
    apply existsb_map. intro d. apply Held. now left.
  - exact (here_alike _ _ _ _ _ Providers).
  - intros r [R C]%filter_In. split; [| now rewrite map_id]. apply Locate. right. apply in_map, filter_In. auto.
Qed.

Theorem transport : TRANSPORT permitted.
Proof.
  intros q unused _ Unused.
  assert (forall id, locates_alike q (with_address_in_name q unused) (with_original_address q unused) id).
  { intro. apply locates_alike_by with (f := fun d => d); try easy. now rewrite map_id. }
  apply simulation with (rename := fun n => n); try easy.
  - now rewrite same_services.
  - now rewrite !is_stopped_eq.
  - intros r [R _]%filter_In. split; trivial. destruct (Unused r R) as [Address _].
    assert (Has : CHOOSE_4 r = true -> has_transport_route q = true) by (intro; apply existsb_exists; eauto).
    unfold leave, to_next_hop, TRANSPORT_1, with_original_address, is_local, CHOOSE_4 in *. simpl.
    destruct (route_address r) as [| | h]; [easy | rewrite Has by trivial | assert (Other : h =? unused = false) by (apply Nat.eqb_neq; congruence)];
      destruct (direction_of q) as [| []], (address_in_name (message q)); simpl; now rewrite ?Nat.eqb_refl, ?Other.
Qed.
