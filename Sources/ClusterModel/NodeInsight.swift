public import Determinism
public import Machine

/// What a system can say of its nodes to a search, beyond what nodes do: in which view they are, and what makes no
/// difference to them, so that a search in compound steps has fewer states to tell apart.
///
/// Besides, a system that says anything of its nodes promises that they start alike from what a store has kept and from the same
/// in the order of slots, views and labels.
public struct NodeInsight<N: Node>: Sendable {
  /// The view that a node is in; nil for one that has none.
  public let view: @Sendable (N) -> UInt32?
  /// Whether a node, as it is, has a use for a message of somebody; it may be told that it is in the last view. Where the node's
  /// step says otherwise, that counts.
  public let timeliness: @Sendable (N, N.S.Message, NodeID, _ isInLastView: Bool) -> Timeliness
  /// Whether it makes a difference to anybody when a node takes an input, so that it may as well do so at once. Of a node
  /// that may crash that is asked only of messages that it can take again, and of writes that end: one that a crash undoes
  /// is as good as one that was never begun.
  public let routine: @Sendable (N, Input<N.S>, Outlook) -> Routine
  /// Whether a message means the same whoever sends it.
  public let isAnybodys: @Sendable (N.S.Message) -> Bool
  /// A node without what its bytes leave out under some conditions.
  public let simplified: @Sendable (N, Omissions) -> N
  /// The timers by which nodes repeat what they have said, by label.
  public let repeating: [UInt8]
  /// Who leads a view; nil if nobody does.
  public let primary: (@Sendable (_ view: UInt32) -> NodeID)?

  /// What is known of nodes.
  public init(
    view: @escaping @Sendable (N) -> UInt32?,
    timeliness: @escaping @Sendable (N, N.S.Message, NodeID, _ isInLastView: Bool) -> Timeliness,
    routine: @escaping @Sendable (N, Input<N.S>, Outlook) -> Routine,
    isAnybodys: @escaping @Sendable (N.S.Message) -> Bool = { _ in false },
    simplified: @escaping @Sendable (N, Omissions) -> N = { node, _ in node },
    repeating: [UInt8], primary: (@Sendable (_ view: UInt32) -> NodeID)? = nil
  ) {
    (self.view, self.timeliness, self.primary) = (view, timeliness, primary)
    (self.routine, self.isAnybodys, self.repeating) = (routine, isAnybodys, repeating)
    self.simplified = simplified
  }

  /// The same of nodes that contain such ones; nothing is known of some of them but the view.
  public func inside<Outer: Node>(
    _ inner: @escaping @Sendable (Outer) -> (node: N, isKnown: Bool)
  ) -> NodeInsight<Outer> where Outer.S == N.S {
    NodeInsight<Outer>(
      view: { [view] in view(inner($0).node) },
      timeliness: { [timeliness] outer, message, sender, isInLastView in
        let (node, isKnown) = inner(outer)
        return isKnown ? timeliness(node, message, sender, isInLastView) : .due
      },
      routine: { [routine] outer, input, outlook in
        let (node, isKnown) = inner(outer)
        return isKnown ? routine(node, input, outlook) : .no
      }, isAnybodys: isAnybodys, repeating: repeating,
      primary: primary)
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
