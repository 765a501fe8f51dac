----------------------------- MODULE XavierPBFT -----------------------------
(***************************************************************************)
(* An abstract model of PBFT with signed messages: PREPREPARE, PREPARE,    *)
(* COMMIT, and view changes with prepared certificates.                    *)
(*                                                                         *)
(* Claims: NOC-003, NOC-010, NOC-017, NOC-018, NOC-125, NOC-126; flaws     *)
(* FN-20, FN-23, FN-28.                                                    *)
(* Sources/Guides/Claims.md defines these numbers.                         *)
(*                                                                         *)
(* Sent messages stay available to all replicas, so a correct replica's    *)
(* votes and view determine its messages. A batch is ordered when Q        *)
(* COMMITs for it exist. Checkpoints are not modelled.                     *)
(*                                                                         *)
(* Byzantine replicas have no state: every message that they can sign is   *)
(* always available. They prepare and commit every batch. A Byzantine      *)
(* primary equivocates, and builds its NEWVIEW from any Q VIEWCHANGEs. A   *)
(* Byzantine VIEWCHANGE reports any existing certificate, or none.         *)
(*                                                                         *)
(* A plan is the content of a NEWVIEW: the batch for each slot, or Free.   *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the Nocturne paper's consensus, which has no view change.  *)
(*   A silent primary blocks it for ever.                                  *)
(* - repaired: a new primary proposes the batch of the highest prepared    *)
(*   certificate in Q VIEWCHANGEs, and the backups verify that.            *)
(* - noPreparedCarry: a new primary ignores the certificates.              *)
(* - anyCert: a new primary uses any certificate instead of the highest.   *)
(* - noSignatures: replicas do not verify the clients' signatures.         *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    N,           \* the number of replicas, 0 to N - 1
    F,           \* the number of Byzantine replicas that the protocol tolerates
    Q,           \* the quorum size
    Byz,         \* the Byzantine replicas
    Forgetful,   \* the replicas without a write-ahead log; a crash erases their votes
    MaxView,     \* the last view
    MaxSlot,     \* the last slot
    Batches,     \* all batches, including forged ones
    Submitted,   \* the batches that clients have signed
    Null, Free,  \* the empty batch; the marker of a slot that a NEWVIEW leaves open
    Variant      \* "published", "repaired", "noPreparedCarry", "anyCert" or "noSignatures"

ASSUME /\ {N, F, Q, MaxView, MaxSlot} \subseteq Nat
       /\ Byz \subseteq 0..(N - 1)
       /\ Forgetful \subseteq (0..(N - 1)) \ Byz
       /\ Submitted \subseteq Batches
       /\ {Null, Free} \cap Batches = {}
       /\ Variant \in {"published", "repaired", "noPreparedCarry", "anyCert", "noSignatures"}
       /\ Variant = "published" => MaxView = 0

VARIABLES
    view,    \* per replica: its view
    active,  \* per replica: whether it has accepted the NEWVIEW of its view
    vote,    \* per replica, view and slot: the batches in its PREPREPARE or PREPARE
    commit,  \* per replica, view and slot: the batches in its COMMIT
    newView  \* per view: the plan that a correct primary has sent, or {}

vars == <<view, active, vote, commit, newView>>

Replicas == 0..(N - 1)
Correct == Replicas \ Byz
Views == 0..MaxView
Slots == 1..MaxSlot
Votes == Batches \cup {Null}
Plans == [Slots -> Votes \cup {Free}]

Primary(v) == v % N

TypeOK ==
    /\ view \in [Correct -> Views]
    /\ active \in [Correct -> BOOLEAN]
    /\ vote \in [Correct -> [Views -> [Slots -> SUBSET Votes]]]
    /\ commit \in [Correct -> [Views -> [Slots -> SUBSET Votes]]]
    /\ newView \in [Views -> SUBSET Plans]
    /\ \A v \in Views : Cardinality(newView[v]) <= 1

Init ==
    /\ view = [r \in Correct |-> 0]
    /\ active = [r \in Correct |-> TRUE]
    /\ vote = [r \in Correct |-> [v \in Views |-> [k \in Slots |-> {}]]]
    /\ commit = [r \in Correct |-> [v \in Views |-> [k \in Slots |-> {}]]]
    /\ newView = [v \in Views |-> {}]

---------------------------------------------------------------------------
(* Certificates. Byzantine replicas sign every certificate. *)

Enough(replicas) == Cardinality(replicas) + Cardinality(Byz) >= Q

PreparedCert(v, k, d) ==
    /\ Primary(v) \notin Byz => d \in vote[Primary(v)][v][k]
    /\ Enough({r \in Correct : d \in vote[r][v][k]})

CommitCert(v, k, d) == Enough({r \in Correct : d \in commit[r][v][k]})

(* The certificates for slot k in a VIEWCHANGE for view v: Shown by correct replica r, and *)
(* CanBeShown by a Byzantine replica.                                                      *)
Shown(r, v, k) ==
    IF r \in Forgetful THEN {} ELSE {c \in (0..(v - 1)) \X Votes : c[2] \in commit[r][c[1]][k]}

CanBeShown(v, k) == {c \in (0..(v - 1)) \X Votes : PreparedCert(c[1], k, c[2])}

Highest(certs) == {c \in certs : \A e \in certs : e[1] <= c[1]}

(* Whether `certs` justify `plan`. Gaps get the empty batch, and later slots stay free. *)
Follows(plan, certs) ==
    \A k \in Slots :
        IF certs[k] # {}
        THEN \E c \in IF Variant = "anyCert" THEN certs[k] ELSE Highest(certs[k]) : plan[k] = c[2]
        ELSE plan[k] = IF \E j \in Slots : j > k /\ certs[j] # {} THEN Null ELSE Free

(* The choices of certificates that Byzantine replicas can report for view v. *)
Claims(v) ==
    {claim \in [Slots -> SUBSET (UNION {CanBeShown(v, k) : k \in Slots})] :
        \A k \in Slots : claim[k] \subseteq CanBeShown(v, k) /\ Cardinality(claim[k]) <= IF Byz = {} THEN 0 ELSE 1}

PossiblePlans(v) ==
    LET senders == {s \in SUBSET {r \in Correct : view[r] >= v} : Enough(s)}
    IN IF Variant = "noPreparedCarry"
       THEN {[k \in Slots |-> Free] : s \in senders}
       ELSE {plan \in Plans : \E s \in senders, claim \in Claims(v) :
                Follows(plan, [k \in Slots |-> claim[k] \cup UNION {Shown(r, v, k) : r \in s}])}

---------------------------------------------------------------------------
(* The steps of a correct replica. *)

(* Replica r enters its view, and votes for the proposals of the NEWVIEW. *)
Enter(r, plan) ==
    /\ active' = [active EXCEPT ![r] = TRUE]
    /\ vote' = [vote EXCEPT ![r][view[r]] =
                   [k \in Slots |-> IF plan[k] = Free THEN vote[r][view[r]][k] ELSE {plan[k]}]]
    /\ UNCHANGED <<view, commit>>

NewView(r) ==
    /\ r = Primary(view[r])
    /\ ~active[r]
    /\ newView[view[r]] = {}
    /\ \E plan \in PossiblePlans(view[r]) :
         /\ newView' = [newView EXCEPT ![view[r]] = {plan}]
         /\ Enter(r, plan)

FollowNewView(r) ==
    /\ r # Primary(view[r])
    /\ ~active[r]
    /\ \E plan \in IF Primary(view[r]) \in Byz THEN PossiblePlans(view[r]) ELSE newView[view[r]] : Enter(r, plan)
    /\ UNCHANGED newView

(* The batches that r may vote for in a free slot. A backup must follow a correct primary. *)
Proposals(r, v, k) ==
    IF r = Primary(v) \/ Primary(v) \in Byz
    THEN IF Variant = "noSignatures" THEN Batches ELSE Submitted
    ELSE vote[Primary(v)][v][k]

(* The primary sends a PREPREPARE, or a backup sends a PREPARE. *)
Vote(r, k) ==
    LET v == view[r]
    IN /\ active[r]
       /\ r \notin Forgetful => vote[r][v][k] = {}
       /\ k > 1 => vote[r][v][k - 1] # {}
       /\ \E d \in Proposals(r, v, k) : vote' = [vote EXCEPT ![r][v][k] = @ \cup {d}]
       /\ UNCHANGED <<view, active, commit, newView>>

PrePrepare(r, k) == r = Primary(view[r]) /\ Vote(r, k)

Prepare(r, k) == r # Primary(view[r]) /\ Vote(r, k)

Commit(r, k) ==
    LET v == view[r]
    IN /\ active[r]
       /\ r \notin Forgetful => commit[r][v][k] = {}
       /\ \E d \in vote[r][v][k] :
            /\ PreparedCert(v, k, d)
            /\ commit' = [commit EXCEPT ![r][v][k] = @ \cup {d}]
       /\ UNCHANGED <<view, active, vote, newView>>

(* Replica r sends a VIEWCHANGE. There are no clocks, so this can happen at any time. *)
Timeout(r) ==
    /\ view[r] < MaxView
    /\ view' = [view EXCEPT ![r] = @ + 1]
    /\ active' = [active EXCEPT ![r] = FALSE]
    /\ UNCHANGED <<vote, commit, newView>>

(* Replica r crashes, and restarts in view 0 without its log. *)
Forget(r) ==
    /\ r \in Forgetful
    /\ view[r] > 0
    /\ view' = [view EXCEPT ![r] = 0]
    /\ active' = [active EXCEPT ![r] = TRUE]
    /\ UNCHANGED <<vote, commit, newView>>

Step(r) ==
    \/ NewView(r)
    \/ FollowNewView(r)
    \/ \E k \in Slots : PrePrepare(r, k) \/ Prepare(r, k) \/ Commit(r, k)

Next == \E r \in Correct : Step(r) \/ Timeout(r) \/ Forget(r)

(* A step that needs no Byzantine message. Only such steps are fair, because Byzantine replicas *)
(* may stay silent.                                                                             *)
Unaided(r) ==
    LET v == view[r]
    IN /\ Primary(v) \notin Byz
       /\ Step(r)
       /\ newView'[v] # newView[v] => Cardinality({s \in Correct : view[s] >= v}) >= Q
       /\ \A k \in Slots, d \in Votes :
            d \in commit'[r][v][k] \ commit[r][v][k] => Cardinality({s \in Correct : d \in vote[s][v][k]}) >= Q

Spec == Init /\ [][Next]_vars /\ \A r \in Correct : WF_vars(Unaided(r)) /\ WF_vars(Timeout(r))

---------------------------------------------------------------------------
Ordered(k) == {d \in Votes : \E v \in Views : CommitCert(v, k, d)}

(* No two batches are ordered at one slot. *)
Agreement == \A k \in Slots : Cardinality(Ordered(k)) <= 1

(* Every ordered batch was submitted, or is the empty batch. *)
Validity == \A k \in Slots : Ordered(k) \subseteq Submitted \cup {Null}

(* Each view and slot has at most one prepared batch, so the highest certificate is unique. *)
CertUnique ==
    \A v \in Views, k \in Slots : Cardinality({d \in Votes : PreparedCert(v, k, d)}) <= 1

(* Any two quorums share F + 1 replicas. *)
QuorumIntersection ==
    \A a, b \in SUBSET Replicas :
        Cardinality(a) >= Q /\ Cardinality(b) >= Q => Cardinality(a \cap b) >= F + 1

ViewMonotone == [][\A r \in Correct : view'[r] >= view[r]]_vars

(* Correct replicas alone form a commit certificate for batch d in slot k. *)
OrderedByCorrect(k, d) == \E v \in Views : Cardinality({r \in Correct : d \in commit[r][v][k]}) >= Q

(* Every submitted batch is eventually ordered. This needs a correct last primary, and a slot for *)
(* each batch.                                                                                    *)
L1 == \A d \in Submitted : <>(\E k \in Slots : OrderedByCorrect(k, d))

(* Every slot is eventually ordered. This needs a correct last primary. *)
AllOrdered == <>(\A k \in Slots : \E d \in Votes : OrderedByCorrect(k, d))

(***************************************************************************)
(* L1t is a bounded form of L1 that needs no clock: once all replicas are  *)
(* in the last view, every step decreases Remaining. Remaining is at most  *)
(* 1 + Cardinality(Correct) * (1 + 2 * MaxSlot).                           *)
(***************************************************************************)
Settled == \A r \in Correct : view[r] = MaxView

Remaining ==
    Cardinality({r \in Correct : ~active[r]})
    + Cardinality({p \in Correct \X Slots : vote[p[1]][MaxView][p[2]] = {}})
    + Cardinality({p \in Correct \X Slots : commit[p[1]][MaxView][p[2]] = {}})

L1t == [][Settled => Remaining' < Remaining]_vars

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverOrderedAfterChange == ~\E k \in Slots, d \in Votes : CommitCert(MaxView, k, d)
NeverCarried == ~\E v \in 1..MaxView, plan \in Plans : plan \in newView[v] /\ \E k \in Slots : plan[k] # Free
NeverNull == \A k \in Slots : Null \notin Ordered(k)
=============================================================================
