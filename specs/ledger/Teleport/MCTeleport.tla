----------------------------- MODULE MCTeleport -----------------------------
(* Three nodes, of which two hold an object each, and two teleports. *)
EXTENDS Teleport

CONSTANTS a, b, c, A, B, o1, o2

MCNodes == {a, b, c}
MCObjects == {A, B}
MCOps == {o1, o2}
MCHome == [x \in MCObjects |-> IF x = A THEN a ELSE b]
=============================================================================
