------------------------------ MODULE Receipts ------------------------------
(***************************************************************************)
(* Proofs that a command was discarded, and summaries of unauthenticated   *)
(* requests: section 9 of the Nocturne paper.                              *)
(*                                                                         *)
(* Claims: NOC-098, NOC-101, NOC-103, NOC-104; flaws FN-17, FN-18.         *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* An outcome is a pair of a command and "event" or "receipt". A correct   *)
(* replica signs the outcomes that it has stored. A Byzantine replica      *)
(* signs every outcome. Summaries are local, so only one replica's are     *)
(* modelled.                                                               *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: one authority decides when a request arrives, and stores   *)
(*   the outcome later. It answers a retransmission with DUPLICATE_SEQ. It *)
(*   stores one receipt for each unauthenticated request.                  *)
(* - repaired: a receipt is the outcome of an ordered command, and needs Q *)
(*   signatures. One summary covers the dropped requests of an interval.   *)
(* - oneSignature: the client accepts an outcome with one signature.       *)
(* - noReplay: a replica does not execute a command again after a crash.   *)
(* - forgetsInterval: a restarted replica does not read its last summary.  *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Correct,     \* the replicas that follow the protocol
    ByzCount,    \* the number of Byzantine replicas
    Q,           \* the quorum size
    Valid,       \* the authenticated commands that the rules accept
    Invalid,     \* the authenticated commands that the rules reject
    Target,      \* the replica that gets the unauthenticated requests
    MaxGarbage,  \* the number of unauthenticated requests
    MaxTime,     \* the last interval
    MaxCrashes,  \* the maximum total number of crashes
    Variant

ASSUME /\ {ByzCount, Q, MaxGarbage, MaxTime, MaxCrashes} \subseteq Nat
       /\ Valid \cap Invalid = {}
       /\ Target \in Correct
       /\ Variant \in {"published", "repaired", "oneSignature", "noReplay", "forgetsInterval"}

VARIABLES
    received,  \* the commands that the service has taken; repaired: they are ordered
    executed,  \* per replica: the commands that it will not execute again
    memory,    \* per replica: the outcomes that it has not stored yet
    stored,    \* per replica: the outcomes that it has stored and signed
    proven,    \* the outcomes that the client has accepted
    now,       \* the current interval
    garbage,   \* the number of unauthenticated requests so far
    dropped,   \* volatile: how many of them no summary covers
    open,      \* volatile: the first interval that no summary covers
    archive,   \* the stored summaries: records [interval, count, time]
    lost,      \* history: how many requests were counted, and forgotten in a crash
    crashes    \* the remaining crashes

outcomeVars == <<received, executed, memory, stored, proven>>
summaryVars == <<now, garbage, dropped, open, archive, lost>>
vars == <<outcomeVars, summaryVars, crashes>>

Commands == Valid \cup Invalid
Outcomes == Commands \X {"event", "receipt"}

(* The outcome that the rules give. An auditor can compute it from the ledger. *)
Due(m) == <<m, IF m \in Valid THEN "event" ELSE "receipt">>

TypeOK ==
    /\ received \subseteq Commands
    /\ executed \in [Correct -> SUBSET received]
    /\ {memory, stored} \subseteq [Correct -> SUBSET Outcomes]
    /\ proven \subseteq Outcomes
    /\ {now, open} \subseteq 0..MaxTime
    /\ {garbage, dropped, lost} \subseteq 0..MaxGarbage
    /\ crashes \in 0..MaxCrashes

Init ==
    /\ received = {}
    /\ executed = [r \in Correct |-> {}]
    /\ memory = [r \in Correct |-> {}]
    /\ stored = [r \in Correct |-> {}]
    /\ proven = {}
    /\ now = 0
    /\ garbage = 0
    /\ dropped = 0
    /\ open = 0
    /\ archive = <<>>
    /\ lost = 0
    /\ crashes = MaxCrashes

Receive(m) ==
    /\ m \notin received
    /\ received' = received \cup {m}
    /\ UNCHANGED <<executed, memory, stored, proven, summaryVars, crashes>>

Execute(r, m) ==
    /\ m \in received \ executed[r]
    /\ executed' = [executed EXCEPT ![r] = @ \cup {m}]
    /\ memory' = [memory EXCEPT ![r] = @ \cup {Due(m)}]
    /\ UNCHANGED <<received, stored, proven, summaryVars, crashes>>

(* The repaired replica sends the stored outcome again, which changes no variable. *)
Retransmit(r, m) ==
    /\ Variant = "published"
    /\ Due(m) \in stored[r]
    /\ memory' = [memory EXCEPT ![r] = @ \cup {<<m, "receipt">>}]
    /\ UNCHANGED <<received, executed, stored, proven, summaryVars, crashes>>

Store(r) ==
    /\ memory[r] # {}
    /\ stored' = [stored EXCEPT ![r] = @ \cup memory[r]]
    /\ memory' = [memory EXCEPT ![r] = {}]
    /\ UNCHANGED <<received, executed, proven, summaryVars, crashes>>

Signatures(o) == ByzCount + Cardinality({r \in Correct : o \in stored[r]})

Accept(o) ==
    /\ o \notin proven
    /\ Signatures(o) >= IF Variant \in {"published", "oneSignature"} THEN 1 ELSE Q
    /\ proven' = proven \cup {o}
    /\ UNCHANGED <<received, executed, memory, stored, summaryVars, crashes>>

---------------------------------------------------------------------------
Tick ==
    /\ now < MaxTime
    /\ now' = now + 1
    /\ UNCHANGED <<outcomeVars, garbage, dropped, open, archive, lost, crashes>>

Summary(interval, count) == [interval |-> interval, count |-> count, time |-> now]

Drop ==
    /\ garbage < MaxGarbage
    /\ garbage' = garbage + 1
    /\ IF Variant = "published"
       THEN archive' = Append(archive, Summary(now, 1)) /\ UNCHANGED dropped
       ELSE dropped' = dropped + 1 /\ UNCHANGED archive
    /\ UNCHANGED <<outcomeVars, now, open, lost, crashes>>

(* The replica closes the interval that has just ended. *)
Summarise ==
    /\ dropped > 0
    /\ open < now
    /\ archive' = Append(archive, Summary(now - 1, dropped))
    /\ dropped' = 0
    /\ open' = now
    /\ UNCHANGED <<outcomeVars, now, garbage, lost, crashes>>

(* A crash and a restart. Ordered commands are in the log, so the replica executes them again. *)
Crash(r) ==
    /\ crashes > 0
    /\ crashes' = crashes - 1
    /\ memory' = [memory EXCEPT ![r] = {}]
    /\ executed' = IF Variant \in {"published", "noReplay"} THEN executed
                   ELSE [executed EXCEPT ![r] = {o[1] : o \in stored[r]}]
    /\ IF r = Target
       THEN /\ dropped' = 0
            /\ lost' = lost + dropped
            /\ open' = IF archive = <<>> \/ Variant = "forgetsInterval" THEN 0
                       ELSE archive[Len(archive)].time
       ELSE UNCHANGED <<dropped, lost, open>>
    /\ UNCHANGED <<received, stored, proven, now, garbage, archive>>

Next ==
    \/ \E m \in Commands : Receive(m) \/ \E r \in Correct : Execute(r, m) \/ Retransmit(r, m)
    \/ \E r \in Correct : Store(r) \/ Crash(r)
    \/ \E o \in Outcomes : Accept(o)
    \/ Tick \/ Drop \/ Summarise

Fairness ==
    /\ \A r \in Correct : WF_vars(Store(r)) /\ WF_vars(\E m \in Commands : Execute(r, m))
    /\ WF_vars(\E o \in Outcomes : Accept(o))

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
(* No client holds both an event and a receipt for one command. *)
OutcomeUnique == \A a, b \in proven : a[1] = b[1] => a = b

(* A receipt proves that the service got the command, and that the rules reject it. *)
ReceiptSound == \A m \in Commands : <<m, "receipt">> \in proven => m \in received \cap Invalid

(* Every command that the service rejects eventually has a receipt. *)
ReceiptComplete == \A m \in Invalid : m \in received ~> <<m, "receipt">> \in proven

RECURSIVE Total(_)
Total(summaries) == IF summaries = <<>> THEN 0 ELSE Head(summaries).count + Total(Tail(summaries))

(* An interval has at most one summary, written after its end. Only a crash loses a count. *)
SummaryRate ==
    /\ \A i, j \in DOMAIN archive : i < j => archive[i].interval < archive[j].interval
    /\ \A i \in DOMAIN archive : archive[i].interval < archive[i].time
    /\ Total(archive) + dropped + lost = garbage

(* A witness: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverTwoSummaries == ~(Len(archive) = 2 /\ Total(archive) > 2)
=============================================================================
