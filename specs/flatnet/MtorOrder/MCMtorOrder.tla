---------------------------- MODULE MCMtorOrder -----------------------------
(* Node 1 is a correct origin, and node 4 a Byzantine one. *)
EXTENDS MtorOrder

Intent(id, origin, number, time, irrevocable) ==
    [id |-> id, origin |-> origin, number |-> number, time |-> time, irrevocable |-> irrevocable]

First == Intent(1, 1, 1, 2, TRUE)
Second == Intent(2, 1, 2, 3, FALSE)
BackDated == Intent(3, 4, 1, 1, FALSE)
SameTime == Intent(4, 4, 1, 2, FALSE)
Reissued == Intent(5, 1, 1, 3, FALSE)

ASSUME \A i, j \in Intents : i.id = j.id => i = j

MCEquivocation == {First, BackDated, SameTime}
MCNoEffects == {[First EXCEPT !.irrevocable = FALSE], BackDated, SameTime}
MCChain == {First, Second, BackDated}
MCBackDated == {First, BackDated}
MCReissued == {First, Reissued}
MCGenuine == {First, Second}
=============================================================================
