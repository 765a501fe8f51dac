/// Something that may happen to a member as it is, whatever waits for it.
struct SeatMove: Sendable {
  /// The move, after which nothing waits for the member.
  let move: Move
  /// Whether it makes no difference when it happens, unless it stops a timer that could run out.
  let isRoutine: Bool
  /// What changes in what waits for the member.
  let edits: [InboxEdit]
  /// Who is sent something, and what.
  let sendings: [Sending]
  /// Which use the member has for a message that arrives; others are due.
  var use = Use.due
  /// Whether the message waits on: a Byzantine node can send it again.
  var isKept = false
  /// Whether a Byzantine node has to say something for it, that something has to come of in the end: nobody can count on that.
  var isUncertain = false
  /// How many votes for the same matter Byzantine nodes can send, if this is one.
  var voices = 0
  /// Which of the Byzantine node's votes this one stands for all the same: its vote for something else is not taken any more.
  var group = 0
}

/// What a member can do about an input that waits for it.
enum Use: Hashable, Sendable {
  /// Nothing, now or later: it need not wait any longer.
  case gone
  /// Nothing as it is.
  case none
  /// To take it.
  case due
  /// To take it, though that changes little.
  case early
  /// To take it together with so many others for the same, itself among them; votes of one kind differ in whose they are only.
  case vote(matter: UInt64, kind: UInt64, missing: Int)

  /// What a vote is for.
  var matter: UInt64? {
    if case .vote(let matter, _, _) = self { matter } else { nil }
  }
}

/// What is known of an input from the first.
struct InputTraits: Sendable {
  let isMessage: Bool
  /// Whether it waits on once it was taken, so that another one is as good as none.
  let isKept: Bool
  /// Its place among others, whatever their numbers.
  let rank: UInt64
}
