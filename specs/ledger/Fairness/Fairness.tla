------------------------------ MODULE Fairness ------------------------------
(***************************************************************************)
(* Compares formalisations of the Nocturne paper's liveness property L1:   *)
(* every submitted command is eventually final. A client may submit a      *)
(* command repeatedly. Two commands are rivals if they conflict.           *)
(*                                                                         *)
(* Claims: NOC-046, NOC-047, NOC-122, NOC-126; flaw FN-02 (a) to (f).      *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* Variants:                                                               *)
(* - neverFinalises: commands are submitted but never finalised.           *)
(* - published: a command is finalised unless a rival is final. No command *)
(*   is discarded.                                                         *)
(* - repaired: a command is discarded if a rival is final.                 *)
(* - unguarded: repaired, but Finalise and Discard ignore past outcomes.   *)
(***************************************************************************)
CONSTANTS
    Commands,  \* the commands of correct clients
    Rivals,    \* the sets of conflicting commands
    Variant    \* "neverFinalises", "published", "repaired" or "unguarded"

ASSUME /\ Rivals \subseteq SUBSET Commands
       /\ Variant \in {"neverFinalises", "published", "repaired", "unguarded"}

VARIABLES
    submitting,  \* the command submitted by the latest step, if any
    submitted,   \* all commands submitted so far
    final,       \* the final commands
    discarded    \* the discarded commands

vars == <<submitting, submitted, final, discarded>>

TypeOK ==
    /\ submitting \subseteq submitted
    /\ submitted \subseteq Commands
    /\ final \subseteq submitted
    /\ discarded \subseteq submitted

Init ==
    /\ submitting = {}
    /\ submitted = {}
    /\ final = {}
    /\ discarded = {}

Settled(m) == m \in final \cup discarded

Beaten(m) == \E s \in Rivals : m \in s /\ s \cap final # {}

Submit(m) ==
    /\ ~Settled(m)
    /\ submitting' = {m}
    /\ submitted' = submitted \cup {m}
    /\ UNCHANGED <<final, discarded>>

(* A step in which nothing is submitted, so that `submitting` becomes empty. *)
Pass ==
    /\ submitting # {}
    /\ submitting' = {}
    /\ UNCHANGED <<submitted, final, discarded>>

Finalise(m) ==
    /\ Variant # "neverFinalises"
    /\ m \in submitted
    /\ Variant # "unguarded" => ~Settled(m) /\ ~Beaten(m)
    /\ final' = final \cup {m}
    /\ submitting' = {}
    /\ UNCHANGED <<submitted, discarded>>

Discard(m) ==
    /\ Variant \in {"repaired", "unguarded"}
    /\ m \in submitted
    /\ Variant # "unguarded" => ~Settled(m)
    /\ Beaten(m)
    /\ discarded' = discarded \cup {m}
    /\ submitting' = {}
    /\ UNCHANGED <<submitted, final>>

Next == Pass \/ \E m \in Commands : Submit(m) \/ Finalise(m) \/ Discard(m)

SpecUnfair == Init /\ [][Next]_vars

Spec ==
    /\ SpecUnfair
    /\ WF_vars(Pass)
    /\ \A m \in Commands : WF_vars(Finalise(m)) /\ WF_vars(Discard(m))

---------------------------------------------------------------------------
(* No two rivals are final. *)
S1 == \A s \in Rivals : \A m, o \in s : {m, o} \subseteq final => m = o

(* A witness: two commands that do not conflict can both be final. *)
NeverBothFinal == \A m, o \in final : m = o

OutcomeUnique == final \cap discarded = {}

(* The paper's []<>(submitted(e) -> finalized(e)), if "submitted" is true only in the step of *)
(* submission. A system that never finalises satisfies it.                                    *)
L1_pub_transient == \A m \in Commands : []<>(m \in submitting => m \in final)

(* The same formula, if "submitted" stays true. A discarded command violates it. *)
L1_pub_latched == \A m \in Commands : []<>(m \in submitted => m \in final)

L1 == \A m \in Commands : m \in submitted ~> Settled(m)

(* The paper's TLA+ formula. TLC rejects it, because it quantifies over a variable. The set is *)
(* empty in the initial state, so the formula is vacuous.                                      *)
L1_pub_tla == \A m \in submitted : <>(m \in final)
=============================================================================
