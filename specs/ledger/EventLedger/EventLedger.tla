---------------------------- MODULE EventLedger -----------------------------
(***************************************************************************)
(* The ledger that clients see. Replicas execute decided batches, and turn *)
(* each command into an event or a receipt. The properties are S1, S3, S4, *)
(* L1 and L2 of the Nocturne paper.                                        *)
(*                                                                         *)
(* Claims: NOC-025, NOC-034, NOC-046, NOC-049, NOC-098; flaws FN-01,       *)
(* FN-03, FN-17.                                                           *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Consensus is one step, which appends to `log` (XavierPBFT checks that). *)
(* The primary may be Byzantine: it chooses any time, repeats commands,    *)
(* and proposes empty batches. A value stands for its own hash. The module *)
(* covers one epoch. The application has one rule, a compare-and-swap.     *)
(* NocturneSystem refines this module, and `--spec` checks the nodes of    *)
(* the system `nocturne` against it.                                       *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: there is no consensus. Each replica appends the commands   *)
(*   that it has not seen, with the client's sequence number and time.     *)
(* - repaired: the ledger assigns sequence numbers and times.              *)
(* - rawBatchTime: events take the primary's time, even if it falls.       *)
(* - localClock: each replica uses its own clock.                          *)
(* - skipLaneCheck: the client's sequence numbers are not checked.         *)
(* - skipExecutedCheck: a repeated command is executed again.              *)
(* - skipGap: the subscriber accepts any later event.                      *)
(* - nackIsFinal: the client does not retransmit after a NACK.             *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Correct,       \* the replicas that follow the protocol
    ByzCount,      \* the number of Byzantine replicas; they anchor everything
    Q,             \* the quorum size
    Commands,      \* a subset of AnyCommand, with distinct hashes
    Subscribers,   \* records [client, session]
    Times,         \* the times that a primary may propose
    MaxBatch,      \* the maximum number of commands in a batch
    MaxIdle,       \* the maximum number of slots that order no new command
    Interval,      \* the number of slots from one checkpoint to the next
    ReceiptLimit,  \* a client's maximum number of receipts for wrong numbers, in one such interval
    Variant

ASSUME /\ {ByzCount, Q, MaxBatch, MaxIdle, ReceiptLimit} \subseteq Nat
       /\ Interval \in Nat \ {0}
       /\ Variant \in {"published", "repaired", "rawBatchTime", "localClock", "skipLaneCheck",
                       "skipExecutedCheck", "skipGap", "nackIsFinal"}

VARIABLES
    submitted,  \* the commands that clients have signed
    nacked,     \* the commands that got a NACK, and wait for retransmission
    log,        \* the decided batches: records [time, commands]
    ledger,     \* per replica: the executed slots, as records [time, size, outcomes]
    durable,    \* per replica: the number of slots that are stored and anchored
    final,      \* the slots that have Q equal ANCHORs
    delivered   \* per subscriber: the events that it has accepted

vars == <<submitted, nacked, log, ledger, durable, final, delivered>>

(* A command changes its object. Unless its version is negative, it expects that many earlier changes. *)
AnyCommand ==
    [hash : Nat, client : Nat, lane : Nat, number : Nat, session : STRING, clock : Nat,
     object : STRING, version : Int]
AnyTime == Nat

Max(a, b) == IF a > b THEN a ELSE b
Range(s) == {s[i] : i \in DOMAIN s}
Prefix(s, k) == SubSeq(s, 1, k)
IsPrefix(s, t) == Len(s) <= Len(t) /\ s = Prefix(t, Len(s))
Compatible(s, t) == IsPrefix(s, t) \/ IsPrefix(t, s)

---------------------------------------------------------------------------
(* Execution. The replicated state is a function of the earlier outcomes, `past`. *)

RECURSIVE OutcomesUpTo(_, _)
OutcomesUpTo(slots, k) == IF k = 0 THEN <<>> ELSE OutcomesUpTo(slots, k - 1) \o slots[k].outcomes
Outcomes(slots) == OutcomesUpTo(slots, Len(slots))

IsEvent(o) == o.kind = "event"
Events(past) == SelectSeq(past, IsEvent)
Chain(past, s) == SelectSeq(past, LAMBDA o : IsEvent(o) /\ o.command.session = s)

(* The link to the last event of a chain. It is empty before the first event. *)
Link(chain) == IF chain = <<>> THEN <<>> ELSE <<chain[Len(chain)].command.hash, chain[Len(chain)].time>>

Count(past, Test(_)) == Len(SelectSeq(past, Test))
SameLane(m, other) == m.client = other.client /\ m.lane = other.lane

(* A command uses up its number even if the application refuses it. *)
UsesNumber(o) == o.kind \in {"event", "REFUSED"}
LastNumber(past, m) == Count(past, LAMBDA o : SameLane(o.command, m) /\ UsesNumber(o))

WrongNumbers(past, m) == Count(past, LAMBDA o : o.command.client = m.client /\ ~UsesNumber(o))

Admits(past, m) ==
    m.version < 0 \/ m.version = Count(past, LAMBDA o : IsEvent(o) /\ o.command.object = m.object)

(* The outcome of command m at time t: a sequence of length 0 or 1. The first matching rule wins. *)
(* The prefix `old` of `past` has the outcomes up to the last checkpoint.                         *)
Outcome(old, past, m, t) ==
    LET chain == Chain(past, m.session)
        next == LastNumber(past, m) + 1
        Receipt(reason) == <<[kind |-> reason, command |-> m, time |-> t]>>
        Event(q, time) ==
            <<[kind |-> "event", command |-> m, time |-> time, sequence |-> q, previous |-> Link(chain)]>>
    IN  IF Variant # "skipExecutedCheck" /\ \E o \in Range(past) : o.command = m THEN <<>>
        ELSE IF Variant = "published" THEN Event(m.number, m.clock)
        ELSE IF m.number <= LastNumber(old, m) THEN <<>>
        ELSE IF Variant # "skipLaneCheck" /\ m.number # next
             THEN IF WrongNumbers(past, m) - WrongNumbers(old, m) >= ReceiptLimit THEN <<>>
                  ELSE Receipt(IF m.number < next THEN "DUPLICATE_SEQ" ELSE "OUT_OF_ORDER")
        ELSE IF ~Admits(past, m) THEN Receipt("REFUSED")
        ELSE Event(Len(chain) + 1, t)

(* The outcomes of a set of commands, in the order of their hashes and one microsecond apart. *)
RECURSIVE Run(_, _, _, _)
Run(old, past, commands, t) ==
    IF commands = {} THEN <<>>
    ELSE LET m == CHOOSE m \in commands : \A o \in commands : m.hash <= o.hash
             outcome == Outcome(old, past, m, t)
         IN  outcome \o Run(old, past \o outcome, commands \ {m}, t + 1)

(* The time of a slot's first command: the primary's time, unless earlier slots have passed that. *)
Start(time, last) == IF Variant = "rawBatchTime" THEN time ELSE Max(time, last + 1)

RECURSIVE LastTime(_, _)
LastTime(slots, k) == IF k = 0 THEN 0 ELSE Start(slots[k].time, LastTime(slots, k - 1)) + slots[k].size

(* The slot that a batch adds to these slots. *)
Apply(slots, batch) ==
    LET k == Len(slots)
    IN  [time |-> batch.time, size |-> Cardinality(batch.commands),
         outcomes |-> Run(OutcomesUpTo(slots, k - (k % Interval)), Outcomes(slots), batch.commands,
                          Start(batch.time, LastTime(slots, k)))]

---------------------------------------------------------------------------
Ordered(k) == UNION {log[i].commands : i \in 1..k}
Unordered == submitted \ Ordered(Len(log))

Stored(r) == Prefix(ledger[r], durable[r])

(* The outcomes that are durable at some correct replica, and the events among them. *)
Committed == UNION {Range(Outcomes(Stored(r))) : r \in Correct}
Bound == {o \in Committed : IsEvent(o)}

TypeOK ==
    /\ submitted \subseteq Commands
    /\ nacked \subseteq Unordered
    /\ Range(log) \subseteq [time : Times, commands : SUBSET submitted]
    /\ \A r \in Correct : durable[r] \in 0..Len(ledger[r])
    /\ \E r \in Correct : IsPrefix(final, Stored(r))

Init ==
    /\ submitted = {}
    /\ nacked = {}
    /\ log = <<>>
    /\ ledger = [r \in Correct |-> <<>>]
    /\ durable = [r \in Correct |-> 0]
    /\ final = <<>>
    /\ delivered = [s \in Subscribers |-> <<>>]

Submit(m) ==
    /\ m \notin submitted
    /\ submitted' = submitted \cup {m}
    /\ UNCHANGED <<nacked, log, ledger, durable, final, delivered>>

(* A busy or degraded replica drops the request. This is not an outcome. *)
Nack(m) ==
    /\ m \in Unordered \ nacked
    /\ nacked' = nacked \cup {m}
    /\ UNCHANGED <<submitted, log, ledger, durable, final, delivered>>

Retransmit(m) ==
    /\ Variant # "nackIsFinal"
    /\ m \in nacked
    /\ nacked' = nacked \ {m}
    /\ UNCHANGED <<submitted, log, ledger, durable, final, delivered>>

IdleSlots == Cardinality({k \in DOMAIN log : log[k].commands \subseteq Ordered(k - 1)})

Decide(commands, time) ==
    /\ Variant # "published"
    /\ commands \subseteq submitted
    /\ Cardinality(commands) <= MaxBatch
    /\ commands \cap Unordered = {} => IdleSlots < MaxIdle
    /\ log' = Append(log, [time |-> time, commands |-> commands])
    /\ nacked' = nacked \ commands
    /\ UNCHANGED <<submitted, ledger, durable, final, delivered>>

(* The batches that replica r may execute next. *)
NextBatches(r) ==
    LET k == Len(ledger[r]) + 1
        seen == {o.command : o \in Range(Outcomes(ledger[r]))}
    IN  IF Variant = "published" THEN [time : {0}, commands : {{m} : m \in submitted \ seen}]
        ELSE IF k > Len(log) THEN {}
        ELSE IF Variant = "localClock" THEN [time : Times, commands : {log[k].commands}]
        ELSE {log[k]}

Execute(r) ==
    /\ \E batch \in NextBatches(r) : \E slot \in {Apply(ledger[r], batch)} :
          ledger' = [ledger EXCEPT ![r] = Append(@, slot)]
    /\ UNCHANGED <<submitted, nacked, log, durable, final, delivered>>

(* State transfer: the replica installs the snapshot of a final slot. *)
Transfer(r) ==
    /\ \E k \in Len(ledger[r]) + 1 .. Len(final) : ledger' = [ledger EXCEPT ![r] = Prefix(final, k)]
    /\ UNCHANGED <<submitted, nacked, log, durable, final, delivered>>

(* The store acknowledges the next slot, and the replica sends its ANCHOR. *)
Persist(r) ==
    /\ durable[r] < Len(ledger[r])
    /\ durable' = [durable EXCEPT ![r] = @ + 1]
    /\ UNCHANGED <<submitted, nacked, log, ledger, final, delivered>>

(* The replica crashes and restarts. It loses the slots that are not durable. *)
Restart(r) ==
    /\ ledger' = [ledger EXCEPT ![r] = Stored(r)]
    /\ durable[r] < Len(ledger[r])
    /\ UNCHANGED <<submitted, nacked, log, durable, final, delivered>>

(* An ANCHOR covers all slots up to its own. *)
Finalise ==
    /\ \E r \in Correct : \E k \in Len(final) + 1 .. durable[r] :
          /\ final' = Prefix(ledger[r], k)
          /\ ByzCount + Cardinality({p \in Correct : IsPrefix(final', Stored(p))}) >= Q
    /\ UNCHANGED <<submitted, nacked, log, ledger, durable, delivered>>

(* The subscriber has F + 1 equal copies of the event, so one is from a correct replica. *)
Deliver(s, e) ==
    LET next == Len(delivered[s]) + 1
    IN  /\ e.command.session = s.session
        /\ IF Variant = "skipGap" THEN e.sequence >= next ELSE e.sequence = next
        /\ delivered' = [delivered EXCEPT ![s] = Append(@, e)]
        /\ UNCHANGED <<submitted, nacked, log, ledger, durable, final>>

Next ==
    \/ \E m \in Commands : Submit(m) \/ Nack(m) \/ Retransmit(m)
    \/ \E commands \in SUBSET submitted, time \in Times : Decide(commands, time)
    \/ \E r \in Correct : Execute(r) \/ Transfer(r) \/ Persist(r) \/ Restart(r)
    \/ Finalise
    \/ \E s \in Subscribers, e \in Bound : Deliver(s, e)

Order(m) == m \in Unordered \ nacked /\ \E time \in Times : Decide({m}, time)

(* Strong fairness: NACKs and restarts may recur, but they do not win every race. *)
Fairness ==
    /\ \A m \in Commands : WF_vars(Retransmit(m)) /\ SF_vars(Order(m))
    /\ \A r \in Correct : WF_vars(Execute(r)) /\ SF_vars(Persist(r))
    /\ WF_vars(Finalise)

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
SameSession(e, f) == e.command.session = f.command.session

(* One sequence number of a session has one event. *)
S1 == \A e, f \in Bound : SameSession(e, f) /\ e.sequence = f.sequence => e = f

(* Each event that a subscriber accepts links to the one that it accepted before. *)
S3 == \A s \in Subscribers : \A i \in DOMAIN delivered[s] :
          delivered[s][i].previous = Link(Prefix(delivered[s], i - 1))

(* Replicas that have executed a slot have reached the same state. *)
S4 == \A r, p \in Correct : Compatible(ledger[r], ledger[p])

(* The events of a session are in the order of their times. *)
L2 == \A e, f \in Bound : SameSession(e, f) /\ e.sequence < f.sequence => e.time < f.time

(* The commands of a lane are accepted in the order of their numbers. *)
L2c == \A r \in Correct :
           LET events == Events(Outcomes(Stored(r)))
           IN  \A i, j \in DOMAIN events :
                   i < j /\ SameLane(events[i].command, events[j].command)
                       => events[i].command.number < events[j].command.number

(* A command has at most one outcome. *)
Integrity == \A a, b \in Committed : a.command = b.command => a = b

Settled(m) == {o \in Range(Outcomes(final)) : o.command = m}

(* No command has both a final event and a final receipt. *)
OutcomeUnique == \A m \in Commands : \A a, b \in Settled(m) : IsEvent(a) = IsEvent(b)

(* A final slot stays final, and no replica executes it differently. *)
MonotoneFinality == [][IsPrefix(final, final') /\ \A r \in Correct : Compatible(final', ledger'[r])]_vars

(* Every command is eventually final or discarded. A command with a wrong number may get no outcome *)
(* if a checkpoint or the limit on receipts intervenes.                                             *)
L1 == \A m \in Commands : m \in submitted ~> Settled(m) # {}

(* A command that got a NACK eventually has an outcome. *)
ReceiptComplete == \A m \in Commands : m \in nacked ~> \E o \in Committed : o.command = m

(* A witness: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverChainAndReceipt ==
    ~(/\ \E s \in Subscribers : Len(delivered[s]) >= 2
      /\ \E o \in Range(Outcomes(final)) : ~IsEvent(o))
=============================================================================
