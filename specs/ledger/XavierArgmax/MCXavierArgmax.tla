--------------------------- MODULE MCXavierArgmax ---------------------------
(* Three correct replicas, and the utilities that candidates may have. *)
EXTENDS XavierArgmax, TLC

CONSTANTS r1, r2, r3

MCCorrect == {r1, r2, r3}
MCUtilities == {0, 1, NaN}
MCNumbers == {0, 1}
MCByzUtilities == {1, Inf}
MCSymmetry == Permutations(MCCorrect)
=============================================================================
