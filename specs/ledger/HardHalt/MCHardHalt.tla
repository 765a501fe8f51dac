----------------------------- MODULE MCHardHalt -----------------------------
(* The configurations give all constants directly. *)
EXTENDS HardHalt
=============================================================================
