------------------------- MODULE MCMtorReconstruct --------------------------
(* Three intents. Two of them have the same time. *)
EXTENDS MtorReconstruct

MCIntents == {[id |-> 1, time |-> 2], [id |-> 2, time |-> 1], [id |-> 3, time |-> 1]}
=============================================================================
