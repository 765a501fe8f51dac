import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
@testable import NocturneLedger
@testable import NocturnePBFT
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import Testing

/// A run of the ledger in the simulator, with a record of what a scenario cannot look at.
///
/// Times are in milliseconds. A run stays on one thread; it is `Sendable` because nodes have to be.
final class ClusterRun: @unchecked Sendable {
  let harness: NodeHarness
  let replicas: Int
  var plan: SimulationPlan
  /// Sees each input before its node does, and returns whether the node gets it.
  var admits: (Input<Ledger>, LedgerNode, inout Context<Ledger>) -> Bool = { _, _, _ in true }
  /// Changes each input before its node gets it.
  var replaces: (Input<Ledger>) -> Input<Ledger> = { $0 }
  /// Sees each node after its step, with the node's ID and the time.
  var didStep: (LedgerNode, NodeID, Ticks) -> Void = { _, _, _ in }

  private(set) var facts: [(fact: LedgerFact, at: RunPosition)] = []
  private(set) var delivered: [LedgerMessage] = []
  /// The records that each node has written and not released.
  private(set) var written: [[(record: LedgerRecord, store: StoreID, ticket: WriteTicket)]]
  private(set) var record = RunRecord(seed: 0)

  init(
    _ configuration: LedgerConfiguration, seed: UInt64 = 1, delay: ClosedRange<UInt64> = 4...6,
    wal: UInt64 = 2, ledger: UInt64 = 20
  ) throws {
    harness = try NodeHarness(configuration)
    replicas = configuration.replicas
    written = harness.members.map { _ in [] }
    plan = SimulationPlan(seed: seed)
    plan.profiles[0].delay = try .uniform(
      low: delay.lowerBound * 1_000, high: delay.upperBound * 1_000)
    plan.stores = {
      StoreProfile(delay: .constantDelay(.milliseconds($1.index == 0 ? wal : ledger)))
    }
    plan.duration = .seconds(400)
    plan.eventLimit = 400_000
  }

  func crash(_ node: Int, at time: UInt64, restart: UInt64? = nil) {
    plan.faults.crashes.append(
      Crash(
        NodeID(node), at: .milliseconds(time), restart: restart.map { .milliseconds($0) } ?? .never)
    )
  }

  func isolate(_ nodes: Range<Int>, from start: UInt64, until end: UInt64) {
    let sides = [NodeSet(nodes), NodeSet(harness.members.indices).subtracting(NodeSet(nodes))]
    plan.faults.partitions.append(
      Partition(.symmetric, sides: sides, from: .milliseconds(start), until: .milliseconds(end)))
  }

  /// Duplicates one message in ten, and for a time loses one in so many.
  func lose(oneIn count: Int, until end: UInt64) throws {
    plan.profiles[0].duplicate = try #require(Probability(partsPerBillion: 100_000_000))
    admits = { input, _, context in
      guard case .received = input, context.now < .milliseconds(end) else { return true }
      return context.choose(count) > 0
    }
  }

  /// Runs to the end, and expects that no property is violated but the named ones.
  func finish(violating expected: [String] = []) throws {
    let simulator = Simulator(
      Cluster(harness.members).map { Tapped(node: $1, run: self) },
      cryptographer: harness.cryptographer, plan: plan,
      properties: Ledger.demanded + [Property("Facts", "Records facts.") { Recorder(run: self) }])
    record = try simulator.runToCompletion()
    #expect(!record.ending.reachedLimit)
    #expect(record.properties.filter { $0.result.verdict == .violated }.map(\.name) == expected)
  }

  /// Runs to the end, and expects that all commands are final and the ledgers from one replica on
  /// are equal.
  func complete(_ commands: Int, from first: Int = 0) throws {
    try finish()
    #expect(count("shownFinal") == commands)
    var ledgers = [[UInt64: Digest]](repeating: [:], count: replicas)
    for case (.durable(let replica, let slot, let execution), _) in facts {
      ledgers[Int(replica)][slot] = execution
    }
    let differing = (first..<replicas).filter { ledgers[$0] != ledgers[first] }
    #expect(differing == [], "slots: \(ledgers.map(\.count))")
  }

  /// When the facts of one kind were emitted, in microseconds.
  func times(_ label: String) -> [UInt64] {
    facts.filter { $0.fact.labelText == label }.map(\.at.microseconds)
  }

  func count(_ label: String, before end: UInt64 = .max) -> Int {
    times(label).count { $0 / 1_000 < end }
  }

  func deliveries(_ label: String) -> Int { delivered.count { $0.labelText == label } }

  func verdict(_ property: String) -> Verdict? {
    record.properties.first { $0.name == property }?.result.verdict
  }

  private struct Recorder: Monitor {
    let run: ClusterRun

    func observe(_ fact: LedgerFact, _ change: FactChange, at moment: RunPosition) -> Violation? {
      run.facts.append((fact, moment))
      return nil
    }

    func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }
  }

  private struct Tapped: Node {
    var node: LedgerNode
    let run: ClusterRun

    init(node: LedgerNode, run: ClusterRun) {
      self.node = node
      self.run = run
    }

    init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
      throw .notCanonical("the simulator decodes no node", at: reader.offset)
    }

    func encode(into writer: inout CanonicalWriter) { node.encode(into: &writer) }

    static func == (left: Self, right: Self) -> Bool { left.node == right.node }

    mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
      guard run.admits(input, node, &context) else { return }
      if case .received(let message, _) = input { run.delivered.append(message) }
      node.step(run.replaces(input), &context)
      run.didStep(node, context.me, context.now)
      let me = Int(context.me.index)
      for effect in context.effects {
        if case .write(let record, let store, let ticket) = effect {
          run.written[me].append((record, store, ticket))
        } else if case .deleteRecords(let ticket, let store) = effect {
          run.written[me].removeAll { $0.store == store && $0.ticket <= ticket }
        }
      }
    }
  }
}

extension Ledger {
  /// The properties that must hold.
  static var demanded: [Property<LedgerFact>] { properties.filter { $0.published == nil } }

  /// The properties that apply when all optional parts are off.
  static var basic: [Property<LedgerFact>] {
    demanded.filter { !LedgerFeature.all.flatMap(\.properties).contains($0.name) }
  }
}
