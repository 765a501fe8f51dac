import NocturneDeterminism
import NocturneMachine

/// A message with its sender on the link.
@Canonical
package struct Envelope<S: System>: Canonical {
  package let sender: NodeID
  package let message: S.Message

  package init(_ message: S.Message, from sender: NodeID) {
    self.message = message
    self.sender = sender
  }
}

/// The material from which the Byzantine nodes of a model check forge messages.
public struct AdversaryKnowledge<S: System>: Sendable {
  /// The messages that any Byzantine node has received, each once, in a fixed order.
  public var messages: [S.Message]
  /// The Byzantine nodes. Each may sign as any of them.
  public var colluders: NodeSet
  /// The scenario's `check.views`: only smaller view numbers are explored. Nil if it is not set.
  public var views: UInt32?
  /// The last slot that the scenario lets the adversary use; nil if it is not set.
  public var lastSlot: UInt64?
  /// How many values to try for a field that could have any, such as a time. At least 1.
  public var values = AdversaryBounds().values

  package init(
    _ messages: [S.Message], colluders: NodeSet, views: UInt32? = nil, lastSlot: UInt64? = nil
  ) {
    self.messages = messages
    self.colluders = colluders
    self.views = views
    self.lastSlot = lastSlot
  }
}

/// The messages that one Byzantine node can send, and the reasons why the list is incomplete.
///
/// A proof shows each omission. It is inconclusive unless the scenario has asked for the omission.
public struct Forgeries<S: System>: Sendable {
  public var messages: [S.Message]
  /// Messages with invalid signatures. A correct node ignores them, so `perTypeViewSlot` does not
  /// count them.
  public var badlySigned: [S.Message]
  /// Whether the node could also forge messages for later views.
  public var omitsLaterViews = false
  /// Whether the node could also forge messages for later slots.
  public var omitsLaterSlots = false
  /// Whether a field could have more than ``AdversaryKnowledge/values`` values.
  public var omitsOtherValues = false
  /// Any other omission, as a clause such as "there are more than 3 commands to combine".
  public var omission: String?
  /// The number of different things that the node can use, such as signatures; nil if unknown.
  ///
  /// A search forgets a message that changes neither this number nor the lists, which saves states.
  /// So the number must grow with each message that could ever allow a further forgery.
  public var knownPartCount: Int?

  public init(_ messages: [S.Message] = [], badlySigned: [S.Message] = []) {
    self.messages = messages
    self.badlySigned = badlySigned
  }
}
