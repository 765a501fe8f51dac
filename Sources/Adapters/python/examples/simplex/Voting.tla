---- MODULE Voting ----
(* The voting rules of Simplex. Each variable holds the ballots that correct replicas have sent. *)
EXTENDS Naturals, FiniteSets
CONSTANTS Correct, Byzantine, Quorum
VARIABLES votes, nulls, finals

\* The Byzantine replicas sign anything.
IsQuorum(signers) == Cardinality(signers \cup Byzantine) >= Quorum
Signers(ballots, v, b) == {r \in Correct : <<r, v, b>> \in ballots}

Init == votes = {} /\ nulls = {} /\ finals = {}

Vote(r, v, b) ==
    /\ \A ballot \in votes : ballot[1] = r => ballot[2] # v
    /\ votes' = votes \cup {<<r, v, b>>}
    /\ UNCHANGED <<nulls, finals>>

Null(r, v) ==
    /\ \A ballot \in finals : ballot[1] = r => ballot[2] # v
    /\ nulls' = nulls \cup {<<r, v, 0>>}
    /\ UNCHANGED <<votes, finals>>

Final(r, v, b) ==
    /\ <<r, v, 0>> \notin nulls
    /\ IsQuorum(Signers(votes, v, b))
    /\ finals' = finals \cup {<<r, v, b>>}
    /\ UNCHANGED <<votes, nulls>>

\* The facts have fields with these three names, so no step has to search for their values.
Next == \E replica \in Correct, view \in Nat, block \in Nat :
    Vote(replica, view, block) \/ Null(replica, view) \/ Final(replica, view, block)

\* No view is both finalized and skipped.
Safe == \A ballot \in finals :
    IsQuorum(Signers(finals, ballot[2], ballot[3])) => ~IsQuorum(Signers(nulls, ballot[2], 0))
====
