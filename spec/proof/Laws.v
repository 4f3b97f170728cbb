(** The statement of every theorem. They hold for any number of routes and databases.
    A reviewer needs to read only Model.v and this file; Coq checks the rest. *)
From Coq Require Export Permutation.
From Routing Require Export Model.

Definition same_set {A} (a b : list A) := forall x, In x a <-> In x b.
Infix "==" := same_set (at level 70).

(** * Valid scenarios

    Every scenario that ssbroute accepts is valid. These are the conditions of Instance::create and Scenario::create in
    src/model that the enumeration of the reduced scenarios relies on. A valid scenario need not list msdb. *)

Definition has_unique_names dbs := NoDup (map database_name dbs).

(** [has_identifier] is false for a disabled database, so such a database can share an identifier with any other. *)
Definition has_unique_identifiers dbs := forall a b id,
  In a dbs -> In b dbs -> has_identifier id a = true -> has_identifier id b = true -> database_name a = database_name b.

Definition contains_sender origin dbs := forall sender, origin = Some sender -> In sender (map database_name dbs).

Definition is_valid s :=
  has_unique_names (databases s) /\ has_unique_identifiers (databases s) /\ contains_sender (origin_database s) (databases s).

(** Database 1 sends a message to service 2 in database 2. Database 3 is a disabled copy with the same identifier. *)
Definition example :=
  Scenario 0 (Build_target 2 (Some 7) None) []
    [Build_database msdb None true []; Build_database 1 (Some 6) true [];
     Build_database 2 (Some 7) true [2]; Build_database 3 (Some 7) false [2]]
    (Some 1) [Build_row (Build_route None None Local None) None] [] [] false false.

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

(** The copy equals the route in every column but the lifetime, so this says only that a set ignores duplicates.
    CHOOSE-0 changes the number of choices, which no set of outcomes can show. A property test checks that number. *)
Definition identical_routes_change_nothing := forall s owner table r copy,
  In r table -> is_live (now s) r = true ->
  CHOOSE_0 (row_route copy) (row_route r) -> mirror_address (row_route copy) = mirror_address (row_route r) ->
  permitted (with_table s owner (copy :: table)) == permitted (with_table s owner table).

Definition route_order_does_not_matter := forall s owner table shuffled,
  Permutation table shuffled ->
  permitted (with_table s owner table) == permitted (with_table s owner shuffled).

(** The routes that the index in src/model/route_index.hpp passes to the rules. *)
Definition is_relevant m r :=
  is_for dynamic_routing_service r ||
  (is_for (to_service_name m) r || is_null (remote_service_name r)) &&
  (is_null (to_broker_instance m) || is_null (broker_instance r) || same (broker_instance r) (to_broker_instance m)).

(** [permitted] reads a table only through [search_in]. *)
Definition irrelevant_routes_change_nothing := forall s sender table,
  search_in s sender (filter (fun r => is_relevant (message_target s) (row_route r)) table) = search_in s sender table.

Definition there_is_always_an_outcome := forall s, permitted s <> [].

Definition nothing_is_forwarded_while_forwarding_is_off := forall s h mirror,
  is_forwarding_enabled s = false -> ~ In (Forward h mirror) (permitted s).

(** * The laws of ../two-routes.md

    Each law is a property of an arbitrary implementation [f], and says nothing about invalid scenarios. *)

Definition implementation := scenario -> list outcome.

(** ** LIFETIME *)

Definition permanent r := {| row_route := r; lifetime := None |}.

Definition without_lifetimes s :=
  let live table := map permanent (EXPIRY_1 (now s) table) in
  Scenario 0 (message_target s) (pending_route_requests s) (databases s) (origin_database s)
    (live (sender_routes s)) (live (msdb_routes s)) (own_addresses s) (is_forwarding_enabled s) (is_sent_by_target s).

Definition LIFETIME (f : implementation) := forall s, is_valid s -> f s == f (without_lifetimes s).

(** ** CARRIED *)

(** The identifiers among which MATCH-3 picks for an outgoing message. *)
Definition candidate_identifiers s :=
  let matching step := filter (step (message_target s)) (EXPIRY_1 (now s) (sender_routes s)) in
  if negb (is_null (origin_database s)) && is_empty (matching MATCH_2) then map broker_instance (matching MATCH_3) else [].

Definition CARRIED (f : implementation) := forall s,
  is_valid s -> candidate_identifiers s <> [] ->
  f s == flat_map (fun id => f (with_identifier s id)) (candidate_identifiers s).

(** ** ARRIVAL *)

Definition after_departure (f : implementation) s o :=
  match o with
  | Send h _ => if LOOP_1 s h then f (as_incoming s) else [o]
  | _ => [o]
  end.

Definition ARRIVAL (f : implementation) := forall s,
  is_valid s -> candidate_identifiers s = [] ->
  f s == if is_null (origin_database s) then f (as_incoming s) else flat_map (after_departure f s) (f (departure_only s)).

(** ** PAIR *)

Definition searched_first s := if is_null (origin_database s) then OfMsdb else OfSender.

Definition PAIR (f : implementation) := forall s table o,
  is_valid s -> table <> [] ->
  let permits routes := In o (f (with_table s (searched_first s) routes)) in
  permits table <-> exists r, In r table /\ forall other, In other table -> permits [r; other].

(** ** BYSTANDER *)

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

Definition BYSTANDER (f : implementation) := forall s,
  is_valid s -> own_addresses s = [] -> f s == flat_map (fun dbs => f (with_databases s dbs)) (reduced_instances s).

(** ** Lookups

    LIFETIME, CARRIED and ARRIVAL leave scenarios with one table, no lifetimes and no own addresses. The theorem needs
    the remaining laws only for these. An msdb that is not listed in [instance] is enabled and has no services. *)

Inductive direction := Outgoing (sender : name) | Incoming (forwarding by_target : bool).

Record lookup := Lookup {
  message : target; pending : list name; instance : list database; direction_of : direction; routes : list route }.

Coercion as_scenario q :=
  let table := map permanent (routes q) in
  match direction_of q with
  | Outgoing sender => Scenario 0 (message q) (pending q) (instance q) (Some sender) table [] [] false false
  | Incoming forwarding by_target => Scenario 0 (message q) (pending q) (instance q) None [] table [] forwarding by_target
  end.

Definition with_message q m := Lookup m (pending q) (instance q) (direction_of q) (routes q).
Definition with_instance q dbs := Lookup (message q) (pending q) dbs (direction_of q) (routes q).
Definition with_direction q d := Lookup (message q) (pending q) (instance q) d (routes q).
Definition with_routes q table := Lookup (message q) (pending q) (instance q) (direction_of q) table.

Definition service q := to_service_name (message q).
Definition searched_database q := match direction_of q with Outgoing sender => sender | Incoming _ _ => msdb end.
Definition local_route service := Build_route service None Local None.

(** ** DISABLED *)

Definition is_stopped (q : lookup) := is_disabled q (searched_database q).

(** One disabled database with the default route. The numbers are arbitrary ordinary names. *)
Definition stopped (is_incoming : bool) :=
  Lookup (Build_target 2 None None) [] [Build_database (if is_incoming then msdb else 1) None false []]
    (if is_incoming then Incoming false false else Outgoing 1) [local_route None].

Definition DISABLED (f : implementation) := forall q : lookup,
  is_valid q ->
  f q == f (if is_stopped q then stopped (is_null (origin_database q))
            else with_instance q (filter is_broker_enabled (instance q))).

(** ** MSDB *)

Definition all_enabled q := forall d, In d (instance q) -> is_broker_enabled d = true.

(** Adding 1 to every database name turns msdb into a user database. *)
Definition as_user_databases q :=
  let renamed d := Build_database (S (database_name d)) (service_broker_guid d) (is_broker_enabled d) (services d) in
  Lookup (message q) (pending q) (map renamed (instance q))
    match direction_of q with Outgoing sender => Outgoing (S sender) | incoming => incoming end (routes q).

Definition with_original_name o := match o with Deliver d => Deliver (pred d) | _ => o end.

Definition MSDB (f : implementation) := forall q : lookup,
  is_valid q -> all_enabled q -> f q == map with_original_name (f (as_user_databases q)).

(** ** REPLY *)

Definition REPLY (f : implementation) := forall (q : lookup) forwarding,
  is_valid q -> direction_of q = Incoming forwarding true ->
  f q == f (if is_reply_to_this_instance q then with_routes q [] else with_direction q (Incoming forwarding false)).

(** ** DYNAMIC *)

Definition is_dynamic := is_for dynamic_routing_service.
Definition request_route := local_route (Some dynamic_routing_service).

(** Adding 2 to every service name turns the dynamic routing service into an ordinary service. *)
Definition ordinary (service : name) := 2 + service.

Definition ordinary_route r :=
  Build_route (option_map ordinary (remote_service_name r)) (broker_instance r) (route_address r) (mirror_address r).

Definition with_ordinary_services q :=
  let renamed d := Build_database (database_name d) (service_broker_guid d) (is_broker_enabled d) (map ordinary (services d)) in
  Lookup (Build_target (ordinary (service q)) (to_broker_instance (message q)) (address_in_name (message q)))
    (map ordinary (pending q)) (map renamed (instance q)) (direction_of q)
    (map ordinary_route (routes q) ++ map (fun _ => request_route) (filter is_dynamic (routes q))).

Definition DYNAMIC (f : implementation) := forall q : lookup, is_valid q -> f q == f (with_ordinary_services q).

(** ** UNRELATED *)

Definition is_related q r := is_for (service q) r || is_null (remote_service_name r) || is_dynamic r.
Definition only_target q names := if existsb (NAME_1 (service q)) names then [service q] else [].
Definition is_in_play s id := existsb (same id) (identifiers_in_play s).

Definition without_unrelated q :=
  let table := filter (is_related q) (routes q) in
  let stripped d :=
    Build_database (database_name d)
      (if is_in_play (with_routes q table) (service_broker_guid d) then service_broker_guid d else None)
      (is_broker_enabled d) (only_target q (services d)) in
  Lookup (message q) (if existsb is_dynamic table then only_target q (pending q) else [])
    (map stripped (instance q)) (direction_of q) table.

Definition UNRELATED (f : implementation) := forall q : lookup, is_valid q -> f q == f (without_unrelated q).

(** ** TRANSPORT *)

Definition is_unused q h := forall r, In r (routes q) -> route_address r <> Network h /\ mirror_address r <> Some (Network h).
Definition has_transport_route q := existsb CHOOSE_4 (routes q).

Definition with_address_in_name q unused :=
  with_message q (Build_target (service q) (to_broker_instance (message q))
    (if has_transport_route q then option_map (fun _ => unused) (address_in_name (message q)) else None)).

Definition with_original_address q unused o :=
  let original h := match address_in_name (message q) with Some named => if h =? unused then named else h | None => h end in
  match o with
  | Send h mirror => Send (original h) mirror
  | Forward h mirror => Forward (original h) mirror
  | _ => o
  end.

Definition TRANSPORT (f : implementation) := forall (q : lookup) unused,
  is_valid q -> is_unused q unused -> f q == map (with_original_address q unused) (f (with_address_in_name q unused)).

(** ** ORDER *)

Definition reordered q dbs table := with_routes (with_instance q dbs) table.

Definition ORDER (f : implementation) := forall (q : lookup) dbs table,
  is_valid q -> Permutation (instance q) dbs -> Permutation (routes q) table -> f q == f (reordered q dbs table).

(** * Two routes are enough *)

Definition obeys_laws f :=
  LIFETIME f /\ CARRIED f /\ ARRIVAL f /\ DISABLED f /\ MSDB f /\ REPLY f /\ DYNAMIC f /\ PAIR f /\ UNRELATED f /\
  TRANSPORT f /\ BYSTANDER f /\ ORDER f.

(** Each law relates a valid scenario only to valid ones. *)
Definition reductions_preserve_validity :=
  (forall s, is_valid s ->
    (* LIFETIME *) is_valid (without_lifetimes s) /\
    (* CARRIED *) (forall id, is_valid (with_identifier s id)) /\
    (* ARRIVAL *) is_valid (as_incoming s) /\ is_valid (departure_only s) /\
    (* PAIR *) (forall owner table, is_valid (with_table s owner table)) /\
    (* BYSTANDER *) (forall dbs, In dbs (reduced_instances s) -> is_valid (with_databases s dbs))) /\
  (forall q : lookup, is_valid q ->
    (* DISABLED *) (forall is_incoming, is_valid (stopped is_incoming)) /\
      (is_stopped q = false -> is_valid (with_instance q (filter is_broker_enabled (instance q)))) /\
    (* MSDB *) is_valid (as_user_databases q) /\
    (* REPLY *) is_valid (with_routes q []) /\ (forall forwarding, is_valid (with_direction q (Incoming forwarding false))) /\
    (* DYNAMIC *) is_valid (with_ordinary_services q) /\
    (* UNRELATED *) is_valid (without_unrelated q) /\
    (* TRANSPORT *) (forall unused, is_valid (with_address_in_name q unused)) /\
    (* ORDER *) (forall dbs table, Permutation (instance q) dbs -> is_valid (reordered q dbs table))).

(** Each definition below describes the lookups that remain after one law has been applied. *)

Definition has_only_user_databases (q : lookup) :=
  origin_database q <> Some msdb /\ forall d, In d (instance q) -> database_name d <> msdb.

Definition has_no_routes_if_reply (q : lookup) := is_sent_by_target q = true -> routes q = [].

Definition has_only_request_routes q :=
  service q <> dynamic_routing_service /\ forall r, In r (routes q) -> is_dynamic r = true -> r = request_route.

Definition has_nothing_unrelated q :=
  (forall r, In r (routes q) -> is_related q r = true) /\
  (pending q = [] \/ pending q = [service q] /\ existsb is_dynamic (routes q) = true) /\
  forall d, In d (instance q) ->
    (services d = [] \/ services d = [service q]) /\
    (service_broker_guid d = None \/ is_in_play q (service_broker_guid d) = true).

Definition names_only_an_unused_address q :=
  forall h, address_in_name (message q) = Some h -> has_transport_route q = true /\ is_unused q h.

Definition has_at_most_one_bystander (q : lookup) :=
  let bystanders := filter (fun d => negb (is_involved q d)) (instance q) in
  bystanders = [] \/ exists d, bystanders = [d] /\ has_service (service q) d = true.

Definition is_reduced q :=
  q = stopped false \/ q = stopped true \/
  all_enabled q /\ has_only_user_databases q /\ has_no_routes_if_reply q /\ has_only_request_routes q /\
  length (routes q) <= 2 /\ has_nothing_unrelated q /\ names_only_an_unused_address q /\ has_at_most_one_bystander q.

(** The sender, one database for the identifier of each route, and one bystander. [is_reduced] bounds every other list,
    so there are finitely many valid reduced scenarios, up to renaming. *)
Definition four_databases_are_enough := forall q : lookup, is_valid q -> is_reduced q -> length (instance q) <= 4.

(** One order of the databases and routes is enough. *)
Definition agree_in_some_order (f g : implementation) q := exists dbs table,
  Permutation (instance q) dbs /\ Permutation (routes q) table /\ f (reordered q dbs table) == g (reordered q dbs table).

Definition two_routes_are_enough := forall f g,
  obeys_laws f -> obeys_laws g ->
  (forall q : lookup, is_valid q -> is_reduced q -> agree_in_some_order f g q) ->
  forall s, is_valid s -> f s == g s.

(** The theorem is not vacuous: the example is valid, and the model obeys the laws, so [g] can be the model. *)
Definition all_laws :=
  expired_routes_change_nothing /\ identical_routes_change_nothing /\ route_order_does_not_matter /\
  irrelevant_routes_change_nothing /\ there_is_always_an_outcome /\ nothing_is_forwarded_while_forwarding_is_off /\
  is_valid example /\ obeys_laws permitted /\ reductions_preserve_validity /\ four_databases_are_enough /\
  two_routes_are_enough.
