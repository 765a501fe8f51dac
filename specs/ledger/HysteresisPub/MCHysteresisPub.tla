--------------------------- MODULE MCHysteresisPub ---------------------------
(* The configurations set all constants directly. *)
EXTENDS HysteresisPub
=============================================================================
