------------------------------ MODULE Handover ------------------------------
(***************************************************************************)
(* A subscriber's switch from reading a session's history to receiving its *)
(* live blocks: invariant S3 of the Nocturne paper.                        *)
(*                                                                         *)
(* Claims: NOC-040, NOC-041; flaw FN-16.                                   *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* A block is represented by its number, and block k extends block k - 1.  *)
(* The number -k is a forgery of block k, which has no certificate.        *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: read the history, then subscribe. A live block that does   *)
(*   not extend the previous block counts as a violation of S3, and halts  *)
(*   the system.                                                           *)
(* - repaired: subscribe, buffer the live blocks, read the history, and    *)
(*   drop duplicates. Fetch missing blocks from any source, and accept     *)
(*   only certified answers. Never halt.                                   *)
(* - noDrop: repaired, but duplicates are not dropped.                     *)
(***************************************************************************)
EXTENDS Integers, Sequences

CONSTANTS
    N,              \* the number of blocks to commit
    Fifo,           \* whether live blocks arrive in order
    ByzSources,     \* whether a history source may forge a block in its answer
    MaxLosses,      \* the maximum number of lost live blocks
    MaxDuplicates,  \* the maximum number of duplicated live blocks
    Variant         \* "published", "repaired" or "noDrop"

ASSUME /\ {N, MaxLosses, MaxDuplicates} \subseteq Nat
       /\ {Fifo, ByzSources} \subseteq BOOLEAN
       /\ Variant \in {"published", "repaired", "noDrop"}

VARIABLES
    head,    \* the latest committed block
    pc,      \* the subscriber: "new", "read", "holding" or "live"
    q,       \* the live blocks in transit to the subscriber
    held,    \* the live blocks that the subscriber has buffered
    got,     \* the blocks that the subscriber has accepted, in order
    halted,  \* whether the subscriber has halted the system
    budget   \* the remaining losses and duplications

vars == <<head, pc, q, held, got, halted, budget>>

Block == 1..N
Forged == {-k : k \in Block}

Last(s) == IF s = <<>> THEN 0 ELSE s[Len(s)]
Previous(b) == IF b > 0 THEN b - 1 ELSE b + 1
Without(s, i) == SubSeq(s, 1, i - 1) \o SubSeq(s, i + 1, Len(s))

Subscribed == IF Variant = "published" THEN pc = "live" ELSE pc \in {"holding", "live"}

TypeOK ==
    /\ head \in 0..N
    /\ pc \in {"new", "read", "holding", "live"}
    /\ q \in Seq(Block)
    /\ held \subseteq Block
    /\ got \in Seq(Block \cup Forged)
    /\ halted \in BOOLEAN
    /\ budget \in [losses : 0..MaxLosses, duplicates : 0..MaxDuplicates]

Init ==
    /\ head = 0
    /\ pc = "new"
    /\ q = <<>>
    /\ held = {}
    /\ got = <<>>
    /\ halted = FALSE
    /\ budget = [losses |-> MaxLosses, duplicates |-> MaxDuplicates]

---------------------------------------------------------------------------
(* The session and the links. *)

Commit ==
    /\ head < N
    /\ head' = head + 1
    /\ q' = IF Subscribed THEN Append(q, head + 1) ELSE q
    /\ UNCHANGED <<pc, held, got, halted, budget>>

Lose ==
    /\ budget.losses > 0
    /\ \E i \in 1..Len(q) : q' = Without(q, i)
    /\ budget' = [budget EXCEPT !.losses = @ - 1]
    /\ UNCHANGED <<head, pc, held, got, halted>>

Duplicate ==
    /\ budget.duplicates > 0
    /\ \E i \in 1..Len(q) : q' = Append(q, q[i])
    /\ budget' = [budget EXCEPT !.duplicates = @ - 1]
    /\ UNCHANGED <<head, pc, held, got, halted>>

Arriving == IF Fifo THEN 1..Len(q) \cap {1} ELSE 1..Len(q)

(* The honest answer to a request for the blocks after l, from a source at height h. *)
Genuine(l, h) == [i \in 1..(h - l) |-> l + i]

Answers(l, h) ==
    {Genuine(l, h)} \cup
    IF ByzSources THEN {[Genuine(l, h) EXCEPT ![i] = -@] : i \in 1..(h - l)} ELSE {}

Certified(answer) == \A i \in 1..Len(answer) : answer[i] > 0

Subscribe ==
    /\ pc = IF Variant = "published" THEN "read" ELSE "new"
    /\ pc' = IF Variant = "published" THEN "live" ELSE "holding"
    /\ UNCHANGED <<head, q, held, got, halted, budget>>

---------------------------------------------------------------------------
(* The published subscriber. *)

ReadHistory ==
    /\ Variant = "published"
    /\ pc = "new"
    /\ \E answer \in Answers(0, head) : got' = answer
    /\ pc' = "read"
    /\ UNCHANGED <<head, q, held, halted, budget>>

DeliverLive ==
    /\ Variant = "published"
    /\ pc = "live"
    /\ ~halted
    /\ \E i \in Arriving :
         /\ q' = Without(q, i)
         /\ IF Previous(q[i]) = Last(got)
            THEN got' = Append(got, q[i]) /\ UNCHANGED halted
            ELSE halted' = TRUE /\ UNCHANGED got
    /\ UNCHANGED <<head, pc, held, budget>>

---------------------------------------------------------------------------
(* The repaired subscriber. *)

Receive ==
    /\ Variant # "published"
    /\ pc \in {"holding", "live"}
    /\ \E i \in Arriving :
         /\ q' = Without(q, i)
         /\ held' = held \cup {q[i]}
    /\ UNCHANGED <<head, pc, got, halted, budget>>

(* Fetches the blocks after the last accepted one, from a source that may lag behind. *)
Fetch ==
    /\ Variant # "published"
    /\ pc \in {"holding", "live"}
    /\ \E h \in Len(got)..head : \E answer \in Answers(Len(got), h) :
         /\ h = Len(got) => pc = "holding"
         /\ IF Certified(answer)
            THEN got' = got \o answer /\ pc' = "live"
            ELSE UNCHANGED <<got, pc>>
    /\ UNCHANGED <<head, q, held, halted, budget>>

Deliver ==
    /\ Variant # "published"
    /\ pc = "live"
    /\ \E b \in held :
         /\ b <= Last(got) + 1
         /\ held' = held \ {b}
         /\ got' = IF b = Last(got) + 1 \/ Variant = "noDrop" THEN Append(got, b) ELSE got
    /\ UNCHANGED <<head, pc, q, halted, budget>>

Next == Commit \/ Lose \/ Duplicate \/ Subscribe \/ ReadHistory \/ DeliverLive \/ Receive \/ Fetch \/ Deliver

(* A fetch that yields new blocks. Fairness assumes that an honest source eventually answers. *)
HonestFetch == Fetch /\ Len(got') > Len(got)

Fairness ==
    /\ WF_vars(Subscribe)
    /\ WF_vars(ReadHistory)
    /\ WF_vars(DeliverLive)
    /\ WF_vars(Receive)
    /\ WF_vars(Deliver)
    /\ WF_vars(HonestFetch)

Spec == Init /\ [][Next]_vars /\ Fairness

---------------------------------------------------------------------------
(* Each genuine accepted block extends the previous accepted block. *)
S3 == \A i \in 1..Len(got) : got[i] > 0 => Previous(got[i]) = IF i = 1 THEN 0 ELSE got[i - 1]

(* No accepted block is forged. *)
Authentic == \A i \in 1..Len(got) : got[i] > 0

NoDuplicate == \A i, j \in 1..Len(got) : got[i] = got[j] => i = j

(* The ledger never forks in this model, so any halt is a false alarm. *)
NoFalseHalt == ~halted

(* Every committed block is eventually accepted. *)
Delivery == \A k \in Block : head >= k ~> \E i \in 1..Len(got) : got[i] = k

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverHeldOldAndNew == ~\E b, c \in held : b <= Len(got) /\ c > Len(got) + 1
NeverComplete == Len(got) < N
=============================================================================
