--------------------------- MODULE NocturneSystem ---------------------------
(***************************************************************************)
(* The repaired operators together: admission, Xavier's consensus,         *)
(* execution into events and receipts, Phoenix's durability, and modes.    *)
(* The property `Refinement` says that they implement EventLedger, which   *)
(* takes consensus and finality as given.                                  *)
(*                                                                         *)
(* Claims: NOC-002, NOC-025, NOC-034, NOC-046; flaws FN-12, FN-17, FN-23.  *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Xavier and Phoenix are the modules XavierPBFT and PhoenixStore. The     *)
(* rules of execution are those of EventLedger. Of Hysteresis, only two    *)
(* modes remain: a degraded replica sends NACKs, and no PREPARE.           *)
(* A crash keeps a replica's votes, because they are in its log.           *)
(*                                                                         *)
(* Variants:                                                               *)
(* - repaired: the protocol.                                               *)
(* - noSignatures: replicas vote for commands that no client has signed.   *)
(* - noPreparedCarry: a new primary ignores the prepared certificates.     *)
(* - cacheAck: the paper's Phoenix, whose stores answer from their caches. *)
(* - localReceipts: a degraded replica rejects the commands of a batch.    *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    N, F, Q,      \* the number of replicas, the tolerated faults, and the quorum size
    Byz,          \* the Byzantine replicas
    Silent,       \* the correct replicas that never take a step; they keep a model small
    Commands,     \* as in EventLedger
    Subscribers,  \* as in EventLedger
    MaxBatch,     \* the maximum number of commands in a batch
    MaxView,      \* the last view
    MaxSlot,      \* the last slot
    MaxCrashes,   \* the maximum total number of crashes
    MaxDegraded,  \* the maximum total number of changes to DEGRADED_SOFT
    Variant

ASSUME /\ Silent \subseteq (0..(N - 1)) \ Byz
       /\ {MaxBatch, MaxDegraded} \subseteq Nat
       /\ Variant \in {"repaired", "noSignatures", "noPreparedCarry", "cacheAck", "localReceipts"}

VARIABLES
    submitted, nacked, delivered,                                  \* the clients, as in EventLedger
    view, active, vote, commit, newView, decided,                  \* XavierPBFT
    certs, cache, disk, anchored, shown, shownFinal, up, crashes,  \* PhoenixStore, which counts slots
    ledger,                                                        \* per replica: the executed slots
    degraded,                                                      \* the replicas in DEGRADED_SOFT
    failures                                                       \* the remaining changes to that mode

clientVars == <<submitted, nacked, delivered>>
xavierVars == <<view, active, vote, commit, newView, decided>>
phoenixVars == <<certs, cache, disk, anchored, shown, shownFinal, up, crashes>>
modeVars == <<degraded, failures>>
vars == <<clientVars, xavierVars, phoenixVars, ledger, modeVars>>

Running == (0..(N - 1)) \ (Byz \cup Silent)

(* The primary's clock stands still. EventLedger checks the rules for other times. *)
Null == [time |-> 0, commands |-> {}]
Free == [time |-> -1, commands |-> {}]
Batches == [time : {0}, commands : {c \in SUBSET Commands : Cardinality(c) \in 1..MaxBatch}]

(* XavierPBFT's set of signed batches is constant, so `Vote` below checks the signatures. *)
Xavier == INSTANCE XavierPBFT WITH
    Forgetful <- {}, Submitted <- Batches,
    Variant <- IF Variant = "noPreparedCarry" THEN Variant ELSE "repaired"

Phoenix == INSTANCE PhoenixStore WITH
    Correct <- Running, FaultyStores <- {}, ByzCount <- Cardinality(Byz), MaxEvents <- MaxSlot,
    Variant <- IF Variant = "cacheAck" THEN "published" ELSE "repaired"

---------------------------------------------------------------------------
(* The refinement mapping. *)

log == [k \in 1..certs |-> CHOOSE batch \in decided[k] : TRUE]

final ==
    LET longest == ledger[CHOOSE r \in Running : \A p \in Running : cache[p] <= cache[r]]
    IN  SubSeq(longest, 1, IF shownFinal < Len(longest) THEN shownFinal ELSE Len(longest))

Ledger == INSTANCE EventLedger WITH
    Correct <- Running, ByzCount <- Cardinality(Byz), Times <- {0}, MaxIdle <- MaxSlot,
    Interval <- MaxSlot, ReceiptLimit <- MaxSlot, Variant <- "repaired", durable <- disk

---------------------------------------------------------------------------
Init ==
    /\ submitted = {} /\ nacked = {} /\ delivered = [s \in Subscribers |-> <<>>]
    /\ Xavier!Init
    /\ Phoenix!Init
    /\ ledger = [r \in Running |-> <<>>]
    /\ degraded = {} /\ failures = MaxDegraded

(* Admission. *)

Waiting == {m \in submitted \ nacked : \A k \in 1..certs : m \notin log[k].commands}

Request(signed, refused) ==
    /\ submitted' = signed
    /\ nacked' = refused
    /\ UNCHANGED <<delivered, xavierVars, phoenixVars, ledger, modeVars>>

Submit(m) == m \notin submitted /\ Request(submitted \cup {m}, nacked)
Nack(m) == m \in Waiting /\ degraded # {} /\ Request(submitted, nacked \cup {m})
Retransmit(m) == m \in nacked /\ Request(submitted, nacked \ {m})

(* Consensus. *)

Ordering(r, step) == r \in up /\ step /\ UNCHANGED <<clientVars, phoenixVars, ledger, modeVars>>

(* A correct primary proposes waiting commands. A backup checks only the signatures. *)
Vote(r, k) ==
    /\ r \notin degraded
    /\ Ordering(r, Xavier!Vote(r, k))
    /\ \A cast \in vote'[r] \ vote[r] :
          IF r = Xavier!Primary(view[r]) THEN cast[3].commands \subseteq Waiting
          ELSE cast[3].commands \subseteq submitted \/ Variant = "noSignatures"

Commit(r, k) == Ordering(r, Xavier!Commit(r, k))
Timeout(r) == Ordering(r, Xavier!Timeout(r))
EnterView(r) == r \notin degraded /\ Ordering(r, Xavier!NewView(r) \/ Xavier!FollowNewView(r))

(* Replicas act on decisions in the order of the slots. A second decision for a slot is a fork. *)
Decide(k) ==
    /\ k <= certs + 1
    /\ Xavier!Decide(k)
    /\ IF k > certs THEN Phoenix!Decide ELSE UNCHANGED phoenixVars
    /\ nacked' = nacked \ UNION {batch.commands : batch \in decided'[k]}
    /\ UNCHANGED <<submitted, delivered, ledger, modeVars>>

(* Execution and durability. *)

Rejected(slot) ==
    [slot EXCEPT !.outcomes =
        [i \in DOMAIN @ |-> [kind |-> "REFUSED", command |-> @[i].command, time |-> @[i].time]]]

Execute(r) ==
    /\ Phoenix!Persist(r)
    /\ \E batch \in decided[cache'[r]] :
          LET slot == Ledger!Apply(ledger[r], batch)
          IN  ledger' = [ledger EXCEPT ![r] =
                  Append(@, IF Variant = "localReceipts" /\ r \in degraded THEN Rejected(slot) ELSE slot)]
    /\ UNCHANGED <<clientVars, xavierVars, modeVars>>

Storing(step) == step /\ UNCHANGED <<clientVars, xavierVars, ledger, modeVars>>

Store(r) == Storing(Phoenix!Flush(r) \/ Phoenix!Anchor(r) \/ Phoenix!CacheAck(r))
Show == Storing(Phoenix!Show \/ Phoenix!ShowFinal)
Restart(r) == Storing(Phoenix!Restart(r))

Crash(r) ==
    /\ Phoenix!Crash(r)
    /\ ledger' = [ledger EXCEPT ![r] = SubSeq(@, 1, disk[r])]
    /\ degraded' = degraded \ {r}
    /\ UNCHANGED <<clientVars, xavierVars, failures>>

(* A subscriber accepts its next event, once the event's slot is visible. *)
Deliver(s, r) ==
    /\ r \in up \ degraded
    /\ \E k \in 1..shown :
          /\ k <= anchored[r] /\ k <= cache[r]
          /\ \E e \in Ledger!Range(Ledger!Chain(ledger[r][k].outcomes, s.session)) :
                /\ e.sequence = Len(delivered[s]) + 1
                /\ delivered' = [delivered EXCEPT ![s] = Append(@, e)]
    /\ UNCHANGED <<submitted, nacked, xavierVars, phoenixVars, ledger, modeVars>>

(* Modes. Hysteresis decides when they change. *)

Switch(set, left) ==
    degraded' = set /\ failures' = left /\ UNCHANGED <<clientVars, xavierVars, phoenixVars, ledger>>

Degrade(r) == r \in up \ degraded /\ failures > 0 /\ Switch(degraded \cup {r}, failures - 1)
Recover(r) == r \in degraded /\ Switch(degraded \ {r}, failures)

Progress ==
    \/ \E r \in Running :
          \/ \E k \in 1..MaxSlot : Vote(r, k) \/ Commit(r, k)
          \/ Timeout(r) \/ EnterView(r) \/ Execute(r) \/ Store(r) \/ Restart(r) \/ Recover(r)
          \/ \E s \in Subscribers : Deliver(s, r)
    \/ \E k \in 1..MaxSlot : Decide(k)
    \/ Show

Next ==
    \/ Progress
    \/ \E m \in Commands : Submit(m) \/ Nack(m) \/ Retransmit(m)
    \/ \E r \in Running : Crash(r) \/ Degrade(r)

(* Only NACKs and retransmissions can repeat for ever, so one condition covers all other steps. *)
Spec == Init /\ [][Next]_vars /\ WF_vars(Progress) /\ \A m \in Commands : WF_vars(Retransmit(m))

---------------------------------------------------------------------------
(* The system starts as EventLedger does. Every step is a step of EventLedger, or changes none of *)
(* its variables. So all of its safety properties hold.                                           *)
InitialRefinement == Ledger!Init
Refinement == [][Ledger!Next]_(Ledger!vars)

(* Phoenix's counters are the lengths of the ledgers, so the mapping hides no slot. *)
Lengths == Len(final) = shownFinal /\ \A r \in Running : Len(ledger[r]) = cache[r]

(* Every command is eventually final or discarded. This needs a correct primary, and enough slots. *)
L1 == Ledger!L1

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverFinalAfterFaults == ~(shownFinal > 0 /\ crashes = 0 /\ failures = 0 /\ \A s \in Subscribers : delivered[s] # <<>>)
NeverFinalAfterChange == ~(shownFinal > 0 /\ \A r \in Running : \A m \in commit[r] : m[1] > 0)
NeverEventAndReceipt == Cardinality({o.kind : o \in Ledger!Range(Ledger!Outcomes(final))}) < 2
=============================================================================
