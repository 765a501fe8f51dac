import NocturneClients
import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
@testable import NocturneLedger
import NocturneTemporalLogic
import NocturneTestScale
import Testing

/// Monitors discard data when replicas truncate their logs. This must not change any verdict.
@Suite("Garbage collection in monitors")
struct ForgettingTests {
  typealias Facts = MonitorTests

  /// A run with log truncation, crashes, message loss and state transfer.
  static func forgetting(seed: UInt64) throws -> ClusterRun {
    let run = try ClusterRun(
      StateTransferTests.configuration(commands: 400, retention: 1), seed: seed, delay: 1...5,
      wal: 1, ledger: 8)
    run.isolate(3..<4, from: 1_000, until: 3_000)
    try run.lose(oneIn: 100, until: 60_000)
    run.crash(Int(seed % 3), at: 4_000 + seed * 23, restart: 4_600)
    try run.finish()
    #expect(run.count("snapshot") > 20)
    #expect(run.verdict("Durability") == .holds && run.verdict("Integrity") == .holds)
    return run
  }

  @Test(
    "Garbage collection gives the same verdicts with less memory", .needsFullScale,
    arguments: [0] as [UInt64])
  func sameVerdicts(seed: UInt64) throws {
    let run = try Self.forgetting(seed: seed)
    let end = try #require(run.facts.last).at
    for property in Ledger.basic {
      let held = [true, false].map { forgets in
        var monitor = property.makeMonitor()
        if forgets { monitor.runDidStart(correct: NodeSet(0..<5)) }
        var moment = end
        for (step, (fact, at)) in run.facts.enumerated() {
          moment = RunPosition(step: UInt64(step) + 1, microseconds: at.microseconds, node: at.node)
          if monitor.observe(fact, .latch, at: moment) != nil { Issue.record("\(property.name)") }
        }
        #expect(monitor.finalResult(end: moment).verdict == run.verdict(property.name))
        return monitor.memory
      }
      // The bounds are those of one run.
      if seed > 0 { continue }
      switch property.name {
      case "QuorumIntersection", "ViewMonotone":
        #expect(held[0].window == 0 && held[0].history <= 1_024, "as much as there are views")
      case "LagBound", "SummaryRate", "S5", "I3", "Participation":
        #expect(held[0].window <= 1_024 && held[0].history == 0, "as much as there are replicas")
      case "Validity", "OutcomeUnique": #expect(held[0].history > 0 && held[0].history < 16_384)
      case "L1", "L1t": #expect(held[0].window > 0)
      default: #expect(held[0].window < held[1].window, "\(property.name): \(held)")
      }
    }
  }

  @Test("The loss of a ledger below its snapshot is detected", arguments: [false, true])
  func forgetsLedger(honest: Bool) throws {
    var configuration = LedgerConfiguration()
    configuration.replicas = 1
    configuration.faults = 0
    configuration.mutant = honest ? nil : PBFTMutant.forgetsLedger.name
    configuration.parameters.window = 2
    configuration.parameters.checkpointInterval = 2
    configuration.retention = 3
    configuration.workload.arrivals = .closed(outstanding: 1, think: .zero, commands: 40)
    let run = try ClusterRun(configuration, delay: 0...0, wal: 0, ledger: 0)
    run.crash(0, at: 1_000, restart: 1_100)
    try run.finish(violating: honest ? [] : ["Durability"])
    #expect(run.count("snapshot") > 3)
  }

  /// The stores lose acknowledged writes. An outcome that two of four replicas keep is in every
  /// quorum; an outcome that one keeps is not.
  @Test("Stores that lose snapshots are detected", arguments: [2, 3])
  func byzantineStores(count: Int) throws {
    let commands: UInt64 = TestScale.count(60, quick: 20)
    let run = try ClusterRun(StateTransferTests.configuration(commands: commands, retention: 1))
    try run.complete(Int(commands))
    var monitor = try #require(Ledger.properties.first { $0.name == "Durability" }).makeMonitor()
    monitor.runDidStart(correct: NodeSet(0..<5))
    let losses = (0..<count).flatMap { Ledger.facts(recoveredBy: NodeID($0), []) }
    let isViolated = (run.facts.map(\.fact) + losses).enumerated().contains { step, fact in
      monitor.observe(
        fact, .latch, at: RunPosition(step: UInt64(step + 1), microseconds: 0, node: 0))
        != nil
    }
    #expect(isViolated == (count == 3))
  }

  // MARK: Histories

  /// The facts of two replicas whose snapshots cover all slots up to `slot`.
  static func over(_ slot: UInt64) -> [LedgerFact] {
    [.snapshot(replica: 0, slot: slot), .snapshot(replica: 1, slot: slot)]
  }

  static let cluster = Facts.cluster(2, 0, 2)
  static let submitted = LedgerFact.submitted(request: 1, command: Facts.digest(1))
  static let early = [cluster, submitted, Facts.bound(0), Facts.bound(1), Facts.final()] + over(4)

  struct Ending: Sendable, CustomStringConvertible {
    let property: String
    let facts: [LedgerFact]
    let verdict: Verdict
    let description: String

    init(_ property: String, _ description: String, _ verdict: Verdict, _ facts: [LedgerFact]) {
      self.property = property
      self.facts = facts
      self.verdict = verdict
      self.description = "\(property): \(description)"
    }
  }

  static let endings: [Ending] = [
    Ending(
      "S1", "a number bound again", .violated, early + [Facts.bound(0, hash: 2, slot: 5)]),
    Ending(
      "S1", "a slot bound again", .inconclusive, early + [Facts.bound(0, hash: 2, slot: 4)]),
    Ending(
      "S1", "the next number", .holds, early + [Facts.bound(0, sequence: 2, hash: 2, slot: 5)]),
    Ending(
      "L2", "an earlier time", .violated,
      early + [Facts.bound(0, sequence: 2, hash: 2, time: 9, slot: 5)]),
    Ending(
      "L2", "a later time", .holds,
      early + [Facts.bound(0, sequence: 2, hash: 2, time: 11, slot: 5)]),
    Ending(
      "L2", "a number before the last one", .violated,
      [cluster, Facts.bound(0), Facts.bound(0, sequence: 2, hash: 2, time: 20)] + over(4)
        + [Facts.bound(0, sequence: 1, hash: 3, time: 30, slot: 5)]),
    Ending(
      "L2c", "a number again", .violated, early + [Facts.bound(0, hash: 2, slot: 5)]),
    Ending(
      "L2c", "a number before the last one", .violated,
      [cluster, Facts.bound(0), Facts.bound(0, slot: 2, number: 2)] + over(4)
        + [Facts.bound(0, hash: 2, slot: 5, number: 1)]),
    Ending(
      "Integrity", "a second outcome", .violated,
      early + [Facts.refused(0, slot: 5, receipt: 7)]),
    Ending(
      "Integrity", "another command", .holds,
      early + [Facts.bound(0, sequence: 2, hash: 2, command: 2, slot: 5)]),
    Ending(
      "Validity", "a command bound again", .holds,
      [.joined(client: Facts.key)] + early + [Facts.bound(0, hash: 2, slot: 5)]),
    Ending(
      "Validity", "one of nobody", .violated,
      [.joined(client: Facts.key)] + early + [Facts.bound(0, command: 9, slot: 5)]),
    Ending(
      "OutcomeUnique", "the other proof", .violated,
      early + [
        .finalised(replica: 0, command: Facts.digest(1), event: Facts.digest(1)),
        .discarded(replica: 1, command: Facts.digest(1), receipt: Facts.digest(2)),
      ]),
    Ending(
      "S4", "a slot executed again", .inconclusive,
      [cluster, Facts.executed(0, 1)] + over(4) + [Facts.executed(1, 2)]),
    Ending(
      "S4", "a later slot executed in two ways", .violated,
      [cluster, Facts.executed(0, 1)] + over(4)
        + [Facts.executed(1, 2, slot: 5), Facts.executed(0, 3, slot: 5)]),
    Ending(
      "Agreement", "a slot ordered again", .inconclusive,
      [cluster] + over(4) + [.ordered(replica: 0, slot: 4, batch: Facts.digest(1))]),
    Ending(
      "S2", "shown while its client waits", .holds,
      [cluster, submitted, Facts.bound(0), Facts.bound(1)] + over(4) + [
        .shown(Facts.showing(1))
      ]),
    Ending(
      "S2", "another one shown while its client waits", .inconclusive,
      [cluster, submitted, Facts.bound(0), Facts.bound(1)] + over(4) + [
        .shown(Facts.showing(2))
      ]),
    Ending(
      "S2f", "a snapshot stands for it", .holds,
      [cluster, submitted, Facts.bound(0), .snapshot(replica: 1, slot: 1), Facts.final()]),
    Ending(
      "S2f", "a snapshot of a slot before does not", .violated,
      [
        cluster, submitted, Facts.bound(0, slot: 2), .snapshot(replica: 1, slot: 1),
        Facts.final(),
      ]),
    Ending(
      "S4", "a slot executed again by replicas that keep all", .violated,
      [
        cluster, Facts.executed(0, 1), .snapshot(replica: 0, slot: 4, forgets: false),
        .snapshot(replica: 1, slot: 4, forgets: false), Facts.executed(1, 2),
      ]),
    Ending(
      "Durability", "a snapshot lost by one of two", .holds,
      early + [.kept(.init(replica: 0, outcomes: []))]),
    Ending(
      "Durability", "snapshots lost by both", .violated,
      early + [.kept(.init(replica: 0, outcomes: [])), .kept(.init(replica: 1, outcomes: []))]),
    Ending(
      "Durability", "lost by one, and the other once it has it again", .holds,
      early + [
        .kept(.init(replica: 0, outcomes: [])), .snapshot(replica: 0, slot: 9),
        .kept(.init(replica: 1, outcomes: [])),
      ]),
    Ending(
      "Durability", "slots in place of the snapshot", .holds,
      early + [
        .kept(.init(replica: 0, through: 4, outcomes: [])),
        .kept(.init(replica: 1, snapshot: 2, through: 6, outcomes: [])),
      ]),
    Ending(
      "Durability", "slots with one missing", .violated,
      [cluster, submitted, Facts.bound(0, slot: 4), Facts.bound(1, slot: 4), Facts.final()]
        + over(4)
        + [
          .kept(.init(replica: 0, through: 3, outcomes: [])),
          .kept(.init(replica: 1, snapshot: 2, through: 3, outcomes: [])),
        ]),
  ]

  @Test("After garbage collection a verdict is correct or inconclusive", arguments: endings)
  func ends(ending: Ending) throws {
    let property = try #require(Ledger.properties.first { $0.name == ending.property })
    var monitor = property.makeMonitor()
    monitor.runDidStart(correct: [NodeID(0), NodeID(1)])
    var isViolated = false
    for (index, fact) in ending.facts.enumerated() where !isViolated {
      let moment = RunPosition(step: UInt64(index + 1), microseconds: 7, node: 0)
      isViolated = monitor.observe(fact, .latch, at: moment) != nil
    }
    let result = monitor.finalResult(end: RunPosition(step: 99, microseconds: 9, node: 0))
    #expect((isViolated ? .violated : result.verdict) == ending.verdict)
    if ending.verdict == .inconclusive { #expect(result.obligation != nil) }
  }

  @Test("A Byzantine replica does not hold back garbage collection")
  func byzantineReplica() throws {
    let property = try #require(Ledger.properties.first { $0.name == "S4" })
    var monitor = property.makeMonitor()
    monitor.runDidStart(correct: [NodeID(0), NodeID(2), NodeID(9)])
    let moment = RunPosition(step: 1, microseconds: 1, node: 0)
    let facts: [LedgerFact] = [
      Facts.cluster(3, 1, 3), Facts.executed(0, 1, slot: 3), .snapshot(replica: 0, slot: 3),
    ]
    for fact in facts { #expect(monitor.observe(fact, .latch, at: moment) == nil) }
    #expect(monitor.finalResult(end: moment).verdict == .holds)
    _ = monitor.observe(Facts.executed(2, 1, slot: 3), .latch, at: moment)
    _ = monitor.observe(.snapshot(replica: 2, slot: 3), .latch, at: moment)
    _ = monitor.observe(Facts.executed(2, 2, slot: 3), .latch, at: moment)
    #expect(monitor.finalResult(end: moment).verdict == .inconclusive)
  }
}
