---- MODULE CommunityLaws ----
\* The built-in community operators beside slow and obvious definitions, on all small inputs.
EXTENDS Integers, SequencesExt, BagsExt

Items == 1..3
Seqs == UNION {[1..n -> Items] : n \in 0..3}
Sets == SUBSET Items
Funs == UNION {[keys -> Items] : keys \in SUBSET {"a", "b", "c"}}
Push(one, seq) == <<one>> \o seq

\* The order of the folds is that of TLC.
ASSUME FoldSet(Push, <<>>, Items) = <<3, 2, 1>>
ASSUME MapThenFoldSet(Push, <<>>, LAMBDA x : -x, Min, Items) = <<-1, -2, -3>>
ASSUME FoldBag(Append, <<>>, 1 :> 2 @@ 5 :> 1) = <<1, 1, 5>>
ASSUME \A s \in Seqs :
  /\ FoldLeft(Append, <<>>, s) = s /\ FoldRight(Push, s, <<>>) = s
  /\ FoldSeq(Push, <<>>, s) = Reverse(s) /\ FoldFunction(Push, <<>>, s) = Reverse(s)
  /\ FoldLeftDomain(Append, <<>>, s) = [i \in DOMAIN s |-> i]
  /\ Reverse(s) = [i \in DOMAIN s |-> s[Len(s) + 1 - i]]
  /\ ToSet(s) = {x \in Items : Contains(s, x)} /\ SumBag(ToBag(s)) = SumFunction(s)
  /\ Prefixes(s) = {p \in Seqs : \E q \in Seqs : p \o q = s}
  /\ Suffixes(s) = {q \in Seqs : \E p \in Seqs : p \o q = s}
  /\ SubSeqs(s) = {m \in Seqs : \E p, q \in Seqs : p \o m \o q = s}
  /\ AllSubSeqs(s) = {[i \in 1..Cardinality(d) |-> s[SetToSeq(d)[i]]] : d \in SUBSET DOMAIN s}
  /\ \A x \in Items :
       LET at == {i \in DOMAIN s : s[i] = x} IN
       /\ SelectInSeq(s, LAMBDA y : y = x) = IF at = {} THEN 0 ELSE Min(at)
       /\ SelectLastInSeq(s, LAMBDA y : y = x) = IF at = {} THEN 0 ELSE Max(at)
       /\ Len(Remove(s, x)) = Len(s) - Cardinality(at)
       /\ ToBag(RemoveFirst(s, x)) = BagRemove(ToBag(s), x)
       /\ ReplaceAllSubSeqs(<<9>>, <<x>>, s) = ReplaceAll(s, x, 9)
       /\ \A i \in 1..Len(s) + 1 : RemoveAt(InsertAt(s, i, x), i) = s
       /\ ToBag(Cons(x, s)) = BagAdd(ToBag(s), x)
  /\ \A t \in Seqs :
       /\ IsPrefix(s, t) = (s \in Prefixes(t)) /\ IsSuffix(s, t) = (s \in Suffixes(t))
       /\ IsStrictPrefix(s, t) = (s \in Prefixes(t) \ {t})
       /\ Prefixes(LongestCommonPrefix({s, t})) = Prefixes(s) \cap Prefixes(t)
       /\ FlattenSeq(<<s, t, s>>) = s \o t \o s

ASSUME \A set \in Sets :
  /\ SetToSeqs(set) = {s \in Seqs : ToSet(s) = set /\ IsInjective(s)}
  /\ SetToSeq(set) = CHOOSE s \in SetToSeqs(set) : TRUE
  /\ \A k \in -1..4 : kSubset(k, set) = {some \in SUBSET set : Cardinality(some) = k}
  /\ \A x \in set : Min(set) <= x /\ x <= Max(set) /\ {Min(set), Max(set)} \subseteq set
  /\ \A other \in Sets :
       /\ ExistsInjection(set, other) = (Injection(set, other) # {})
       /\ ExistsSurjection(set, other) = (Surjection(set, other) # {})
       /\ ExistsBijection(set, other) = (Bijection(set, other) # {})
       /\ set # other => Choices({set, other}) = {{x, y} : x \in set, y \in other}

ASSUME \A f \in Funs :
  /\ Range(f) = {f[key] : key \in DOMAIN f}
  /\ IsInjective(f) = \A a, b \in DOMAIN f : a # b => f[a] # f[b]
  /\ \A y \in Range(f) : f[AntiFunction(f)[y]] = y
  /\ IsRestriction(RestrictValues(f, LAMBDA y : y > 1), f)
====
