----------------------------- MODULE Projection -----------------------------
(***************************************************************************)
(* A CQRS read model of the ledger: a projector, its store, and a query    *)
(* cache.                                                                  *)
(*                                                                         *)
(* Claims: NOC-094 to NOC-096, NOC-138; flaw FN-21.                        *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: the loop in section 8.3 of the Nocturne paper. Apply       *)
(*   updates the view in memory, Persist commits the view, and Ack         *)
(*   advances the cursor. Unknown event types are skipped silently. A      *)
(*   store error ends the loop. The cache is never invalidated.            *)
(* - repaired: Persist commits the view and the cursor in one transaction, *)
(*   and invalidates the cache. Unknown events are recorded, and errors    *)
(*   are retried. A query waits for the slot that it names.                *)
(***************************************************************************)
EXTENDS Integers

CONSTANTS
    N,           \* the number of slots to commit
    Unknown,     \* the slots whose event type the projector does not know
    MaxCrashes,  \* the maximum number of projector crashes
    MaxErrors,   \* the maximum number of store errors
    Variant      \* "published" or "repaired"

ASSUME /\ {N, MaxCrashes, MaxErrors} \subseteq Nat
       /\ Unknown \subseteq 1..N
       /\ Variant \in {"published", "repaired"}

VARIABLES
    head,     \* the latest committed slot
    pc,       \* the projector: "next", "applied" or "persisted"
    up,       \* whether the projector's process is running
    looping,  \* whether the projector's loop is running
    cur,      \* the cursor: the last slot processed
    view,     \* per slot: the number of times that it was applied
    passed,   \* the slots recorded as unknown
    durable,  \* the stored copies of cur, view and passed
    cached,   \* the slot of the cached answer, or -1
    answer,   \* the last query: the slot required (min) and the slot returned (at)
    budget    \* the remaining crashes and errors

vars == <<head, pc, up, looping, cur, view, passed, durable, cached, answer, budget>>

Slot == 1..N

TypeOK ==
    /\ head \in 0..N
    /\ pc \in {"next", "applied", "persisted"}
    /\ {up, looping} \subseteq BOOLEAN
    /\ cur \in 0..N
    /\ view \in [Slot -> 0..(MaxCrashes + 1)]
    /\ passed \subseteq Slot
    /\ durable \in [cur : 0..N, view : [Slot -> 0..(MaxCrashes + 1)], passed : SUBSET Slot]
    /\ cached \in -1..N
    /\ answer \in [min : 0..N, at : 0..N]
    /\ budget \in [crashes : 0..MaxCrashes, errors : 0..MaxErrors]

Init ==
    /\ head = 0
    /\ pc = "next"
    /\ up = TRUE
    /\ looping = TRUE
    /\ cur = 0
    /\ view = [k \in Slot |-> 0]
    /\ passed = {}
    /\ durable = [cur |-> 0, view |-> view, passed |-> {}]
    /\ cached = -1
    /\ answer = [min |-> 0, at |-> 0]
    /\ budget = [crashes |-> MaxCrashes, errors |-> MaxErrors]

Commit ==
    /\ head < N
    /\ head' = head + 1
    /\ UNCHANGED <<pc, up, looping, cur, view, passed, durable, cached, answer, budget>>

---------------------------------------------------------------------------
(* The projector. *)

Apply ==
    /\ up /\ looping
    /\ pc = "next"
    /\ cur < head
    /\ view' = IF cur + 1 \in Unknown THEN view ELSE [view EXCEPT ![cur + 1] = @ + 1]
    /\ passed' = IF cur + 1 \in Unknown /\ Variant = "repaired" THEN passed \cup {cur + 1} ELSE passed
    /\ pc' = "applied"
    /\ UNCHANGED <<head, up, looping, cur, durable, cached, answer, budget>>

Persist ==
    /\ up /\ looping
    /\ pc = "applied"
    /\ IF Variant = "published"
       THEN /\ durable' = [durable EXCEPT !.view = view]
            /\ pc' = "persisted"
            /\ UNCHANGED <<cur, cached>>
       ELSE /\ durable' = [cur |-> cur + 1, view |-> view, passed |-> passed]
            /\ cur' = cur + 1
            /\ cached' = -1
            /\ pc' = "next"
    /\ UNCHANGED <<head, up, looping, view, passed, answer, budget>>

PersistFails ==
    /\ up /\ looping
    /\ pc = "applied"
    /\ budget.errors > 0
    /\ looping' = (Variant = "repaired")
    /\ budget' = [budget EXCEPT !.errors = @ - 1]
    /\ UNCHANGED <<head, pc, up, cur, view, passed, durable, cached, answer>>

Ack ==
    /\ Variant = "published"
    /\ up /\ looping
    /\ pc = "persisted"
    /\ cur' = cur + 1
    /\ durable' = [durable EXCEPT !.cur = cur + 1]
    /\ pc' = "next"
    /\ UNCHANGED <<head, up, looping, view, passed, cached, answer, budget>>

Crash ==
    /\ up
    /\ budget.crashes > 0
    /\ up' = FALSE
    /\ budget' = [budget EXCEPT !.crashes = @ - 1]
    /\ UNCHANGED <<head, pc, looping, cur, view, passed, durable, cached, answer>>

Restart ==
    /\ ~up
    /\ up' = TRUE
    /\ looping' = TRUE
    /\ pc' = "next"
    /\ cur' = durable.cur
    /\ view' = durable.view
    /\ passed' = durable.passed
    /\ UNCHANGED <<head, durable, cached, answer, budget>>

---------------------------------------------------------------------------
(* A client that knows slot `min` to be final asks for a view that includes it. *)
Query ==
    /\ up
    /\ \E min \in 1..head :
         /\ Variant = "repaired" => durable.cur >= min
         /\ LET at == IF cached # -1 THEN cached ELSE IF Variant = "repaired" THEN durable.cur ELSE cur
            IN /\ answer' = [min |-> min, at |-> at]
               /\ cached' = at
    /\ UNCHANGED <<head, pc, up, looping, cur, view, passed, durable, budget>>

Next == Commit \/ Apply \/ Persist \/ PersistFails \/ Ack \/ Crash \/ Restart \/ Query

Spec ==
    /\ Init
    /\ [][Next]_vars
    /\ WF_vars(Apply)
    /\ WF_vars(Persist)
    /\ WF_vars(Ack)
    /\ WF_vars(Restart)

---------------------------------------------------------------------------
ExactlyOnce == \A k \in Slot : view[k] <= 1

(* Every slot up to the cursor was applied, or recorded as unknown. *)
NoSilentDrop == \A k \in 1..cur : view[k] > 0 \/ k \in passed

(* Between two events the view is the fold of the ledger up to the cursor, in memory and in the store. *)
Folded(k, to) == IF k <= to /\ k \notin Unknown THEN 1 ELSE 0

ViewIsFold ==
    /\ up /\ pc = "next" => \A k \in Slot : view[k] = Folded(k, cur)
    /\ \A k \in Slot : durable.view[k] = Folded(k, durable.cur)

(* Read your final writes. *)
RYFW == answer.at >= answer.min

CatchUp == \A k \in Slot : head >= k ~> cur >= k

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverUnknownAndAnswered == ~(passed # {} /\ answer.min = N)
NeverRestartedAndDone == ~(budget.crashes = 0 /\ cur = N)
=============================================================================
