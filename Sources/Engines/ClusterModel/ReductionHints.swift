public import Determinism
public import Machine

/// A system's claims about which inputs and fields make no difference to its nodes.
///
/// Hints shrink a search by orders of magnitude, but a wrong hint can hide a bug. So a search with
/// hints finds violations and never proves a property. It also assumes that a node recovers the
/// same state from its records in any order.
public struct ReductionHints<N: Node>: Sendable {
  /// Whether a node, as it is, has a use for a message of somebody; it may be told that it is in the last view. Where the node's
  /// step says otherwise, that counts.
  public let timeliness: @Sendable (N, N.S.Message, NodeID, _ isInLastView: Bool) -> Timeliness
  /// Whether it makes a difference to anybody when a node takes an input, so that it may as well do so at once. Of a node
  /// that may crash that is asked only of messages that it can take again, and of writes that end: one that a crash undoes
  /// is as good as one that was never begun.
  public let routine: @Sendable (N, Input<N.S>, SearchAssumptions) -> Commutativity
  /// Whether a message means the same whoever sends it.
  public let isSenderIndependent: @Sendable (N.S.Message) -> Bool
  /// A node without what its bytes leave out under some conditions.
  public let simplified: @Sendable (N, Omissions) -> N

  /// What is known of nodes.
  public init(
    timeliness: @escaping @Sendable (N, N.S.Message, NodeID, _ isInLastView: Bool) -> Timeliness,
    routine: @escaping @Sendable (N, Input<N.S>, SearchAssumptions) -> Commutativity,
    isSenderIndependent: @escaping @Sendable (N.S.Message) -> Bool = { _ in false },
    simplified: @escaping @Sendable (N, Omissions) -> N = { node, _ in node }
  ) {
    (self.timeliness, self.routine) = (timeliness, routine)
    (self.isSenderIndependent, self.simplified) = (isSenderIndependent, simplified)
  }

  /// The hints for a wrapper of such nodes. They apply only where `isKnown` is true.
  public func inside<Outer: Node>(
    _ inner: @escaping @Sendable (Outer) -> (node: N, isKnown: Bool)
  ) -> ReductionHints<Outer> where Outer.S == N.S {
    ReductionHints<Outer>(
      timeliness: { [timeliness] outer, message, sender, isInLastView in
        let (node, isKnown) = inner(outer)
        return isKnown ? timeliness(node, message, sender, isInLastView) : .due
      },
      routine: { [routine] outer, input, outlook in
        let (node, isKnown) = inner(outer)
        return isKnown ? routine(node, input, outlook) : .no
      }, isSenderIndependent: isSenderIndependent)
  }
}

/// How closely a search tells the states of a cluster apart.
enum Detail: Sendable {
  /// By whatever differs.
  case all
  /// By what a property could tell, now or later; the paths to it keep their lengths.
  case lengths
  /// By that too, but paths may be longer than they have to be.
  case verdicts
}
