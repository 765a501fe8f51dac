----------------------------- MODULE MtorOrder ------------------------------
(***************************************************************************)
(* How the nodes of MTOR FLATNET agree on the order of intents: sections   *)
(* 2.3 and 4.2 of the paper.                                               *)
(*                                                                         *)
(* An intent is a record [id, origin, number, time, irrevocable]. The id   *)
(* stands for its hash. Each origin numbers its intents from 1. A          *)
(* Byzantine origin may sign any time, and two intents with one number.    *)
(*                                                                         *)
(* A cut is a set of whole intents. PBFT chooses one cut for each slot;    *)
(* here that is one step, and XavierPBFT checks it. A node appends the     *)
(* chosen cuts to its stable log, each sorted by time and id.              *)
(*                                                                         *)
(* With --spec, each step of the system flatnet must refine this module:   *)
(* - A cut is the part of a batch that counts: the intents that continue   *)
(*   their stable chains. It can be empty.                                 *)
(* - The variables hold all that a node has ever had, so a crash is a      *)
(*   stuttering step too.                                                  *)
(* - Clocks, messages and quarantine are left out. They only remove steps. *)
(* - A proof is two intents with one number. The nodes also accept a       *)
(*   broken link of a chain, which is not modelled.                        *)
(* - The view change against censorship is the fairness of Choose.         *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: appendix A.1. There are no cuts. A node fires an intent on *)
(*   arrival, and inserts it into the log by its time alone.               *)
(* - guarded: published, with the replay guard of section 4.3.2. A node    *)
(*   refuses an intent that is not later than all that it has.             *)
(* - repaired: as described above.                                         *)
(* - skipCertificate: a node applies a cut that PBFT has not chosen.       *)
(* - idsOnly: a cut has only the ids, and no voter needs the intents.      *)
(* - dropsSecond: a second intent with a known number counts as a          *)
(*   duplicate.                                                            *)
(* - firesEarly: an irrevocable effect fires before its intent is stable.  *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Correct,    \* the nodes that follow the protocol
    Byzantine,  \* the other nodes
    Intents,    \* the intents that may be signed
    MaxEmpty,   \* the maximum number of empty cuts
    Variant

(* Two intents conflict if together they prove that their origin equivocates. *)
Conflict(i, j) == i # j /\ i.origin = j.origin /\ i.number = j.number

ASSUME /\ Correct \cap Byzantine = {}
       /\ MaxEmpty \in Nat
       /\ Variant \in {"published", "guarded", "repaired", "skipCertificate", "idsOnly",
                       "dropsSecond", "firesEarly"}

VARIABLES
    store,   \* per correct node: the intents that it has, also as evidence
    chosen,  \* the sequence of cuts that PBFT has chosen
    cuts,    \* per correct node: the sequence of cuts that it has applied
    log,     \* per correct node: the sequence of its stable intents
    fired    \* per correct node: the sequence of the irrevocable intents that it has fired

vars == <<store, chosen, cuts, log, fired>>

HasCuts == Variant \notin {"published", "guarded"}

Range(s) == {s[k] : k \in DOMAIN s}
Covered(s) == UNION Range(s)
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = SubSeq(t, 1, Len(s))

Before(i, j) == i.time < j.time \/ (i.time = j.time /\ i.id < j.id)
Sorted(S) == LET rank == [i \in S |-> Cardinality({j \in S : Before(j, i)}) + 1]
             IN  [k \in 1..Cardinality(S) |-> CHOOSE i \in S : rank[i] = k]

(* The set has the intent that comes before i in the chain of its origin. *)
Continues(i, S) == i.number = 1 \/ \E j \in S : j.origin = i.origin /\ j.number = i.number - 1

(* The origins against which the set has a proof. *)
Equivocators(S) == {i.origin : i \in {i \in S : \E j \in S : Conflict(i, j)}}

TypeOK ==
    /\ store \in [Correct -> SUBSET Intents]
    /\ Covered(chosen) \subseteq Intents
    /\ \A v \in Correct : Covered(cuts[v]) \cup Range(log[v]) \cup Range(fired[v]) \subseteq store[v]

Init ==
    /\ store = [v \in Correct |-> {}]
    /\ chosen = <<>>
    /\ cuts = [v \in Correct |-> <<>>]
    /\ log = [v \in Correct |-> <<>>]
    /\ fired = [v \in Correct |-> <<>>]

(* Published: the intent goes behind all that are not later. *)
Inserted(s, i) ==
    SelectSeq(s, LAMBDA j : j.time <= i.time) \o <<i>> \o SelectSeq(s, LAMBDA j : j.time > i.time)

Admit(v, i) ==
    /\ i \notin store[v]
    /\ Variant = "guarded" => \A j \in store[v] : j.time < i.time
    /\ Variant = "dropsSecond" => \A j \in store[v] : ~Conflict(i, j)
    /\ store' = [store EXCEPT ![v] = @ \cup {i}]
    /\ IF HasCuts THEN UNCHANGED <<log, fired>>
       ELSE /\ log' = [log EXCEPT ![v] = Inserted(@, i)]
            /\ fired' = [fired EXCEPT ![v] = IF i.irrevocable THEN Append(@, i) ELSE @]
    /\ UNCHANGED <<chosen, cuts>>

(* A correct origin extends its chain. It never signs a number twice. *)
Issue(i) ==
    /\ i.origin \in Correct
    /\ Continues(i, store[i.origin])
    /\ \A j \in store[i.origin] : ~Conflict(i, j)
    /\ Admit(i.origin, i)

(* A Byzantine origin sends an intent to one node, at any time. *)
Inject(v, i) == i.origin \in Byzantine /\ Admit(v, i)

(* A push or a pull brings an intent from another correct node. *)
Receive(v, i) == (\E u \in Correct : i \in store[u]) /\ Admit(v, i)

(* Cut c adds signed intents to the earlier cuts, without a gap or a conflict in any chain. *)
IsValid(c, earlier) ==
    LET old == Covered(earlier)
    IN  /\ c = {} => Cardinality({k \in DOMAIN earlier : earlier[k] = {}}) < MaxEmpty
        /\ c \cap old = {}
        /\ \A i \in c : i.origin \in Correct => i \in store[i.origin]
        /\ \A i \in c : Continues(i, old \cup c) /\ \A j \in old \cup c : ~Conflict(i, j)

Choose(c) ==
    /\ HasCuts
    /\ IsValid(c, chosen)
    /\ chosen' = Append(chosen, c)
    /\ UNCHANGED <<store, cuts, log, fired>>

Apply(v, c) ==
    /\ Variant = "idsOnly" => c \subseteq store[v]
    /\ store' = [store EXCEPT ![v] = @ \cup c]
    /\ cuts' = [cuts EXCEPT ![v] = Append(@, c)]
    /\ log' = [log EXCEPT ![v] = @ \o Sorted(c)]
    /\ UNCHANGED <<chosen, fired>>

Learn(v) ==
    IF Variant = "skipCertificate"
    THEN \E c \in SUBSET Intents : IsValid(c, cuts[v]) /\ Apply(v, c)
    ELSE Len(cuts[v]) < Len(chosen) /\ Apply(v, chosen[Len(cuts[v]) + 1])

Fire(v, i) ==
    /\ i.irrevocable
    /\ i \in (IF Variant = "firesEarly" THEN store[v] ELSE Range(log[v]))
    /\ i \notin Range(fired[v])
    /\ fired' = [fired EXCEPT ![v] = Append(@, i)]
    /\ UNCHANGED <<store, chosen, cuts, log>>

Next ==
    \/ \E i \in Intents : Issue(i)
    \/ \E v \in Correct, i \in Intents : Inject(v, i) \/ Receive(v, i) \/ Fire(v, i)
    \/ \E c \in SUBSET Intents : Choose(c)
    \/ \E v \in Correct : Learn(v)

Genuine == {i \in Intents : i.origin \in Correct}

(* The steps that need no help from a Byzantine node. *)
Progress ==
    \/ \E v \in Correct : Learn(v) \/ \E i \in Intents : Receive(v, i)
    \/ \E c \in SUBSET Genuine : Choose(c)

(* Each step can happen only once, so one condition is fair to all of them. *)
Spec == Init /\ [][Next]_vars /\ WF_vars(Progress)

---------------------------------------------------------------------------
(* Cut agreement: no two correct nodes apply different cuts in one slot. *)
M1 == \A u, v \in Correct : IsPrefix(cuts[u], cuts[v]) \/ IsPrefix(cuts[v], cuts[u])

(* A stable intent never changes its position. *)
M2 == [][\A v \in Correct : IsPrefix(log[v], log'[v])]_vars

(* Delivery: an intent of a correct origin becomes stable at every correct node. *)
M4 == \A i \in Genuine : i \in store[i.origin] ~> \A v \in Correct : i \in Range(log[v])

(* Nodes with the same stable intents have them in the same order, and so have the same state. *)
M6 == \A u, v \in Correct : Range(log[u]) = Range(log[v]) => log[u] = log[v]

(* An irrevocable effect fires only after its intent is in a cut. *)
M7 == \A v \in Correct : Range(fired[v]) \subseteq Covered(cuts[v])

(* If correct nodes have conflicting intents, all correct nodes get the proof. *)
M8 == \A o \in Byzantine :
          o \in Equivocators(UNION Range(store)) ~> \A v \in Correct : o \in Equivocators(store[v])

(* At most one intent with each origin and number becomes stable. *)
OnePerNumber == \A v \in Correct : Equivocators(Range(log[v])) = {}

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverLateIntent ==
    \A v \in Correct : ~\E k \in 2..Len(log[v]) : fired[v] # <<>> /\ log[v][k].time < log[v][k - 1].time
NeverProofAfterCut == \A v \in Correct : \A i \in Range(log[v]), j \in store[v] : ~Conflict(i, j)
=============================================================================
