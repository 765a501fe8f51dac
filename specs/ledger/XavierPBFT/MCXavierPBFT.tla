---------------------------- MODULE MCXavierPBFT ----------------------------
(* Two interchangeable batches, and a forged batch x. *)
EXTENDS XavierPBFT, TLC

CONSTANTS a, b, x

MCOne == {a}
MCTwo == {a, b}
MCForged == {a, x}
MCSymmetry == Permutations(MCTwo)
=============================================================================
