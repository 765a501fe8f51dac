----------------------------- MODULE MtorMerge ------------------------------
(***************************************************************************)
(* A partition of MTOR FLATNET, and the merge after it: theorem 2.3 and    *)
(* section 4.2 of the paper.                                               *)
(*                                                                         *)
(* All nodes are correct. The network splits once into two sides, and then *)
(* heals. Nodes issue intents at any time. An intent that a node has, but  *)
(* that is in none of its cuts, is tentative.                              *)
(*                                                                         *)
(* The voters of a cut apply it in one step, and the other nodes fetch it  *)
(* later. So the module has no votes in flight when the network splits.    *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: each side keeps "local consensus", by a majority of the    *)
(*   side. A node refuses an intent that is not later than all that it     *)
(*   has: the replay guard of section 4.3.2.                               *)
(* - repaired: a cut needs Q nodes. No intent is refused for its age.      *)
(* - localQuorum: local consensus, without the guard.                      *)
(* - guarded: the guard, without local consensus.                          *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Nodes,    \* the nodes; all of them vote
    Q,        \* the quorum size
    Splits,   \* the sets of nodes that a partition may separate from the others
    Intents,  \* the intents: records [origin, time]
    Variant

ASSUME /\ Q \in 1..Cardinality(Nodes)
       /\ Splits \subseteq SUBSET Nodes \ {{}, Nodes}
       /\ \A i \in Intents : i.origin \in Nodes /\ i.time \in Nat
       /\ Variant \in {"published", "repaired", "localQuorum", "guarded"}

VARIABLES
    store,   \* per node: the intents that it has
    cuts,    \* per node: the sequence of its cuts, each a set of intents
    apart,   \* the nodes on one side of the partition; empty if there is none
    healed,  \* whether the partition is over
    before   \* during the partition: the number of cuts that were certified before it

vars == <<store, cuts, apart, healed, before>>

Side(v) == IF v \in apart THEN apart ELSE Nodes \ apart

IsPrefix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))
Stable(v) == UNION {cuts[v][k] : k \in DOMAIN cuts[v]}
Tentative(v) == store[v] \ Stable(v)

TypeOK ==
    /\ store \in [Nodes -> SUBSET Intents]
    /\ \A v \in Nodes : Stable(v) \subseteq store[v]
    /\ apart \in Splits \cup {{}}
    /\ healed \in BOOLEAN
    /\ before \in 0..Cardinality(Intents)

Init ==
    /\ store = [v \in Nodes |-> {}]
    /\ cuts = [v \in Nodes |-> <<>>]
    /\ apart = {}
    /\ healed = FALSE
    /\ before = 0

Admit(v, i) ==
    /\ i \notin store[v]
    /\ Variant \in {"published", "guarded"} => \A j \in store[v] : j.time < i.time
    /\ store' = [store EXCEPT ![v] = @ \cup {i}]
    /\ UNCHANGED <<cuts, apart, healed, before>>

Issue(i) == i.origin \in Nodes /\ Admit(i.origin, i)

Pull(v, i) == (\E u \in Side(v) : i \in store[u]) /\ Admit(v, i)

IsQuorum(S, side) ==
    IF Variant \in {"published", "localQuorum"} THEN 2 * Cardinality(S) > Cardinality(side)
    ELSE Cardinality(S) >= Q

(* Node v proposes its tentative intents. A voter has them, and has the same cuts as v. *)
Cut(v) ==
    /\ Tentative(v) # {}
    /\ \E S \in SUBSET {u \in Side(v) : cuts[u] = cuts[v] /\ Tentative(v) \subseteq store[u]} :
         /\ v \in S
         /\ IsQuorum(S, Side(v))
         /\ cuts' = [u \in Nodes |-> IF u \in S THEN Append(cuts[u], Tentative(v)) ELSE cuts[u]]
    /\ UNCHANGED <<store, apart, healed, before>>

(* Node v gets its next cut from a node that is ahead. *)
Fetch(v) ==
    /\ \E u \in Side(v) :
         /\ Len(cuts[v]) < Len(cuts[u])
         /\ LET next == cuts[u][Len(cuts[v]) + 1]
            IN  next \subseteq store[v] /\ cuts' = [cuts EXCEPT ![v] = Append(@, next)]
    /\ UNCHANGED <<store, apart, healed, before>>

Partition(S) ==
    /\ apart = {} /\ ~healed
    /\ apart' = S
    /\ before' = CHOOSE k \in {Len(cuts[v]) : v \in Nodes} : \A v \in Nodes : Len(cuts[v]) <= k
    /\ UNCHANGED <<store, cuts, healed>>

Heal ==
    /\ apart # {}
    /\ apart' = {}
    /\ healed' = TRUE
    /\ before' = 0
    /\ UNCHANGED <<store, cuts>>

Progress == Heal \/ \E v \in Nodes : Cut(v) \/ Fetch(v) \/ \E i \in Intents : Pull(v, i)

Next == Progress \/ (\E i \in Intents : Issue(i)) \/ (\E S \in Splits : Partition(S))

(* Each step can happen only once, so one condition is fair to all of them. *)
Spec == Init /\ [][Next]_vars /\ WF_vars(Progress)

---------------------------------------------------------------------------
(* Set convergence: eventually, all nodes have the same intents. *)
M3 == <>[](\A u, v \in Nodes : store[u] = store[v])

(* A side with fewer than Q nodes gets no cut that was certified after the split. *)
M12 == \A v \in Nodes : Cardinality(Side(v)) < Q => Len(cuts[v]) <= before

(* Eventually, all nodes have the same cuts, and no intent is tentative. *)
Merges == <>[](\A u, v \in Nodes : cuts[u] = cuts[v] /\ Tentative(v) = {})

(* A witness: the larger side certifies a cut, while the smaller one has a tentative intent. *)
NeverBothSidesWork == ~\E u \in apart, v \in Nodes \ apart : Tentative(u) \ store[v] # {} /\ Len(cuts[v]) > before
=============================================================================
