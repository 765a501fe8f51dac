----------------------------- MODULE MCFairness -----------------------------
(* Two commands, which may or may not conflict. *)
EXTENDS Fairness

CONSTANTS m1, m2

MCCommands == {m1, m2}
MCRivals == {MCCommands}
MCNoRivals == {}
=============================================================================
