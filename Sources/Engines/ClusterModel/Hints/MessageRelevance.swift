/// Classifies a message by whether a node can use it now. A hint for state-space reduction.
public enum MessageRelevance: Hashable, Sendable {
  /// The message is early. The node only buffers it, and may set a resend timer.
  case buffered
  /// The message is early and the node drops it. A later delivery might have an effect.
  case discarded
  /// The message may have an effect now.
  case actionable
  /// A vote whose sender does not matter. It has no effect until there is a quorum.
  ///
  /// - Parameters:
  ///   - subject: Identifies the proposal that is voted for.
  ///   - kind: Identifies the remaining content. Votes of one kind differ only in their sender.
  ///   - missing: The number of votes still needed.
  case vote(subject: UInt64, kind: UInt64 = 0, missing: Int)
  /// Obsolete: the node may store the message, but will never act on it.
  case obsolete
}

/// Whether an input commutes with other steps. If so, partial-order reduction performs it at once.
public enum Commutativity: Hashable, Sendable {
  /// The order of the input and other steps matters.
  case never
  /// The input commutes, unless a property observes the facts that its step emits.
  case unlessObserved
  /// The input commutes, unless emitting its facts later could violate a property.
  case unlessDelayCanViolate
  case always
}

/// The bounds of a model check that a node may rely on when it gives reduction hints.
public struct SearchAssumptions: Hashable, Sendable {
  /// The maximum number of views after the node's current view.
  public var viewsLeft = UInt32.max
  public var byzantineCount = 0
  /// Whether the node may crash. After a restart it can receive the same messages again.
  public var mayCrash = false

  public init() {}

  public var isInLastView: Bool { viewsLeft == 0 }
}
