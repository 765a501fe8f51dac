/// A move from a node snapshot, with its inbox changes listed instead of applied.
struct SnapshotMove: Sendable {
  /// The move. Its target local state has an empty inbox.
  let move: Move
  /// Whether the search may take the move immediately, provided that it cancels no live timer.
  let isEager: Bool
  let edits: [InboxEdit]
  let sentMessages: [SentMessage]
  /// The relevance of the delivered message; `.actionable` for other moves.
  var relevance = InputRelevance.actionable
  /// Whether the message stays in the inbox, because the adversary can resend it.
  var staysInInbox = false
  /// Whether the move needs a Byzantine message, which fairness does not guarantee.
  var needsByzantineMessage = false
  /// For a forged vote, how many votes for the same proposal the adversary can forge.
  var forgeableVotes = 0
  /// For a forged vote, the ID that it shares with the sender's conflicting votes.
  var group = 0
}

/// The relevance of an inbox entry to a node, which decides whether the search delivers it.
enum InputRelevance: Hashable, Sendable {
  /// The input will never have an effect, and can be discarded.
  case obsolete
  /// The input is not delivered in this state, but stays in the inbox.
  case ignored
  /// The input can be delivered.
  case actionable
  /// The message is premature, but is delivered because it may set a resend timer.
  case buffered
  /// A vote, delivered as part of a quorum that needs `missing` more votes, including this vote.
  /// Votes of one kind differ only in their sender.
  case vote(subject: UInt64, kind: UInt64, missing: Int)

  /// The ID of the proposal that a vote supports; nil for other inputs.
  var subject: UInt64? {
    if case .vote(let subject, _, _) = self { subject } else { nil }
  }
}

/// The attributes of an input that do not depend on the receiver's state.
struct InputTraits: Sendable {
  let isMessage: Bool
  /// Whether the message stays in the inbox after delivery, which makes copies redundant.
  let staysInInbox: Bool
  /// A sort key that does not depend on the order of interning.
  let rank: UInt64
}
