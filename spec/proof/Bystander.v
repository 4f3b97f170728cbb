(** BYSTANDER. Every reduced instance takes the same branches as the whole instance, and only LOCATE-3 differs. *)
From Routing Require Export Basics.

Section Bystander.
  Variable s : scenario.

  Notation m := (message_target s).
  Notation whole := (databases s).
  Notation parts := (reduced_instances s).

  (** * The reduced instances *)

  Lemma some_part : exists p, In p parts.
  Proof. destruct (is_empty_spec parts) as [E |]; trivial. now apply or_else_nonempty in E. Qed.

  Lemma in_parts p : In p parts ->
    let involved := filter (is_involved s) whole in
    (exists d, In d (providers m whole) /\ p = d :: involved) \/
    (forall d, In d (providers m whole) -> is_involved s d = true) /\ p = involved.
  Proof.
    unfold reduced_instances, or_else. destruct (is_empty_spec (map (fun d => d :: filter (is_involved s) whole)
      (filter (fun d => negb (is_involved s d)) (providers m whole)))) as [E%map_eq_nil | _].
    - intros [<- | []]. right. split; trivial. intros d D. apply not_false_is_true. intro N.
      apply (filter_nonempty _ d) in E; trivial. now rewrite N.
    - intros (d & <- & [D _]%filter_In)%in_map_iff. eauto.
  Qed.

  Lemma part_within p d : In p parts -> In d p -> In d whole.
  Proof. intros [(b & [B _]%filter_In & ->) | [_ ->]]%in_parts; simpl; rewrite filter_In; intuition congruence. Qed.

  Lemma part_has_involved p d : In p parts -> In d whole -> is_involved s d = true -> In d p.
  Proof. intros [(b & _ & ->) | [_ ->]]%in_parts; simpl; rewrite filter_In; auto. Qed.

  Lemma provider_in_some_part d : In d (providers m whole) -> exists p, In p parts /\ In d p.
  Proof.
    intro D. destruct (is_involved s d) eqn:E.
    - destruct some_part as [p P]. apply filter_In in D as [D _]. eauto using part_has_involved.
    - exists (d :: filter (is_involved s) whole). split; [| now left].
      assert (Left : forall (p : list database) l r, In p l -> In p (or_else l r)) by now intros p [].
      apply Left, in_map_iff. exists d. now rewrite filter_In, E.
  Qed.

  Lemma part_has_provider p : In p parts -> is_empty (providers m p) = is_empty (providers m whole).
  Proof.
    intro P. destruct (in_parts p P) as [(d & D & ->) | [All _]].
    - pose proof D as [_ Has]%filter_In. simpl. rewrite Has. now destruct (providers m whole).
    - apply same_set_is_empty. intro d. specialize (All d). unfold providers in *. rewrite !filter_In in *.
      split; intros []; eauto 6 using part_within, part_has_involved.
  Qed.

  Definition ignores_bystanders test := forall d, test d = true -> is_involved s d = true.

  Lemma part_existsb test p : In p parts -> ignores_bystanders test -> existsb test p = existsb test whole.
  Proof.
    intros P T. apply eq_true_iff_eq. rewrite !existsb_exists.
    split; intros (d & D & E); eauto 6 using part_within, part_has_involved.
  Qed.

  Lemma in_play id : In (Some id) (identifiers_in_play s) -> ignores_bystanders (has_identifier id).
  Proof. intros I d D. apply orb_true_iff. right. apply existsb_exists. now exists (Some id). Qed.

  Lemma conversation_in_play id : to_broker_instance m = Some id -> ignores_bystanders (has_identifier id).
  Proof. intro E. apply in_play. unfold identifiers_in_play. rewrite E. now left. Qed.

  (** * Functions whose value on the whole instance is the union of their values on the parts *)

  Definition splits {A} (f : list database -> list A) := forall o, In o (f whole) <-> exists p, In p parts /\ In o (f p).
  Definition stable {A} (f : list database -> A) := forall p, In p parts -> f p = f whole.

  Lemma splits_same_set {A} (f : _ -> list A) : (forall p, In p parts -> f p == f whole) -> splits f.
  Proof.
    intros H o. split; [| intros (p & P & O); now apply (H p)].
    destruct some_part as [p P]. exists p. split; trivial. now apply (H p).
  Qed.

  Lemma splits_constant {A} (c : list A) : splits (fun _ => c).
  Proof. now apply splits_same_set. Qed.

  Lemma splits_stable {A B} (g : _ -> A) (f : A -> _ -> list B) : stable g -> splits (f (g whole)) -> splits (fun p => f (g p) p).
  Proof. intros G F o. rewrite (F o). split; intros (p & P & O); exists p; now rewrite (G p P) in *. Qed.

  Lemma splits_if {A} (b : _ -> bool) (f g : _ -> list A) :
    stable b -> splits f -> splits g -> splits (fun p => if b p then f p else g p).
  Proof. intros. apply (splits_stable b (fun b p => if b then f p else g p)); trivial. now destruct (b whole). Qed.

  Lemma splits_each {A B} (f : _ -> A -> list B) l :
    (forall x, In x l -> splits (fun p => f p x)) -> splits (fun p => flat_map (f p) l).
  Proof.
    intros F o. setoid_rewrite in_flat_map. split.
    - intros (x & X & O). apply (F x X) in O as (p & P & O). eauto.
    - intros (p & P & x & X & O). exists x. split; trivial. apply (F x X). eauto.
  Qed.

  (** [f] splits, and is empty on a part exactly if it is empty on the whole. *)
  Definition splits_evenly {A} (f : _ -> list A) := splits f /\ stable (fun p => is_empty (f p)).

  Lemma providers_split : splits_evenly (providers m).
  Proof.
    split; [| exact part_has_provider]. intro d. split.
    - intro D. destruct (provider_in_some_part d D) as (p & P & I). apply filter_In in D.
      exists p. split; trivial. now apply filter_In.
    - intros (p & P & [I Has]%filter_In). apply filter_In. eauto using part_within.
  Qed.

  Lemma involved_providers_split test : ignores_bystanders test -> splits_evenly (fun p => filter test (providers m p)).
  Proof.
    intro T. assert (H : forall p, In p parts -> filter test (providers m p) == filter test (providers m whole)).
    { intros p P d. unfold providers. rewrite !filter_In. split; intros [[]]; eauto 6 using part_within, part_has_involved. }
    split; [now apply splits_same_set |]. intros p P. now apply same_set_is_empty, H.
  Qed.

  Lemma or_else_splits {A} (f g : _ -> list A) : splits_evenly f -> splits_evenly g -> splits_evenly (fun p => or_else (f p) (g p)).
  Proof.
    intros [F EmptyF] [G EmptyG]. unfold or_else. split; [now apply splits_if |].
    intros p P. specialize (EmptyF p P). specialize (EmptyG p P). simpl in *. now destruct (f p), (f whole).
  Qed.

  (** * The search, followed by [conclude] *)

  Section Search.
    Variables (sender : option name) (leave : list database -> route -> list outcome).
    Hypothesis Sender : ignores_bystanders (is_sender sender).
    Hypothesis Leave : forall r, splits (fun p => leave p r).

    Definition concludes f := splits (fun p => flat_map (conclude sender (leave p)) (f p)).

    Lemma concludes_constant results : concludes (fun _ => results).
    Proof. apply splits_each. intros [] _; simpl; auto using @splits_constant. Qed.

    Lemma concludes_stable {A} (g : _ -> A) f : stable g -> concludes (f (g whole)) -> concludes (fun p => f (g p) p).
    Proof. exact (splits_stable g (fun a p => flat_map (conclude sender (leave p)) (f a p))). Qed.

    Lemma concludes_if (b : _ -> bool) f g : stable b -> concludes f -> concludes g -> concludes (fun p => if b p then f p else g p).
    Proof. intros. apply (concludes_stable b (fun b p => if b then f p else g p)); trivial. now destruct (b whole). Qed.

    Lemma concludes_each f (l : list route) :
      (forall r, In r l -> concludes (fun p => f p r)) -> concludes (fun p => flat_map (f p) l).
    Proof.
      intros F o. setoid_rewrite flat_map_flat_map.
      exact (splits_each (fun p r => flat_map (conclude sender (leave p)) (f p r)) l F o).
    Qed.

    Lemma concludes_located f fallback : splits_evenly f -> concludes fallback ->
      concludes (fun p => or_else (map (fun d => Located (database_name d)) (f p)) (fallback p)).
    Proof.
      intros [F Empty] Fallback. apply concludes_if; trivial.
      - intros p P. specialize (Empty p P). simpl in Empty. now destruct (f p), (f whole).
      - intro o. setoid_rewrite in_flat_map. setoid_rewrite in_map_iff. split.
        + intros (? & (d & <- & (p & P & D)%F) & O). exists p. split; trivial. eexists. split; eauto.
        + intros (p & P & ? & (d & <- & D) & O). eexists. split; [exists d; rewrite (F d) |]; eauto.
    Qed.

    Definition is_known id := to_broker_instance m = None -> id <> None -> In id (identifiers_in_play s).

    Lemma locate_concludes id fallback :
      is_known id -> concludes fallback -> concludes (fun p => or_else (locate m sender p id) (fallback p)).
    Proof.
      intro Known. unfold locate. destruct (to_broker_instance m) eqn:E; [| destruct id]; apply concludes_located.
      - now apply involved_providers_split, conversation_in_play.
      - now apply involved_providers_split, in_play, Known.
      - apply or_else_splits; [now apply involved_providers_split | exact providers_split].
    Qed.

    Lemma choose_then_concludes next l :
      (forall r, In r l -> concludes (fun p => next p r)) -> concludes (fun p => choose_then m p (next p) l).
    Proof.
      intro Next.
      apply (concludes_stable (choosing_steps m)
               (fun tests p => first_step (map (fun test => (test, flat_map (next p))) tests) [NothingChosen] l)).
      - intros p P. unfold choosing_steps, CHOOSE_2, service_is_here. now rewrite (part_has_provider p P).
      - induction (choosing_steps m whole); simpl; [apply concludes_constant |].
        apply concludes_if; [easy | trivial |]. apply concludes_each. intros r [R _]%filter_In. auto.
    Qed.

    Definition all_known l := forall r, In r l -> is_known (broker_instance r).

    Lemma all_known_filter test l : all_known l -> all_known (filter test l).
    Proof. intros H r [R _]%filter_In. auto. Qed.

    Lemma choose_concludes l : all_known l -> concludes (fun p => choose m sender p l).
    Proof.
      intro Known. apply choose_then_concludes. intros r R. unfold follow. destruct (is_local r); [| apply concludes_constant].
      apply locate_concludes; auto. apply (concludes_stable (fun p => LOCATE_4 m p l) (fun c _ => c)); [| apply concludes_constant].
      intros p P. unfold LOCATE_4, choose_then, choosing_steps, CHOOSE_2, service_is_here. now rewrite (part_has_provider p P).
    Qed.

    Lemma search_concludes table :
      incl table (sender_routes s ++ msdb_routes s) -> concludes (fun p => search_in (with_databases s p) sender table).
    Proof.
      intro Table. change (concludes (fun p => search m (pending_route_requests s) sender p (EXPIRY_1 (now s) table))).
      assert (Known : all_known (EXPIRY_1 (now s) table)).
      { intros ? (r & <- & [R _]%filter_In)%in_map_iff E _. unfold identifiers_in_play. rewrite E. apply in_map_iff. eauto. }
      unfold search, pick_identifier. cbn [first_step].
      do 5 (apply concludes_if; [easy | | auto 6 using concludes_constant, concludes_each, choose_concludes, all_known_filter]).
      apply concludes_if; [| | apply concludes_constant].
      - intros p P. unfold MATCH_6, service_is_here. now rewrite (part_has_provider p P).
      - apply choose_concludes. now intros r [<- | []] _ [].
    Qed.
  End Search.

  (** * The decision *)

  Lemma incoming_splits : splits (fun p => incoming (with_databases s p)).
  Proof.
    apply splits_if; [| apply splits_constant |].
    - intros p P. apply (part_existsb _ p P). intros d [E _]%andb_prop. unfold is_involved. now rewrite E.
    - assert (forall r, splits (fun _ => forward s r)) by auto using @splits_constant.
      apply (concludes_if None (fun _ => forward s)).
      + intros p P. unfold is_reply_to_this_instance. simpl. destruct (to_broker_instance m) eqn:E; trivial.
        f_equal. now apply part_existsb, conversation_in_play.
      + unfold REPLY_1. simpl. apply locate_concludes; [easy | easy | now apply concludes_constant].
      + apply (search_concludes None) with (table := msdb_routes s); [easy | trivial | apply incl_appr, incl_refl].
  Qed.

  Lemma outgoing_splits sender :
    own_addresses s = [] -> origin_database s = Some sender -> splits (fun p => outgoing (with_databases s p) sender).
  Proof.
    intros Own Origin. assert (Sender : ignores_bystanders (is_sender (Some sender))).
    { intros d D. unfold is_involved. now rewrite Origin, D, orb_true_r. }
    apply splits_if; [| apply splits_constant |].
    - intros p P. apply (part_existsb _ p P). intros d [E _]%andb_prop. apply Sender. now rewrite Nat.eqb_sym in E.
    - apply (search_concludes (Some sender) (fun p => send (with_databases s p) (Some sender))) with (table := sender_routes s);
        [trivial | | apply incl_appl, incl_refl].
      intro r. unfold send, LOOP_1. simpl. rewrite Own. simpl. apply splits_constant.
  Qed.
End Bystander.

Theorem bystander : BYSTANDER permitted.
Proof.
  intros s _ Own o. rewrite in_flat_map. unfold permitted. simpl.
  destruct (origin_database s) as [sender |] eqn:E; [exact (outgoing_splits s sender Own E o) | exact (incoming_splits s o)].
Qed.
