import NocturneKit
import NocturnePBFT

@Canonical
struct ReplicatedState: Canonical {
  var exchange: Exchange
  /// The highest executed number of each topic.
  var executed = OrderedMap<Topic, UInt64>()
}

/// The exchange as an application of PBFT.
///
/// Its clock is the timestamp of the latest batch, so a deadline takes effect with the next batch.
/// Heartbeats and retries ensure that there is a next batch.
@Canonical
struct ReplicatedRouter: ReplicatedApplication {
  typealias S = Market

  let constants: MarketConstants
  let checkpointInterval: UInt64
  var state: ReplicatedState
  var pool = CommandPool()
  /// The notices of the slots that are not durable yet.
  var unsent = OrderedMap<UInt64, [Exchange.Letter]>()

  private var roles: Roles { constants.rules.roles }

  /// A backup forwards each new command, because the primary may not have received it.
  mutating func enqueue(
    _ command: SignedCommand, _ status: ReplicaStatus, _ context: inout Context<Market>
  ) {
    let topic = Topic(command.body, roles)
    guard command.body.number > state.executed[topic] ?? 0,
      state.exchange.isAuthentic(command, &context), pool.insert(command, in: topic),
      let primary = status.relayTarget
    else { return }
    context.send(.command(command), to: primary)
  }

  // MARK: Proposing

  var hasPendingCommands: Bool { pool.hasUnproposed }
  var backlog: Backlog { pool.backlog }

  mutating func takeCommands(byteLimit: Int, _ context: inout Context<Market>) -> [(
    hash: Digest, command: SignedCommand
  )] {
    pool.takeForProposal(limit: Batch<Market>.commandLimit).map { ($0.digest(&context), $0) }
  }

  mutating func didStartRequestTimer() { pool.updateAll { $0.isTimed = true } }

  mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<Market>) {
    pool.updateAll { $0.isProposed = false }
    guard let primary = status.relayTarget else { return }
    for command in pool.commands { context.send(.command(command), to: primary) }
  }

  // MARK: Executing

  func validate(_ batch: Batch<Market>, isFresh: Bool, _ context: inout Context<Market>)
    -> Validation
  {
    batch.commands.allSatisfy { state.exchange.isAuthentic($0, &context) } ? .accept : .reject
  }

  mutating func execute(
    _ batch: Batch<Market>, hashes: [Digest], _ status: ReplicaStatus,
    _ context: inout Context<Market>
  ) -> (outcomes: [Digest], state: Digest) {
    context.emit(.executing(slot: batch.slot))
    state.exchange.execute(batch.commands, at: Ticks(batch.time), &context)
    for command in batch.commands {
      let topic = Topic(command.body, roles)
      state.executed[topic] = max(state.executed[topic] ?? 0, command.body.number)
      pool.didExecute(upTo: command.body.number, in: topic)
    }
    let letters = state.exchange.outbox
    state.exchange.outbox = []
    if !letters.isEmpty { unsent[batch.slot] = letters }
    // The state grows with the workers, so only a checkpoint hashes it. Other slots hash notices.
    let digest =
      batch.slot % checkpointInterval == 0
      ? context.hash(state, .marketState) : context.hash(letters, .notice)
    return (hashes.map { _ in .noOutcome }, digest)
  }

  mutating func didCommit(
    _ slot: UInt64, _ log: inout ExecutionLog<Market>, _ context: inout Context<Market>
  ) {
    for letter in unsent[slot] ?? [] { state.exchange.send(letter, &context) }
    unsent.removeAll(below: slot + 1)
  }

  func observe(_ event: PBFTEvent, _ log: ExecutionLog<Market>, _ context: inout Context<Market>) {
    guard case .executed(let slot, let digest) = event else { return }
    context.emit(.executed(slot: slot, state: digest))
  }

  // MARK: State transfer

  func digest(of state: ReplicatedState, _ context: inout Context<Market>) -> Digest? {
    context.hash(state, .marketState)
  }

  mutating func install(_ snapshot: Snapshot<Market>, _ status: ReplicaStatus) {
    state = snapshot.state
    for topic in state.executed { pool.didExecute(upTo: topic.value, in: topic.key) }
  }
}

extension PBFTReplica<ReplicatedRouter> {
  mutating func route(_ input: Input<Market>, _ context: inout Context<Market>) {
    if case .start = input {
      context.announce(application.constants, counters: MarketCounter.ofRouters)
    }
    guard case .received(.command(let command), _) = input else { return step(input, &context) }
    application.enqueue(command, status, &context)
    updateRequestTimer(&context)
    propose(&context)
  }
}
