import NocturneDiagnostics

/// The built-in modules that are written in TLA+. A user's module of the same name wins.
///
/// - Source: Lamport, *Specifying Systems* (2002), sections 18.3 and 9.2.
enum EmbeddedModule {
  static let suffix = ".tla (built in)"

  static func source(of name: String) -> SourceText? {
    let all = [bags, realTime, folds, functions, finiteSetsExt, bagsExt, sequencesExt, apalache]
    let text = all.first { $0.hasPrefix("---- MODULE \(name) ") } ?? proofModule(name)
    return text.map { SourceText(name: name + suffix, text: $0) }
  }

  /// The modules of TLAPS hold only theorems. So they are empty here, except for their imports.
  private static func proofModule(_ name: String) -> String? {
    let imports =
      switch name {
      case "TLAPS", "WellFoundedInduction": ""
      case "NaturalsInduction": "EXTENDS Integers"
      case "FiniteSetTheorems": "EXTENDS FiniteSets, Functions"
      case "SequenceTheorems": "EXTENDS Sequences, Functions"
      case "FunctionTheorems": "EXTENDS Functions"
      case "BagsTheorems", "FoldsTheorems", "SequencesExtTheorems", "FiniteSetsExtTheorems":
        "EXTENDS " + name.dropLast("Theorems".count)
      default: String?.none
      }
    return imports.map { "---- MODULE \(name) ----\n\($0)\n====" }
  }

  private static let bags = #"""
    ---- MODULE Bags ----
    \* A bag is a function from its elements to their positive numbers of copies.
    EXTENDS TLC
    LOCAL INSTANCE Naturals

    LOCAL Total(counts) ==
      LET RECURSIVE Over(_)
          Over(keys) == IF keys = {} THEN 0
                        ELSE LET key == CHOOSE any \in keys : TRUE
                             IN counts[key] + Over(keys \ {key})
      IN Over(DOMAIN counts)
    LOCAL WithoutZeros(counts) == [e \in {key \in DOMAIN counts : counts[key] > 0} |-> counts[e]]

    EmptyBag == <<>>
    IsABag(bag) == \A e \in DOMAIN bag : bag[e] \in Nat \ {0}
    BagToSet(bag) == DOMAIN bag
    SetToBag(set) == [e \in set |-> 1]
    BagIn(e, bag) == e \in DOMAIN bag
    CopiesIn(e, bag) == IF e \in DOMAIN bag THEN bag[e] ELSE 0
    BagCardinality(bag) == Total(bag)
    one (+) two == [e \in DOMAIN one \cup DOMAIN two |-> CopiesIn(e, one) + CopiesIn(e, two)]
    one (-) two == WithoutZeros([e \in DOMAIN one |-> one[e] - CopiesIn(e, two)])
    one \sqsubseteq two == \A e \in DOMAIN one : one[e] <= CopiesIn(e, two)
    BagUnion(bags) ==
      [e \in UNION {DOMAIN bag : bag \in bags} |-> Total([bag \in bags |-> CopiesIn(e, bag)])]
    BagOfAll(Image(_), bag) ==
      [e \in {Image(key) : key \in DOMAIN bag} |->
         Total([key \in {any \in DOMAIN bag : Image(any) = e} |-> bag[key]])]
    SubBag(bag) ==
      LET RECURSIVE Over(_)
          Over(keys) == IF keys = {} THEN {EmptyBag}
                        ELSE LET key == CHOOSE any \in keys : TRUE
                             IN {(key :> n) @@ rest :
                                   n \in 0..bag[key], rest \in Over(keys \ {key})}
      IN {WithoutZeros(counts) : counts \in Over(DOMAIN bag)}
    ====
    """#

  /// - Source: The Apalache manual, *Apalache operators*.
  private static let apalache = #"""
    ---- MODULE Apalache ----
    EXTENDS NocturneChoices
    LOCAL INSTANCE Integers
    LOCAL INSTANCE NocturneKernel

    \* These four only direct a symbolic search.
    target := value == target = value
    Skolem(formula) == formula
    Expand(set) == set
    ConstCardinality(formula) == formula

    ApaFoldSeqLeft(Join(_, _), start, items) == Kernel_Fold(Join, start, items)
    ApaFoldSet(Join(_, _), start, set) == Kernel_Fold(Join, start, Kernel_Elements(set))
    Repeat(Step(_, _), count, start) == ApaFoldSet(Step, start, 1..count)

    MkSeq(length, Item(_)) == [at \in 1..length |-> Item(at)]
    FunAsSeq(fun, length, capacity) ==
      [at \in 1..(IF length < capacity THEN length ELSE capacity) |-> fun[at]]
    SetAsFun(pairs) ==
      [key \in {pair[1] : pair \in pairs} |-> (CHOOSE pair \in pairs : pair[1] = key)[2]]
    ====
    """#

  private static let realTime = #"""
    ---- MODULE RealTime ----
    EXTENDS Reals
    VARIABLE now

    \* A step of the action needs it enabled for the time `least`, and occurs within `most`.
    RTBound(Action, vars, least, most) ==
      \EE timer :
        /\ timer = 0
        /\ [][timer' = IF <<Action>>_vars \/ ~(ENABLED <<Action>>_vars)' THEN 0
                       ELSE timer + (now' - now)]_<<timer, vars, now>>
        /\ [](timer <= most)
        /\ [][Action => timer >= least]_vars

    \* Time advances in steps of its own, and without bound.
    RTnow(vars) ==
      LET Tick == now' \in {later \in Real : later > now} /\ UNCHANGED vars
      IN now \in Real /\ [][Tick]_now /\ \A time \in Real : WF_now(Tick /\ now' > time)
    ====
    """#
}
