(** The idea behind PAIR, independent of routing.

    A function on lists is [ranked] if there is a strict partial order, [beats], such that the function returns what
    its unbeaten elements give. Such a function is determined by pairs, and [first_step] preserves the property. *)
From Routing Require Export Basics.

Section Order.
  Context {A : Type} (beats : A -> A -> bool).

  Definition strict_order :=
    (forall x, beats x x = false) /\ (forall x y z, beats x y = true -> beats y z = true -> beats x z = true).
  Definition unbeaten l r := forall x, In x l -> beats x r = false.

  Lemma unbeaten_or_beaten_by_unbeaten l r :
    strict_order -> unbeaten l r \/ exists x, In x l /\ beats x r = true /\ unbeaten l x.
  Proof.
    intros [Irreflexive Transitive]. induction l as [| a l IH]; [now left |].
    assert (Above : forall x, unbeaten l x -> beats a x = true -> unbeaten (a :: l) a).
    { intros x U B y [<- | I]; trivial. apply not_true_is_false. intro Y.
      specialize (U y I). now rewrite (Transitive y a x) in U. }
    assert (Still : forall x, unbeaten l x -> beats a x = false -> unbeaten (a :: l) x).
    { intros x U B y [<- | I]; auto. }
    destruct IH as [U | (x & I & B & U)].
    - destruct (beats a r) eqn:E; [right; exists a | left]; simpl; eauto.
    - right. destruct (beats a x) eqn:E; [exists a | exists x]; simpl; eauto 6.
  Qed.
End Order.

(** [f] is ranked on the nonempty lists whose elements pass [test]. *)
Definition ranked_on {A B} (test : A -> bool) (f : list A -> list B) :=
  exists beats gives, strict_order beats /\
    forall l o, l <> [] -> (forall x, In x l -> test x = true) ->
      (In o (f l) <-> exists r, In r l /\ unbeaten beats l r /\ In o (gives r)).
Notation ranked := (ranked_on (fun _ => true)).

Section Consequences.
  Context {A B : Type} (f : list A -> list B) (Ranked : ranked f).

  Lemma ranked_pair l o : l <> [] -> (In o (f l) <-> exists r, In r l /\ forall x, In x l -> In o (f [r; x])).
  Proof.
    destruct Ranked as (beats & gives & Order & F). intro Nonempty. rewrite F by easy. split.
    - intros (r & I & U & O). exists r. split; trivial. intros x X. apply F; try easy.
      exists r. repeat split; simpl; auto. intros y [<- | [<- | []]]; auto.
    - intros (r & I & Pairs). destruct (unbeaten_or_beaten_by_unbeaten beats l r Order) as [U | (x & X & Beats & U)].
      + specialize (Pairs r I). apply F in Pairs as (y & [<- | [<- | []]] & _ & O); eauto; easy.
      + specialize (Pairs x X). apply F in Pairs as (y & [<- | [<- | []]] & V & O); eauto; try easy.
        rewrite V in Beats by (simpl; auto). discriminate.
  Qed.

  Lemma ranked_same_set a b : a == b -> f a == f b.
  Proof.
    intros H o. pose proof (same_set_is_empty a b H). destruct a, b; try easy.
    etransitivity; [now apply ranked_pair |]. symmetry. etransitivity; [now apply ranked_pair |].
    unfold same_set in H. now setoid_rewrite H.
  Qed.
End Consequences.

Lemma ranked_constant {A B} (test : A -> bool) (c : list B) : ranked_on test (fun _ => c).
Proof.
  exists (fun _ _ => false), (fun _ => c). split; [easy |]. intros [| r l] o ? _; [easy |]. split.
  - exists r. repeat split; simpl; auto.
  - now intros (_ & _ & _ & O).
Qed.

Lemma ranked_ext {A B} (f g : list A -> list B) : ranked f -> (forall l, g l = f l) -> ranked g.
Proof. intros (beats & gives & Order & F) E. exists beats, gives. split; trivial. intro l. rewrite E. apply F. Qed.

Lemma ranked_flat_map {A B C} (f : list A -> list B) (g : B -> list C) : ranked f -> ranked (fun l => flat_map g (f l)).
Proof.
  intros (beats & gives & Order & F). exists beats, (fun r => flat_map g (gives r)). split; trivial.
  intros l o Nonempty All. setoid_rewrite in_flat_map. setoid_rewrite (fun o => F l o Nonempty All). clear. firstorder.
Qed.

Lemma ranked_map {A B C} test (g : A -> B) (f : list B -> list C) : ranked f -> ranked_on test (fun l => f (map g l)).
Proof.
  intros (beats & gives & [Irreflexive Transitive] & F).
  exists (fun x r => beats (g x) (g r)), (fun r => gives (g r)). split; [split; eauto |].
  intros l o Nonempty _. rewrite F by now destruct l. split.
  - intros (? & (r & <- & I)%in_map_iff & U & O). exists r. repeat split; trivial. intros x X. now apply U, in_map.
  - intros (r & I & U & O). exists (g r). repeat split; auto using in_map. intros ? (x & <- & X)%in_map_iff. now apply U.
Qed.

(** An element that passes the test beats every element that does not. *)
Lemma ranked_step {A B} test (next : list A -> list B) later otherwise :
  ranked_on test next -> ranked (first_step later otherwise) -> ranked (first_step ((test, next) :: later) otherwise).
Proof.
  intros (beats1 & gives1 & [Irr1 Trans1] & F1) (beats2 & gives2 & [Irr2 Trans2] & F2).
  exists (fun x r => if test r then test x && beats1 x r else test x || beats2 x r),
         (fun r => if test r then gives1 r else gives2 r).
  split; [split |].
  - intro x. destruct (test x); simpl; auto.
  - intros x y z. destruct (test x), (test y), (test z); simpl; eauto; discriminate.
  - intros l o Nonempty _. simpl. destruct (filter_spec test l) as [Fail | (w & W & Pass)].
    + rewrite F2 by easy. unfold unbeaten.
      split; intros (r & I & U & O); exists r; rewrite (Fail r I) in *; repeat split; trivial;
        intros x X; specialize (U x X); now rewrite (Fail x X) in *.
    + rewrite F1; [| now apply (filter_nonempty _ w) | now intros x X%filter_In]. unfold unbeaten. split.
      * intros (r & [I T]%filter_In & U & O). exists r. rewrite T. repeat split; trivial.
        intros x X. destruct (test x) eqn:E; trivial. now apply U, filter_In.
      * intros (r & I & U & O). destruct (test r) eqn:T; [| specialize (U w W); now rewrite Pass in U].
        exists r. rewrite filter_In. repeat split; trivial.
        intros x [X E]%filter_In. specialize (U x X). now rewrite E in U.
Qed.
