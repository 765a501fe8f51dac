----------------------------- MODULE Shadowcat ------------------------------
(***************************************************************************)
(* Observers that cannot disturb: operator Shadowcat and invariant I5 of   *)
(* the Nocturne paper.                                                     *)
(*                                                                         *)
(* Claims: NOC-077, NOC-079, NOC-080; flaw FN-24.                          *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Non-interference is a property of two runs. So the module runs two      *)
(* copies of a replica side by side, with the same inputs at the same      *)
(* ticks. Only one copy has an observer. I5 is then an invariant: the      *)
(* copies are equal. This technique is called self-composition.            *)
(*                                                                         *)
(* On each tick the replica executes one waiting command, and stamps it    *)
(* with a number from its random stream.                                   *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the observer holds a read lock, which blocks the replica.  *)
(* - repaired: the observer gets a copy, and keeps it in its own store.    *)
(* - sharedRandom: the observer draws from the replica's random stream.    *)
(* - auditInLedger: each observation is an entry in the ledger.            *)
(* - waitsForObserver: the replica waits until its last copy is taken.     *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    Commands,
    MaxInputs,        \* the number of commands that arrive
    MaxObservations,  \* the maximum number of observations
    Variant

ASSUME /\ {MaxInputs, MaxObservations} \subseteq Nat
       /\ Variant \in {"published", "repaired", "sharedRandom", "auditInLedger", "waitsForObserver"}

VARIABLES
    alone,    \* the replica without an observer: a record [queue, ledger, draws]
    watched,  \* the replica with an observer
    locked,   \* whether the observer holds the read lock
    notes     \* the observer's own store: the ledgers that it has seen

vars == <<alone, watched, locked, notes>>

Entry(command, stamp) == [command |-> command, stamp |-> stamp]

Enqueue(replica, m) == [replica EXCEPT !.queue = Append(@, m)]

Step(replica) ==
    IF replica.queue = <<>> THEN replica
    ELSE [queue |-> Tail(replica.queue),
          ledger |-> Append(replica.ledger, Entry(Head(replica.queue), replica.draws)),
          draws |-> replica.draws + 1]

TypeOK ==
    /\ {alone, watched} \subseteq
          [queue : Seq(Commands), ledger : Seq([command : Commands \cup {"audit"}, stamp : Nat]), draws : Nat]
    /\ locked \in BOOLEAN
    /\ Len(notes) <= MaxObservations

Init ==
    /\ alone = [queue |-> <<>>, ledger |-> <<>>, draws |-> 0]
    /\ watched = alone
    /\ locked = FALSE
    /\ notes = <<>>

Arrive(m) ==
    /\ Len(alone.queue) + Len(alone.ledger) < MaxInputs
    /\ alone' = Enqueue(alone, m)
    /\ watched' = Enqueue(watched, m)
    /\ UNCHANGED <<locked, notes>>

Unread == watched.ledger # (IF notes = <<>> THEN <<>> ELSE notes[Len(notes)])

Blocked == locked \/ (Variant = "waitsForObserver" /\ Unread)

Tick ==
    /\ alone' = Step(alone)
    /\ watched' = IF Blocked THEN watched ELSE Step(watched)
    /\ UNCHANGED <<locked, notes>>

Observe ==
    /\ ~locked
    /\ Len(notes) < MaxObservations
    /\ notes' = Append(notes, watched.ledger)
    /\ locked' = (Variant = "published")
    /\ watched' = CASE Variant = "sharedRandom" -> [watched EXCEPT !.draws = @ + 1]
                    [] Variant = "auditInLedger" -> [watched EXCEPT !.ledger = Append(@, Entry("audit", 0))]
                    [] OTHER -> watched
    /\ UNCHANGED alone

Release ==
    /\ locked
    /\ locked' = FALSE
    /\ UNCHANGED <<alone, watched, notes>>

Next == Tick \/ Observe \/ Release \/ \E m \in Commands : Arrive(m)

(* There is no fairness for the observer: it may stop at any point. *)
Spec == Init /\ [][Next]_vars /\ WF_vars(Tick)

---------------------------------------------------------------------------
(* At every tick, the replica is in the state that it would have without the observer. *)
I5 == watched = alone

(* A weaker reading, about one run: an observation changes nothing. A read lock satisfies it. *)
ReadOnly == [][notes' # notes => UNCHANGED watched]_vars

(* No observer starves the replica. *)
Progress == watched.queue # <<>> ~> watched.queue = <<>>

(* A witness: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverSeesGrowth == ~\E i, j \in DOMAIN notes : notes[i] # <<>> /\ Len(notes[i]) < Len(notes[j])
=============================================================================
