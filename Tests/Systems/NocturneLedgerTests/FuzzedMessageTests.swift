import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneQuorums
import NocturneSimulation
import NocturneTestScale
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

/// A Byzantine replica and client send random signed messages.
@Suite("Fuzzed messages")
struct FuzzedMessageTests {
  @Test(
    "Fuzzed messages cause no trap and violate no property",
    arguments: UInt64(0)..<TestScale.count(6, quick: 1))
  func nonsense(seed: UInt64) throws {
    var configuration = NormalCaseTests.configuration(
      replicas: 4, commands: 30, outstanding: 2)
    configuration.clients = 2
    if seed % 2 == 1 {
      configuration.governors = 1
      configuration.governorThreshold = 1
      configuration.operators.halts = true
      configuration.operators.modes = ModeSettings()
    }
    configuration.parameters.window = 8
    configuration.parameters.checkpointInterval = 4
    configuration.workload.lanes = 2
    configuration.subscriptions = [LedgerSubscription(session: Name(known: "main"), client: 0)]
    if seed % 2 == 1 { configuration.enableReads(TrustLevel.allCases[Int(seed) / 2]) }
    let run = try ClusterRun(configuration, seed: seed, delay: 1...3, wal: 0, ledger: 0)
    var fuzzer = MessageFuzzer(
      samples: Samples(seed: seed), harness: run.harness, replica: seed % 3 == 0 ? 0 : 3, client: 5)
    let byzantine = [NodeID(fuzzer.replica), NodeID(fuzzer.client)]
    run.plan.faults.coalitions = [NodeSet(byzantine)]
    run.plan.duration = .seconds(60)
    run.plan.loads = byzantine.map {
      LoadPlan(
        node: $0, timer: LedgerTimer.due, arrivals: .steady(250, per: .seconds(1)), count: 60)
    }
    var sent = 0
    run.admits = { [unowned run] input, _, context in
      guard case .timerFired(.due) = input else { return true }
      for _ in 0..<6 {
        guard let (message, isClient) = fuzzer.message(run.delivered),
          isClient == (context.me == byzantine[1])
        else { continue }
        context.broadcast(
          message, to: NodeSet(run.harness.members.indices).subtracting([byzantine[1]]))
        sent += 1
      }
      return false
    }
    try run.finish()
    #expect(sent > 300)
    if fuzzer.replica != 0 { #expect(run.count("shownFinal") == 30) }
  }
}

/// Mutates delivered messages with extreme numbers, and signs them.
struct MessageFuzzer {
  var samples: Samples
  let harness: NodeHarness
  let replica: Int
  let client: Int

  static let absurd: [UInt64] = [
    0, 1, 2, 3, 4, 5, 7, 8, 9, 16, 63, 64, 65_535, 1 << 31, 1 << 32 - 1, 1 << 32, 1 << 63 - 1,
    1 << 63, .max - 8, .max - 1, .max,
  ]

  /// The value, a nearby value or an extreme value.
  mutating func number<T: FixedWidthInteger & UnsignedInteger>(near value: T) -> T {
    switch samples.below(4) {
    case 0: T(truncatingIfNeeded: Self.absurd[samples.below(Self.absurd.count)])
    case 1: value &+ T(samples.below(4))
    default: value
    }
  }

  /// A fuzzed message, and whether the client sends it; nil before the first delivery.
  mutating func message(_ delivered: [LedgerMessage]) -> (LedgerMessage, isClient: Bool)? {
    guard !delivered.isEmpty else { return nil }
    let recent = min(200, delivered.count)
    let model = delivered[delivered.count - 1 - samples.below(recent)]
    switch model {
    case .client(.request(let signed)): return (.client(.request(request(signed.command))), true)
    case .consensus(.prePrepare(let proposal)):
      return (.consensus(.prePrepare(self.proposal(proposal))), false)
    case .consensus(.prepare(let ballot)):
      return (.consensus(.prepare(self.ballot(ballot, .prepare))), false)
    case .consensus(.commit(let ballot)):
      return (.consensus(.commit(self.ballot(ballot, .commit))), false)
    case .consensus(.anchor(let anchor)):
      switch samples.below(4) {
      case 0:
        let ends = [number(near: anchor.body.slot), number(near: anchor.body.slot)].sorted()
        return (.consensus(.fetch(SlotRange(first: ends[0], last: ends[1]))), false)
      case 1: return (.consensus(.slots(transfer(anchor))), false)
      default: return (.consensus(.anchor(self.anchor(anchor.body))), false)
      }
    case .consensus(.checkpoint(let vote)):
      return (.consensus(.checkpoint(checkpoint(vote.body))), false)
    case .client(.outcome(let report)), .client(.deliver(let report)):
      let forged = self.report(report)
      return (samples.flag() ? .client(.outcome(forged)) : .client(.deliver(forged)), false)
    case .reads(let message): return read(message)
    case .consensus, .client(.refusal), .operators:
      return (samples.message(samples.below(LedgerMessage.labels.count)), false)
    }
  }

  private mutating func read(_ model: ReadMessage) -> (LedgerMessage, isClient: Bool) {
    switch model {
    case .subscribe(var request):
      request.body.client = harness.publicKey(client)
      request.body.after = number(near: request.body.after)
      request.signature = sign(request.body, .subscribe, by: client)
      return (.reads(.subscribe(request)), true)
    case .history(let reports): return (.reads(.history(reports.map { report($0) })), false)
    case .query(var query):
      query.body.client = harness.publicKey(client)
      query.body.minSlot = number(near: query.body.minSlot)
      query.body.level = TrustLevel.allCases[samples.below(3)]
      if samples.flag() { query.body.item.name = samples.name() }
      query.signature = sign(query.body, .query, by: client)
      return (.reads(.query(query)), true)
    case .answer(var answer, let proof):
      answer.body.replica = who()
      answer.body.slot = samples.flag() ? nil : number(near: answer.body.slot ?? 0)
      answer.body.row = samples.row()
      answer.signature = sign(answer.body, .answer)
      return (.reads(.answer(answer, samples.flag() ? proof : samples.stateProof())), false)
    }
  }

  private func sign(
    _ body: some Canonical, _ tag: NocturneCryptography.Tag, by node: Int? = nil
  ) -> Signature {
    harness.sign(body, tag, by: node ?? replica)
  }

  private mutating func who() -> UInt16 {
    samples.below(3) == 0 ? number(near: UInt16(samples.below(5))) : UInt16(replica)
  }

  private mutating func request(_ model: Command) -> SignedCommand {
    var command = model
    command.client = harness.publicKey(client)
    command.lane = number(near: command.lane)
    command.sequence = number(near: command.sequence)
    command.kind = samples.kind()
    if samples.flag() { command.expireSlot = number(near: 3) }
    if samples.flag() { command.payload = payload() }
    return SignedCommand(
      command: command, signature: sign(command, .command, by: client))
  }

  private mutating func payload() -> [UInt8] {
    let name = Name(known: "main")
    switch samples.below(5) {
    case 0: return [StateOperation.add(name, .max), .add(name, 1)].canonicalBytes
    case 1: return [StateOperation.add(name, .min), .delete(name)].canonicalBytes
    case 2: return OpenSessionPayload(domain: name).canonicalBytes
    case 3: return samples.key().canonicalBytes
    default: return samples.bytes(samples.below(60))
    }
  }

  private mutating func proposal(_ model: Proposal<Ledger>) -> Proposal<Ledger> {
    var batch = model.batch
    batch.slot = number(near: batch.slot)
    batch.time = number(near: batch.time)
    batch.epoch = samples.below(4) == 0 ? number(near: 0) : 0
    switch samples.below(4) {
    case 0: batch.commands = []
    case 1: batch.commands += batch.commands
    case 2: batch.commands = batch.commands.map { request($0.command) }
    default: break
    }
    let digest =
      samples.below(4) == 0 ? samples.digest() : harness.cryptographer.hash(batch, .batch)
    let body = ProposalBody(
      epoch: batch.epoch, view: number(near: 0), slot: batch.slot, batch: digest)
    return Proposal<Ledger>(body: body, signature: sign(body, .prePrepare), batch: batch)
  }

  private mutating func ballot(
    _ model: PhaseVote, _ tag: NocturneCryptography.Tag
  ) -> PhaseVote {
    let body = PhaseVote.Body(
      epoch: 0, view: number(near: 0), slot: number(near: model.body.slot),
      batch: samples.flag() ? model.body.batch : samples.digest(), replica: who())
    return PhaseVote(body: body, signature: sign(body, tag))
  }

  private mutating func anchor(_ model: Anchor.Body) -> Anchor {
    let body = Anchor.Body(
      epoch: 0, slot: number(near: model.slot),
      execution: samples.flag() ? model.execution : samples.digest(), replica: who())
    return Anchor(body: body, signature: sign(body, .anchor))
  }

  private mutating func checkpoint(_ model: CheckpointVote.Body) -> CheckpointVote {
    let body = CheckpointVote.Body(
      epoch: 0, slot: number(near: model.slot & ~3),
      execution: samples.flag() ? model.execution : samples.digest(),
      state: samples.flag() ? model.state : samples.digest(), replica: who())
    return CheckpointVote(body: body, signature: sign(body, .checkpoint))
  }

  private mutating func transfer(_ model: Anchor) -> SlotTransfer<Ledger> {
    let first: UInt64 = number(near: model.body.slot)
    let endorsement = ReplicaSignature(replica: UInt16(replica), signature: model.signature)
    return SlotTransfer<Ledger>(
      records: (0..<UInt64(samples.below(4))).map { samples.record(slot: first &+ $0) },
      anchors: samples.flag() ? [model, anchor(model.body)] : [],
      stable: samples.flag()
        ? CheckpointProof(
          epoch: 0, slot: number(near: first), execution: model.body.execution,
          state: samples.digest(), endorsements: [endorsement]) : nil)
  }

  /// A report that proves its outcome under a header of its own.
  private mutating func report(_ model: OutcomeReport) -> OutcomeReport {
    var report = model
    guard case .event(var event) = report.outcome else { return report }
    event.slot = number(near: event.slot)
    event.sequence = max(1, number(near: event.sequence))
    report.outcome = .event(event)
    report.header.slot = event.slot
    var crypto = harness.cryptographer
    let leaf = report.outcome.digest(&crypto).leaf
    let leaves = Array(repeating: leaf, count: Int(event.index % 64) + 1)
    let tree = MerkleTree(of: leaves, in: DomainSeparator())
    report.path = tree.inclusionProof(forLeaf: tree.count - 1)
    report.header.outcomes = tree.root
    let execution = report.header.digest(&crypto)
    let body = Anchor.Body(
      epoch: report.header.epoch, slot: report.header.slot, execution: execution, replica: who())
    let own = ReplicaSignature(replica: body.replica, signature: sign(body, .anchor))
    var next = report.header
    next.slot &+= 1
    next.previous = execution
    report.backing =
      samples.flag()
      ? .anchor(own)
      : .proof(
        FinalityProof(
          chain: samples.flag() ? [next] : [], kind: samples.flag() ? .anchors : .checkpoints,
          endorsements: [own]))
    return report
  }
}
