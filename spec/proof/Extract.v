(** Writes the model and the validity check as OCaml, for driver.ml. *)
From Coq Require Import ExtrOcamlBasic.
From Routing Require Import Validity.

Extraction "model.ml" permitted check_validity.
