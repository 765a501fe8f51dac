-------------------------- MODULE MtorReconstruct ---------------------------
(***************************************************************************)
(* How one node of MTOR FLATNET rebuilds an earlier state from its log:    *)
(* theorem 2.2 of the paper, and reconstruct_state in appendix A.1.        *)
(*                                                                         *)
(* A state is the sequence of the intents that were applied. Every other   *)
(* state is a function of that sequence. Cut k has the boundary k: it has  *)
(* only intents up to that time. A late intent goes into a later cut.      *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: there are no cuts. The node applies an intent on arrival.  *)
(*   A call applies the log again to the live state, and returns that.     *)
(* - repaired: a call folds the cuts up to the time into a fresh state.    *)
(* - byTime: a call folds the stable intents up to the time, whatever      *)
(*   their cuts. A late intent then changes the past.                      *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Intents,   \* the intents: records [id, time]
    MaxTime,   \* the last time
    MaxCalls,  \* the maximum number of calls
    Variant

ASSUME /\ {MaxTime, MaxCalls} \subseteq Nat
       /\ \A i, j \in Intents : i.time \in 1..MaxTime /\ (i.id = j.id => i = j)
       /\ Variant \in {"published", "repaired", "byTime"}

VARIABLES
    store,    \* the intents that have arrived
    cuts,     \* the sequence of cuts, each a set of intents
    state,    \* the live state
    history,  \* per past time: the live state at its end; only the properties read it
    calls     \* the calls so far: records [time, result, before, after]

vars == <<store, cuts, state, history, calls>>

Now == Len(history)
Range(s) == {s[k] : k \in DOMAIN s}

Before(i, j) == i.time < j.time \/ (i.time = j.time /\ i.id < j.id)
Sorted(S) == [k \in 1..Cardinality(S) |-> CHOOSE i \in S : Cardinality({j \in S : Before(j, i)}) = k - 1]
UpTo(s, t) == SelectSeq(s, LAMBDA i : i.time <= t)

(* The state after the first k cuts. *)
Fold[k \in Nat] == IF k = 0 THEN <<>> ELSE Fold[k - 1] \o Sorted(cuts[k])

TypeOK ==
    /\ store \subseteq Intents
    /\ Range(state) \cup UNION Range(cuts) \subseteq store
    /\ Now <= MaxTime
    /\ Len(calls) <= MaxCalls

Init == store = {} /\ cuts = <<>> /\ state = <<>> /\ history = <<>> /\ calls = <<>>

Process(i) ==
    /\ i \notin store
    /\ i.time <= Now + 1
    /\ store' = store \cup {i}
    /\ state' = IF Variant = "published" THEN Append(state, i) ELSE state
    /\ UNCHANGED <<cuts, history, calls>>

(* A unit of time ends. The repaired node applies a cut with the intents that have arrived. *)
Tick ==
    /\ Now < MaxTime
    /\ IF Variant = "published" THEN UNCHANGED <<cuts, state>>
       ELSE LET c == store \ Range(state)
            IN  cuts' = Append(cuts, c) /\ state' = state \o Sorted(c)
    /\ history' = Append(history, state')
    /\ UNCHANGED <<store, calls>>

Reconstruct(t) ==
    /\ t <= Now
    /\ Len(calls) < MaxCalls
    /\ LET result == CASE Variant = "published" -> state \o UpTo(Sorted(store), t)
                       [] Variant = "byTime" -> UpTo(Fold[Now], t)
                       [] OTHER -> Fold[t]
       IN  /\ state' = IF Variant = "published" THEN result ELSE state
           /\ calls' = Append(calls, [time |-> t, result |-> result, before |-> state, after |-> state'])
    /\ UNCHANGED <<store, cuts, history>>

Next == Tick \/ (\E i \in Intents : Process(i)) \/ (\E t \in 1..MaxTime : Reconstruct(t))

Spec == Init /\ [][Next]_vars

---------------------------------------------------------------------------
(* A call leaves the live state unchanged. *)
Pure == \A c \in Range(calls) : c.after = c.before

(* A call returns the state that the node had at that time. *)
Exact == \A c \in Range(calls) : c.result = history[c.time]

(* Two calls with one time return the same state. *)
Repeatable == \A c, d \in Range(calls) : c.time = d.time => c.result = d.result

M10 == Pure /\ Exact /\ Repeatable

(* A witness: a call returns a state that is not empty, and rightly leaves out a late intent. *)
NeverOmitsLateIntent ==
    \A c \in Range(calls) : c.result # <<>> => Range(UpTo(c.before, c.time)) \subseteq Range(c.result)
=============================================================================
