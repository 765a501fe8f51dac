import NocturneCatalog
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneRunner

/// The things that a hunt might do to a scenario.
private enum Harm: CaseIterable {
  case loss, duplicate, partition, overtaking
  case lateMessage, otherDelays, slowLinkForGood, pause, slowWrite
  case smallClockError, largeClockError
  case writeError, tornWrite, lostData
  case replicaRestart, oneByzantine, twoByzantine, oneDead, twoDead, twoFaulty, threeFaulty
  case clientRestart, byzantineClient, deadClient, twoFaultyClients
  case faultAfterGST
}

/// Random values for the fields of `assumes:`.
private struct Assumptions {
  struct Role {
    let byzantine: Int
    let dead: Int
    let recovers: Bool

    init(upTo most: Int, _ dice: inout Dice) {
      byzantine = dice.below(most + 1)
      dead = dice.below(most + 1)
      recovers = dice.chance(50)
    }

    var text: String { "{byzantine: \(byzantine), dead: \(dead), recovers: \(recovers)}" }
  }

  static let gst = Ticks.milliseconds(100)

  let links: String
  let timing: String
  let isFIFO: Bool
  let clockError: String
  let replicas: Role
  let clients: Role
  let storage: [String]
  let hasGST: Bool

  init(seed: Int) {
    var dice = Dice(UInt64(seed))
    // Partitions depend on both, so six seeds in a row give all pairs.
    links = ["reliable", "fair-lossy"][seed % 2]
    timing = ["synchronous", "partially-synchronous", "asynchronous"][seed % 3]
    isFIFO = dice.chance(50)
    clockError = dice.pick(["0 ms", "5 ms", "any"])
    replicas = Role(upTo: 2, &dice)
    clients = Role(upTo: 1, &dice)
    storage = ["process-crash"] + ["power-loss", "io-errors"].filter { _ in dice.chance(50) }
    hasGST = seed % 4 < 2 && timing != "asynchronous"
  }

  var scenario: String {
    """
    name: drawn
    system: hotstuff
    n: 4
    duration: 400 ms
    \(hasGST ? "gst: \(Self.gst.microseconds) us" : "")
    parameters: {timeout: 50 ms}
    clients: {count: 2, load: {model: closed, commands: 2}}
    links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
    assumes:
      links: \(links)
      timing: \(timing)
      fifo: \(isFIFO)
      clockError: \(clockError)
      replicas: \(replicas.text)
      clients: \(clients.text)
      storage: [\(storage.joined(separator: ", "))]
    """
  }

  /// The oracle. It knows only the text above, and nothing of `admit` and `excess`.
  func allows(_ harm: Harm) -> Bool {
    switch harm {
    case .loss, .duplicate: links == "fair-lossy"
    case .partition: links == "fair-lossy" || timing != "synchronous"
    case .overtaking: !isFIFO
    case .lateMessage, .otherDelays, .pause, .slowWrite: timing != "synchronous"
    case .slowLinkForGood: timing == "asynchronous"
    case .smallClockError: clockError != "0 ms"
    case .largeClockError: clockError == "any"
    case .writeError: storage.contains("io-errors")
    case .tornWrite: storage.contains("power-loss") && (replicas.recovers || clients.recovers)
    case .replicaRestart: replicas.recovers
    case .oneByzantine: replicas.byzantine >= 1
    case .twoByzantine: replicas.byzantine >= 2
    case .oneDead: replicas.dead >= 1
    case .twoDead: replicas.dead >= 2
    case .twoFaulty: max(replicas.byzantine, replicas.dead) >= 2
    case .clientRestart: clients.recovers
    case .byzantineClient: clients.byzantine >= 1
    case .deadClient: clients.dead >= 1
    case .lostData, .threeFaulty, .twoFaultyClients, .faultAfterGST: false
    }
  }
}

/// Reads the harm from the faults and the settings of a drawn scenario.
private struct Harms {
  private(set) var found: Set<Harm> = []
  private let replicas = NodeSet(0..<4)
  private let clients = NodeSet(4..<6)
  private var faulty = NodeSet()

  init(of drawn: Scenario, from plain: Scenario, hasGST: Bool) {
    addFaultyNodes(drawn.faults)
    for fault in drawn.faults {
      addEffect(of: fault)
      add(.faultAfterGST, if: hasGST && Self.end(of: fault) > Assumptions.gst)
    }
    let link = drawn.linkProfile(from: NodeID(0), to: NodeID(1))
    add(.overtaking, if: !link.isOrdered)
    add(.otherDelays, if: drawn.defaultLink.delay != plain.defaultLink.delay)
    add(.slowLinkForGood, if: drawn.linkRules.contains { $0.value.jitter != nil })
    add(.slowWrite, if: drawn.stores.map(\.value.delay) != plain.stores.map(\.value.delay))
  }

  private mutating func add(_ harm: Harm, if isPresent: Bool = true) {
    if isPresent { found.insert(harm) }
  }

  private mutating func addFaultyNodes(_ faults: [Fault]) {
    let byzantine = NodeSet(faults.filter { !$0.behaviours.isEmpty }.flatMap(\.nodes))
    let dead = NodeSet(faults.filter(\.stopsForGood).flatMap(\.nodes)).subtracting(byzantine)
    faulty = byzantine.union(dead)
    let counts: [(Harm, NodeSet, of: NodeSet, atLeast: Int)] = [
      (.oneByzantine, byzantine, replicas, 1), (.twoByzantine, byzantine, replicas, 2),
      (.oneDead, dead, replicas, 1), (.twoDead, dead, replicas, 2),
      (.twoFaulty, faulty, replicas, 2), (.threeFaulty, faulty, replicas, 3),
      (.byzantineClient, byzantine, clients, 1), (.deadClient, dead, clients, 1),
      (.twoFaultyClients, faulty, clients, 2),
    ]
    for (harm, nodes, role, least) in counts {
      add(harm, if: nodes.intersection(role).count >= least)
    }
  }

  private mutating func addEffect(of fault: Fault) {
    switch fault.effect {
    case .byzantine: break
    case .crash:
      add(.replicaRestart, if: !fault.isEndless && fault.nodes.contains(where: replicas.contains))
      add(.clientRestart, if: !fault.isEndless && fault.nodes.contains(where: clients.contains))
    case .pause: add(.pause, if: !fault.stopsForGood)
    case .partition(let separation):
      // A faulty node may omit any message, so only a cut between two correct ones counts.
      let others = separation.others.isEmpty ? [replicas.union(clients)] : separation.others
      let correct = replicas.union(clients).subtracting(faulty)
      let sides = ([fault.nodes] + others).filter { $0.contains(where: correct.contains) }
      add(.partition, if: sides.count > 1)
    case .link(.loss(let chance), _), .link(.corrupt(let chance), _):
      add(.loss, if: chance != .never)
    case .link(.duplicate(let chance), _): add(.duplicate, if: chance != .never)
    case .link(.reorder, _), .link(.hold, _): add(.lateMessage)
    case .clock(let skew, let drift):
      add(.smallClockError, if: skew != 0)
      add(.largeClockError, if: abs(skew) > 5_000 || drift != 0)
    case .store(let kind, _, _, _):
      switch kind {
      case .delay: add(.slowWrite)
      case .unavailable, .falseFailure: add(.writeError)
      case .torn: add(.tornWrite)
      // Any crash may keep a write that was not yet acknowledged.
      case .lostAck: break
      // The system has no files, so nothing allows their faults.
      case .ackBeforeDurable, .truncateTail, .rollback, .bitRot, .full, .unreadable: add(.lostData)
      }
    }
  }

  /// The end of an outage or of a fault of a store, with its last slow write; else zero.
  private static func end(of fault: Fault) -> Ticks {
    switch fault.effect {
    case .store(_, _, _, let delay): fault.until + delay
    case .crash, .pause: fault.isEndless ? .zero : fault.trigger?.until ?? fault.until
    default: .zero
    }
  }
}

@Suite("The faults that a hunt draws")
struct FaultGeneratorTests {
  private static let models = (1...TestScale.count(120, quick: 12)).map(Assumptions.init)

  @Test("Each harm that a model can allow is allowed by one of the models, and excluded by another")
  func variety() {
    let fixed = Harm.allCases.filter { harm in Set(Self.models.map { $0.allows(harm) }).count < 2 }
    #expect(fixed == [.lostData, .threeFaulty, .twoFaultyClients, .faultAfterGST])
  }

  @Test("No strategy draws what the fault model excludes, and all else is drawn sometimes")
  func draws() throws {
    #expect(Set(HuntRecipe.table.map(\.strategy)) == Set(HuntStrategy.allCases))
    // The times and events at which faults aim are the same for all models.
    let first = try TextScenario(Self.models[0].scenario, Systems.all)
    let outcome = try first.system.run(first.scenario, RunProfile.request(seed: 1))
    var schema = first.system.schema
    let profile = RunProfile(outcome, first.scenario, schema)
    // Only the fault model shall keep a fault away, and not this system.
    schema.check = { _ in [] }
    schema.implements.append(.tasks)
    for model in Self.models.suffix(TestScale.count(Self.models.count, quick: 3)) {
      try compare(model, schema, profile)
    }
  }

  private func compare(_ model: Assumptions, _ schema: SystemSchema, _ profile: RunProfile) throws {
    let plain = try TextScenario(model.scenario, Systems.all).scenario
    var missing = Set(Harm.allCases.filter(model.allows))
    var seed: UInt64 = 0
    for turn in 0..<200 where turn < TestScale.count(40, quick: 2) || !missing.isEmpty {
      for recipe in HuntRecipe.table {
        seed += 1
        let random = RandomStream(seed: seed, name: model.scenario, index: 0)
        var generator = FaultGenerator(plain, schema, profile, drawnFields: [], random: random)
        generator.turn = turn
        generator.demandsProgress = turn % 2 == 0
        generator.addFaults(of: recipe)
        let found = Harms(of: generator.edited, from: plain, hasGST: model.hasGST).found
        let excluded = found.filter { !model.allows($0) }
        try #require(excluded.isEmpty, "\(recipe.strategy), \(excluded):\n\(generator.edited.yaml)")
        missing.subtract(found)
      }
    }
    #expect(missing.isEmpty, "never drawn in\n\(model.scenario)")
  }
}
