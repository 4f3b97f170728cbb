(** The statement of every theorem. They hold for any number of routes and databases.
    A reviewer needs to read only Model.v and this file; Coq checks the rest. *)
From Coq Require Export Permutation.
From Routing Require Export Model.

Definition same_set {A} (a b : list A) := forall x, In x a <-> In x b.
Infix "==" := same_set (at level 70).

(** * Variations of a scenario *)

Inductive table_owner := OfSender | OfMsdb.

Definition with_table s owner table :=
  let (t, m, pending, dbs, origin, of_sender, of_msdb, own, forwarding, by_target) := s : scenario in
  match owner with
  | OfSender => Scenario t m pending dbs origin table of_msdb own forwarding by_target
  | OfMsdb => Scenario t m pending dbs origin of_sender table own forwarding by_target
  end.

Definition with_databases s dbs :=
  Scenario (now s) (message_target s) (pending_route_requests s) dbs (origin_database s)
    (sender_routes s) (msdb_routes s) (own_addresses s) (is_forwarding_enabled s) (is_sent_by_target s).

(** The same message, arriving from outside. *)
Definition as_incoming s :=
  Scenario (now s) (message_target s) (pending_route_requests s) (databases s) None
    [] (msdb_routes s) [] (is_forwarding_enabled s) (is_sent_by_target s).

(** No routes in msdb, no own addresses, no forwarding, and sent by the initiator. *)
Definition departure_only s :=
  Scenario (now s) (message_target s) (pending_route_requests s) (databases s) (origin_database s)
    (sender_routes s) [] [] false false.

(** * Basic laws *)

Definition expired_routes_change_nothing := forall s owner table r expiry,
  lifetime r = Some expiry -> expiry <= now s ->
  permitted (with_table s owner (r :: table)) == permitted (with_table s owner table).

(** The copy can have any lifetime. It needs the same mirror address, because outcomes include that address. *)
Definition identical_routes_change_nothing := forall s owner table r copy,
  In r table -> is_live (now s) r = true ->
  CHOOSE_0 (row_route copy) (row_route r) -> mirror_address (row_route copy) = mirror_address (row_route r) ->
  permitted (with_table s owner (copy :: table)) == permitted (with_table s owner table).

Definition route_order_does_not_matter := forall s owner table shuffled,
  Permutation table shuffled ->
  permitted (with_table s owner table) == permitted (with_table s owner shuffled).

Definition there_is_always_an_outcome := forall s, permitted s <> [].

Definition nothing_is_forwarded_while_forwarding_is_off := forall s h mirror,
  is_forwarding_enabled s = false -> ~ In (Forward h mirror) (permitted s).

(** * The laws of ../two-routes.md *)

Definition searched_first s := if is_null (origin_database s) then OfMsdb else OfSender.

Definition PAIR := forall s table o,
  table <> [] ->
  let permits routes := In o (permitted (with_table s (searched_first s) routes)) in
  permits table <-> exists r, In r table /\ forall other, In other table -> permits [r; other].

Definition after_departure s o :=
  match o with
  | Send h _ => if LOOP_1 s h then permitted (as_incoming s) else [o]
  | _ => [o]
  end.

Definition ARRIVAL := forall s,
  origin_database s <> None ->
  permitted s == flat_map (after_departure s) (permitted (departure_only s)).

(** The conversation's identifier or, if it has none, those of the routes. *)
Definition identifiers_in_play s :=
  match to_broker_instance (message_target s) with
  | Some id => [Some id]
  | None => map (fun r => broker_instance (row_route r)) (sender_routes s ++ msdb_routes s)
  end.

(** Every other database is a bystander. *)
Definition is_involved s d :=
  (database_name d =? msdb) || is_sender (origin_database s) d ||
  existsb (fun id => match id with Some id => has_identifier id d | None => false end) (identifiers_in_play s).

(** The involved databases plus one bystander that has the service, or alone if there is no such bystander. *)
Definition reduced_instances s :=
  let involved := filter (is_involved s) (databases s) in
  let bystanders := filter (fun d => negb (is_involved s d)) (providers (message_target s) (databases s)) in
  or_else (map (fun d => d :: involved) bystanders) [involved].

Definition BYSTANDER := forall s,
  permitted s == flat_map (fun dbs => permitted (with_databases s dbs)) (reduced_instances s).

Definition all_laws :=
  expired_routes_change_nothing /\ identical_routes_change_nothing /\ route_order_does_not_matter /\
  there_is_always_an_outcome /\ nothing_is_forwarded_while_forwarding_is_off /\ PAIR /\ ARRIVAL /\ BYSTANDER.
