--------------------------- MODULE MCResurrection ---------------------------
(* Governors and commands are interchangeable. *)
EXTENDS Resurrection, TLC

MCSymmetry == Permutations(Governors) \cup Permutations(Commands)
=============================================================================
