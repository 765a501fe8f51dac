-------------------------- MODULE MagnetoCoherence --------------------------
(***************************************************************************)
(* The coherence of replicas, the lag alarm and quarantine: operator       *)
(* Magneto and invariants S4 and I2 of the Nocturne paper.                 *)
(*                                                                         *)
(* Claims: NOC-042, NOC-063, NOC-066, NOC-067; flaws FN-06, FN-07.         *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* The state of a domain is the sequence of the slots that changed it. A   *)
(* state stands for its own digest. A correct replica anchors each slot    *)
(* that it executes, and all replicas see all ANCHORs. A replica that      *)
(* misses a decision stays behind until it fetches.                        *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: a poll compares the heights that replicas report, and      *)
(*   isolates those that are Epsilon or more behind.                       *)
(* - repaired: digests are compared at equal slots. Lag raises an alarm,   *)
(*   and the replica fetches. Only a proof leads to quarantine.            *)
(* - blameLag: a replica that lags is quarantined.                         *)
(* - localFreeze: a replica with a lag alarm skips commands, as if their   *)
(*   domain were quarantined.                                              *)
(* - noFetch: the lag alarm has no effect.                                 *)
(* - equivocationOnly: an ANCHOR that contradicts a quorum is no proof.    *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Correct,     \* the replicas that follow the protocol
    Byzantine,   \* the other replicas
    F,           \* the tolerated number of Byzantine replicas
    Q,           \* the quorum size
    Log,         \* per slot: the domain that its command changes
    Lag,         \* the number of slots that a replica may be behind without an alarm
    Epsilon,     \* published: the distance that counts as a violation
    MaxAnchors,  \* the maximum number of ANCHORs from Byzantine replicas
    Variant

ASSUME /\ {F, Q, Lag, Epsilon, MaxAnchors} \subseteq Nat
       /\ Correct \cap Byzantine = {}
       /\ Variant \in {"published", "repaired", "blameLag", "localFreeze", "noFetch", "equivocationOnly"}

VARIABLES
    known,       \* per correct replica: the number of decided slots that it holds
    states,      \* per correct replica: its state after each executed slot
    forged,      \* the ANCHORs of Byzantine replicas
    quarantined  \* the replicas whose ANCHORs do not count for the lag alarm

vars == <<known, states, forged, quarantined>>

Replicas == Correct \cup Byzantine
Slots == DOMAIN Log
Domains == {Log[k] : k \in Slots}

Max(S) == CHOOSE x \in S : \A y \in S : y <= x

Genesis == [d \in Domains |-> <<>>]
Apply(state, k) == [state EXCEPT ![Log[k]] = Append(@, k)]

RECURSIVE Fold(_)
Fold(k) == IF k = 0 THEN Genesis ELSE Apply(Fold(k - 1), k)

(* A state that no execution reaches. *)
Bogus == [d \in Domains |-> <<0>>]

Anchor(p, k, state) == [replica |-> p, slot |-> k, state |-> state]

AnchorsOf(p) ==
    IF p \in Correct THEN {Anchor(p, k, states[p][k]) : k \in DOMAIN states[p]}
    ELSE {a \in forged : a.replica = p}

Height(p) == IF p \in Correct THEN Len(states[p]) ELSE Max({0} \cup {a.slot : a \in AnchorsOf(p)})

Certified(k, state) == Cardinality({p \in Replicas : Anchor(p, k, state) \in AnchorsOf(p)}) >= Q

(* More than F peers are far ahead, so a correct one is. *)
Alarm(r) == Cardinality({p \in Replicas \ quarantined : Height(p) > Height(r) + Lag}) > F

(* The two proofs of a fault. Both consist of signed messages about one slot. *)
Equivocates(p) == \E a, b \in AnchorsOf(p) : a.slot = b.slot /\ a.state # b.state

ContradictsQuorum(p) ==
    \E a \in AnchorsOf(p), r \in Correct :
        /\ a.slot <= Height(r)
        /\ a.state # states[r][a.slot]
        /\ Certified(a.slot, states[r][a.slot])

TypeOK ==
    /\ known \in [Correct -> 0..Len(Log)]
    /\ \A r \in Correct : Height(r) <= known[r]
    /\ \A a \in forged : a.replica \in Byzantine /\ a.slot \in Slots
    /\ quarantined \subseteq Replicas

Init ==
    /\ known = [r \in Correct |-> 0]
    /\ states = [r \in Correct |-> <<>>]
    /\ forged = {}
    /\ quarantined = {}

(* The voters and the Byzantine replicas decide a slot. The other replicas miss it. *)
Decide(voters) ==
    LET k == Max({known[r] : r \in Correct}) + 1
    IN  /\ k \in Slots
        /\ Cardinality(voters \cup Byzantine) >= Q
        /\ \A r \in voters : known[r] = k - 1
        /\ known' = [r \in Correct |-> IF r \in voters THEN k ELSE known[r]]
        /\ UNCHANGED <<states, forged, quarantined>>

Execute(r) ==
    LET k == Height(r) + 1
        before == IF k = 1 THEN Genesis ELSE states[r][k - 1]
        after == IF Variant = "localFreeze" /\ Alarm(r) THEN before ELSE Apply(before, k)
    IN  /\ k <= known[r]
        /\ states' = [states EXCEPT ![r] = Append(@, after)]
        /\ UNCHANGED <<known, forged, quarantined>>

(* Slots come with their certificates, so only decided slots can be fetched. *)
Fetch(r) ==
    /\ Variant \notin {"published", "noFetch"}
    /\ Alarm(r)
    /\ \E p \in Correct : Height(p) > known[r] /\ known' = [known EXCEPT ![r] = Height(p)]
    /\ UNCHANGED <<states, forged, quarantined>>

Forge(p, k) ==
    /\ Cardinality(forged) < MaxAnchors
    /\ \E state \in {Fold(k), Bogus} : forged' = forged \cup {Anchor(p, k, state)}
    /\ UNCHANGED <<known, states, quarantined>>

Suspect(p) ==
    CASE Variant = "published" -> \E r \in Correct : Height(r) - Height(p) >= Epsilon
      [] Variant = "blameLag" -> Equivocates(p) \/ ContradictsQuorum(p) \/ Alarm(p)
      [] Variant = "equivocationOnly" -> Equivocates(p)
      [] OTHER -> Equivocates(p) \/ ContradictsQuorum(p)

(* Quarantine never lowers Q, and never stops a replica from voting. *)
Quarantine(p) ==
    /\ p \notin quarantined
    /\ Suspect(p)
    /\ quarantined' = quarantined \cup {p}
    /\ UNCHANGED <<known, states, forged>>

Next ==
    \/ \E voters \in SUBSET Correct : Decide(voters)
    \/ \E r \in Correct : Execute(r) \/ Fetch(r)
    \/ \E p \in Byzantine, k \in Slots : Forge(p, k)
    \/ \E p \in Replicas : Quarantine(p)

Fairness ==
    /\ WF_vars(\E r \in Correct : Execute(r) \/ Fetch(r))
    /\ \A p \in Byzantine : WF_vars(Quarantine(p))

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
Spread == Max({Height(r) - Height(p) : r, p \in Correct})

(* The paper's S4, with the difference of heights as the distance. *)
S4_pub == Spread < Epsilon

(* Correct replicas have equal digests of each domain at equal slots. *)
I2 == \A r, p \in Correct, d \in Domains :
          \A k \in DOMAIN states[r] \cap DOMAIN states[p] : states[r][k][d] = states[p][k][d]

NoFalseQuarantine == quarantined \subseteq Byzantine

(* A replica whose ANCHOR is provably false is eventually quarantined. *)
Isolates == \A p \in Byzantine : Equivocates(p) \/ ContradictsQuorum(p) ~> p \in quarantined

(* Correct replicas return to at most Lag slots apart. The module has no clock to bound the delay. *)
LagBound == Spread > Lag ~> Spread <= Lag

(* A witness: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverAlarmAndQuarantine == ~(quarantined # {} /\ \E r \in Correct : Alarm(r))
=============================================================================
