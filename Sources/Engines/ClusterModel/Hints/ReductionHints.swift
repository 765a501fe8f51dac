public import Determinism
public import Machine

/// A system's claims about which inputs and fields make no difference to its nodes.
///
/// Hints shrink a search by orders of magnitude, but a wrong hint can hide a bug. So a search with
/// hints finds violations and never proves a property. It also assumes that a node recovers the
/// same state from its records in any order.
public struct ReductionHints<N: Node>: Sendable {
  /// Classifies a message from a sender, given the receiver's state. The search overrides the
  /// answer if the node's real step contradicts it.
  public let relevance: @Sendable (N, N.S.Message, NodeID, _ isInLastView: Bool) -> MessageRelevance
  /// Whether an input commutes with other steps, so that the search may deliver it immediately.
  ///
  /// For a node that may crash, the search asks only about redeliverable messages and local inputs.
  /// A write lost in a crash is equivalent to a write that never began.
  public let commutativity: @Sendable (N, Input<N.S>, SearchAssumptions) -> Commutativity
  public let isSenderIndependent: @Sendable (N.S.Message) -> Bool
  /// Returns the node after resetting the fields that state comparison ignores.
  public let simplified: @Sendable (N, OmittedState) -> N

  public init(
    relevance:
      @escaping @Sendable (N, N.S.Message, NodeID, _ isInLastView: Bool) -> MessageRelevance,
    commutativity: @escaping @Sendable (N, Input<N.S>, SearchAssumptions) -> Commutativity,
    isSenderIndependent: @escaping @Sendable (N.S.Message) -> Bool = { _ in false },
    simplified: @escaping @Sendable (N, OmittedState) -> N = { node, _ in node }
  ) {
    (self.relevance, self.commutativity) = (relevance, commutativity)
    (self.isSenderIndependent, self.simplified) = (isSenderIndependent, simplified)
  }

  /// Adapts the hints to a node type that wraps `N`. `inner` returns the wrapped node, and whether
  /// the hints apply to it.
  public func adaptedToWrapper<Outer: Node>(
    _ inner: @escaping @Sendable (Outer) -> (node: N, isKnown: Bool)
  ) -> ReductionHints<Outer> where Outer.S == N.S {
    ReductionHints<Outer>(
      relevance: { [classify = relevance] outer, message, sender, isInLastView in
        let (node, isKnown) = inner(outer)
        return isKnown ? classify(node, message, sender, isInLastView) : .actionable
      },
      commutativity: { [classify = commutativity] outer, input, assumptions in
        let (node, isKnown) = inner(outer)
        return isKnown ? classify(node, input, assumptions) : .never
      }, isSenderIndependent: isSenderIndependent)
  }
}

/// The state-space reduction that a search uses.
enum ReductionLevel: Sendable {
  /// No partial-order reduction: states are compared exactly.
  case exact
  /// Merges a node's invisible steps into its next visible step. Preserves shortest paths.
  case compound
  /// Like `compound`, and takes commuting steps without branching. Paths may not be shortest.
  case condensed
}
