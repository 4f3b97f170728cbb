(** [two_routes_are_enough]. Each lemma applies one law, and assumes validity and what the laws before it have
    established. *)
From Routing Require Export Lookups Loops Validity.

Section Reduction.
  Variables f g : implementation.
  Hypotheses (F : obeys_laws f) (G : obeys_laws g).
  Hypothesis Reduced : forall q : lookup, is_valid q -> is_reduced q -> agree_in_some_order f g q.

  Lemma both (law : implementation -> Prop) : (forall h, obeys_laws h -> law h) -> law f /\ law g.
  Proof. auto. Qed.

  Ltac use law := destruct (both law) as [Lf Lg]; [unfold obeys_laws; tauto |].

  Lemma by_order (q : lookup) : is_valid q -> is_reduced q -> f q == g q.
  Proof. use ORDER. intros Valid (dbs & table & D & T & Agree)%(Reduced q Valid). now rewrite (Lf q dbs table), (Lg q dbs table). Qed.

  Definition is_plain q := all_enabled q /\ has_only_user_databases q /\ has_no_routes_if_reply q.
  Definition is_small q := is_plain q /\ has_only_request_routes q /\ length (routes q) <= 2.

  (** [q'] has the same direction, and each of its databases has the name and broker state of one in [q]. *)
  Lemma stays_plain q q' : is_plain q -> direction_of q' = direction_of q -> (routes q = [] -> routes q' = []) ->
    (forall d', In d' (instance q') ->
      exists d, In d (instance q) /\ database_name d' = database_name d /\ is_broker_enabled d' = is_broker_enabled d) ->
    is_plain q'.
  Proof.
    intros (Enabled & [Origin Names] & Reply) Direction Routes Databases. repeat split.
    - intros ? (d & D & _ & ->)%Databases. auto.
    - rewrite origin_of in *. unfold sender_of. now rewrite Direction.
    - intros ? (d & D & -> & _)%Databases. auto.
    - destruct q as [? ? ? []], q'; simpl in Direction; subst; intro; now apply Routes, Reply.
  Qed.

  Lemma by_bystanders (q : lookup) :
    is_valid q -> is_small q -> has_nothing_unrelated q -> names_only_an_unused_address q -> f q == g q.
  Proof.
    use BYSTANDER. intros Valid (Plain & Requests & Length) (Routes & Pending & Databases) Address.
    assert (Own : own_addresses q = []) by now destruct q as [? ? ? []].
    intro o. rewrite (Lf q Valid Own o), (Lg q Valid Own o), !in_flat_map.
    enough (Agree : forall dbs, In dbs (reduced_instances q) -> f (with_databases q dbs) == g (with_databases q dbs)).
    { split; intros (dbs & D & O); exists dbs; split; trivial; now apply (Agree dbs). }
    intros dbs D. pose proof (valid_without_bystanders q dbs Valid D) as StillValid.
    replace (with_databases q dbs) with (as_scenario (with_instance q dbs)) in * by now destruct q as [? ? ? []].
    assert (Part : incl dbs (instance q) /\ has_at_most_one_bystander (with_instance q dbs)).
    { unfold has_at_most_one_bystander, reduced_instances, or_else in *.
      replace (is_involved (with_instance q dbs)) with (is_involved q) by now destruct q as [? ? ? []].
      replace (databases q) with (instance q) in D by now destruct q as [? ? ? []].
      replace (message_target q) with (message q) in D by now destruct q as [? ? ? []].
      assert (None : filter (fun d => negb (is_involved q d)) (filter (is_involved q) (instance q)) = []).
      { apply filter_none. now intros d [_ ->]%filter_In. }
      destruct (is_empty _).
      - destruct D as [<- | []]. split; [apply incl_filter | now left].
      - apply in_map_iff in D as (d & <- & [[D Has]%filter_In Bystander]%filter_In).
        split; [apply incl_cons, incl_filter; trivial |]. right. exists d. simpl. now rewrite Bystander, None. }
    destruct Part as [Within One].
    destruct (stays_plain q (with_instance q dbs)) as (? & ? & ?); eauto.
    apply by_order; trivial. right. right. repeat (split; trivial; []).
    split; [| now split]. repeat (split; trivial; []). intros d I%Within%Databases. now destruct q as [? ? ? []].
  Qed.

  Lemma some_host_is_unused q : exists h, is_unused q h.
  Proof.
    pose (host a := match a with Some (Network h) => h | _ => 0 end).
    pose (bound r := host (Some (route_address r)) + host (mirror_address r)).
    exists (S (list_max (map bound (routes q)))). intros r R%(in_map bound).
    apply (proj1 (Forall_forall _ _) (proj1 (list_max_le _ _) (le_n _))) in R. unfold bound at 1 in R.
    split; intro E; rewrite E in R; simpl in R; lia.
  Qed.

  Lemma by_transport (q : lookup) : is_valid q -> is_small q -> has_nothing_unrelated q -> f q == g q.
  Proof.
    use TRANSPORT. intros Valid Small Related. destruct (some_host_is_unused q) as [h Unused].
    rewrite (Lf q h), (Lg q h) by trivial. apply same_set_map, by_bystanders; [now destruct q as [? ? ? []] .. |].
    intro named. change (has_transport_route (with_address_in_name q h)) with (has_transport_route q). simpl.
    destruct (has_transport_route q), (address_in_name (message q)); try easy. now intros [= <-].
  Qed.

  Lemma by_unrelated (q : lookup) : is_valid q -> is_small q -> f q == g q.
  Proof.
    use UNRELATED. intros Valid (Plain & [Service Requests] & Length). rewrite (Lf q Valid), (Lg q Valid). apply by_transport.
    - now apply valid_without_unrelated.
    - split; [| split; [split; trivial |]].
      + apply (stays_plain q); trivial; simpl; [now intros -> |]. intros ? (d & <- & D)%in_map_iff. eauto.
      + intros r [R _]%filter_In. auto.
      + simpl. destruct (routes q) as [| a [| b []]]; simpl in *; repeat destruct (is_related _ _); simpl; lia.
    - split; [now intros r [_ R]%filter_In | split].
      + simpl. unfold only_target. destruct (existsb is_dynamic _), (existsb (NAME_1 (service q)) (pending q)); auto.
      + intros ? (d & <- & _)%in_map_iff. cbn [services service_broker_guid]. split.
        * unfold only_target. destruct (existsb _ _); auto.
        * destruct (is_in_play (with_routes _ _) _) eqn:E; auto. right. now destruct q as [? ? ? []].
  Qed.

  Lemma by_pairs (q : lookup) : is_valid q -> is_plain q -> has_only_request_routes q -> f q == g q.
  Proof.
    use PAIR. intros Valid Plain [Service Requests].
    destruct (is_empty_spec (routes q)) as [E | [some Nonempty%in_nonempty]].
    { apply by_unrelated; trivial. repeat (split; trivial). rewrite E. auto. }
    assert (Table : forall table, with_table q (searched_first q) (map permanent table) = with_routes q table).
    { now destruct q as [? ? ? []]. }
    assert (Agree : forall a b, In a (map permanent (routes q)) -> In b (map permanent (routes q)) ->
      f (with_table q (searched_first q) [a; b]) == g (with_table q (searched_first q) [a; b])).
    { intros ? ? (a & <- & A)%in_map_iff (b & <- & B)%in_map_iff. change [_; _] with (map permanent [a; b]). rewrite Table.
      apply by_unrelated; [now apply valid_with_routes |].
      split; [apply (stays_plain q); eauto; easy |]. repeat split; trivial. intros r [<- | [<- | []]]; auto. }
    assert (Rows : map permanent (routes q) <> []) by now intros E%map_eq_nil.
    intro o. specialize (Lf q _ o Valid Rows). specialize (Lg q _ o Valid Rows).
    cbv beta zeta in Lf, Lg. rewrite Table in Lf, Lg.
    replace (with_routes q (routes q)) with q in Lf, Lg by now destruct q. rewrite Lf, Lg.
    split; intros (a & A & O); exists a; split; trivial; intros b B; apply (Agree a b); auto.
  Qed.

  Lemma by_dynamic (q : lookup) : is_valid q -> is_plain q -> f q == g q.
  Proof.
    use DYNAMIC. intros Valid Plain. rewrite (Lf q Valid), (Lg q Valid). apply by_pairs.
    - now apply valid_with_ordinary_services.
    - apply (stays_plain q); trivial; simpl; [now intros -> |]. intros ? (d & <- & D)%in_map_iff. eauto.
    - split; [easy |]. now intros ? [([[]] & <- & _)%in_map_iff | (? & <- & _)%in_map_iff]%in_app_iff.
  Qed.

  Lemma by_reply (q : lookup) : is_valid q -> all_enabled q -> has_only_user_databases q -> f q == g q.
  Proof.
    use REPLY. intros Valid Enabled Names. destruct q as [m p dbs [sender | forwarding []] table]; try now apply by_dynamic.
    rewrite (Lf (Lookup _ _ _ _ _) forwarding), (Lg (Lookup _ _ _ _ _) forwarding) by easy.
    destruct (is_reply_to_this_instance _); now apply by_dynamic.
  Qed.

  Lemma by_msdb (q : lookup) : is_valid q -> all_enabled q -> f q == g q.
  Proof.
    use MSDB. intros Valid Enabled. rewrite (Lf q), (Lg q) by trivial. apply same_set_map, by_reply.
    - now apply valid_as_user_databases.
    - intros ? (d & <- & D)%in_map_iff. now apply (Enabled d).
    - split; [now destruct q as [? ? ? []] | now intros ? (d & <- & _)%in_map_iff].
  Qed.

  Lemma by_disabled (q : lookup) : is_valid q -> f q == g q.
  Proof.
    use DISABLED. intro Valid. rewrite (Lf q Valid), (Lg q Valid). destruct (is_stopped q) eqn:Stopped.
    - apply by_order; [apply valid_stopped |]. unfold is_reduced. destruct (is_null _); auto.
    - apply by_msdb; [now apply valid_without_disabled |]. now intros d [_ E]%filter_In.
  Qed.

  Lemma by_arrival s :
    is_valid s -> candidate_identifiers (without_lifetimes s) = [] -> f (without_lifetimes s) == g (without_lifetimes s).
  Proof.
    use ARRIVAL. intros Valid None. rewrite (Lf (without_lifetimes s) Valid None), (Lg (without_lifetimes s) Valid None). clear None.
    pose (lookup_in d table := Lookup (message_target s) (pending_route_requests s) (databases s) d (EXPIRY_1 (now s) table)).
    pose proof (by_disabled (lookup_in (Incoming (is_forwarding_enabled s) (is_sent_by_target s)) (msdb_routes s))
      (valid_as_incoming s Valid)) as Arriving.
    unfold departure_only. unfold is_valid in Valid. simpl. destruct (origin_database s) as [sender |]; [| exact Arriving].
    apply same_set_flat_map; [exact (by_disabled (lookup_in (Outgoing sender) (sender_routes s)) Valid) |].
    intros []; try easy. simpl. now destruct (LOOP_1 _ _).
  Qed.

  Lemma by_carried s : is_valid s -> f (without_lifetimes s) == g (without_lifetimes s).
  Proof.
    use CARRIED. intro Valid.
    destruct (is_empty_spec (candidate_identifiers (without_lifetimes s))) as [| [? Picks%in_nonempty]]; [now apply by_arrival |].
    rewrite (Lf (without_lifetimes s) Valid Picks), (Lg (without_lifetimes s) Valid Picks).
    apply same_set_each. intros ? [id ->]%candidate_is_not_null.
    apply (by_arrival (with_identifier s (Some id)) Valid), (no_candidates_if_given _ id). reflexivity.
  Qed.

  Lemma by_lifetimes s : is_valid s -> f s == g s.
  Proof. use LIFETIME. intro Valid. rewrite (Lf s Valid), (Lg s Valid). now apply by_carried. Qed.
End Reduction.

Theorem reduction : two_routes_are_enough.
Proof. exact by_lifetimes. Qed.
