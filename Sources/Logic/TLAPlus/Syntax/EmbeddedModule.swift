import Diagnostics

/// The standard modules that are written in TLA+.
///
/// - Source: Lamport, *Specifying Systems* (2002), sections 18.3 and 9.2.
enum EmbeddedModule {
  /// The module that replaces some operators of the CommunityModules. Their original definitions
  /// range over infinite or huge sets, so TLC replaces them too. `M_Op` replaces `Op` of module
  /// `M`.
  static let finiteForms = "NocturneFiniteForms"

  static func source(of name: String) -> SourceText? {
    let text =
      name == "Bags" ? bags : name == "RealTime" ? realTime : name == finiteForms ? finite : nil
    return text.map { SourceText(name: "\(name).tla (built in)", text: $0) }
  }

  private static let finite = #"""
    ---- MODULE NocturneFiniteForms ----
    EXTENDS Sequences, Naturals

    Arcs(G) == {e \in G.node \X G.node : e \in G.edge}
    Links(G) == {e \in G.node \X G.node : {e[1], e[2]} \in G.edge}
    RECURSIVE Reach(_, _), Extend(_, _), Ordered(_)
    Reach(found, arcs) == LET more == found \cup {e[2] : e \in {a \in arcs : a[1] \in found}}
                          IN IF more = found THEN found ELSE Reach(more, arcs)
    Extend(p, arcs) ==
      LET fresh == {e \in arcs : e[1] = p[Len(p)] /\ \A i \in DOMAIN p : p[i] # e[2]}
      IN {p} \cup UNION {Extend(Append(p, e[2]), arcs) : e \in fresh}
    Ordered(S) == IF S = {} THEN <<>>
                  ELSE LET least == CHOOSE x \in S : TRUE IN <<least>> \o Ordered(S \ {least})

    Graphs_SimplePath(G) == UNION {Extend(<<n>>, Arcs(G)) : n \in G.node}
    Graphs_AreConnectedIn(m, n, G) == m \in G.node /\ n \in Reach({m}, Arcs(G))
    UndirectedGraphs_SimplePath(G) == UNION {Extend(<<n>>, Links(G)) : n \in G.node}
    UndirectedGraphs_AreConnectedIn(m, n, G) == m \in G.node /\ n \in Reach({m}, Links(G))
    UndirectedGraphs_ConnectedComponents(G) == {Reach({n}, Links(G)) : n \in G.node}
    SequencesExt_SetToSeq(S) == Ordered(S)
    ====
    """#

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
