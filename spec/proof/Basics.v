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

Lemma same_set_each {A B} (f g : A -> list B) l : (forall x, In x l -> f x == g x) -> flat_map f l == flat_map g l.
Proof. intros F o. rewrite !in_flat_map. split; intros (x & I & O); exists x; split; trivial; now apply (F x I). Qed.

Lemma flat_map_map {A B C} (f : A -> B) (g : B -> list C) l : flat_map g (map f l) = flat_map (fun x => g (f x)) l.
Proof. induction l; simpl; congruence. Qed.

Lemma flat_map_flat_map {A B C} (f : A -> list B) (g : B -> list C) l :
  flat_map g (flat_map f l) = flat_map (fun x => flat_map g (f x)) l.
Proof. induction l; simpl; rewrite ?flat_map_app; congruence. Qed.

#[export] Instance same_set_equivalence {A} : Equivalence (@same_set A).
Proof. split; unfold same_set; [easy | easy |]. intros a b c H I x. now rewrite H. Qed.

Lemma same_set_map {A B} (f : A -> B) a b : a == b -> map f a == map f b.
Proof. intros H o. rewrite !in_map_iff. now setoid_rewrite (H _). Qed.

Lemma same_set_filter {A} test (a b : list A) : a == b -> filter test a == filter test b.
Proof. intros H x. now rewrite !filter_In, (H x). Qed.

Lemma same_set_existsb {A} test (a b : list A) : a == b -> existsb test a = existsb test b.
Proof. intro H. apply eq_true_iff_eq. rewrite !existsb_exists. split; intros (x & X%H & T); eauto. Qed.

Lemma is_empty_map {A B} (f : A -> B) l : is_empty (map f l) = is_empty l.
Proof. now destruct l. Qed.

Lemma is_empty_filter {A} test (l : list A) : is_empty (filter test l) = negb (existsb test l).
Proof. induction l as [| x l]; simpl; trivial. now destruct (test x). Qed.

Lemma filter_map {A B} (f : A -> B) test test' l : (forall x, test' (f x) = test x) -> filter test' (map f l) = map f (filter test l).
Proof. intro H. induction l as [| x l IH]; simpl; trivial. rewrite H, IH. now destruct (test x). Qed.

Lemma existsb_map {A B} (f : A -> B) test test' l : (forall x, test' (f x) = test x) -> existsb test' (map f l) = existsb test l.
Proof. intro H. induction l; simpl; congruence. Qed.

Lemma filter_weaker {A} (test weaker : A -> bool) l :
  (forall x, test x = true -> weaker x = true) -> filter test (filter weaker l) = filter test l.
Proof.
  intro H. induction l as [| x l IH]; simpl; trivial. specialize (H x).
  destruct (weaker x); simpl; rewrite IH; trivial. destruct (test x); trivial. now discriminate H.
Qed.

Lemma existsb_weaker {A} (test weaker : A -> bool) l :
  (forall x, test x = true -> weaker x = true) -> existsb test (filter weaker l) = existsb test l.
Proof. intro H. rewrite <- (negb_involutive (existsb _ _)), <- is_empty_filter, filter_weaker, is_empty_filter; auto using negb_involutive. Qed.

Lemma existsb_none {A} test (l : list A) : (forall x, In x l -> test x = false) -> existsb test l = false.
Proof. intro H. apply not_true_is_false. intros (x & X%H & T)%existsb_exists. congruence. Qed.

Lemma filter_none {A} test (l : list A) : (forall x, In x l -> test x = false) -> filter test l = [].
Proof. intros H%existsb_none. pose proof (is_empty_filter test l) as E. rewrite H in E. now destruct (filter test l). Qed.
