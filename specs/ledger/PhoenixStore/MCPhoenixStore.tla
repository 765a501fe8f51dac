--------------------------- MODULE MCPhoenixStore ---------------------------
(* One replica, as in the paper; or four, with faulty stores or a Byzantine replica. *)
EXTENDS PhoenixStore, TLC

CONSTANTS r1, r2, r3, r4

MCOne == {r1}
MCThree == {r1, r2, r3}
MCFour == {r1, r2, r3, r4}
MCFaulty == {r1}
MCTwoFaulty == {r1, r2}
MCSymmetryThree == Permutations(MCThree)
MCSymmetryFaulty == Permutations({r2, r3, r4})
=============================================================================
