/// Whether a node can use a message in its current state.
public enum Timeliness: Hashable, Sendable {
  /// Premature: the node only buffers it, and may set a resend timer. Its next action does not
  /// depend on the message.
  case early
  /// Premature, and discarded: a later delivery might have an effect.
  case wasted
  /// It may have an effect now.
  case due
  /// A vote, whoever sent it. It has no effect until there is a quorum.
  ///
  /// - Parameters:
  ///   - matter: Identifies what is voted for.
  ///   - kind: Identifies the rest of its content. Votes of one kind differ only in their sender.
  ///   - missing: How many more votes are needed.
  case vote(matter: UInt64, kind: UInt64 = 0, missing: Int)
  /// Obsolete: the node only ever stores it.
  case late
}

/// Whether the timing of an input is irrelevant, so that the model checker may perform it at once.
public enum Commutativity: Hashable, Sendable {
  /// The timing matters.
  case no
  /// It matters only to a property that observes the facts that the node then emits.
  case unlessObserved
  /// It matters only to a property that could be harder to satisfy if those facts came later.
  case unlessHarderLater
  /// It never matters, whatever the node emits.
  case yes
}

/// What a node may assume about the rest of a run when it classifies an input.
public struct SearchAssumptions: Hashable, Sendable {
  /// How many views there may be after the one that the node is in.
  public var viewsLeft = UInt32.max
  /// The number of Byzantine nodes.
  public var liars = 0
  /// Whether the node may crash, after which it can take its messages again.
  public var mayCrash = false

  /// Nothing is known.
  public init() {}

  /// Whether the node stays in the view that it is in.
  public var isInLastView: Bool { viewsLeft == 0 }
}
