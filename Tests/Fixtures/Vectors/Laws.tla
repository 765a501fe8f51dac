------------------------------- MODULE Laws -------------------------------
(* Each fast operation of the evaluator beside its definition, on all small inputs. *)
(* TLC accepts this module too.                                                     *)
EXTENDS Integers, Sequences, FiniteSets, TLC, Bags

Atoms == {<<2>>, <<1, 3>>, <<1, 2>>, <<>>, <<3>>}
Sets == SUBSET Atoms
Words == UNION {[1..n -> 1..3] : n \in 0..3}
\* A set that the evaluator must enumerate, whatever its form.
Listed(S) == {x : x \in S}
Same(S, T) == (\A x \in S : \E y \in T : x = y) /\ (\A y \in T : \E x \in S : x = y)

ASSUME \A S, T \in Sets :
  /\ (S = T) = Same(S, T)
  /\ S \cup T = {x \in Atoms : (\E y \in S : x = y) \/ (\E y \in T : x = y)}
  /\ S \cap T = {x \in S : \E y \in T : x = y}
  /\ S \ T = {x \in S : \A y \in T : x # y}
  /\ (S \subseteq T) = (S \cup T = T)
  /\ UNION {S, T} = S \cup T
  /\ (S \in SUBSET T) = (S \in Listed(SUBSET T))
  /\ Cardinality(SUBSET S) = 2 ^ Cardinality(S)
  /\ Cardinality(S \X T) = Cardinality(S) * Cardinality(T)

\* Large sets use a binary search and another sort.
ASSUME \A n \in {0, 1, 24, 25, 64, 65, 200} :
  LET S == {<<(i * 37) % 211>> : i \in 1..n}
  IN /\ Cardinality(S) = n
     /\ \A k \in 0..211 : (<<k>> \in S) = (\E x \in S : x[1] = k)
     /\ \A k \in {0, 100, 211} : S \cup {<<k>>} = {<<i>> : i \in {x[1] : x \in S} \cup {k}}

ASSUME \A S, T \in SUBSET (1..3), w \in Words :
  /\ (w \in [S -> T]) = (w \in Listed([S -> T]))
  /\ (w \in Seq(T)) = (\A i \in DOMAIN w : w[i] \in T)
  /\ Len(w) = 2 => (w \in S \X T) = (w \in Listed(S \X T))
  /\ (w \in UNION {[1..n -> T] : n \in S}) = (Len(w) \in S /\ w \in Seq(T))

ASSUME \A S, T \in SUBSET (0..2), r \in [a : 0..2, b : 0..2] :
  /\ (r \in [b : T, a : S]) = (r.a \in S /\ r.b \in T)
  /\ r = ("b" :> r.b @@ "a" :> r.a @@ "b" :> 7)
  /\ [r EXCEPT !.a = @ + 1, !.b = r.a] = [a |-> r.a + 1, b |-> r.a]
  /\ r \notin [a : S]

ASSUME \A v, w \in Words :
  /\ v \o w = [i \in 1..Len(v) + Len(w) |-> IF i <= Len(v) THEN v[i] ELSE w[i - Len(v)]]
  /\ v @@ w = [i \in DOMAIN v \cup DOMAIN w |-> IF i \in DOMAIN v THEN v[i] ELSE w[i]]
  /\ SubSeq(v \o w, Len(v) + 1, Len(v) + Len(w)) = w
  /\ v # <<>> => <<Head(v)>> \o Tail(v) = v
  /\ Append(v, 2) = v \o <<2>>

Count(w, x) == Len(SelectSeq(w, LAMBDA y : y = x))
ASSUME \A w \in Words :
  LET sorted == SortSeq(w, <)
  IN /\ \A i \in 1..Len(w) - 1 : sorted[i] <= sorted[i + 1]
     /\ \A x \in 1..3 : /\ Count(sorted, x) = Count(w, x)
                        /\ Count(w, x) = Cardinality({i \in DOMAIN w : w[i] = x})

ASSUME \A S \in SUBSET (0..3) :
  Permutations(S) = {f \in [S -> S] : {f[x] : x \in S} = S}

ASSUME \A a \in -7..7, b \in 1..4 : a = b * (a \div b) + (a % b) /\ a % b \in 0..b - 1
ASSUME \A n \in {1073741823, 1073741824, 2147483646} :
  /\ (n + 1) - 1 = n /\ -n - 1 < -n /\ n + 1 \in Nat
  /\ (CHOOSE x \in {n, 5, -n} : TRUE) = -n
  /\ Cardinality(n - 1..n) = 2

\* Arguments are evaluated only if they are used, and may be infinite sets.
Guarded(c, x) == IF c THEN x ELSE 0
Inside(x, S) == x \in S
RECURSIVE Down(_, _)
Down(n, unused) == IF n = 0 THEN 0 ELSE Down(n - 1, unused)
ASSUME Down(2, Head(<<>>)) = 0 /\ 3 \in [a |-> Nat].a
ASSUME Guarded(FALSE, Head(<<>>)) = 0 /\ Inside(3, Nat \ {0}) /\ Nat \cap {-1, 1} = {1}

\* Recursion restores its bound names, and sees those around it.
RECURSIVE Even(_), Odd(_), Leaves(_)
Even(n) == n = 0 \/ Odd(n - 1)
Odd(n) == n # 0 /\ Even(n - 1)
Leaves(n) == IF n = 0 THEN {<<>>} ELSE UNION {{Append(w, i) : w \in Leaves(n - 1)} : i \in 1..n}
fib[n \in Nat] == IF n < 2 THEN n ELSE fib[n - 1] + fib[n - 2]
Times(k, n) == LET sum[i \in 0..n] == IF i = 0 THEN 0 ELSE k + sum[i - 1] IN sum[n]
ASSUME /\ \A n \in 0..9 : Even(n) = (n % 2 = 0)
       /\ Leaves(3) = {1} \X (1..2) \X (1..3)
       /\ fib[15] = 610
       /\ \A k, n \in 0..4 : Times(k, n) = k * n

ASSUME /\ {<<y, x>> : <<x, y>> \in {1} \X {2, 3}} = {<<2, 1>>, <<3, 1>>}
       /\ [x \in 1..2, y \in 1..3 |-> x - y][2, 3] = -1
       /\ [<<<<1, 2>>>> EXCEPT ![1][2] = [<<@>> EXCEPT ![1] = @ + 1]] = <<<<1, <<3>>>>>>
       /\ BagCardinality(SetToBag({1, 2}) (+) SetToBag({2})) = 3
       /\ "ab" \o "c" = "abc" /\ ToString(<<1, {2}>>) = "<<1, {2}>>"
=============================================================================
