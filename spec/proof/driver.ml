(* Runs the extracted model for adapter.py. It reads each scenario as integers, field by field in the order of Model.v, and
   prints one line: its outcomes, or "invalid". A list or an option is its length followed by its elements. *)
open Model

let rec to_nat n = if n = 0 then O else S (to_nat (n - 1))
let rec of_nat = function O -> 0 | S n -> 1 + of_nat n

let int () = Scanf.scanf " %d" Fun.id
let nat () = to_nat (int ())
let bool () = int () = 1
let option read = if bool () then Some (read ()) else None
let list read = List.init (int ()) (fun _ -> read ())
let address () = match int () with 0 -> Local | 1 -> Transport | host -> Network (to_nat host)

let row () =
  let remote_service_name = option nat in
  let broker_instance = option nat in
  let route_address = address () in
  let mirror_address = option address in
  { row_route = { remote_service_name; broker_instance; route_address; mirror_address }; lifetime = option nat }

let database () =
  let database_name = nat () in
  let service_broker_guid = option nat in
  let is_broker_enabled = bool () in
  { database_name; service_broker_guid; is_broker_enabled; services = list nat }

let target () =
  let to_service_name = nat () in
  let to_broker_instance = option nat in
  { to_service_name; to_broker_instance; address_in_name = option nat }

let scenario () =
  let now = nat () in
  let message_target = target () in
  let pending_route_requests = list nat in
  let databases = list database in
  let origin_database = option nat in
  let sender_routes = list row in
  let msdb_routes = list row in
  let own_addresses = list nat in
  let is_forwarding_enabled = bool () in
  { now; message_target; pending_route_requests; databases; origin_database; sender_routes; msdb_routes; own_addresses;
    is_forwarding_enabled; is_sent_by_target = bool () }

let show_mirror = function
  | None -> ""
  | Some Local -> "0"
  | Some Transport -> "1"
  | Some (Network host) -> string_of_int (of_nat host)

let show = function
  | Deliver database -> Printf.sprintf "deliver %d" (of_nat database)
  | Send (host, mirror) -> Printf.sprintf "send %d %s" (of_nat host) (show_mirror mirror)
  | Forward (host, mirror) -> Printf.sprintf "forward %d %s" (of_nat host) (show_mirror mirror)
  | Delay true -> "request"
  | Delay false -> "delay"
  | Drop -> "drop"

let answer scenario =
  if check_validity scenario then permitted scenario |> List.sort_uniq compare |> List.map show |> String.concat ","
  else "invalid"

let () =
  try
    while true do
      print_endline (answer (scenario ()))
    done
  with End_of_file -> ()
