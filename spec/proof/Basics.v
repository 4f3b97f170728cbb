(** Facts about lists and the helpers of Model.v. *)
From Coq Require Export Lia Setoid.
From Routing Require Export Laws.

Lemma is_empty_spec {A} (l : list A) : BoolSpec (l = []) (exists x, In x l) (is_empty l).
Proof. destruct l; constructor; simpl; eauto. Qed.

Lemma filter_spec {A} test (l : list A) :
  BoolSpec (forall x, In x l -> test x = false) (exists x, In x l /\ test x = true) (is_empty (filter test l)).
Proof.
  destruct (is_empty_spec (filter test l)) as [E | [x H]]; constructor.
  - intros x H. apply not_true_is_false. intro. apply (@in_nil _ x). rewrite <- E. now apply filter_In.
  - exists x. now apply filter_In.
Qed.

Lemma in_nonempty {A} (x : A) l : In x l -> l <> [].
Proof. now intros H ->. Qed.

Lemma filter_nonempty {A} test (x : A) l : In x l -> test x = true -> filter test l <> [].
Proof. intros. now apply (in_nonempty x), filter_In. Qed.

Lemma flat_map_nonempty {A B} (f : A -> list B) l : l <> [] -> (forall x, f x <> []) -> flat_map f l <> [].
Proof. destruct l as [| x l]; [easy |]. intros _ H [E _]%app_eq_nil. exact (H x E). Qed.

Lemma or_else_nonempty {A} (l fallback : list A) : fallback <> [] -> or_else l fallback <> [].
Proof. now destruct l. Qed.

Lemma same_eq a b : same a b = true <-> a = b.
Proof. destruct a, b; simpl; rewrite ?Nat.eqb_eq; split; congruence. Qed.

Lemma same_set_is_empty {A} (a b : list A) : a == b -> is_empty a = is_empty b.
Proof. intro H. destruct a as [| x a], b as [| y b]; trivial; exfalso; eapply H; now left. Qed.

Lemma same_set_flat_map {A B} (f g : A -> list B) a b : a == b -> (forall x, f x == g x) -> flat_map f a == flat_map g b.
Proof. intros H F o. rewrite !in_flat_map. split; intros (x & I%H & O%F); eauto. Qed.

Lemma flat_map_flat_map {A B C} (f : A -> list B) (g : B -> list C) l :
  flat_map g (flat_map f l) = flat_map (fun x => flat_map g (f x)) l.
Proof. induction l; simpl; rewrite ?flat_map_app; congruence. Qed.
