---------------------------- MODULE MtorAlgebra -----------------------------
(***************************************************************************)
(* The algebra of intents in MTOR FLATNET: theorem 2.1 and appendix B.1 of *)
(* the paper claim that intents form a ring.                               *)
(*                                                                         *)
(* Definition 2.2 treats an intent as a function of time. Here its value   *)
(* is a set of effects. The sum ("parallelization") is the union at each   *)
(* time, and the null intent has no effects. Two intents are equal if they *)
(* have the same effects at all times.                                     *)
(*                                                                         *)
(* The paper gives no timestamp to a sum, a composition or the null        *)
(* intent. The constant Stamp chooses among four readings for the first    *)
(* two. A law about the null intent may use any timestamp for it.          *)
(*                                                                         *)
(* The only step picks one more operand. So a shortest counterexample has  *)
(* the fewest intents.                                                     *)
(*                                                                         *)
(* Variants:                                                               *)
(* - published: a log is sorted by time alone, as in appendix A.1.         *)
(* - repaired: a log is sorted by time and hash, as in definition 2.4.     *)
(***************************************************************************)
EXTENDS Integers, Sequences, FiniteSets

CONSTANTS
    Effects,  \* the effects; each is a number, and also stands for the hash
    MaxTime,  \* the last timestamp
    Stamp,    \* the timestamp of a result: "min", "max", "left" or "right" of the operands'
    Variant

ASSUME /\ Effects \subseteq Nat
       /\ MaxTime \in Nat
       /\ Stamp \in {"min", "max", "left", "right"}
       /\ Variant \in {"published", "repaired"}

VARIABLE picked  \* the operands: at most three intents

Times == 0..MaxTime

Intent(effect, time) == [time |-> time, at |-> [t \in Times |-> {effect}]]
Intents == {Intent(e, t) : e \in Effects, t \in 1..MaxTime}
Nulls == {[time |-> time, at |-> [t \in Times |-> {}]] : time \in 0..MaxTime + 1}

Same(a, b) == a.at = b.at

Stamped(stamp, s, t) ==
    CASE stamp = "min" -> IF s < t THEN s ELSE t
      [] stamp = "max" -> IF s < t THEN t ELSE s
      [] stamp = "left" -> s
      [] stamp = "right" -> t

Composed(stamp, a, b) ==
    [time |-> Stamped(stamp, a.time, b.time), at |-> [t \in Times |-> IF t < b.time THEN a.at[t] ELSE b.at[t]]]

Then(a, b) == Composed(Stamp, a, b)
Plus(a, b) == [time |-> Stamped(Stamp, a.time, b.time), at |-> [t \in Times |-> a.at[t] \cup b.at[t]]]

Associates(stamp, a, b, c) ==
    Same(Composed(stamp, Composed(stamp, a, b), c), Composed(stamp, a, Composed(stamp, b, c)))

(* The number of ways to give three timestamps to three different effects that break associativity. *)
Failures(stamp) ==
    Cardinality({t \in [1..3 -> 1..3] : ~Associates(stamp, Intent(1, t[1]), Intent(2, t[2]), Intent(3, t[3]))})

ASSUME MaxTime >= 3 => <<Failures("min"), Failures("left"), Failures("right"), Failures("max")>> = <<0, 9, 9, 18>>

Before(a, b) ==
    \/ a.time < b.time
    \/ Variant = "repaired" /\ a.time = b.time /\ \A x \in a.at[0], y \in b.at[0] : x < y

Inserted(s, a) == SelectSeq(s, LAMBDA b : ~Before(a, b)) \o <<a>> \o SelectSeq(s, LAMBDA b : Before(a, b))

(* The log of a node that receives the intents in the given order. The state is a fold of the log. *)
Log(arrivals) ==
    LET after[k \in 0..Len(arrivals)] == IF k = 0 THEN <<>> ELSE Inserted(after[k - 1], arrivals[k])
    IN  after[Len(arrivals)]

Orders(S) == {s \in [1..Cardinality(S) -> S] : \A a \in S : \E k \in DOMAIN s : s[k] = a}

TypeOK == picked \subseteq Intents /\ Cardinality(picked) <= 3

Init == picked = {}

Pick(a) == Cardinality(picked) < 3 /\ a \notin picked /\ picked' = picked \cup {a}

Next == \E a \in Intents : Pick(a)

Spec == Init /\ [][Next]_picked

---------------------------------------------------------------------------
(* The axioms of a ring. *)
SumAssociative == \A a, b, c \in picked : Same(Plus(Plus(a, b), c), Plus(a, Plus(b, c)))
SumCommutative == \A a, b \in picked : Same(Plus(a, b), Plus(b, a))
SumIdentity == \E z \in Nulls : \A a \in picked : Same(Plus(a, z), a)
SumInverse == \A a \in picked : \E b \in Intents \cup Nulls, z \in Nulls : Same(Plus(a, b), z)
Associative == \A a, b, c \in picked : Associates(Stamp, a, b, c)
LeftDistributive == \A a, b, c \in picked : Same(Then(a, Plus(b, c)), Plus(Then(a, b), Then(a, c)))
RightDistributive == \A a, b, c \in picked : Same(Then(Plus(a, b), c), Plus(Then(a, c), Then(b, c)))

(* In every ring, a product with zero is zero. *)
NullAbsorbs == \E z \in Nulls : \A a \in picked : Same(Then(z, a), z) /\ Same(Then(a, z), z)

(* The laws that take the place of the ring. Stores merge by union, which forms a semilattice. *)
UnionLaws ==
    \A A, B \in SUBSET picked :
        /\ A \cup A = A /\ A \cup {} = A /\ A \cup B = B \cup A
        /\ \A C \in SUBSET picked : (A \cup B) \cup C = A \cup (B \cup C)
Idempotent == \A a, b \in picked : Then(Then(a, b), Then(a, b)) = Then(a, b)
OrderFree == \A s, t \in Orders(picked) : Log(s) = Log(t)

M11 == UnionLaws /\ OrderFree /\ Associative /\ Idempotent

(* A witness: composition is not commutative, as the paper states. *)
Commutative == \A a, b \in picked : Same(Then(a, b), Then(b, a))
=============================================================================
