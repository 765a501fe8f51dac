----------------------------- MODULE XavierPBFT -----------------------------
(***************************************************************************)
(* An abstract model of PBFT with signed messages: PREPREPARE, PREPARE,    *)
(* COMMIT, and view changes with prepared certificates.                    *)
(*                                                                         *)
(* Claims: NOC-003, NOC-010, NOC-017, NOC-018, NOC-125, NOC-126; flaws     *)
(* FN-20, FN-23, FN-28.                                                    *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Sent messages stay available to all replicas, so a correct replica's    *)
(* votes and view determine its messages. A batch is ordered when Q        *)
(* COMMITs for it exist. Checkpoints are not modelled: a replica that has  *)
(* discarded a slot takes no more steps in it.                             *)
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
(* - longLog: repaired, in a log that continues after MaxSlot. The last    *)
(*   slot may then be a gap. `--spec` checks each slot of the ledger's     *)
(*   replicas against this variant.                                        *)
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
    Variant      \* one of the variants above

ASSUME /\ {N, F, Q, MaxView, MaxSlot} \subseteq Nat
       /\ Byz \subseteq 0..(N - 1)
       /\ Forgetful \subseteq (0..(N - 1)) \ Byz
       /\ Submitted \subseteq Batches
       /\ {Null, Free} \cap Batches = {}
       /\ Variant \in {"published", "repaired", "longLog", "noPreparedCarry", "anyCert", "noSignatures"}
       /\ Variant = "published" => MaxView = 0

VARIABLES
    view,     \* per replica: its view
    active,   \* per replica: whether it has accepted the NEWVIEW of its view
    vote,     \* per replica: its PREPREPAREs and PREPAREs, as <<view, slot, batch>>
    commit,   \* per replica: its COMMITs, as <<view, slot, batch>>
    newView,  \* per replica: its NEWVIEWs, as <<view, plan>>
    decided   \* per slot: the batches that correct replicas have decided

vars == <<view, active, vote, commit, newView, decided>>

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
    /\ vote \in [Correct -> SUBSET (Views \X Slots \X Votes)]
    /\ commit \in [Correct -> SUBSET (Views \X Slots \X Votes)]
    /\ newView \in [Correct -> SUBSET (Views \X Plans)]
    /\ \A r \in Correct \ Forgetful : \A m, n \in newView[r] : m[1] = n[1] => m = n
    /\ decided \in [Slots -> SUBSET Votes]

Init ==
    /\ view = [r \in Correct |-> 0]
    /\ active = [r \in Correct |-> TRUE]
    /\ vote = [r \in Correct |-> {}]
    /\ commit = [r \in Correct |-> {}]
    /\ newView = [r \in Correct |-> {}]
    /\ decided = [k \in Slots |-> {}]

---------------------------------------------------------------------------
(* Certificates. Byzantine replicas sign every certificate. *)

Enough(replicas) == Cardinality(replicas) + Cardinality(Byz) >= Q

Signers(sent, v, k, d) == {r \in Correct : <<v, k, d>> \in sent[r]}

HasSent(messages, v, k) == \E m \in messages : m[1] = v /\ m[2] = k

PreparedCert(v, k, d) ==
    /\ Primary(v) \notin Byz => <<v, k, d>> \in vote[Primary(v)]
    /\ Enough(Signers(vote, v, k, d))

CommitCert(v, k, d) == Enough(Signers(commit, v, k, d))

(* Some view has a commit certificate for batch d in slot k. *)
IsOrdered(k, d) == Enough({}) \/ \E r \in Correct : \E m \in commit[r] : CommitCert(m[1], k, d)

(* A VIEWCHANGE for view v reports for each slot a prepared certificate <<view, batch>>, or none. *)
NoCert == <<-1, Free>>
Certs(v) == {NoCert} \cup ((0..(v - 1)) \X Votes)
IsGenuine(c, k) == c = NoCert \/ PreparedCert(c[1], k, c[2])

(* Certificate c is at least as high as each COMMIT that r sent for slot k before view v. It can be *)
(* higher, because a replica may prepare and leave the view before its COMMIT is sent.              *)
Covers(c, r, v, k) == r \in Forgetful \/ \A m \in commit[r] : m[2] = k /\ m[1] < v => m[1] <= c[1]

(* Whether a slot without a certificate may get batch d. Gaps get Null, and later slots stay free. *)
Fills(d, plan, k) ==
    IF \E j \in Slots : j > k /\ plan[j] # Free THEN d = Null ELSE d = Free \/ (d = Null /\ Variant = "longLog")

(* The certificates from which a NEWVIEW for view v can derive the plan's batch for slot k. *)
Grounds(plan, v, k) ==
    (IF Fills(plan[k], plan, k) THEN {NoCert} ELSE {})
    \cup (IF plan[k] = Free \/ Variant = "noPreparedCarry" THEN {} ELSE {<<u, plan[k]>> : u \in 0..(v - 1)})

(* The senders whose certificates a primary compares with c. Only the planted bugs skip any. *)
Compared(senders, c) ==
    IF Variant = "noPreparedCarry" \/ (Variant = "anyCert" /\ c # NoCert) THEN {} ELSE senders

(* Whether the plan follows the highest certificate for slot k in the VIEWCHANGEs of `senders`. *)
Follows(plan, senders, v, k) ==
    \E c \in Grounds(plan, v, k) :
        /\ IsGenuine(c, k)
        /\ \A s \in Compared(senders, c) : Covers(c, s, v, k)

(* Whether a NEWVIEW for view v can contain the VIEWCHANGEs of exactly these correct replicas. *)
AreSenders(senders, v) ==
    /\ Enough(senders)
    /\ \A r \in senders : view[r] >= v \/ r \in Forgetful

---------------------------------------------------------------------------
(* The steps of a correct replica. *)

(* Replica r enters view v, and votes for the proposals of the NEWVIEW. *)
Enter(r, v, plan) ==
    /\ view' = [view EXCEPT ![r] = v]
    /\ active' = [active EXCEPT ![r] = TRUE]
    /\ vote' = [vote EXCEPT ![r] = @ \cup {<<v, k, plan[k]>> : k \in {j \in Slots : plan[j] # Free}}]
    /\ UNCHANGED <<commit, decided>>

NewView(r) ==
    /\ r = Primary(view[r])
    /\ ~active[r]
    /\ \E senders \in SUBSET Correct :
         /\ AreSenders(senders, view[r])
         /\ \E plan \in Plans :
              /\ \A k \in Slots : Follows(plan, senders, view[r], k)
              /\ newView' = [newView EXCEPT ![r] = @ \cup {<<view[r], plan>>}]
              /\ Enter(r, view[r], plan)

(* A backup accepts a NEWVIEW for the view that it waits for, or for a later one. *)
FollowNewView(r) ==
    \E target \in view[r]..MaxView :
        /\ target = view[r] => ~active[r]
        /\ r # Primary(target)
        /\ \E senders \in SUBSET Correct :
             /\ AreSenders(senders, target)
             /\ \E plan \in Plans :
                  /\ Primary(target) \notin Byz => <<target, plan>> \in newView[Primary(target)]
                  /\ \A k \in Slots : Follows(plan, senders, target, k)
                  /\ Enter(r, target, plan)
        /\ UNCHANGED newView

(* Whether r may vote for d in a free slot. A backup must follow a correct primary. *)
IsProposed(r, v, k, d) ==
    IF r = Primary(v) \/ Primary(v) \in Byz
    THEN d \in IF Variant = "noSignatures" THEN Batches ELSE Submitted
    ELSE <<v, k, d>> \in vote[Primary(v)]

(* The primary sends a PREPREPARE, or a backup sends a PREPARE. *)
Vote(r, k) ==
    /\ active[r]
    /\ r \notin Forgetful => ~HasSent(vote[r], view[r], k)
    /\ k > 1 => HasSent(vote[r], view[r], k - 1)
    /\ \E batch \in Votes :
         /\ IsProposed(r, view[r], k, batch)
         /\ vote' = [vote EXCEPT ![r] = @ \cup {<<view[r], k, batch>>}]
    /\ UNCHANGED <<view, active, commit, newView, decided>>

PrePrepare(r, k) == r = Primary(view[r]) /\ Vote(r, k)

Prepare(r, k) == r # Primary(view[r]) /\ Vote(r, k)

Commit(r, k) ==
    /\ active[r]
    /\ r \notin Forgetful => ~HasSent(commit[r], view[r], k)
    /\ \E batch \in Votes :
         /\ <<view[r], k, batch>> \in vote[r]
         /\ PreparedCert(view[r], k, batch)
         /\ commit' = [commit EXCEPT ![r] = @ \cup {<<view[r], k, batch>>}]
    /\ UNCHANGED <<view, active, vote, newView, decided>>

(* Some replica decides a batch. It may have received the COMMITs, or fetched their certificate. *)
Decide(k) ==
    \E batch \in Votes :
        /\ batch \notin decided[k]
        /\ IsOrdered(k, batch)
        /\ decided' = [decided EXCEPT ![k] = @ \cup {batch}]
        /\ UNCHANGED <<view, active, vote, commit, newView>>

(* Replica r sends a VIEWCHANGE for a later view. There are no clocks, so this can happen at any *)
(* time. The report is not stored: Follows allows every report that r can have sent.             *)
Timeout(r) ==
    \E target \in (view[r] + 1)..MaxView :
        \E report \in [Slots -> Certs(target)] :
            /\ \A k \in Slots : IsGenuine(report[k], k)
            /\ \A k \in Slots : Covers(report[k], r, target, k)
            /\ view' = [view EXCEPT ![r] = target]
            /\ active' = [active EXCEPT ![r] = FALSE]
            /\ UNCHANGED <<vote, commit, newView, decided>>

(* Replica r crashes, and restarts in view 0 without its log. *)
Forget(r) ==
    /\ r \in Forgetful
    /\ view[r] > 0
    /\ view' = [view EXCEPT ![r] = 0]
    /\ active' = [active EXCEPT ![r] = TRUE]
    /\ UNCHANGED <<vote, commit, newView, decided>>

Step(r) ==
    \/ NewView(r)
    \/ FollowNewView(r)
    \/ \E k \in Slots : PrePrepare(r, k) \/ Prepare(r, k) \/ Commit(r, k)

Next ==
    \/ \E r \in Correct : Step(r) \/ Timeout(r) \/ Forget(r)
    \/ \E k \in Slots : Decide(k)

(* A step that needs no Byzantine message. Only such steps are fair, because Byzantine replicas *)
(* may stay silent.                                                                             *)
Unaided(r) ==
    /\ Step(r)
    /\ Primary(view'[r]) \notin Byz
    /\ newView' # newView => Cardinality({s \in Correct : view[s] >= view[r]}) >= Q
    /\ \A m \in commit'[r] \ commit[r] : Cardinality(Signers(vote, m[1], m[2], m[3])) >= Q

Spec == Init /\ [][Next]_vars /\ \A r \in Correct : WF_vars(Unaided(r)) /\ WF_vars(Timeout(r))

---------------------------------------------------------------------------
Ordered(k) == {d \in Votes : \E v \in Views : CommitCert(v, k, d)}

(* No two batches are ordered or decided at one slot. *)
Agreement == \A k \in Slots : Cardinality(Ordered(k) \cup decided[k]) <= 1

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
OrderedByCorrect(k, d) == \E v \in Views : Cardinality(Signers(commit, v, k, d)) >= Q

(* Every submitted batch is eventually ordered. This needs a correct last primary, and a slot for *)
(* each batch.                                                                                    *)
L1 == \A d \in Submitted : <>(\E k \in Slots : OrderedByCorrect(k, d))

(* Every slot is eventually ordered. This needs a correct last primary. *)
AllOrdered == <>(\A k \in Slots : \E d \in Votes : OrderedByCorrect(k, d))

(***************************************************************************)
(* L1t is a bounded form of L1 that needs no clock: once all replicas are  *)
(* in the last view, every step decreases Remaining. Remaining is at most  *)
(* MaxSlot + Cardinality(Correct) * (1 + 2 * MaxSlot).                     *)
(***************************************************************************)
Settled == \A r \in Correct : view[r] = MaxView

Remaining ==
    Cardinality({r \in Correct : ~active[r]})
    + Cardinality({p \in Correct \X Slots : ~HasSent(vote[p[1]], MaxView, p[2])})
    + Cardinality({p \in Correct \X Slots : ~HasSent(commit[p[1]], MaxView, p[2])})
    + Cardinality({k \in Slots : decided[k] = {}})

L1t == [][Settled => Remaining' < Remaining]_vars

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverOrderedAfterChange == ~\E k \in Slots, d \in Votes : CommitCert(MaxView, k, d)
NeverCarried == \A r \in Correct : \A m \in newView[r], k \in Slots : m[2][k] = Free
NeverNull == \A k \in Slots : Null \notin Ordered(k)
=============================================================================
