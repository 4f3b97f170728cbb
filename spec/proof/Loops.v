(** The model obeys CARRIED and ARRIVAL. A message gains an identifier only from a route that MATCH-3 found. *)
From Routing Require Export Basics.

Lemma candidate_is_not_null s id : In id (candidate_identifiers s) -> exists i, id = Some i.
Proof.
  unfold candidate_identifiers. destruct (_ && _); [| easy]. intros (r & <- & [_ [_ M]%andb_prop]%filter_In)%in_map_iff.
  destruct (broker_instance r); [eauto | easy].
Qed.

Lemma no_candidates_if_given s id : to_broker_instance (message_target s) = Some id -> candidate_identifiers s = [].
Proof.
  intro Given. unfold candidate_identifiers. destruct (_ && _); trivial. rewrite filter_none; trivial.
  unfold MATCH_3, gives_identifier. now rewrite Given.
Qed.

(** * A message leaves on a matched route *)

Lemma in_choose_then m dbs next l r :
  In (Leaving r) (choose_then m dbs next l) -> exists x, In x l /\ In (Leaving r) (next x).
Proof.
  unfold choose_then. induction (choosing_steps m dbs); simpl; [now intros [] |]. destruct (is_empty _); trivial.
  intros (x & [X _]%filter_In & O)%in_flat_map. eauto.
Qed.

Lemma leaves_on_matched m sender dbs l r : In (Leaving r) (choose m sender dbs l) -> In r l.
Proof.
  intros (x & X & O)%in_choose_then. revert O. unfold follow, or_else.
  destruct (is_local x); [destruct (is_empty _) | now intros [[= <-] | []]].
  - intros [[=] | (y & [Y _]%filter_In & [[= <-] | []])%in_choose_then]. exact Y.
  - now intros (? & ? & _)%in_map_iff.
Qed.

(** * ARRIVAL *)

Lemma keeps_its_identifier s sender r : origin_database s = Some sender -> candidate_identifiers s = [] ->
  In (Leaving r) (search_in s (Some sender) (sender_routes s)) -> with_identifier s (identifier_on_leaving s r) = s.
Proof.
  destruct s as [t [service [id |] named] ? ? origin table]; [easy |]. unfold candidate_identifiers, search_in, search.
  cbn -[choose EXPIRY_1 pick_identifier]. intros -> Candidates Leaves.
  enough (E : NULL_1 (broker_instance r) = true) by now destruct (broker_instance r).
  revert Leaves. rewrite (filter_none (MATCH_1 _)) by easy.
  destruct (is_empty (filter (MATCH_2 _) _)); [| now intros [_ [_ E]%andb_prop]%leaves_on_matched%filter_In].
  apply map_eq_nil in Candidates as ->. destruct (is_empty (filter (MATCH_4 _ _) _)); [| now intros []].
  destruct (is_empty (filter MATCH_5 _)); [now intros [] | now intros [_ [_ E]%andb_prop]%leaves_on_matched%filter_In].
Qed.

Theorem arrival : ARRIVAL permitted.
Proof.
  intros s _ Candidates. unfold permitted at 1 4, outgoing. simpl.
  destruct (origin_database s) as [sender |] eqn:Origin; [simpl | easy].
  change (ENABLED_2 (departure_only s)) with (ENABLED_2 s). destruct (ENABLED_2 s sender); [easy |].
  rewrite flat_map_flat_map. apply same_set_each. intros [| r | | |] Leaves; try easy.
  unfold conclude, send, to_next_hop. rewrite (keeps_its_identifier s sender r) by trivial. simpl.
  destruct (route_address r), (TRANSPORT_1 (message_target s)); simpl; now rewrite ?app_nil_r.
Qed.

(** * CARRIED *)

Section Picked.
  Variables (service : name) (named : option host) (id : identifier).
  Notation without := (Build_target service None named).
  Notation given := (Build_target service (Some id) named).

  Lemma matches_alike picked l : broker_instance picked = Some id ->
    filter (MATCH_1 given) l = filter (same_identifier picked) (filter (MATCH_3 without) l).
  Proof.
    intro Id. unfold MATCH_1, MATCH_3, same_identifier. rewrite Id. induction l as [| r l IH]; trivial. simpl in *.
    destruct (is_for service r), (broker_instance r) eqn:E; simpl; trivial. now rewrite E, IH, Nat.eqb_sym.
  Qed.

  Lemma chooses_alike sender dbs l :
    (forall r, In r l -> broker_instance r = Some id) -> choose given sender dbs l == choose without sender dbs l.
  Proof.
    intro Id. unfold choose, choose_then. change (choosing_steps given dbs) with (choosing_steps without dbs).
    induction (choosing_steps without dbs); simpl; [easy |]. destruct (is_empty _); trivial.
    apply same_set_each. intros r [R%Id _]%filter_In. unfold follow. now rewrite R.
  Qed.
End Picked.

Theorem carried : CARRIED permitted.
Proof.
  intros s _. destruct (to_broker_instance (message_target s)) eqn:Given; [now erewrite no_candidates_if_given by eauto |].
  destruct s as [t [service ? named] pending dbs [sender |] table]; [| easy]. simpl in Given. subst.
  unfold candidate_identifiers, permitted, outgoing, ENABLED_2, is_disabled, search_in, search.
  cbn -[choose EXPIRY_1 pick_identifier send]. rewrite (filter_none (MATCH_1 _)) by easy.
  destruct (is_empty (filter (MATCH_2 _) _)) eqn:Unmatched; [| easy]. rewrite flat_map_map.
  set (matched := filter (MATCH_3 _) _). destruct (is_empty_spec matched) as [-> | [some Matched]]; [easy | intros _].
  destruct (existsb _ dbs). { intro o. rewrite in_flat_map. split; [eauto | now intros (? & _ & O)]. }
  cbn [is_empty]. unfold pick_identifier at 1. rewrite flat_map_flat_map. apply same_set_each. intros picked Picked.
  pose proof Picked as [_ [_ Identified]%andb_prop]%filter_In. destruct (broker_instance picked) as [id |] eqn:Id; [| easy].
  rewrite (matches_alike _ _ _ _ _ Id). fold matched.
  assert (Group : forall r, In r (filter (same_identifier picked) matched) -> broker_instance r = Some id).
  { now intros r [_ <-%same_eq]%filter_In. }
  destruct (is_empty_spec (filter (same_identifier picked) matched)) as [E | _].
  { apply (filter_nonempty _ picked) in E; [easy | trivial | now apply same_eq]. }
  rewrite (same_set_flat_map _ _ _ _ (chooses_alike service named id (Some sender) dbs _ Group) (fun _ => reflexivity _)).
  apply same_set_each. intros [| r | | |] Leaves; try easy. apply leaves_on_matched, Group in Leaves.
  unfold conclude, send, identifier_on_leaving. simpl. now rewrite Leaves.
Qed.
