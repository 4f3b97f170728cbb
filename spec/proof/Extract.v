(** Writes the model as OCaml, for driver.ml. *)
From Coq Require Import ExtrOcamlBasic.
From Routing Require Import Model.

Extraction "model.ml" permitted.
