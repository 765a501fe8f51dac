------------------------------ MODULE VoteOnce ------------------------------
(***************************************************************************)
(* One round of votes on the values 0 and 1. Each correct replica votes    *)
(* once. A replica decides only when some value has a quorum of votes.     *)
(*                                                                         *)
(* Byzantine replicas have no state: they vote for every value. There are  *)
(* no messages, and no crashes.                                            *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS
    Correct,    \* the replicas that follow the protocol
    Byzantine,  \* the other replicas
    Quorum      \* the number of votes that choose a value

VARIABLES
    voted,      \* per correct replica: the values that it has voted for
    decided     \* per correct replica: whether it has decided

vars == <<voted, decided>>

Values == {0, 1}

Chosen == {v \in Values : Cardinality({r \in Correct : v \in voted[r]} \cup Byzantine) >= Quorum}

Init ==
    /\ voted = [r \in Correct |-> {}]
    /\ decided = [r \in Correct |-> FALSE]

Vote(r, v) ==
    /\ voted[r] = {}
    /\ voted' = [voted EXCEPT ![r] = @ \cup {v}]
    /\ UNCHANGED decided

Decide(r) ==
    /\ Chosen # {}
    /\ decided' = [decided EXCEPT ![r] = TRUE]
    /\ UNCHANGED voted

Next == \E r \in Correct : Decide(r) \/ \E v \in Values : Vote(r, v)

Spec == Init /\ [][Next]_vars

(* At most one value has a quorum. *)
Agreement == Cardinality(Chosen) <= 1
=============================================================================
