(** One routing decision under the preferred readings: [permitted] maps a scenario to its permitted outcomes.

    Each rule of ../routing.md is the definition named after its id. Coq needs a definition before its use, so the
    search reads bottom-up: locating, choosing, matching. A list of outcomes stands for a set. *)
From Coq Require Export Arith Bool List.
Export ListNotations.

(** * Values

    Names, identifiers and hosts are only tested for equality, and times only for order. *)

Definition name := nat.
Definition identifier := nat.
Definition host := nat.
Definition time := nat.

Definition msdb : name := 0.
Definition dynamic_routing_service : name := 1.

Inductive address := Local | Transport | Network (h : host).

Record route := {
  remote_service_name : option name;
  broker_instance : option identifier;
  route_address : address;
  mirror_address : option address }.

(** A row of sys.routes. *)
Record row := { row_route : route; lifetime : option time }.

Record database := {
  database_name : name;
  service_broker_guid : option identifier;
  is_broker_enabled : bool;
  services : list name }.

Record target := {
  to_service_name : name;
  to_broker_instance : option identifier;
  (* The valid network address that the service name begins with. *)
  address_in_name : option host }.

(** When msdb is the sender, [sender_routes] and [msdb_routes] are two copies of its table. *)
Record scenario := Scenario {
  now : time;
  message_target : target;
  pending_route_requests : list name;
  databases : list database;
  origin_database : option name;
  sender_routes : list row;
  msdb_routes : list row;
  own_addresses : list host;
  is_forwarding_enabled : bool;
  is_sent_by_target : bool }.

Inductive outcome :=
| Deliver (d : name)
| Send (h : host) (mirror : option address)
| Forward (h : host) (mirror : option address)
| Delay (route_requested : bool)
| Drop.

(** * Helpers *)

Definition is_null {A} (value : option A) := if value then false else true.
Definition is_empty {A} (l : list A) := if l then true else false.
Definition or_else {A} (l fallback : list A) := if is_empty l then fallback else l.

(** Equality in which NULL equals NULL. *)
Definition same (a b : option nat) :=
  match a, b with
  | Some x, Some y => x =? y
  | None, None => true
  | _, _ => false
  end.

(** A step is a test, and what to do with the routes that pass it. The first step that finds a route wins. *)
Fixpoint first_step {A B} (steps : list ((A -> bool) * (list A -> list B))) (otherwise : list B) (routes : list A) :=
  match steps with
  | [] => otherwise
  | (test, next) :: later =>
      if is_empty (filter test routes) then first_step later otherwise routes else next (filter test routes)
  end.

Definition is_local r := match route_address r with Local => true | _ => false end.

(** * Rules about one value *)

Definition NAME_1 (a b : name) := a =? b.

Definition is_live (t : time) r := match lifetime r with Some expiry => t <? expiry | None => true end.
Definition EXPIRY_1 t (table : list row) := map row_route (filter (is_live t) table).

(** For routing, a database whose broker is disabled has no services and no identifier. *)
Definition ENABLED_1 d (has : bool) := is_broker_enabled d && has.
Definition has_service service d := ENABLED_1 d (existsb (NAME_1 service) (services d)).
Definition has_identifier id d := ENABLED_1 d (same (service_broker_guid d) (Some id)).

(** Counting such routes as one does not change a set of outcomes, so the search needs no step for it.
    See [identical_routes_change_nothing] in Laws.v. *)
Definition CHOOSE_0 a b :=
  broker_instance a = broker_instance b /\ remote_service_name a = remote_service_name b /\
  route_address a = route_address b.

(** * Searching one table *)

Inductive result := Located (d : name) | Leaving (r : route) | NothingChosen | RouteRequested | NoMatch.

Section Search.
  Variables (m : target) (pending : list name) (sender : option name) (dbs : list database).

  Definition providers := filter (has_service (to_service_name m)) dbs.
  Definition service_is_here := negb (is_empty providers).
  Definition gives_identifier := negb (is_null (to_broker_instance m)).

  (** ** Locating the destination service *)

  Definition is_sender d := same sender (Some (database_name d)).

  Definition LOCATE_1 id := filter (has_identifier id) providers.
  Definition LOCATE_2 := filter is_sender providers.
  Definition LOCATE_3 := providers.

  Definition locate (route_identifier : option identifier) :=
    map (fun d => Located (database_name d))
      match to_broker_instance m, route_identifier with
      | Some id, _ | None, Some id => LOCATE_1 id
      | None, None => or_else LOCATE_2 LOCATE_3
      end.

  (** ** Choosing a route *)

  Definition CHOOSE_1 r := negb (is_null (mirror_address r)).
  Definition CHOOSE_2 r := is_local r && service_is_here.
  Definition CHOOSE_3 r := match route_address r with Network _ => true | _ => false end.
  Definition CHOOSE_4 r := match route_address r with Transport => true | _ => false end.
  Definition choosing_steps := [CHOOSE_1; CHOOSE_2; CHOOSE_3; CHOOSE_4].

  (** Continues with every route that can be chosen. *)
  Definition choose_then (next : route -> list result) :=
    first_step (map (fun test => (test, flat_map next)) choosing_steps) [NothingChosen].

  Definition without_local := filter (fun r => negb (is_local r)).
  Definition LOCATE_4 matched := NothingChosen :: choose_then (fun r => [Leaving r]) (without_local matched).

  Definition follow matched r :=
    if is_local r then or_else (locate (broker_instance r)) (LOCATE_4 matched) else [Leaving r].
  Definition choose matched := choose_then (follow matched) matched.

  (** ** Finding matching routes *)

  Definition is_for service r := match remote_service_name r with Some s => NAME_1 s service | None => false end.
  Definition NULL_1 (column : option nat) := is_null column.

  Definition MATCH_1 r :=
    gives_identifier && is_for (to_service_name m) r && same (broker_instance r) (to_broker_instance m).
  Definition MATCH_2 r := is_for (to_service_name m) r && NULL_1 (broker_instance r).
  Definition MATCH_3 r := negb gives_identifier && is_for (to_service_name m) r && negb (is_null (broker_instance r)).
  Definition MATCH_4 r := is_for dynamic_routing_service r && negb (existsb (NAME_1 (to_service_name m)) pending).
  Definition MATCH_5 r := NULL_1 (remote_service_name r) && NULL_1 (broker_instance r).
  Definition MATCH_6 := gives_identifier && service_is_here.

  Definition same_identifier a b := same (broker_instance a) (broker_instance b).
  Definition pick_identifier matched := flat_map (fun r => choose (filter (same_identifier r) matched)) matched.

  Definition implicit_route := {|
    remote_service_name := Some (to_service_name m); broker_instance := None;
    route_address := Local; mirror_address := None |}.

  (** SCOPE-3: both directions use this function. MIRROR-1: no matching step reads [mirror_address]. *)
  Definition search : list route -> list result :=
    first_step
      [ (MATCH_1, choose);
        (MATCH_2, choose);
        (MATCH_3, pick_identifier);
        (MATCH_4, fun _ => [RouteRequested]);
        (MATCH_5, choose) ]
      (if MATCH_6 then choose [implicit_route] else [NoMatch]).
End Search.

(** * From the result of a search to outcomes *)

Definition MATCH_7 := Delay false.
Definition CHOOSE_5 (sender : option name) := if is_null sender then Drop else Delay false.

Definition conclude sender (leave : route -> list outcome) result :=
  match result with
  | Located d => [Deliver d]
  | Leaving r => leave r
  | NothingChosen => [CHOOSE_5 sender]
  | RouteRequested => [Delay true]
  | NoMatch => [MATCH_7]
  end.

Definition TRANSPORT_1 := address_in_name.
Definition TRANSPORT_2 := CHOOSE_5.

(** Continues with the address and mirror address of a chosen route that is not LOCAL. *)
Definition to_next_hop m sender (go : host -> option address -> list outcome) r :=
  match route_address r, TRANSPORT_1 m with
  | Network h, _ => go h (mirror_address r)
  | _, Some h => go h None
  | _, None => [TRANSPORT_2 sender]
  end.

Section Incoming.
  Variable s : scenario.

  Definition is_disabled n := existsb (fun d => (database_name d =? n) && negb (is_broker_enabled d)) (databases s).
  Definition search_in sender table :=
    search (message_target s) (pending_route_requests s) sender (databases s) (EXPIRY_1 (now s) table).

  (** ** Incoming messages *)

  Definition ENABLED_3 := is_disabled msdb.
  Definition SCOPE_2 := msdb_routes s.

  Definition is_reply_to_this_instance :=
    match to_broker_instance (message_target s) with
    | Some id => is_sent_by_target s && existsb (has_identifier id) (databases s)
    | None => false
    end.
  Definition REPLY_1 := or_else (locate (message_target s) None (databases s) None) [NothingChosen].
  Definition REPLY_2 := search_in None SCOPE_2.

  Definition FORWARD_1 := [Drop].
  Definition FORWARD_2 h mirror := [Forward h mirror].
  Definition forward r := if is_forwarding_enabled s then to_next_hop (message_target s) None FORWARD_2 r else FORWARD_1.

  Definition incoming :=
    if ENABLED_3 then [Drop]
    else flat_map (conclude None forward) (if is_reply_to_this_instance then REPLY_1 else REPLY_2).
End Incoming.

(** ** Outgoing messages *)

Definition with_identifier s id :=
  let m := message_target s in
  Scenario (now s) (Build_target (to_service_name m) id (address_in_name m)) (pending_route_requests s) (databases s)
    (origin_database s) (sender_routes s) (msdb_routes s) (own_addresses s) (is_forwarding_enabled s) (is_sent_by_target s).

Section Outgoing.
  Variable s : scenario.

  Definition ENABLED_2 sender := is_disabled s sender.
  Definition SCOPE_1 := sender_routes s.

  Definition LOOP_1 h := existsb (Nat.eqb h) (own_addresses s).
  Definition SEND_1 h mirror := [Send h mirror].
  Definition identifier_on_leaving r :=
    match to_broker_instance (message_target s) with Some id => Some id | None => broker_instance r end.
  Definition send sender r :=
    to_next_hop (message_target s) sender
      (fun h mirror => if LOOP_1 h then incoming (with_identifier s (identifier_on_leaving r)) else SEND_1 h mirror) r.

  Definition outgoing sender :=
    if ENABLED_2 sender then [Delay false]
    else flat_map (conclude (Some sender) (send (Some sender))) (search_in s (Some sender) SCOPE_1).

  Definition permitted := match origin_database s with Some sender => outgoing sender | None => incoming s end.
End Outgoing.
