// Five modules with the operators of the CommunityModules (github.com/tlaplus/CommunityModules).
//
// Where TLC runs Java code in place of a definition, the result here is that of the Java code. It
// matters for the folds, which go from the first element to the last.
//
// A user may have an own version of one module. So each is built only on `NocturneKernel` and on
// the standard modules, although it extends the others.
extension EmbeddedModule {
  static let folds = #"""
    ---- MODULE Folds ----
    LOCAL INSTANCE Sequences
    LOCAL INSTANCE NocturneKernel

    \* The element that is picked first is joined last.
    MapThenFoldSet(Join(_, _), start, Image(_), Pick(_), set) ==
      LET Next(pair, unused) == LET one == Pick(pair[1]) IN <<pair[1] \ {one}, <<one>> \o pair[2]>>
          picked == Kernel_Fold(Next, <<set, <<>>>>, Kernel_Elements(set))[2]
      IN Kernel_Fold(LAMBDA sum, one : Join(Image(one), sum), start, picked)
    ====
    """#

  static let functions = #"""
    ---- MODULE Functions ----
    EXTENDS Integers, Folds
    LOCAL INSTANCE FiniteSets
    LOCAL INSTANCE NocturneKernel

    Range(fun) == Kernel_Range(fun)
    Restrict(fun, keys) == [key \in keys |-> fun[key]]
    RestrictDomain(fun, Keeps(_)) == [key \in {any \in DOMAIN fun : Keeps(any)} |-> fun[key]]
    RestrictValues(fun, Keeps(_)) == RestrictDomain(fun, LAMBDA key : Keeps(fun[key]))
    IsRestriction(part, whole) ==
      \A key \in DOMAIN part : key \in DOMAIN whole /\ part[key] = whole[key]
    Pointwise(one, two, Join(_, _)) == [key \in DOMAIN one |-> Join(one[key], two[key])]

    Inverse(fun, keys, images) ==
      [image \in images |-> CHOOSE key \in keys : image \notin Range(fun) \/ fun[key] = image]
    AntiFunction(fun) == [image \in Range(fun) |-> CHOOSE key \in DOMAIN fun : fun[key] = image]
    IsInjective(any) ==
      LET fun == Kernel_Function(any) IN Cardinality(Range(fun)) = Cardinality(DOMAIN fun)
    Injection(keys, images) == {fun \in [keys -> images] : IsInjective(fun)}
    Surjection(keys, images) == {fun \in [keys -> images] : Range(fun) = images}
    Bijection(keys, images) == {fun \in Injection(keys, images) : Range(fun) = images}
    ExistsInjection(keys, images) == Cardinality(keys) <= Cardinality(images)
    ExistsSurjection(keys, images) == ExistsInjection(images, keys) /\ (images = {} => keys = {})
    ExistsBijection(keys, images) == Cardinality(keys) = Cardinality(images)

    FoldFunctionOnSet(Join(_, _), start, fun, keys) ==
      IF keys = {} /\ Kernel_Range(fun) = {} THEN start
      ELSE Kernel_Fold(LAMBDA sum, key : Join(fun[key], sum), start, Kernel_Elements(keys))
    FoldFunction(Join(_, _), start, fun) == FoldFunctionOnSet(Join, start, fun, DOMAIN fun)
    SumFunctionOnSet(fun, keys) == FoldFunctionOnSet(+, 0, fun, keys)
    SumFunction(fun) == FoldFunction(+, 0, fun)
    ====
    """#

  static let finiteSetsExt = #"""
    ---- MODULE FiniteSetsExt ----
    EXTENDS Integers, FiniteSets, Folds, Functions
    LOCAL INSTANCE Sequences
    LOCAL INSTANCE NocturneKernel

    FoldSet(Join(_, _), start, set) ==
      Kernel_Fold(LAMBDA sum, one : Join(one, sum), start, Kernel_Elements(set))
    ReduceSet(Join(_, _), set, start) == FoldSet(Join, start, set)
    SumSet(set) == FoldSet(+, 0, set)
    ProductSet(set) == FoldSet(LAMBDA one, product : one * product, 1, set)
    MapThenSumSet(Image(_), set) == FoldSet(LAMBDA one, sum : Image(one) + sum, 0, set)

    \* A set is sorted. Adding 0 refuses an element that is no number.
    Min(set) == Head(Kernel_Elements(set)) + 0
    Max(set) == Kernel_Elements(set)[Cardinality(set)] + 0

    FlattenSet(sets) == UNION sets
    SymDiff(one, two) == (one \cup two) \ (one \cap two)
    Quantify(set, Counts(_)) == Cardinality({one \in set : Counts(one)})
    ChooseUnique(set, Fits(_)) == CHOOSE one \in set : {any \in set : Fits(any)} = {one}
    Choices(sets) ==
      FoldSet(LAMBDA set, found : {some \cup {one} : some \in found, one \in set}, {{}}, sets)

    \* It grows the subsets element by element, and keeps those that can still reach the size.
    kSubset(size, set) ==
      LET all == Kernel_Elements(set)
          Grow(found, at) ==
            {some \in found : Cardinality(some) + Len(all) - at >= size}
              \cup {some \cup {all[at]} : some \in {any \in found : Cardinality(any) < size}}
      IN IF size \in 0..Len(all) THEN Kernel_Fold(Grow, {{}}, Kernel_Elements(DOMAIN all)) ELSE {}
    ====
    """#

  static let bagsExt = #"""
    ---- MODULE BagsExt ----
    LOCAL INSTANCE Integers
    LOCAL INSTANCE Sequences
    LOCAL INSTANCE TLC
    LOCAL INSTANCE NocturneKernel

    BagRemoveAll(bag, item) == [key \in DOMAIN bag \ {item} |-> bag[key]]
    BagAdd(bag, item) ==
      IF item \in DOMAIN bag THEN [bag EXCEPT ![item] = @ + 1] ELSE bag @@ (item :> 1)
    BagRemove(bag, item) ==
      CASE item \notin DOMAIN bag -> bag
        [] bag[item] = 1 -> BagRemoveAll(bag, item)
        [] OTHER -> [bag EXCEPT ![item] = @ - 1]

    LOCAL Kernel_Copies(count) == CHOOSE all \in {Kernel_Elements(1..count)} : count > 0

    \* The copies of each element are folded from `start`, and then those results are folded.
    MapThenFoldBag(Join(_, _), start, Image(_), Pick(_), bag) ==
      LET Whole(key) ==
            Kernel_Fold(LAMBDA sum, copy : Join(sum, Image(key)), start, Kernel_Copies(bag[key]))
          keys == Kernel_Reverse(Kernel_Elements(DOMAIN bag))
      IN Kernel_Fold(LAMBDA sum, key : Join(Whole(key), sum), start, keys)
    FoldBag(Join(_, _), start, bag) ==
      LET AddAll(sum, key) ==
            Kernel_Fold(LAMBDA inner, copy : Join(inner, key), sum, Kernel_Copies(bag[key]))
      IN Kernel_Fold(AddAll, start, Kernel_Elements(DOMAIN bag))
    SumBag(bag) == FoldBag(+, 0, bag)
    ProductBag(bag) == FoldBag(LAMBDA product, one : product * one, 1, bag)
    ====
    """#

  /// Like TLC's `Len` and `SubSeq`, the operators on prefixes and parts also take strings.
  static let sequencesExt = #"""
    ---- MODULE SequencesExt ----
    EXTENDS Sequences, Naturals, FiniteSets, FiniteSetsExt, Folds, Functions, Bags, TLC
    LOCAL INSTANCE NocturneKernel

    LOCAL Kernel_Places(seq) == Kernel_Elements(1..Len(seq))
    LOCAL Kernel_From(seq, at) == SubSeq(seq, at, Len(seq))

    FoldLeft(Join(_, _), start, seq) == Kernel_Fold(Join, start, seq)
    FoldRight(Join(_, _), seq, start) ==
      Kernel_Fold(LAMBDA sum, one : Join(one, sum), start, Kernel_Reverse(seq))
    FoldSeq(Join(_, _), start, seq) ==
      Kernel_Fold(LAMBDA sum, at : Join(seq[at], sum), start, Kernel_Elements(DOMAIN seq))
    FoldLeftDomain(Join(_, _), start, seq) == FoldLeft(Join, start, Kernel_Places(seq))
    FoldRightDomain(Join(_, _), seq, start) == FoldRight(Join, Kernel_Places(seq), start)

    ToSet(seq) == Kernel_Range(seq)
    ToBag(seq) == [one \in ToSet(seq) |-> Cardinality({at \in DOMAIN seq : seq[at] = one})]
    SetToSeq(set) == Kernel_Elements(set)
    SetToSortSeq(set, Before(_, _)) == SortSeq(Kernel_Elements(set), Before)
    SetToSeqs(set) ==
      LET all == Kernel_Elements(set)
      IN {[at \in DOMAIN all |-> swap[all[at]]] : swap \in Permutations(set)}
    SetToAllKPermutations(set) == UNION {SetToSeqs(some) : some \in SUBSET set}
    TupleOf(set, length) == [1..length -> set]
    SeqOf(set, most) == UNION {TupleOf(set, length) : length \in 0..most}
    BoundedSeq(set, most) == SeqOf(set, most)

    Cons(item, seq) == <<item>> \o seq
    Snoc(item, seq) == Append(seq, item)
    Last(seq) == seq[Len(seq)]
    Front(seq) == SubSeq(seq, 1, Len(seq) - 1)
    Reverse(seq) == Kernel_Reverse(seq)
    Contains(seq, item) == \E at \in 1..Len(seq) : item = seq[at]
    IsSorted(seq, Before(_, _)) ==
      \A late \in 1..Len(seq) : \A early \in 1..late - 1 : Before(seq[early], seq[late])
    SeqMod(number, length) == ((number - 1) % length) + 1

    \* The test is not applied beyond the first match.
    LOCAL Kernel_Find(seq, places, Fits(_)) ==
      IF places = <<>> THEN 0
      ELSE LET none == 0 * Len(<<seq[Head(places)], seq[Last(places)]>>)  \* Both ends must exist.
           IN Kernel_Fold(LAMBDA found, at : IF found = 0 /\ Fits(seq[at]) THEN at ELSE found, none, places)
    SelectInSubSeq(seq, from, to, Fits(_)) == Kernel_Find(seq, Kernel_Elements(from..to), Fits)
    SelectLastInSubSeq(seq, from, to, Fits(_)) ==
      Kernel_Find(seq, Reverse(Kernel_Elements(from..to)), Fits)
    SelectInSeq(seq, Fits(_)) == SelectInSubSeq(seq, 1, Len(seq), Fits)
    SelectLastInSeq(seq, Fits(_)) == SelectLastInSubSeq(seq, 1, Len(seq), Fits)

    InsertAt(seq, at, item) == Append(SubSeq(seq, 1, at - 1), item) \o Kernel_From(seq, at)
    ReplaceAt(seq, at, item) == [seq EXCEPT ![at] = item]
    ReplaceAll(seq, old, new) == [at \in 1..Len(seq) |-> IF old = seq[at] THEN new ELSE seq[at]]
    RemoveAt(seq, at) == SubSeq(seq, 1, at - 1) \o Kernel_From(seq, at + 1)
    Remove(seq, item) == SelectSeq(seq, LAMBDA any : item # any)
    RemoveFirstMatch(seq, Fits(_)) ==
      LET at == SelectInSeq(seq, Fits) IN IF at = 0 THEN seq ELSE RemoveAt(seq, at)
    RemoveFirst(seq, item) == RemoveFirstMatch(seq, LAMBDA any : any = item)

    IsPrefix(part, seq) == Len(part) <= Len(seq) /\ part = SubSeq(seq, 1, Len(part))
    IsSuffix(part, seq) == Len(part) <= Len(seq) /\ part = Kernel_From(seq, Len(seq) - Len(part) + 1)
    IsStrictPrefix(part, seq) == Len(part) < Len(seq) /\ IsPrefix(part, seq)
    IsStrictSuffix(part, seq) == Len(part) < Len(seq) /\ IsSuffix(part, seq)
    Prefixes(seq) == {SubSeq(seq, 1, length) : length \in 0..Len(seq)}
    Suffixes(seq) == {Kernel_From(seq, at) : at \in 1..Len(seq) + 1}
    CommonPrefixes(seqs) ==
      IF seqs = {} THEN {}
      ELSE {part \in Prefixes(Kernel_Elements(seqs)[1]) : \A seq \in seqs : IsPrefix(part, seq)}
    LongestCommonPrefix(seqs) ==
      LET common == CommonPrefixes(seqs)
      IN CHOOSE part \in common : Len(part) = Cardinality(common) - 1

    FlattenSeq(seqs) == IF Len(seqs) = 0 THEN seqs ELSE Kernel_Fold(\o, Head(seqs), Tail(seqs))
    Zip(one, two) == [at \in (1..Len(one)) \cap (1..Len(two)) |-> <<one[at], two[at]>>]
    Interleave(one, two) ==
      CASE Len(one) = 0 /\ Len(two) = 0 -> << <<>>, <<>> >>
        [] Len(one) = Len(two) ->
             FlattenSeq([at \in 1..Len(one) |-> << <<one[at]>>, <<two[at]>> >>])
    SubSeqs(seq) == UNION {Prefixes(rest) : rest \in Suffixes(seq)}
    AllSubSeqs(seq) ==
      Kernel_Fold(LAMBDA found, one : found \cup {Append(some, one) : some \in found}, {<<>>}, seq)

    LOCAL Kernel_Matches(part, seq) == {at \in 1..Len(seq) + 1 : IsPrefix(part, Kernel_From(seq, at))}
    IndexFirstSubSeq(part, seq) == Kernel_Elements(Kernel_Matches(part, seq))[1]
    ReplaceSubSeqAt(at, new, old, seq) ==
      SubSeq(seq, 1, at - 1) \o new \o Kernel_From(seq, at + Len(old))
    ReplaceFirstSubSeq(new, old, seq) ==
      IF Kernel_Matches(old, seq) = {} THEN seq
      ELSE ReplaceSubSeqAt(IndexFirstSubSeq(old, seq), new, old, seq)

    \* A pair holds the result so far, and the first place that it lacks.
    ReplaceAllSubSeqs(new, old, seq) ==
      LET Step(pair, at) ==
            IF at < pair[2] \/ at > Len(seq) THEN pair
            ELSE <<pair[1] \o SubSeq(seq, pair[2], at - 1) \o new, at + Len(old)>>
          all == Kernel_Fold(Step, <<SubSeq(seq, 1, 0), 1>>, Kernel_Elements(Kernel_Matches(old, seq)))
      IN IF old = seq THEN new ELSE all[1] \o Kernel_From(seq, all[2])
    ====
    """#
}
