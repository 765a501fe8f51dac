import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneMachine
import NocturneTemporalLogic

@testable import NocturneModelChecking

/// Small protocols whose nodes follow a random transition table.
enum RandomProtocol: System {
  typealias Message = RandomMessage
  typealias Timer = RandomTimer
  typealias Record = RandomMessage
  typealias Fact = RandomFact

  static let properties = PropertyFile<RandomProjection>(
    SourceText(
      name: "RandomProtocol.properties",
      text: """
        /// Two facts exclude each other.
        property Apart = G !((exists n: a(n)) & (exists n: b(n)))
        /// A node never emits c once it has emitted b.
        property Ordered = forall n: G (b(n) -> G !c(n))
        """)
  ).all

  /// Generates a cluster and its bounds.
  ///
  /// - Parameter hasAdversary: Whether the last node is Byzantine.
  static func setting(seed: UInt64, hasAdversary: Bool = false, hasClock: Bool = false)
    -> ClusterSetting<RandomNode>
  {
    var random = RandomStream(seed: seed, name: "protocol", index: 0)
    let nodes = 2 + Int(random.randomBelow(2))
    let networks = NetworkSemantics.allCases
    var bounds = ClusterBounds(
      network: networks[Int(random.randomBelow(UInt64(networks.count)))],
      timers: Int(random.randomBelow(2)))
    switch random.randomBelow(6) {
    case 0:
      bounds.crashes = 1
      bounds.restarts = 1
    case 1 where bounds.network != .set: bounds.drops = 1
    case 2 where bounds.network != .set: bounds.duplicates = 1
    default: break
    }
    if hasAdversary {
      bounds.adversary.nodes = [NodeID(nodes - 1)]
      bounds.adversary.relays = random.randomBelow(3) > 0
      bounds.adversary.honestSteps = 100
    }
    if hasClock { bounds.clock = SteppedClock(step: .milliseconds(1), until: .milliseconds(2)) }
    let cluster = Cluster<RandomNode>(
      (0..<nodes).map { index in
        .init(
          group: "node", index: index,
          node: RandomNode(table: seed, nodes: UInt8(nodes), isTimed: hasClock), stores: ["log"])
      })
    var setting = ClusterSetting(cluster, CryptoProvider(mode: .ideal, seed: 0), bounds) { "\($0)" }
    setting.properties = properties
    if hasAdversary { setting.addAdversary(Adversary(cluster, setting.cryptographer, bounds)) }
    return setting
  }

  /// Returns nil if the system has more states than `limit`.
  static func stateCount(of system: ClusterSystem, below limit: Int) throws -> Int? {
    var options = SearchOptions()
    options.checksDeadlock = false
    options.limits.states = limit
    options.round = 256
    let result = try ModelChecker(system).explore([], options)
    return result.isComplete ? result.counts.distinct : nil
  }
}

/// A message or record, of one of four kinds.
struct RandomMessage: Labelled {
  static let labels = ["w", "x", "y", "z"]
  let label: UInt8

  init(_ label: UInt8) { self.label = label }
  func encode(into writer: inout CanonicalWriter) { writer.put(label) }
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) { label = try reader.take() }
}

/// The only timer.
@Canonical
struct RandomTimer: Labelled {
  static let labels = ["tick", "tock"]
  var label: UInt8 = 0
}

struct RandomFact: Labelled {
  static let labels = ["a", "b", "c"]
  let label: UInt8
  let node: UInt16

  init(_ label: UInt8, _ node: UInt16) {
    self.label = label
    self.node = node
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(label)
    writer.put(node)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    label = try reader.take()
    node = try reader.take()
  }
}

/// Maps each fact to the proposition with the same name.
struct RandomProjection: FactProjection {
  static let schema = FactSchema(
    RandomFact.labels.map { Proposition($0, [.init("node", .number)], "A node emits \($0).") })
  static let isStateless = true

  mutating func project(
    _ fact: RandomFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.insert(Int(fact.label), FactValues(UInt64(fact.node)))
  }

  func isRelevant(_ fact: RandomFact, _ base: FactBase) -> Bool {
    base.isUsedByFormula(Int(fact.label))
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}

/// A node whose reaction to each state and input is a pseudorandom function of a seed.
///
/// A third of the reactions ignore the input, and a third only record it, like a vote. So some
/// inputs commute, and others do not.
struct RandomNode: Forging {
  typealias S = RandomProtocol

  let table: UInt64
  let nodes: UInt8
  /// Whether some reactions depend on the time, and set the timer again.
  let isTimed: Bool
  var state: UInt8 = 0
  /// The number of sends and writes left. It makes every protocol terminate.
  var outputsLeft: UInt8 = 3

  init(table: UInt64, nodes: UInt8, isTimed: Bool) {
    self.table = table
    self.nodes = nodes
    self.isTimed = isTimed
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(table)
    writer.put(nodes)
    writer.encode(isTimed)
    writer.put(state)
    writer.put(outputsLeft)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    table = try reader.take()
    nodes = try reader.take()
    isTimed = try reader.decode()
    state = try reader.take()
    outputsLeft = try reader.take()
  }

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    switch input {
    case .start(let durable):
      for record in durable { state |= 1 << record.label }
      context.setTimer(RandomTimer(), after: .milliseconds(1))
      act(8, &context)
    case .received(let message, _): act(message.label, &context)
    case .timerFired: act(4, &context)
    case .stored: act(5, &context)
    case .storeFailed: act(6, &context)
    }
  }

  func signableMessages(given observed: [RandomMessage], _ context: inout Context<S>)
    -> [RandomMessage]
  {
    observed.map { RandomMessage($0.label ^ 1) }.filter { $0.label == state & 3 }
  }

  private mutating func act(_ input: UInt8, _ context: inout Context<S>) {
    var entry = RandomStream(
      seed: table, name: "entry",
      index: UInt64(context.me.index) << 16 | UInt64(state) << 8 | UInt64(input))
    let before = state
    switch entry.randomBelow(6) {
    case 0, 1: if input < 8 { return }
    case 2, 3: state |= 1 << (input & 3)
    case 4: state = UInt8(entry.randomBelow(16))
    default: state = UInt8(entry.randomBelow(16)) | UInt8(context.choose(2))
    }
    if isTimed, entry.randomBelow(3) == 0, context.now > .zero { state ^= 2 }
    if state == before, input < 8 { return }
    // The output depends on the new state, not on the last input.
    var outcome = RandomStream(
      seed: table, name: "outcome", index: UInt64(context.me.index) << 8 | UInt64(state))
    if outputsLeft > 0, outcome.randomBelow(2) == 0 || input == 8 {
      outputsLeft -= 1
      let message = RandomMessage(UInt8(outcome.randomBelow(4)))
      let receiver = NodeID(Int(outcome.randomBelow(UInt64(nodes))))
      if outcome.randomBelow(3) == 0 {
        context.broadcast(message, to: NodeSet(0..<Int(nodes)))
      } else {
        context.send(message, to: receiver)
      }
    }
    if outcome.randomBelow(3) == 0 {
      let fact = RandomFact(UInt8(outcome.randomBelow(3)), context.me.index)
      context.observe(fact, outcome.randomBelow(2) == 0 ? .latch : .pulse)
    }
    if outputsLeft > 0, outcome.randomBelow(6) == 0 {
      outputsLeft -= 1
      _ = context.write(RandomMessage(UInt8(outcome.randomBelow(4))), to: StoreID(0))
    }
    if isTimed, outcome.randomBelow(4) == 0 {
      let timer = RandomTimer(label: UInt8(outcome.randomBelow(2)))
      context.setTimer(timer, after: Ticks(500 * outcome.randomBelow(5)))
    }
  }
}
