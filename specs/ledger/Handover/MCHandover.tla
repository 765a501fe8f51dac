----------------------------- MODULE MCHandover -----------------------------
(* The configurations set all constants directly. *)
EXTENDS Handover
=============================================================================
