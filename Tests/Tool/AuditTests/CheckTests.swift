import NocturneKit
import Testing

@testable import NocturneAudit
@testable import NocturneBenchmarks
@testable import NocturneLedger
@testable import NocturnePBFT

extension SampleLedger {
  /// Slot 1 has three events. Slot 2 has a receipt. Slot 3 repeats a command. Slot 4 is empty.
  static func plain() throws -> SampleLedger {
    var sample = try SampleLedger(slots: 0)
    sample.append((0..<3).map { sample.addition(lane: $0) })
    sample.append([sample.addition(lane: 0, sequence: 5)])
    sample.append([sample.addition(lane: 0)])
    sample.append([])
    return sample
  }

  /// A copy with one slot changed. The seal covers the change.
  func changing(slot: UInt64, _ change: (inout SlotRecord<Ledger>, inout ExecutionHeader) -> Void)
    -> SampleLedger
  {
    var copy = self
    for case (let index, .slot(var record, var header)) in records.enumerated()
    where header.slot == slot {
      change(&record, &header)
      copy.records[index] = .slot(record, header)
    }
    return copy
  }
}

@Suite("The checks of an audit")
struct CheckTests {
  private let other = Hashing.sha256([1])

  @Test("The auditor and the replica agree on random commands of all kinds")
  func agreement() throws {
    var seen: Set<String> = []
    for seed in 1...12 as ClosedRange<UInt64> {
      var sample = try SampleLedger(seed: seed, slots: 30, replicas: 1)
      for _ in 1...2 {
        sample.resume(removing: [])
        for _ in 0..<10 { sample.appendRandomSlot() }
      }
      let report = try audit(sample.files)
      #expect(report.failure == nil, "seed \(seed)")
      let setup = sample.script.setup
      var state = sample.script.state
      #expect(report.state == state.digest(setup: setup, crypto: &sample.script.crypto))
      seen.formUnion(sample.seen)
    }
    let receipts = [
      "duplicateSequence 2", "outOfOrder 3", "keyRevoked 4", "expired 5", "unknownSession 6",
      "sessionClosed 6", "forbidden 6", "domainQuarantined 7", "staleHead 8", "forbidden 9",
      "invariantViolation 9", "teleportNotOwner 9", "teleportVersion 9", "epochSuperseded 0",
      "discarded 9",
    ]
    #expect(seen == Set(receipts + CommandKind.allCases.map { "\($0)" } + ["none"]))
  }

  @Test("A map's incremental root equals the root of a whole tree")
  func merkleRoot() {
    let hasher = ChainHasher(chain: other)
    var map = StateMap<UInt64, UInt64>()
    var random = SplitMix64(state: 1)
    for round in 0..<600 {
      for _ in 0..<random.next() % 6 {
        // The map grows and shrinks in turn.
        let isRemoval = random.next() % 10 < (round / 100 % 2 == 0 ? 2 : 10)
        map[random.next() % 40] = isRemoval ? nil : random.next()
      }
      let entries = zip(map.keys, map.values).map {
        hasher.domain.hash(encoded: $0.canonicalBytes + $1.canonicalBytes, .entry)
      }
      #expect(map.root(hasher) == MerkleTree(of: entries, in: hasher.domain).root)
    }
  }

  @Test("A1 and A2: the files decode, and belong to the trusted genesis")
  func files() throws {
    let files = try SampleLedger.plain().files
    let foreign = try SampleLedger(seed: 2, slots: 1).files
    #expect(try verdict(files, genesis: files[0].bytes) == "PASS")
    #expect(try verdict(files, genesis: foreign[0].bytes) == "FAIL A2 slot 0 index 0")
    #expect(try verdict([foreign[0]] + files[1...]) == "FAIL A2 slot 1 index 0")
    #expect(try verdict(Array(files[1...])) == "FAIL A1 slot 0 index 0")
    #expect(
      try verdict([files[0], (files[1].path, [255, 255, 255, 255])]) == "FAIL A1 slot 1 index 0")
    var genesis = try Genesis(canonicalBytes: files[0].bytes)
    genesis.replicaKeys[1] = genesis.replicaKeys[0]
    #expect(try verdict([("genesis", genesis.canonicalBytes)]) == "FAIL A2 slot 0 index 0")
  }

  @Test("A3 to A9, A13 and A14: each names its slot and index")
  func slots() throws {
    let sample = try SampleLedger.plain()
    func result(_ slot: UInt64, _ change: (inout SlotRecord<Ledger>) -> Void) throws -> String {
      try verdict(sample.changing(slot: slot) { record, _ in change(&record) }.files)
    }
    #expect(try result(2) { $0.batch.slot = 3 } == "FAIL A3 slot 2 index 0")
    #expect(try result(2) { $0.batch.time += 1 } == "FAIL A4 slot 2 index 0")
    #expect(try result(2) { $0.certificate.endorsements.removeLast() } == "FAIL A5 slot 2 index 0")
    #expect(try result(2) { $0.certificate.view = 1 } == "FAIL A5 slot 2 index 0")
    #expect(
      try result(2) { $0.certificate.endorsements[2].replica = 4 } == "FAIL A5 slot 2 index 0")
    #expect(
      try result(2) { $0.certificate.endorsements[2] = $0.certificate.endorsements[1] }
        == "FAIL A1 slot 2 index 0")
    #expect(try result(1) { $0.outcomes[1] = .none } == "FAIL A7 slot 1 index 1")
    #expect(try result(1) { $0.outcomes[2].hash = other } == "FAIL A8 slot 1 index 2")
    #expect(try result(3) { $0.outcomes[0].kind = .event } == "FAIL A13 slot 3 index 0")
    #expect(try result(2) { $0.outcomes[0].hash = other } == "FAIL A14 slot 2 index 0")
    #expect(
      try verdict(sample.changing(slot: 3) { $1.state = other }.files) == "FAIL A9 slot 3 index 0")
  }

  @Test("A4 and A6: a quorum's certificate does not excuse a bad batch")
  func certifiedBatches() throws {
    var forged = try SampleLedger.plain()
    var large = try SampleLedger.plain()
    forged.append([SignedCommand(command: forged.addition(lane: 7).command, signature: .zero)])
    #expect(try verdict(forged.files) == "FAIL A6 slot 5 index 0")
    large.append((1...65).map { large.addition(lane: 7, sequence: $0) })
    #expect(try verdict(large.files) == "FAIL A4 slot 5 index 0")
    var twice = try SampleLedger.plain()
    twice.records += twice.script.execute([twice.sent[0], twice.sent[0]], time: 1)
    #expect(try verdict(twice.files) == "FAIL A4 slot 5 index 1")
  }

  @Test("A10, A11 and A14: proofs and summaries")
  func proofs() throws {
    let sample = try SampleLedger.plain()
    func result(_ change: (inout SampleLedger) -> Void) throws -> String {
      var copy = sample
      change(&copy)
      return try verdict(copy.files)
    }
    guard case .anchors(_, let anchors) = sample.records[7],
      case .checkpoint(_, let votes) = sample.records[8]
    else { throw CancellationError() }
    #expect(try result { $0.records.remove(at: 7) } == "PASS")
    #expect(try result { $0.records.removeLast(2) } == "FAIL A10 slot 4 index 0")
    #expect(try result { $0.records.removeLast(3) } == "FAIL A10 slot 3 index 0")
    #expect(try result { $0.records[7] = .anchors(slot: 4, votes) } == "FAIL A10 slot 4 index 0")
    #expect(
      try result { $0.records[8] = .checkpoint(slot: 4, anchors) } == "FAIL A11 slot 4 index 0")
    #expect(
      try result { $0.records[8] = .checkpoint(slot: 4, votes.dropLast()) }
        == "FAIL A11 slot 4 index 0")
    #expect(
      try result { for _ in 1...2 { $0.appendSummary(interval: 1) } } == "FAIL A14 slot 4 index 0")
    #expect(try verdict(SampleLedger(slots: 0).files) == "FAIL A10 slot 0 index 0")
  }

  @Test("A12: only a valid RESUME starts an epoch, and removed replicas lose their vote")
  func epochs() throws {
    func result(governors: [Int] = [0, 2], _ change: (inout ResumeBody) -> Void = { _ in }) throws
      -> String
    {
      var sample = try SampleLedger.plain()
      sample.resume(removing: [0, 1], governors: governors, change: change)
      return try verdict(sample.files)
    }
    #expect(try result() == "PASS")
    let failures = [
      try result(governors: [1]), try result(governors: [0, 3]), try result { $0.epoch = 0 },
      try result { $0.epoch = 2 }, try result { $0.cut = 3 }, try result { $0.baseSlot = 0 },
      try result { $0.baseSlot = 5 }, try result { $0.baseSlot = 8 },
      try result { $0.cutExecution = other }, try result { $0.batch = other },
      try result { $0.removed = [0, 1, 2, 3] }, try result { $0.removed = [9] },
    ]
    #expect(failures == failures.map { _ in "FAIL A12 slot 5 index 0" })
    // With three members a quorum is two, but replica 2 is not one of them.
    #expect(try result { $0.removed = [2] } == "FAIL A10 slot 5 index 0")
    #expect(try result { $0.removed = [] } == "FAIL A10 slot 5 index 0")

    var resumed = try SampleLedger.plain()
    resumed.resume(removing: [0])
    var unordered = resumed
    var readmitted = resumed
    var outvoted = resumed
    unordered.records.remove(at: 9)
    #expect(try verdict(unordered.files) == "FAIL A12 slot 5 index 0")
    readmitted.resume(removing: [1])
    #expect(try verdict(readmitted.files) == "FAIL A12 slot 6 index 0")
    outvoted.script.signers = (0..<3).map {
      (UInt16($0), resumed.script.crypto.makeKey(role: "replica", index: $0))
    }
    outvoted.append([])
    #expect(try verdict(outvoted.files) == "FAIL A5 slot 6 index 0")
  }

  @Test("The first failure is reported, with any number of threads")
  func order() throws {
    var sample = try SampleLedger(slots: 0)
    // The bad signatures are in the second batch, and a bad header follows them.
    for slot in 1...36 as ClosedRange<UInt64> {
      var commands = (0..<64).map { sample.addition(lane: 16 + $0, sequence: slot) }
      if slot >= 34 { for index in commands.indices { commands[index].signature = .zero } }
      sample.records += sample.script.execute(commands, time: slot)
    }
    let files = sample.changing(slot: 35) { $1.state = other }.files
    let report = try audit(files)
    #expect(try verdict(files) == "FAIL A6 slot 34 index 0")
    #expect(report.counts.slots == 33 && report.counts.signatures == 33 * 70 + 8 * 3 + 3)
    for threads in [2, 7] { #expect(try audit(files, threads: threads) == report) }
  }
}
