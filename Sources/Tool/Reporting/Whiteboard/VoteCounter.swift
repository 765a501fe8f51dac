import NocturneOutcomes

/// Finds the messages on which a node has acted, without knowing how its protocol counts them.
struct VoteCounter {
  struct Vote {
    let message: TracedMessage
    let fields: [TraceValue]
    let sender: String
    /// Whether the node has only sent it. It may count its own vote without a message.
    fileprivate var isOwn = false

    init(_ message: TracedMessage, fields: [TraceValue], from sender: String) {
      self.message = message
      self.fields = fields
      self.sender = sender
    }

    fileprivate func isEqual(to other: Vote) -> Bool {
      message.label == other.message.label && message.position == other.message.position
        && fields == other.fields
    }
  }

  struct Quorum {
    let votes: [Vote]
    fileprivate let size: Int

    fileprivate var senders: Set<String> { Set(votes.map { Cast.identity(of: $0.sender) }) }
    /// Such as `VOTE from r0, r1, r2`.
    func brief(_ cast: Cast, at node: String) -> String {
      "\(votes[0].message.label) from \(cast.list(voters: votes.map(\.sender), at: node))"
    }

    var repeatsSender: Bool { senders.count < votes.count }
    /// Whether enough different nodes have sent the same.
    var isFull: Bool {
      votes.count >= size && !repeatsSender && votes.allSatisfy(votes[0].isEqual)
    }

    /// Such as `VOTE A from r0, r0 and VOTE B from r2`.
    func text(
      _ messages: MessageWriter, _ cast: Cast, at node: String, number: UInt64, isWhole: Bool
    ) -> String {
      let position = votes[0].message.position
      let texts = votes.map { vote in
        let other = vote.message.position
        let place =
          other.view != position.view ? " of view \(other.view)" : " of slot \(other.slot)"
        return messages.text(of: vote.message, number: number, isWhole: isWhole)
          + (other == position ? "" : place)
      }
      let parts = texts.withoutDuplicates.map { text in
        let senders = zip(texts, votes).filter { $0.0 == text }.map(\.1.sender)
        return "\(text) from \(cast.list(voters: senders, at: node))"
      }
      let label = votes[0].message.label
      let later = parts.dropFirst().map { " and " + $0.trimmingPrefix(label).trimmingPrefix(" ") }
      let whole = parts[0] + later.joined()
      return parts.count == 1 || whole.count <= 500
        ? whole : brief(cast, at: node) + ", which differ"
    }
  }

  private var votes: [Vote] = []
  /// The indices of the votes that have changed the node's state.
  private var counted: [Int] = []
  private var answered: [Vote] = []
  /// The index of the first vote since the node's last action.
  private var recent = 0

  mutating func add(_ vote: Vote, hasChangedState: Bool = false, isOwn: Bool = false) {
    if hasChangedState { counted.append(votes.count) }
    votes.append(vote)
    votes[votes.count - 1].isOwn = isOwn
  }

  /// - Parameter hasMessage: Whether the step was the delivery of a message.
  mutating func nodeDidAct(hasMessage: Bool) {
    recent = votes.count
    if hasMessage, let last = votes.last(where: { !$0.isOwn }) { answered.append(last) }
  }

  /// Whether the sender's message had arrived before. It must be the latest one.
  func hasEarlierCopy(of vote: Vote) -> Bool {
    votes.dropLast().contains { $0.sender == vote.sender && $0.isEqual(to: vote) }
  }

  /// Whether the node has acted on a message of this type, in this round or in a later one.
  func hasActed(on vote: Vote, inAnyForm: Bool) -> Bool {
    answered.contains {
      $0.message.label == vote.message.label && $0.message.position >= vote.message.position
        && (inAnyForm || $0.fields == vote.fields)
    }
  }

  /// The messages that equal the last one. If they are fewer than a quorum, it adds the others of
  /// that type which belong to the same round, or have come since the node's last action.
  func quorum(completedBy last: Vote, size: Int) -> Quorum {
    let indices = votes.indices.filter { last.isEqual(to: votes[$0]) }
    let received = indices.filter {
      !votes[$0].isOwn && ($0 == votes.count - 1 || counted.contains($0))
    }
    var found = received.reversed().map { votes[$0] }
    if found.count < size, let own = indices.first(where: { votes[$0].isOwn }) {
      found.append(votes[own])
    }
    guard found.count < size else { return Quorum(votes: found, size: size) }
    let others = counted.filter {
      votes[$0].message.label == last.message.label && !indices.contains($0)
    }
    let hasRounds = last.message.position != Position()
    let inRound = others.filter { hasRounds && votes[$0].message.position == last.message.position }
    for index in inRound.suffix(size).reversed() { found.appendIfNewSender(votes[index]) }
    // Messages of other rounds are a likely cause only if they complete a quorum.
    var mixed = found
    for index in others.reversed() where index >= recent && mixed.count < size {
      mixed.appendIfNewSender(votes[index])
    }
    if mixed.count == size || !hasRounds { found = mixed }
    return Quorum(votes: found, size: size)
  }
}

extension [VoteCounter.Vote] {
  /// Different messages of one sender are a stream, and no quorum.
  fileprivate mutating func appendIfNewSender(_ vote: Element) {
    if !contains(where: { $0.sender == vote.sender }) { append(vote) }
  }
}
