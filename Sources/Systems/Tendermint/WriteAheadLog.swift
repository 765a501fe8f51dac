import NocturneKit

// The paper has no restarts. A replica that restarts must keep its votes and its lock.
extension Replica {
  mutating func save(_ record: Consensus.Record, _ context: inout Context<Consensus>) {
    unsaved[context.write(record, to: StoreID(0))] = record
  }

  /// Sends a durable proposal or vote, and takes it into the replica's own message log.
  mutating func publish(_ record: Consensus.Record, _ context: inout Context<Consensus>) {
    guard let message = record.message else { return }
    let me = context.me
    let height = message.slot
    let round = message.view
    if case .vote(let vote) = message {
      let isPrecommit = vote.body.kind == .precommit
      context.observe(
        .voted(
          replica: me, height: height, round: round, isPrecommit: isPrecommit,
          value: vote.body.value ?? .zero))
    } else {
      context.observe(.proposed(replica: me, height: height, round: round))
    }
    context.broadcast(message, to: validators.all.subtracting([me]))
    receive(message, from: me, &context)
  }

  mutating func recover(_ durable: [Consensus.Record], _ context: inout Context<Consensus>) {
    for case .decided(let decision) in durable where decision.vote.height == height {
      application.execute(decision.block, at: height, replies: false, &context)
      decisions.append(decision)
    }
    // After a failed write of a decision, some of these records belong to later heights.
    recovered = durable.filter { $0.message?.slot ?? 0 >= height }
    restoreHeight(&context)
  }

  /// Restores the round, step and lock of this height, and sends the durable messages again.
  mutating func restoreHeight(_ context: inout Context<Consensus>) {
    for record in recovered {
      guard let message = record.message, message.slot == height else { continue }
      if mutant(.forgetsVote), case .voted = record { continue }
      if message.view > round { enterRound(message.view, &context) }
      if case .voted(let vote, let lock) = record {
        if message.view == round, step != .precommit {
          step = vote.body.kind == .prevote ? .prevote : .precommit
        }
        if let lock, lock.vote.round > locked?.round ?? 0 {
          locked = lock.vote
          valid = lock
        }
      }
      publish(record, &context)
    }
    recovered.removeAll { [height] in $0.message?.slot == height }
  }
}

extension Consensus.Record {
  var message: Consensus.Message? {
    switch self {
    case .proposed(let proposal): .proposal(proposal)
    case .voted(let vote, _): .vote(vote)
    case .decided: nil
    }
  }
}
