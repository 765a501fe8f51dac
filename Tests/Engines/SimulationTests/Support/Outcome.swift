import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic

/// The results of a finished test run.
struct Outcome<N: Node> {
  var record: RunRecord
  /// The final node states.
  var nodes: [N]
  var entries: [TraceEntry]

  /// The events of the run, one a line.
  var lines: [String] { entries.map(\.line) }
}

extension Outcome where N == ToyNode {
  /// Returns a node's inputs since its last start.
  func log(_ node: Int) -> [String] { nodes[node].log }
}

extension Outcome {
  /// The counts of a kind of fault.
  func fault(_ kind: FaultKind) -> FaultCount {
    var count = FaultCount()
    if let record = record.faults.first(where: { $0.kind == kind.name }) {
      count.requested = record.requested
      count.injected = record.injected
      count.effective = record.effective
    }
    return count
  }

  /// The number of messages still in flight.
  var inFlight: UInt64 {
    record.messages.sent + record.messages.duplicated - record.messages.delivered
      - record.messages.dropped
  }
}

extension FaultCount {
  init(_ requested: UInt64, _ injected: UInt64, _ effective: UInt64) {
    self.init()
    self.requested = requested
    self.injected = injected
    self.effective = effective
  }
}

extension TraceEntry {
  /// The entry in short, such as `25 b: deliver ODD 3 from a`.
  var line: String {
    var line = "\(microseconds) \(node.replacing("node ", with: "")): \(action)"
    if !label.isEmpty { line += " \(label) \(slot)" }
    if let from { line += " from \(from.replacing("node ", with: ""))" }
    for fact in facts { line += " {\(fact)}" }
    return line
  }
}

/// Runs toys with two stores each, on links that take 10 µs, unless the plan is changed.
func simulate(
  _ nodes: [ToyNode], seed: UInt64 = 1, properties: [Property<ToyFact>] = [],
  _ change: (inout SimulationPlan) -> Void = { _ in }
) -> Outcome<ToyNode> {
  var plan = SimulationPlan(seed: seed)
  plan.profiles = [LinkProfile(delay: .constantDelay(Ticks(10)))]
  plan.captured = 1..<10_000
  change(&plan)
  do {
    return try run(Cluster(toys: nodes), plan, properties: properties)
  } catch {
    preconditionFailure("\(error)")
  }
}

/// Runs a cluster by a plan.
func run<N: Node>(
  _ cluster: Cluster<N>, _ plan: SimulationPlan, properties: [Property<N.S.Fact>] = []
) throws(ScheduleError) -> Outcome<N> {
  let simulator = Simulator(
    cluster, cryptographer: CryptoProvider(mode: .ideal, seed: plan.seed), plan: plan,
    properties: properties)
  let record = try simulator.runToCompletion()
  let nodes = cluster.members.indices.map { simulator.state(of: NodeID($0), as: N.self) }
  return Outcome(record: record, nodes: nodes, entries: simulator.captured)
}

extension Cluster where N == ToyNode {
  init(toys: [ToyNode]) {
    self.init(
      toys.enumerated().map {
        .init(group: "node", index: $0.offset, node: $0.element, stores: ["log", "disk"])
      })
  }
}

extension Probability {
  static func percent(_ count: UInt64) -> Probability {
    guard let probability = Probability(partsPerBillion: count * 10_000_000) else {
      preconditionFailure("\(count) per cent")
    }
    return probability
  }
}

extension NodeSet {
  init(_ positions: Int...) { self.init(positions.map { NodeID($0) }) }
}
