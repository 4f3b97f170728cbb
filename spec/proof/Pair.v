(** The search is ranked in the sense of Ranking.v, which proves PAIR. *)
From Routing Require Export Ranking.

(** The position of the first test that a route passes. *)
Fixpoint position (tests : list (route -> bool)) r :=
  match tests with
  | [] => 0
  | test :: later => if test r then 0 else S (position later r)
  end.

Definition least (rank : route -> nat) l r := In r l /\ forall x, In x l -> rank r <= rank x.

Lemma least_exists rank l : l <> [] -> exists r, least rank l r.
Proof.
  induction l as [| a l IH]; [easy |]. intros _. destruct (is_empty_spec l) as [-> | [b B%in_nonempty]].
  - exists a. split; [now left |]. now intros x [<- | []].
  - destruct (IH B) as (r & I & L).
    destruct (le_lt_dec (rank a) (rank r)); [exists a | exists r]; (split; [simpl; auto |]); intros x [<- | X%L]; lia.
Qed.

Lemma in_first_step tests next otherwise l (o : result) : l <> [] ->
  In o (first_step (map (fun test => (test, flat_map next)) tests) otherwise l) <->
  exists r, least (position tests) l r /\ In o (if position tests r <? length tests then next r else otherwise).
Proof.
  intro Nonempty. induction tests as [| test later IH].
  - destruct (least_exists (position []) l Nonempty). split; [eauto | now intros (r & _ & O)].
  - unfold least in *. simpl. destruct (filter_spec test l) as [Fail | (w & W & Pass)].
    + rewrite IH. split; intros (r & [I L] & O); exists r; rewrite (Fail r I) in *; repeat split; trivial;
        intros x X; specialize (L x X); rewrite (Fail x X) in *; lia.
    + rewrite in_flat_map. split.
      * intros (r & [I T]%filter_In & O). exists r. rewrite T. auto with arith.
      * intros (r & [I L] & O). exists r. rewrite filter_In. specialize (L w W). rewrite Pass in L. now destruct (test r).
Qed.

Section Search.
  Variables (m : target) (pending : list name) (sender : option name) (dbs : list database).

  Notation rank := (position (choosing_steps m dbs)).
  Notation eligible r := (rank r <? length (choosing_steps m dbs)).
  Notation located r := (locate m sender dbs (broker_instance r)).

  (** A LOCAL route that does not find the service beats nothing, because LOCATE-4 can go back. *)
  Definition is_dead_end r := is_local r && is_empty (located r).
  Definition beats x r := same_identifier r x && negb (is_dead_end x) && (rank x <? rank r).
  Definition gives r := if is_local r then or_else (located r) [NothingChosen] else [Leaving r].

  Lemma beats_true x r : beats x r = true <-> broker_instance r = broker_instance x /\ is_dead_end x = false /\ rank x < rank r.
  Proof. unfold beats, same_identifier. rewrite !andb_true_iff, same_eq, negb_true_iff, Nat.ltb_lt. tauto. Qed.

  Lemma beats_false x r :
    beats x r = false <-> (broker_instance r = broker_instance x -> is_dead_end x = false -> rank r <= rank x).
  Proof. rewrite <- not_true_iff_false, beats_true, Nat.le_ngt. tauto. Qed.

  Lemma beats_strict_order : strict_order beats.
  Proof.
    split; [intro; now apply beats_false |]. intros x y z. rewrite !beats_true.
    intros (? & ? & ?) (? & ? & ?). repeat split; congruence || lia.
  Qed.

  Lemma ineligible r : eligible r = false -> is_local r = true /\ located r = [].
  Proof.
    simpl. unfold CHOOSE_2, CHOOSE_3, CHOOSE_4, is_local, service_is_here, locate, LOCATE_1, LOCATE_2, LOCATE_3.
    destruct (CHOOSE_1 r), (route_address r), (providers m dbs); try discriminate.
    now destruct (to_broker_instance m), (broker_instance r).
  Qed.

  Lemma in_without_local r l : In r (without_local l) <-> In r l /\ is_local r = false.
  Proof. unfold without_local. now rewrite filter_In, negb_true_iff. Qed.

  Lemma remote_is_eligible r l : In r (without_local l) -> eligible r = true.
  Proof. intros [_ R]%in_without_local. apply not_false_is_true. intros [L _]%ineligible. congruence. Qed.

  Definition by_going_back l o := exists r, least rank (without_local l) r /\ Leaving r = o.

  Lemma in_LOCATE_4 l o : In o (LOCATE_4 m dbs l) <-> NothingChosen = o \/ by_going_back l o.
  Proof.
    unfold LOCATE_4, by_going_back, choose_then.
    destruct (is_empty_spec (without_local l)) as [-> | [w W%in_nonempty]]; [simpl; firstorder |].
    apply or_iff_compat_l. rewrite in_first_step by exact W.
    split; intros (r & L & O); exists r; rewrite (remote_is_eligible r l (proj1 L)) in *; cbn [In] in *; tauto.
  Qed.

  Lemma in_follow l r o : least rank l r ->
    In o (if eligible r then follow m sender dbs l r else [NothingChosen]) <->
    In o (gives r) \/ is_dead_end r = true /\ by_going_back l o.
  Proof.
    intros [I L]. unfold follow, gives, is_dead_end, or_else. destruct (eligible r) eqn:E.
    - destruct (is_local r), (is_empty (located r)); rewrite ?in_LOCATE_4; simpl; intuition discriminate.
    - destruct (ineligible r E) as [-> ->]. split; [auto |]. intros [O | (_ & u & [U _] & _)]; [exact O |].
      pose proof (remote_is_eligible u l U) as Lt%Nat.ltb_lt. apply in_without_local in U as [U%L _].
      apply Nat.ltb_ge in E. lia.
  Qed.

  (** Matched routes share one identifier, so either every LOCAL route among them is a dead end or none is. *)
  Lemma in_choose id l o : l <> [] -> (forall x, In x l -> broker_instance x = id) ->
    In o (choose m sender dbs l) <-> exists r, In r l /\ unbeaten beats l r /\ In o (gives r).
  Proof.
    intros Nonempty Id. unfold choose, choose_then, unbeaten. rewrite in_first_step by exact Nonempty.
    setoid_rewrite beats_false.
    assert (Same : forall x y, In x l -> In y l -> broker_instance x = broker_instance y) by (intros; now rewrite !Id).
    assert (Dead : forall t x, In t l -> In x l -> is_dead_end t = true -> is_dead_end x = is_local x).
    { unfold is_dead_end. intros t x T X [_ E]%andb_prop. now rewrite (Same x t), E, andb_true_r. }
    split.
    - intros (t & L & O). apply (in_follow l t o L) in O. destruct L as [T L].
      destruct O as [O | (D & r & [[I R]%in_without_local Least] & <-)]; [exists t; auto |].
      exists r. unfold gives. rewrite R. repeat split; [trivial | | now left].
      intros x X _ Live. apply Least, in_without_local. now rewrite <- (Dead t x).
    - intros (r & I & U & O). destruct (least_exists rank l Nonempty) as (t & L). pose proof (proj1 L) as T.
      destruct (is_dead_end t) eqn:D.
      + exists t. split; trivial. apply in_follow; trivial. unfold gives in *. destruct (is_local r) eqn:R.
        * left. now rewrite <- (Dead t t), D, (Same t r).
        * right. split; trivial. exists r. destruct O as [O | []]. repeat split; [now apply in_without_local | | trivial].
          intros x [X Remote]%in_without_local. apply U; auto. now rewrite (Dead t x).
      + assert (least rank l r) by (split; trivial; intros x X; transitivity (rank t); [auto | now apply L]).
        exists r. rewrite in_follow; auto.
  Qed.

  Lemma choose_ranked id test : (forall r, test r = true -> broker_instance r = id) -> ranked_on test (choose m sender dbs).
  Proof. intro Id. exists beats, gives. split; [exact beats_strict_order |]. intros. apply (in_choose id); auto. Qed.

  Lemma pick_identifier_ranked test : ranked_on test (pick_identifier m sender dbs).
  Proof.
    exists beats, gives. split; [exact beats_strict_order |]. intros l o _ _. unfold pick_identifier. rewrite in_flat_map.
    assert (Group : forall p x, In x (filter (same_identifier p) l) <-> In x l /\ broker_instance p = broker_instance x).
    { intros. unfold same_identifier. now rewrite filter_In, same_eq. }
    split.
    - intros (p & P & O).
      apply (in_choose (broker_instance p)) in O; [| now apply (in_nonempty p), Group | now intros x [_ ->]%Group].
      destruct O as (r & [I E]%Group & U & O). exists r. repeat split; trivial.
      intros x X. apply beats_false. intro Same. apply beats_false; trivial. apply U, Group. split; congruence.
    - intros (r & I & U & O). exists r. split; trivial.
      apply (in_choose (broker_instance r)); [now apply (in_nonempty r), Group | now intros x [_ ->]%Group |].
      exists r. rewrite Group. repeat split; trivial. intros x [X _]%Group. auto.
  Qed.

  Lemma search_ranked : ranked (search m pending sender dbs).
  Proof.
    assert (ranked_on (MATCH_1 m) (choose m sender dbs)).
    { apply (choose_ranked (to_broker_instance m)). now intros r [_ E%same_eq]%andb_prop. }
    assert (ranked_on (MATCH_2 m) (choose m sender dbs) /\ ranked_on MATCH_5 (choose m sender dbs)) as [].
    { split; apply (choose_ranked None); intros r [_ E]%andb_prop; now destruct (broker_instance r). }
    repeat (apply ranked_step; [auto using pick_identifier_ranked, @ranked_constant |]). exact (ranked_constant _ _).
  Qed.
End Search.

(** EXPIRY-1 acts as one more step: a live route beats an expired one. *)
Lemma search_in_ranked s sender : ranked (search_in s sender).
Proof.
  pose (f := search (message_target s) (pending_route_requests s) sender (databases s)).
  apply (ranked_ext (first_step [(is_live (now s), fun l => f (map row_route l))] (f []))).
  - apply ranked_step; [apply ranked_map, search_ranked | exact (ranked_constant _ _)].
  - intro l. unfold search_in, EXPIRY_1. cbn [first_step]. now destruct (filter (is_live (now s)) l).
Qed.

Lemma ranked_unless {A B} (b : bool) c (f : list A -> list B) : ranked f -> ranked (fun l => if b then c else f l).
Proof. destruct b; auto using @ranked_constant. Qed.

Theorem pair : PAIR permitted.
Proof.
  intros s table o _. apply (ranked_pair (fun l => permitted (with_table s (searched_first s) l))).
  pose (s' := s). destruct s as [? ? ? ? [sender |]].
  - apply (ranked_unless (ENABLED_2 s' sender)).
    exact (ranked_flat_map _ (conclude (Some sender) (send s' (Some sender))) (search_in_ranked s' (Some sender))).
  - apply (ranked_unless (ENABLED_3 s')).
    exact (ranked_flat_map _ (conclude None (forward s'))
             (ranked_unless (is_reply_to_this_instance s') (REPLY_1 s') _ (search_in_ranked s' None))).
Qed.
