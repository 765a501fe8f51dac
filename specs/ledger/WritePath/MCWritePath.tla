---------------------------- MODULE MCWritePath -----------------------------
(* Two or three commands, and one forged record. *)
EXTENDS WritePath, TLC

CONSTANTS c1, c2, c3, x

MCCommands == {c1, c2, c3}
MCTwo == {c1, c2}
MCForgeries == {x}
MCSymmetry == Permutations(MCCommands)
=============================================================================
