------------------------- MODULE MCMagnetoCoherence -------------------------
(* Two domains. *)
EXTENDS MagnetoCoherence

MCTwoSlots == <<"east", "west">>
=============================================================================
