---------------------------- MODULE XavierArgmax ----------------------------
(***************************************************************************)
(* Conflict resolution: choose the candidate state with the highest        *)
(* utility, and break ties by the smallest hash. This is operator Xavier   *)
(* of the Nocturne paper, with invariants S5 and I3.                       *)
(*                                                                         *)
(* Claims: NOC-003, NOC-044, NOC-045, NOC-069, NOC-072; flaws FN-04 and    *)
(* FN-05.                                                                  *)
(* Sources/Guides/ShippedSystems.md defines these numbers.                 *)
(*                                                                         *)
(* A candidate is represented by its hash. Utilities are small integers,   *)
(* or the floating-point values NaN and Inf.                               *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: each replica decides alone, on the candidates that it has  *)
(*   seen. Anyone may propose a candidate. The maximum ignores NaN, and    *)
(*   the code panics if there is no maximum.                               *)
(* - repaired: only certified candidates with a finite utility are         *)
(*   eligible. A replica votes once, and decides on Q votes. A Byzantine   *)
(*   replica votes for every candidate.                                    *)
(* - noTieBreak: repaired, but ties are broken arbitrarily.                *)
(***************************************************************************)
EXTENDS Integers, FiniteSets

CONSTANTS
    Correct,       \* the correct replicas
    ByzCount,      \* the number of Byzantine replicas
    Q,             \* the quorum size
    Candidates,    \* the hashes of all candidates
    Byz,           \* the candidates that a Byzantine replica has forged
    Utilities,     \* the possible utilities of honest candidates
    ByzUtilities,  \* the possible utilities of forged candidates
    Variant        \* "published", "repaired" or "noTieBreak"

NaN == -1
Inf == 99
NoCandidate == 0
Panic == -1

ASSUME /\ Candidates \subseteq Nat \ {0}
       /\ Byz \subseteq Candidates
       /\ {ByzCount, Q} \subseteq Nat
       /\ Utilities \cup ByzUtilities \subseteq 0..9 \cup {NaN, Inf}
       /\ Variant \in {"published", "repaired", "noTieBreak"}

VARIABLES
    utility,   \* per candidate: its utility
    seen,      \* per replica: the candidates received
    resolved,  \* per replica: the input and the result of its choice, or None
    decision   \* per replica: its decision, or NoCandidate

vars == <<utility, seen, resolved, decision>>

None == [none |-> TRUE]

Least(s) == CHOOSE x \in s : \A y \in s : x <= y

(* The eligible candidates in c. *)
Counted(c) ==
    IF Variant = "published" THEN c
    ELSE {x \in c : x \notin Byz /\ utility[x] \notin {NaN, Inf}}

ArgMax(c) == {x \in c : utility[x] # NaN /\ \A y \in c : utility[y] # NaN => utility[y] <= utility[x]}

(* The possible results of resolving the set c. *)
Results(c) ==
    LET best == ArgMax(Counted(c))
    IN IF best = {} THEN {IF Variant = "published" THEN Panic ELSE NoCandidate}
       ELSE IF Variant = "noTieBreak" THEN best ELSE {Least(best)}

TypeOK ==
    /\ utility \in [Candidates -> Utilities \cup ByzUtilities]
    /\ seen \in [Correct -> SUBSET Candidates]
    /\ \A r \in Correct :
         resolved[r] # None => /\ resolved[r].from \subseteq seen[r]
                               /\ resolved[r].result \in Candidates \cup {NoCandidate, Panic}
    /\ decision \in [Correct -> Candidates \cup {NoCandidate, Panic}]

Init ==
    /\ utility \in [Candidates -> Utilities \cup ByzUtilities]
    /\ \A c \in Candidates : utility[c] \in IF c \in Byz THEN ByzUtilities ELSE Utilities
    /\ seen = [r \in Correct |-> {}]
    /\ resolved = [r \in Correct |-> None]
    /\ decision = [r \in Correct |-> NoCandidate]

(* Replica r receives candidate c. Other replicas may never receive it. *)
Receive(r, c) ==
    /\ resolved[r] = None
    /\ c \notin seen[r]
    /\ seen' = [seen EXCEPT ![r] = @ \cup {c}]
    /\ UNCHANGED <<utility, resolved, decision>>

ByzPropose(r) == \E c \in Byz : Receive(r, c)

(* Without an eligible candidate, a repaired replica waits, and the published code panics. *)
Resolve(r) ==
    /\ resolved[r] = None
    /\ \E y \in Results(seen[r]) :
         /\ y # NoCandidate
         /\ resolved' = [resolved EXCEPT ![r] = [from |-> seen[r], result |-> y]]
         /\ decision' = IF Variant = "published" THEN [decision EXCEPT ![r] = y] ELSE decision
    /\ UNCHANGED <<utility, seen>>

Votes(y) == ByzCount + Cardinality({r \in Correct : resolved[r] # None /\ resolved[r].result = y})

Decide(r) ==
    /\ Variant # "published"
    /\ decision[r] = NoCandidate
    /\ \E y \in Candidates : Votes(y) >= Q /\ decision' = [decision EXCEPT ![r] = y]
    /\ UNCHANGED <<utility, seen, resolved>>

Next ==
    \E r \in Correct :
        \/ \E c \in Candidates \ Byz : Receive(r, c)
        \/ ByzPropose(r)
        \/ Resolve(r)
        \/ Decide(r)

Spec == Init /\ [][Next]_vars /\ \A r \in Correct : WF_vars(Decide(r))

---------------------------------------------------------------------------
Resolved(r) == resolved[r] # None /\ resolved[r].result \in Candidates

(* The result is the candidate with the highest utility and, among those, the smallest hash. *)
(* Equal inputs give equal results.                                                          *)
S5 ==
    /\ \A r \in Correct :
         Resolved(r) => resolved[r].result = Least(ArgMax(Counted(resolved[r].from)))
    /\ \A r, s \in Correct :
         Resolved(r) /\ Resolved(s) /\ resolved[r].from = resolved[s].from => resolved[r].result = resolved[s].result

(* The paper's S5: if any two candidates tie, the one with the smaller hash is the result. *)
FitsPub(y, c) ==
    \A s, t \in c : utility[s] # NaN /\ utility[s] = utility[t] /\ s < t => y = s

S5_pub == \A r \in Correct : Resolved(r) => FitsPub(resolved[r].result, resolved[r].from)

(* Every non-empty set of candidates has a result that satisfies the paper's S5. *)
S5_pubSatisfiable == \A c \in SUBSET Candidates : c = {} \/ \E y \in c : FitsPub(y, c)

AgreementArgmax ==
    \A r, s \in Correct : {decision[r], decision[s]} \subseteq Candidates => decision[r] = decision[s]

(* No forged candidate is decided. *)
Validity == \A r \in Correct : decision[r] \notin Byz

NoPanic == \A r \in Correct : decision[r] # Panic

(* Once a candidate has a quorum of votes, every correct replica eventually decides. *)
Follows == \A r \in Correct, y \in Candidates : Votes(y) >= Q ~> decision[r] \in Candidates

(* Witnesses: a violation shows that the situation is reachable, and guards against vacuity. *)
NeverDecidedFromLess == ~\E r, s \in Correct : /\ Resolved(r) /\ Resolved(s)
                                               /\ resolved[r].from # resolved[s].from
                                               /\ decision[r] \in Candidates
=============================================================================
