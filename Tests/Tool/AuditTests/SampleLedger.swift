import NocturneHost
import NocturneKit
import Testing

@testable import NocturneAudit
@testable import NocturneBenchmarks
@testable import NocturneLedger
@testable import NocturnePBFT

typealias Files = [(path: String, bytes: [UInt8])]

/// A ledger of random commands of all kinds, which the replica's state machine has executed.
///
/// It has three clients, three governors, two domains and a checkpoint every four slots.
struct SampleLedger {
  var script: ScriptedLedger
  /// The records without starts and seal. A test may change them before it calls `files`.
  var records: [SegmentRecord] = []
  /// The clients, the governors, and keys that commands may register.
  let keys: [SigningKey]
  private(set) var sent: [SignedCommand] = []
  /// The kinds of the events and the reasons of the receipts so far.
  private(set) var seen: Set<String> = []
  private var random: SplitMix64

  init(seed: UInt64 = 1, slots: Int, replicas: Int = 4) throws {
    let nodes = ["a", "b", "c"].map(Name.init(known:))
    var configuration = LedgerConfiguration()
    configuration.replicas = replicas
    configuration.faults = (replicas - 1) / 3
    configuration.clients = 3
    configuration.governors = 3
    configuration.governorThreshold = 2
    configuration.domains = ["d", "e"].map {
      GenesisDomain(
        name: Name(known: $0), nodes: nodes,
        objects: [.init(object: Name(known: "o"), node: nodes[0])])
    }
    configuration.sessions = [("s", "d"), ("t", "e")].map {
      GenesisSession(name: Name(known: $0), domain: Name(known: $1))
    }
    configuration.workload.sessions = [Name(known: "s")]
    configuration.parameters.checkpointInterval = 4
    configuration.parameters.receiptLimit = 2
    configuration.application.code = Toggle.self
    configuration.clientNames = ["a", "b", "c"]
    script = try ScriptedLedger(configuration, seed: seed)
    let crypto = script.crypto
    keys =
      script.clients + (0..<3).map { crypto.makeKey(role: "governor", index: $0) }
      + (0..<4).map { crypto.makeKey(role: "spare", index: $0) }
    random = SplitMix64(state: seed)
    for _ in 0..<slots { appendRandomSlot() }
  }

  /// The sealed files. Small segments put boundaries among the records.
  var files: Files {
    var script = script
    script.writer.segmentSize = 4_000
    for record in records { script.writer.append(record) }
    script.seal()
    return script.writer.files
  }

  mutating func appendRandomSlot() { append(randomCommands(draw(9))) }

  /// Starts the next epoch, with a resume slot of random commands. `change` forges the order.
  mutating func resume(
    removing removed: [UInt16], governors: [Int] = [0, 2],
    change: (inout ResumeBody) -> Void = { _ in }
  ) {
    let cut = script.state.slot
    let cutExecution = script.execution
    let position = records.count
    var base = (slot: UInt64(0), execution: script.setup.consensus.genesisExecution)
    for case .slot(_, let header) in records where header.slot % 4 == 0 {
      base = (header.slot, header.digest(&script.crypto))
    }
    let quorum = script.setup.consensus.inEpoch(1, after: cut, without: removed).quorum
    script.signers = (0..<script.setup.genesis.replicas).filter { !removed.contains($0) }
      .prefix(quorum).map { ($0, script.crypto.makeKey(role: "replica", index: UInt32($0))) }
    let chain = (1...3).map { addition(lane: 9, sequence: $0 + UInt64(script.state.epoch)) }
    append(randomCommands(3).filter { !chain.contains($0) } + chain, isResumeSlot: true)
    guard case .slot(_, let header) = records[position] else { return }
    var body = ResumeBody(
      epoch: header.epoch, baseSlot: base.slot, baseExecution: base.execution, cut: cut,
      cutExecution: cutExecution, batch: header.batch, removed: removed)
    change(&body)
    let endorsements = governors.map {
      ReplicaSignature(
        replica: UInt16($0), signature: script.crypto.sign(body, .resume, with: keys[3 + $0]))
    }
    records.insert(.resume(ResumeCertificate(body: body, endorsements: endorsements)), at: position)
  }

  private mutating func randomCommands(_ count: Int) -> [SignedCommand] {
    var commands: [SignedCommand] = []
    for _ in 0..<count {
      let command = !sent.isEmpty && draw(12) == 0 ? pick(sent) : randomCommand()
      if !commands.contains(where: { $0.command == command.command }) { commands.append(command) }
    }
    return commands
  }

  mutating func append(_ commands: [SignedCommand], isResumeSlot: Bool = false) {
    var before = script.state
    sent += commands
    // Times may fall from one slot to the next.
    let time = commands.isEmpty || isResumeSlot ? 0 : UInt64(draw(1_000))
    let new = script.execute(commands, time: time, isResumeSlot: isResumeSlot)
    records += new
    guard case .slot(let record, _) = new[0] else { return }
    let hashes = record.batch.commandHashesIfSorted(&script.crypto) ?? []
    let outcomes = before.apply(
      record.batch, hashes: hashes, setup: script.setup, crypto: &script.crypto)
    if !outcomes.effects.isEmpty {
      records.insert(.results(outcomes.effects.map(\.effect.result)), at: records.count - new.count)
    }
    for outcome in outcomes.bodies {
      switch outcome {
      case nil: seen.insert("none")
      case .event(let event): seen.insert("\(event.kind)")
      case .receipt(let receipt): seen.insert("\(receipt.reason) \(receipt.failedRule)")
      }
    }
  }

  mutating func appendSummary(interval: UInt64, replica: UInt16 = 0) {
    let body = RejectionSummaryBody(
      epoch: 0, replica: replica, interval: interval, count: 3, root: script.execution)
    let key = script.crypto.makeKey(role: "replica", index: UInt32(replica))
    records.append(
      .rejections(
        Signed(body: body, signature: script.crypto.sign(body, .rejectSummary, with: key))))
  }

  /// A command that adds 1 to a counter, as the first of its lane.
  func addition(lane: UInt16, sequence: UInt64 = 1) -> SignedCommand {
    let command = Command(
      client: publicKey(keys[0]), lane: lane, sequence: sequence, session: Name(known: "s"),
      kind: .stateTransition, payload: [StateOperation.add(Name(known: "n"), 1)].canonicalBytes)
    return SignedCommand(
      command: command, signature: script.crypto.sign(command, .command, with: keys[0]))
  }

  // MARK: Random commands

  mutating func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
  private mutating func pick<Value>(_ values: [Value]) -> Value { values[draw(values.count)] }
  private mutating func name(_ texts: String...) -> Name { Name(known: pick(texts)) }
  private func publicKey(_ key: SigningKey) -> PublicKey { script.crypto.publicKey(of: key) }

  mutating func randomCommand() -> SignedCommand {
    let key = pick(draw(4) == 0 ? keys : Array(keys[..<6]))
    let lane = LaneKey(client: publicKey(key), lane: UInt16(draw(30) == 0 ? 16 : draw(3)))
    let next = script.state.lanes.lastSequence(of: lane) + 1
    var kind = pick(
      CommandKind.allCases + [.stateTransition, .stateTransition, .teleport, .application])
    if [.closeSession, .revokeKey, .registerKey].contains(kind), draw(3) > 0 { kind = .teleport }
    let session = name("s", "s", "t", "t", "u", "v", "w")
    var payload = payload(of: kind, by: key, session)
    if draw(20) == 0 { payload = draw(2) == 0 ? payload + [0] : payload.dropLast() }
    var command = Command(
      client: lane.client, lane: lane.lane,
      sequence: draw(6) == 0 ? next + UInt64(draw(4)) - 1 : next, session: session, kind: kind,
      payload: payload)
    if draw(5) == 0 {
      command.expectedHead = script.state.findSession(name("s", session.text))?.session.head
    }
    if draw(8) == 0 { command.expireSlot = script.state.slot + UInt64(draw(3)) }
    return SignedCommand(
      command: command, signature: script.crypto.sign(command, .command, with: key))
  }

  private mutating func payload(of kind: CommandKind, by sender: SigningKey, _ session: Name)
    -> [UInt8]
  {
    let crypto = script.crypto
    switch kind {
    case .stateTransition:
      return (0..<draw(5)).map { _ -> StateOperation in
        let key = name("k", "l", "m", "n", "o", "p", "q")
        return pick([.put(key, [UInt8(draw(9))]), .delete(key), .add(key, pick([1, -7, .max]))])
      }.canonicalBytes
    case .teleport:
      let domain = session.text == "t" ? name("e") : name("d", "d", "e")
      let object = name("o")
      let now = script.state.domains.first { $0.name == domain }?.placement(object)
      return MoveObjectPayload(
        domain: domain, object: name("o", "o", "o", "x"), from: name(now?.node.text ?? "a", "b"),
        to: name("a", "b", "c", "x"), expectedVersion: (now?.version ?? 0) + pick([0, 0, 1])
      ).canonicalBytes
    case .registerKey:
      let key = pick(Array(keys[5...]))
      let proof = KeyRegistration.PossessionProofBody(
        key: publicKey(key), registrar: publicKey(sender))
      let signature = crypto.sign(proof, .keyProof, with: pick([key, key, sender]))
      return KeyRegistration(key: proof.key, signature: signature).canonicalBytes
    case .revokeKey: return crypto.publicKey(of: pick(keys)).canonicalBytes
    case .openSession:
      let access = keys.filter { _ in draw(4) == 0 }.map(crypto.publicKey)
      return OpenSessionPayload(domain: name("d", "e", "x"), access: access).canonicalBytes
    case .closeSession: return []
    case .application:
      return EventPayload(type: name("on", "on", "off"), payload: JSON(draw(2))).canonicalBytes
    case .quarantineDomain:
      let version = pick(script.state.domains).header.version + 1
      let body = QuarantinePayload.Body(
        domain: name("d", "e", "x"), isOn: draw(3) == 0, version: version)
      let endorsements = (0..<4).filter { _ in draw(4) > 0 }.map {
        let key = keys[draw(8) == 0 ? 0 : 3 + $0]
        return ReplicaSignature(
          replica: UInt16($0), signature: crypto.sign(body, .quarantine, with: key))
      }
      return QuarantinePayload(body: body, endorsements: endorsements).canonicalBytes
    }
  }
}

func audit(_ files: Files, genesis: [UInt8]? = nil, threads: Int = 1) throws -> AuditReport {
  try LedgerFiles(files).audit(genesis: genesis, workers: ThreadPool(count: threads))
}

/// The verdict as the command prints it.
func verdict(_ files: Files, genesis: [UInt8]? = nil) throws -> String {
  try audit(files, genesis: genesis).failure.map {
    "FAIL \($0.check.name) slot \($0.slot) index \($0.index)"
  } ?? "PASS"
}
