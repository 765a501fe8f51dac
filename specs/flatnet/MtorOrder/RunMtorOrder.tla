---------------------------- MODULE RunMtorOrder ----------------------------
(* MtorOrder for the steps of the system flatnet, in which a node may sign any intent. *)
EXTENDS MtorOrder

AnyIntent ==
    [id : Nat, origin : Correct \cup Byzantine, number : Nat, time : Nat, irrevocable : BOOLEAN]
=============================================================================
