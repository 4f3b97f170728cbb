(** Valid scenarios: a check for driver.ml, preservation by the reductions, and the bound on the number of databases. *)
From Coq Require Import FinFun.
From Routing Require Export Simulation.

Lemma has_identifier_spec id d : has_identifier id d = true <-> is_broker_enabled d = true /\ service_broker_guid d = Some id.
Proof. unfold has_identifier, ENABLED_1. now rewrite andb_true_iff, same_eq. Qed.

Lemma is_sender_spec origin d : is_sender origin d = true <-> origin = Some (database_name d).
Proof. apply same_eq. Qed.

Lemma origin_of q : origin_database (as_scenario q) = sender_of q.
Proof. now destruct q as [? ? ? []]. Qed.

Lemma databases_of q : databases (as_scenario q) = instance q.
Proof. now destruct q as [? ? ? []]. Qed.

(** * The check *)

Definition conflict a b :=
  (database_name a =? database_name b) ||
  match service_broker_guid a with Some id => has_identifier id a && has_identifier id b | None => false end.

Fixpoint has_no_conflict dbs :=
  match dbs with [] => true | d :: later => negb (existsb (conflict d) later) && has_no_conflict later end.

Definition check_validity s :=
  has_no_conflict (databases s) && (is_null (origin_database s) || existsb (is_sender (origin_database s)) (databases s)).

Lemma no_conflict_is_unique dbs : has_no_conflict dbs = true -> has_unique_names dbs /\ has_unique_identifiers dbs.
Proof.
  induction dbs as [| d later IH]; [now split; [constructor |] |].
  intros [Free%negb_true_iff%not_true_iff_false [Names Identifiers]%IH]%andb_prop. rewrite existsb_exists in Free.
  assert (Unshared : forall b id, In b later -> has_identifier id d = true -> has_identifier id b = true -> False).
  { intros b id B D Shared. apply Free. exists b. split; trivial. unfold conflict.
    pose proof D as [_ ->]%has_identifier_spec. rewrite D, Shared. apply orb_true_r. }
  split.
  - constructor; trivial. intros (b & E & B)%in_map_iff. apply Free. exists b. unfold conflict. now rewrite E, Nat.eqb_refl.
  - intros a b id [<- | A] [<- | B] ? ?; eauto; exfalso; eauto.
Qed.

Theorem checked_is_valid s : check_validity s = true -> is_valid s.
Proof.
  intros [[Names Identifiers]%no_conflict_is_unique Sender]%andb_prop. repeat split; trivial. intros sender Origin.
  rewrite Origin in Sender. apply existsb_exists in Sender as (d & D & [= ->]%is_sender_spec). now apply in_map.
Qed.

Theorem example_is_valid : is_valid example.
Proof. now apply checked_is_valid. Qed.

(** * Preservation *)

Lemma NoDup_map_filter {A B} (key : A -> B) test l : NoDup (map key l) -> NoDup (map key (filter test l)).
Proof.
  induction l as [| x l IH]; simpl; trivial. intros [New Rest]%NoDup_cons_iff. destruct (test x); auto.
  constructor; auto. contradict New. revert New. apply incl_map, incl_filter.
Qed.

Lemma same_name_same_database dbs a b :
  has_unique_names dbs -> In a dbs -> In b dbs -> database_name a = database_name b -> a = b.
Proof.
  induction dbs as [| d later IH]; [easy |]. intros [New Rest]%NoDup_cons_iff [<- | A] [<- | B] E; auto; contradict New.
  - rewrite E. now apply in_map.
  - rewrite <- E. now apply in_map.
Qed.

(** Databases can be removed or reordered, as long as the sender remains. *)
Lemma valid_subset s dbs : is_valid s -> incl dbs (databases s) -> has_unique_names dbs ->
  (forall d, In d (databases s) -> is_sender (origin_database s) d = true -> In d dbs) -> is_valid (with_databases s dbs).
Proof.
  intros (_ & Identifiers & Sender) Within Names Remains. repeat split; trivial.
  - intros a b id A%Within B%Within. now apply Identifiers.
  - intros sender Origin. pose proof Origin as (d & <- & D)%Sender%in_map_iff. now apply in_map, Remains, is_sender_spec.
Qed.

(** Databases can be renamed, and can lose their identifiers. *)
Lemma valid_image (q q' : lookup) change rename : is_valid q -> Injective rename ->
  instance q' = map change (instance q) -> sender_of q' = option_map rename (sender_of q) ->
  (forall d, database_name (change d) = rename (database_name d)) ->
  (forall d id, has_identifier id (change d) = true -> has_identifier id d = true) -> is_valid q'.
Proof.
  unfold is_valid, has_unique_names, contains_sender. rewrite !origin_of, !databases_of.
  intros (Names & Identifiers & Sender) Distinct -> -> Name Identifier.
  rewrite map_map, (map_ext _ _ Name), <- map_map. repeat split.
  - now apply Injective_map_NoDup.
  - intros ? ? id (a & <- & A)%in_map_iff (b & <- & B)%in_map_iff ? ?. rewrite !Name. f_equal. eauto.
  - destruct (sender_of q); [| easy]. intros ? [= <-]. auto using in_map.
Qed.

Lemma valid_as_incoming s : is_valid s -> is_valid (as_incoming s).
Proof. now intros (Names & Identifiers & _). Qed.

Lemma valid_without_bystanders s dbs : is_valid s -> In dbs (reduced_instances s) -> is_valid (with_databases s dbs).
Proof.
  intro Valid. pose proof Valid as [Names _]. pose proof (NoDup_map_filter _ (is_involved s) _ Names) as InvolvedNames.
  assert (Remains : forall d, In d (databases s) -> is_sender (origin_database s) d = true -> In d (filter (is_involved s) (databases s))).
  { intros d D Sends. apply filter_In. unfold is_involved. now rewrite Sends, orb_true_r. }
  unfold reduced_instances, or_else. destruct (is_empty _).
  - intros [<- | []]. auto using valid_subset, incl_filter.
  - intros (d & <- & [[D _]%filter_In Bystander]%filter_In)%in_map_iff. apply valid_subset; auto using incl_cons, incl_filter, in_cons.
    constructor; trivial. intros (other & E & [Other Involved]%filter_In)%in_map_iff.
    apply (same_name_same_database _ _ _ Names Other D) in E as ->. now rewrite Involved in Bystander.
Qed.

Lemma valid_stopped is_incoming : is_valid (stopped is_incoming).
Proof. apply checked_is_valid. now destruct is_incoming. Qed.

Lemma valid_without_disabled (q : lookup) :
  is_valid q -> is_stopped q = false -> is_valid (with_instance q (filter is_broker_enabled (instance q))).
Proof.
  intros Valid Running. enough (is_valid (with_databases q (filter is_broker_enabled (databases q)))) by now destruct q as [? ? ? []].
  apply valid_subset; [trivial | apply incl_filter | apply NoDup_map_filter, Valid |].
  intros d D Sends%is_sender_spec. apply filter_In. split; trivial. apply not_false_is_true. intro Disabled.
  apply not_true_iff_false in Running. apply Running, existsb_exists. exists d. split; trivial.
  destruct q as [? ? ? []]; [injection Sends as -> | easy]. simpl. now rewrite Disabled, Nat.eqb_refl.
Qed.

Lemma valid_as_user_databases (q : lookup) : is_valid q -> is_valid (as_user_databases q).
Proof. intro. eapply (valid_image q _ _ S); [trivial | exact eq_add_S | reflexivity | now destruct q as [? ? ? []] | easy ..]. Qed.

Lemma valid_with_routes (q : lookup) table : is_valid q -> is_valid (with_routes q table).
Proof. now destruct q as [? ? ? []]. Qed.

Lemma valid_with_ordinary_services (q : lookup) : is_valid q -> is_valid (with_ordinary_services q).
Proof. intro. eapply (valid_image q _ _ (fun n => n)); [easy | easy | reflexivity | now destruct q as [? ? ? []] | easy ..]. Qed.

Lemma valid_without_unrelated (q : lookup) : is_valid q -> is_valid (without_unrelated q).
Proof.
  intro. eapply (valid_image q _ _ (fun n => n)); [easy | easy | reflexivity | now destruct q as [? ? ? []] | easy |].
  intros d id. rewrite !has_identifier_spec. cbn [is_broker_enabled service_broker_guid]. now destruct (is_in_play _ _).
Qed.

Lemma valid_reordered (q : lookup) dbs table : is_valid q -> Permutation (instance q) dbs -> is_valid (reordered q dbs table).
Proof.
  rewrite <- databases_of. intros Valid P. enough (is_valid (with_databases q dbs)) by now destruct q as [? ? ? []].
  apply valid_subset; trivial.
  - intro. now apply Permutation_in.
  - unfold has_unique_names. rewrite <- P. apply Valid.
  - intros d D _. now rewrite <- P.
Qed.

Theorem validity_is_preserved : reductions_preserve_validity.
Proof.
  split.
  - intros s Valid. repeat (split; [now auto using valid_as_incoming |]).
    split; [now destruct s, owner | auto using valid_without_bystanders].
  - intros q Valid. pose proof (valid_as_incoming q Valid).
    repeat (split; [auto using valid_stopped, valid_without_disabled, valid_as_user_databases, valid_with_ordinary_services,
      valid_without_unrelated; now destruct q as [? ? ? []] |]).
    auto using valid_reordered.
Qed.

(** * At most four databases *)

(** No two databases of a valid reduced scenario have the same role. *)
Inductive role := Sender | Holder (id : option identifier) | Bystander.

Definition role_in s d :=
  if is_sender (origin_database s) d then Sender else if is_involved s d then Holder (service_broker_guid d) else Bystander.

Lemma NoDup_map_on {A B} (key : A -> B) l :
  NoDup l -> (forall a b, In a l -> In b l -> key a = key b -> a = b) -> NoDup (map key l).
Proof.
  induction 1 as [| x l New _ IH]; intro Distinct; constructor; auto using in_cons.
  intros (y & E & Y)%in_map_iff. apply Distinct in E as ->; auto using in_eq, in_cons.
Qed.

Lemma holder_has_identifier s d : database_name d <> msdb -> is_sender (origin_database s) d = false -> is_involved s d = true ->
  exists id, service_broker_guid d = Some id /\ In (Some id) (identifiers_in_play s) /\ has_identifier id d = true.
Proof.
  unfold is_involved. intros ->%Nat.eqb_neq -> ([id |] & InPlay & Has)%existsb_exists; [| easy].
  pose proof Has as [_ ?]%has_identifier_spec. eauto.
Qed.

Lemma roles_are_unique (q : lookup) :
  is_valid q -> has_only_user_databases q -> has_at_most_one_bystander q -> NoDup (map (role_in q) (instance q)).
Proof.
  intros (Names & Identifiers & _) [_ User] One. rewrite databases_of in *.
  apply NoDup_map_on; [exact (NoDup_map_inv _ _ Names) |]. intros a b A B. unfold role_in.
  destruct (is_sender _ a) eqn:SendsA, (is_sender _ b) eqn:SendsB, (is_involved q a) eqn:InvolvedA, (is_involved q b) eqn:InvolvedB;
    try discriminate; intro Role; apply (same_name_same_database _ _ _ Names A B).
  1-4: apply is_sender_spec in SendsA, SendsB; congruence.
  - destruct (holder_has_identifier q a) as (id & ? & _ & ?), (holder_has_identifier q b) as (id' & ? & _ & ?); auto.
    replace id' with id in * by congruence. eauto.
  - assert (Both : incl [a; b] (filter (fun d => negb (is_involved q d)) (instance q))).
    { intros d [<- | [<- | []]]; apply filter_In; now rewrite ?InvolvedA, ?InvolvedB. }
    destruct One as [E | (d & E & _)]; rewrite E in Both; [now destruct (Both a (in_eq _ _)) |].
    now destruct (Both a (in_eq _ _)) as [<- | []], (Both b (in_cons _ _ _ (in_eq _ _))) as [<- | []].
Qed.

Theorem four_databases : four_databases_are_enough.
Proof.
  intros q Valid [-> | [-> | (_ & User & _ & _ & Length & _ & _ & One)]]; [simpl; lia .. |].
  assert (length (identifiers_in_play q) <= 2).
  { unfold identifiers_in_play. destruct (to_broker_instance _); [auto |].
    destruct q as [? ? ? []]; simpl; now rewrite ?app_nil_r, !map_length. }
  rewrite <- (map_length (role_in q)). transitivity (length (Sender :: Bystander :: map Holder (identifiers_in_play q))).
  - apply NoDup_incl_length; [now apply roles_are_unique |]. intros ? (d & <- & D%User)%in_map_iff. unfold role_in.
    destruct (is_sender _ d) eqn:Sends; [now left | right]. destruct (is_involved q d) eqn:Involved; [right | now left].
    destruct (holder_has_identifier q d) as (id & -> & InPlay & _); auto using in_map.
  - simpl. rewrite map_length. lia.
Qed.
