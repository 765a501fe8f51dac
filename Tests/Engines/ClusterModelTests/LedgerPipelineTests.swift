import NocturneClients
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneClusterModel
@testable import NocturneLedger

/// Builds small models of the ledger.
enum LedgerPipeline {
  struct Case: Sendable, CustomStringConvertible {
    var replicas = 2
    var clients = 1
    var commands: UInt64 = 1
    var timers: [(LedgerTimer, count: UInt8)] = []
    var crashing: NodeID?
    var silent: NodeID?
    var mutant: String?
    var network = NetworkSemantics.bag
    var sendsToAllReplicas = false
    var stabilises = false

    func on(_ network: NetworkSemantics) -> Self {
      var other = self
      other.network = network
      return other
    }

    var description: String {
      "\(replicas) replicas, \(clients) clients, \(commands) commands, timers \(timers.map(\.count)), "
        + "crashing \(crashing?.index ?? 99), \(mutant ?? "repaired"), \(network)"
    }
  }

  typealias Proposition = ClusterSetting<LedgerNode>.Proposition

  static let asksAgain = (1...2).map { number in
    Proposition("asks again for \(number)") { _, node in
      guard let client = node.client else { return false }
      return client.lanes.contains { $0.open.contains { $0.number == number && $0.attempt > 0 } }
    }
  }

  /// Propositions for each replica's progress.
  static let progress = (0..<4).flatMap { index in
    func proposition(_ name: String, _ holds: @escaping @Sendable (Replica) -> Bool) -> Proposition
    {
      Proposition("replica \(index) \(name)") { nodeIndex, node in
        guard nodeIndex == index, let replica = node.replica else { return false }
        return holds(replica)
      }
    }
    return [
      proposition("is in view 1") { $0.xavier.view == 1 },
      proposition("has executed in view 0") {
        $0.xavier.view == 0 && $0.xavier.log.lastExecuted > 0
      },
      proposition("has a final slot") { $0.xavier.log.lastFinal > 0 },
    ]
  }

  static func system(
    _ explored: Case, _ properties: [String], _ propositions: [Proposition] = asksAgain
  ) throws -> ClusterSystem {
    var configuration = LedgerConfiguration()
    configuration.replicas = explored.replicas
    configuration.faults = explored.replicas / 4
    configuration.clients = explored.clients
    configuration.mutant = explored.mutant
    configuration.workload.arrivals = .closed(
      outstanding: 1, think: .zero, commands: explored.commands)
    configuration.workload.sendsToAllReplicas = explored.sendsToAllReplicas
    let cryptographer = CryptoProvider(mode: .ideal, seed: 0)
    let cluster = try LedgerConfiguration.cluster(configuration, cryptographer: cryptographer)
    var bounds = ClusterBounds(network: explored.network)
    bounds.timerKinds = explored.timers.map { TimerBound($0.0.label, $0.count) }
    bounds.views = 2
    if let crashing = explored.crashing {
      bounds.crashes = 1
      bounds.restarts = 1
      bounds.crashing = [crashing]
    }
    if let silent = explored.silent {
      bounds.adversary.nodes = [silent]
      bounds.adversary.perTypeViewSlot = 0
    }
    var setting = ClusterSetting(cluster, cryptographer, bounds) { "\($0)" }
    setting.properties = Ledger.properties.filter { properties.contains($0.name) }
    setting.propositions = propositions
    setting.isFair = properties.contains("L1")
    setting.stabilises = explored.stabilises
    setting.views = ViewStructure(
      view: { $0.consensus?.view }, resendTimers: [LedgerTimer.resend, .summary].map(\.label))
    return ClusterSystem(setting)
  }

  static let safety = [
    "S1", "S2", "S2f", "L2", "Agreement", "Validity", "Integrity", "S4", "Durability",
    "ViewMonotone",
  ]

  static func commands(_ count: UInt64, mutant: String? = nil) -> Case {
    Case(commands: count, mutant: mutant)
  }

  static func clients(_ count: Int, mutant: String) -> Case {
    Case(clients: count, mutant: mutant)
  }

  static func retried(mutant: String? = nil) -> Case {
    Case(timers: [(.retry(lane: 0), 1)], mutant: mutant)
  }

  static func crashed(_ node: Int, mutant: String? = nil) -> Case {
    Case(crashing: NodeID(node), mutant: mutant)
  }
  static let askedAgain = Case(
    replicas: 1, timers: [(.retry(lane: 0), 1)], crashing: NodeID(0), mutant: "skipExecutedCheck")
}

@Suite("The ledger's pipeline")
struct LedgerPipelineTests {
  @Test(
    "Reduction changes neither verdicts nor path lengths",
    arguments: TestScale.sample(
      [
        LedgerPipeline.retried(), LedgerPipeline.commands(2), LedgerPipeline.crashed(0),
        LedgerPipeline.crashed(1), LedgerPipeline.retried().on(.set),
        LedgerPipeline.crashed(1).on(.set),
      ], quick: 1))
  func holds(explored: LedgerPipeline.Case) throws {
    let both = try CompoundClusterTests.Comparison(
      LedgerPipeline.system(explored, LedgerPipeline.safety))
    both.expectAgreement()
    #expect(both.single.properties.allSatisfy { $0.verdict == .holds })
    #expect(both.compound.counts.distinct < both.single.counts.distinct)
  }

  @Test(
    "Reduction preserves the counterexamples of mutants",
    arguments: TestScale.sample(
      [
        (LedgerPipeline.retried(mutant: "showBeforeDurable"), "S2"),
        (LedgerPipeline.retried(mutant: "finalAtOneAnchor"), "S2f"),
        (LedgerPipeline.commands(2, mutant: "frozenSequence"), "S1"),
        (LedgerPipeline.commands(2, mutant: "rawBatchTime"), "L2"),
        (LedgerPipeline.crashed(1, mutant: "forgetsLedger"), nil),
        (LedgerPipeline.retried(mutant: "showBeforeDurable").on(.set), "S2"),
        (LedgerPipeline.retried(mutant: "finalAtOneAnchor").on(.set), "S2f"),
        (LedgerPipeline.crashed(1, mutant: "forgetsLedger").on(.set), nil),
        (LedgerPipeline.askedAgain, "Integrity"),
      ], quick: 1))
  func violated(explored: LedgerPipeline.Case, property: String?) throws {
    let both = try CompoundClusterTests.Comparison(
      LedgerPipeline.system(explored, LedgerPipeline.safety))
    both.expectAgreement()
    if let property { #expect(both.single[property]?.verdict == .violated) }
  }

  @Test(
    "Every random run ends in a monitor state that the reduced search also reaches",
    arguments: TestScale.input(
      [
        LedgerPipeline.Case(
          replicas: 4, timers: [(.retry(lane: 0), 1), (.request, 1)], silent: NodeID(0))
      ], quick: [LedgerPipeline.retried()])
      + [LedgerPipeline.Case(replicas: 4, silent: NodeID(3), sendsToAllReplicas: true)])
  func ends(explored: LedgerPipeline.Case) throws {
    var system = try LedgerPipeline.system(explored, ["S1", "S2f", "Agreement", "Integrity"])
    var reduced = try #require(system.compound)
    let ends = reduced.terminalMonitorStates()
    for seed in UInt64(1)...TestScale.count(60, quick: 8) {
      #expect(ends.contains(system.monitorStateAfterRandomRun(seed)), "seed \(seed)")
    }
  }

  @Test(
    "Reduction preserves the reachable combinations of replica progress",
    arguments: TestScale.sample(
      [
        LedgerPipeline.retried(), LedgerPipeline.crashed(0), LedgerPipeline.crashed(1),
        LedgerPipeline.retried().on(.set), LedgerPipeline.crashed(1).on(.set),
      ], quick: 1))
  func progressAtOnce(explored: LedgerPipeline.Case) throws {
    try Self.progressAtOnce(explored, minCount: 5)
  }

  static func progressAtOnce(_ explored: LedgerPipeline.Case, minCount: Int) throws {
    var system = try LedgerPipeline.system(explored, ["S2f"], LedgerPipeline.progress)
    let letters = system.letters()
    #expect(letters.count >= minCount)
    var reduced = try #require(system.compound)
    #expect(reduced.letters() == letters)
  }

  @Test(
    "The compound form violates the expected properties",
    .needsFullScale,
    arguments: [
      (nil, ""), ("finalAtOneAnchor", "S2f Durability"), ("showBeforeDurable", "S2 S2f Durability"),
    ])
  func sameViolations(mutant: String?, violated: String) throws {
    let explored = LedgerPipeline.Case(
      replicas: 4, timers: [(.retry(lane: 0), 1), (.request, 1)], silent: NodeID(0), mutant: mutant)
    let system = try LedgerPipeline.system(explored, LedgerPipeline.safety)
    var reduced = try #require(system.compound)
    let ever = reduced.letters().reduce(0, |)
    let found = reduced.propositions.enumerated().filter { bit, name in
      ever >> UInt64(bit) & 1 == 1 && name.hasSuffix("_violated")
    }
    #expect(found.map { $0.element.dropLast(9) }.joined(separator: " ") == violated)
  }

  @Test("A timer bound limits consecutive firings, so each command can be retried")
  func timersInARow() throws {
    let explored = LedgerPipeline.Case(replicas: 1, commands: 2, timers: [(.retry(lane: 0), 1)])
    var system = try #require(LedgerPipeline.system(explored, ["S2f"]).compound)
    #expect(system.histories() == [0b00, 0b01, 0b10, 0b11])
  }

  @Test(
    "A counterexample of the compound form replays in single steps, even with crashes")
  func repeated() throws {
    var explored = LedgerPipeline.Case(
      replicas: 2, timers: [(.request, 1)], crashing: NodeID(1), mutant: "showBeforeDurable",
      sendsToAllReplicas: true)
    explored.network = .set
    var options = SearchOptions()
    options.usesPartialOrderReduction = true
    options.checksDeadlock = false
    let system = try LedgerPipeline.system(explored, ["S2"])
    let found = try ModelChecker(system).explore(system.stateProperties, options)["S2"]
    #expect(found?.verdict == .violated)
    #expect(try #require(found?.path).steps.count > 0)
  }
}

@Suite("The ledger's pipeline with four replicas, state by state", .slow)
struct LedgerPipelineTestsSlow {
  @Test("A silent primary is replaced, and every command eventually becomes final")
  func progress() throws {
    var explored = LedgerPipeline.Case(
      replicas: 4, timers: [(.retry(lane: 0), 1), (.request, 1)], silent: NodeID(0))
    explored.stabilises = true
    let property = try #require(Ledger.properties.first { $0.name == "L1" })
    func verdict() throws -> Verdict? {
      try ClusterPropertyTests.liveness(of: property, in: LedgerPipeline.system(explored, ["L1"]))
    }
    #expect(try verdict() == .holds)
    explored.mutant = "neverViewChange"
    // The resend timers keep counting, so no round after GST repeats an earlier one.
    #expect(try verdict() == .inconclusive)
    explored.mutant = nil
    explored.timers = []
    explored.stabilises = false
    #expect(try verdict() == .inconclusive, "the budget withholds every timeout")
  }

  @Test("Reduction preserves the reachable combinations of replica progress")
  func progressAtOnce() throws {
    try LedgerPipelineTests.progressAtOnce(
      LedgerPipeline.Case(
        replicas: 4, timers: [(.retry(lane: 0), 1), (.request, 1)], silent: NodeID(0)), minCount: 15
    )
  }
}
