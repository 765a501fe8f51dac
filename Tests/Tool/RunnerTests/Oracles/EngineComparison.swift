import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneRunner
import Testing

/// Runs a system under random faults, and compares the two engines in both directions.
struct EngineComparison {
  let systems: Registry<SystemEntry>
  /// The scenario without delays, faults and `check:`.
  let scenario: String
  /// The nodes that may crash or pause.
  let nodes: [String]
  let stores: [String]
  var hasByzantineNode = false
  /// The length of the run, in ticks of the clock and in events.
  let length: (ticks: Int, events: Int)
  /// The number of random walks that look for counterexamples.
  var walks = 3
  /// Further text for the report of a difference.
  var details: () -> String = { "" }

  private static let byzantineNode = "replica 0"

  /// Records an issue unless the run is a path of the checker, and all counterexamples replay.
  func compare(seed: UInt64, runSeed: UInt64, _ coverage: inout Coverage) throws {
    var dice = Dice(seed, 1)
    let isFIFO = dice.chance(30)
    let common = scenario + "\n" + drawFaults(isFIFO: isFIFO, &dice)
    let behaviours = dice.pick([
      "equivocate", "equivocate", "equivocate, replay", "replay", "{kind: silent, to: replica 1}",
    ])
    let byzantine =
      hasByzantineNode
      ? "byzantine: [{nodes: \(Self.byzantineNode), behaviours: [\(behaviours)]}]\n" : ""
    var request = RunRequest(seed: runSeed, crypto: .ideal, captured: 1..<UInt64.max)
    request.maxEvents = UInt64(length.events)
    request.keptEvents = Array(1...request.maxEvents)
    let simulated = try TextScenario(common + byzantine, systems)
    let run = try simulated.system.run(simulated.scenario, request)
    let events = stepsOfCorrectNodes(run.captured)
    let check = checkSection(for: run.record.measured, events, isFIFO: isFIFO)
    let checked = try TextScenario(common + check, systems)
    func report(_ problem: String) {
      Issue.record("seed \(seed): \(problem)\n\(common + byzantine + check)\n\(details())")
    }

    count(run.record.measured, events, &coverage)
    coverage.count("fifo", if: isFIFO)
    let walk = try checked.system.walk(checked.scenario, #require(checked.scenario.check), [])
    var search = PathSearch(walk, following: events)
    if let difference = search.findDifference() { report(difference) }

    let outcome = try checked.check { request in
      request.search = .random
      request.walks = RandomWalks(seed: .standard, walks: walks, steps: length.events * 2 / 3)
    }
    for problem in try checked.replayCounterexamples(of: outcome, &coverage) { report(problem) }
  }

  /// Delays and faults whose times are all on the clock's grid.
  private func drawFaults(isFIFO: Bool, _ dice: inout Dice) -> String {
    func time(_ ticks: Int) -> String { "\(UInt64(ticks) * RandomProtocol.tick) us" }
    func delay(_ dice: inout Dice) -> String {
      "{empirical: [\((0..<4).map { _ in time(dice.below(4)) }.joined(separator: ", "))]}"
    }
    var text = """
      duration: \(time(length.ticks))
      crypto: ideal
      links:
        default: {delay: \(delay(&dice)), fifo: \(isFIFO), loss: \(dice.pick([0, 0, 15])) %, \
      duplicate: \(dice.pick([0, 0, 15])) %}

      """
    if !stores.isEmpty { text += "stores:\n" }
    for store in stores {
      let faults = dice.chance(25) ? "{kind: unavailable, chance: 30 %}" : ""
      text += "  \(store): {delay: \(delay(&dice)), faults: [\(faults)]}\n"
    }
    var crashes = [String]()
    var pauses = [String]()
    for _ in 0..<dice.pick([0, 1, 1, 2]) {
      let node = dice.pick(nodes)
      let start = dice.below(1 + length.ticks / 3)
      let crash = start + 1 + dice.below(3)
      // A write that ends during a pause is durable, but a crash keeps the node from learning that.
      if dice.chance(50) {
        pauses.append(
          "{node: \(node), at: \(time(start)), until: \(time(start + 1 + dice.below(5)))}")
      }
      if dice.chance(85) {
        let restart = dice.chance(85) ? time(crash + 1 + dice.below(2)) : "never"
        crashes.append("{node: \(node), at: \(time(crash)), restart: \(restart)}")
      }
    }
    return text + "crashes: [\(crashes.joined(separator: ", "))]\n"
      + "pauses: [\(pauses.joined(separator: ", "))]\n"
  }

  /// The steps up to the first one that is not on the clock's grid.
  private func stepsOfCorrectNodes(_ trace: [TraceEntry]) -> [TraceEntry] {
    var down: Set<String> = []
    return trace.prefix { $0.microseconds % RandomProtocol.tick == 0 }.filter { event in
      if hasByzantineNode, event.node == Self.byzantineNode { return false }
      if event.action == "start" { down.remove(event.node) }
      if event.action == "crash" { return down.insert(event.node).inserted }
      return !["pause", "resume", "restart"].contains(event.action)
    }
  }

  private func restarts(in events: [TraceEntry]) -> Int {
    let starts = events.filter { $0.action == "start" }.map(\.node)
    return starts.count - Set(starts).count
  }

  /// Bounds that allow exactly the faults of the run.
  private func checkSection(for run: Measurements, _ events: [TraceEntry], isFIFO: Bool) -> String {
    let budgets = [
      "drop: \(run.messages.drops[MessageStatistics.DropReason.loss.rawValue])",
      "duplicate: \(run.messages.duplicated)", "crash: \(events.count { $0.action == "crash" })",
      "restart: \(restarts(in: events))",
      "store: \(run.faults.first { $0.kind == "storeUnavailable" }?.injected ?? 0)",
    ]
    let tick = RandomProtocol.tick
    var lines = [
      "network: \(isFIFO ? "fifo" : "bag")", "budgets: {\(budgets.joined(separator: ", "))}",
      "clock: {step: \(tick) us, until: \(UInt64(length.ticks) * tick) us}",
    ]
    if events.contains(where: { $0.action == "crash" }) {
      // A restart squares the states of the Byzantine node's own code, so only some runs allow it.
      let crashing = nodes.filter {
        !hasByzantineNode || $0 != Self.byzantineNode || events.count % 4 == 0
      }
      lines.append("crashing: [\(crashing.joined(separator: ", "))]")
    }
    if hasByzantineNode { lines.append("byzantine: {nodes: \(Self.byzantineNode)}") }
    return "check:\n" + lines.map { "  \($0)\n" }.joined()
  }

  private func count(_ run: Measurements, _ events: [TraceEntry], _ coverage: inout Coverage) {
    coverage.count("runs")
    coverage.count("runs of 10 steps", if: events.count >= 10)
    for fault in run.faults where fault.effective > 0 { coverage.count(fault.kind) }
    for action in Set(events.map(\.action)) { coverage.count("run with \(action)") }
    coverage.count("message to itself", if: events.contains { $0.from == $0.node })
    coverage.count(
      "message to a crashed node",
      if: run.messages.drops[MessageStatistics.DropReason.crash.rawValue] > 0)
    for label in Set(events.filter { $0.forged != nil }.map(\.label)) {
      coverage.count("forged \(label)")
    }
    // A start's length is the number of its records.
    let hasUnacknowledgedWrite = events.indices.contains { index in
      events[index].action == "start"
        && events[index].length
          > events[..<index].count { $0.node == events[index].node && $0.action == "stored" }
    }
    coverage.count("durable but unacknowledged", if: hasUnacknowledgedWrite)
  }
}

extension TextScenario {
  /// Saves each counterexample as `check --save` does, and runs the text. Returns the differences.
  func replayCounterexamples(of outcome: CheckOutcome, _ coverage: inout Coverage) throws
    -> [String]
  {
    try outcome.record.properties.filter { $0.verdict == .violated }.compactMap { property in
      let events = try #require(property.example).events
      try #require(!events.isEmpty)
      coverage.count("counterexamples")
      coverage.count("counterexample with a loop", if: property.example?.stem != nil)
      for action in Set(events.map(\.action)) { coverage.count("counterexample with \(action)") }
      coverage.count(
        "counterexample with a forgery", if: events.contains(where: \.isFromByzantineNode))
      coverage.count("counterexample with time", if: events.contains { $0.microseconds > 0 })
      let script = outcome.scripts.first { $0.property == property.name }
      let problem: String?
      do { problem = try replay(script, events) } catch { problem = "the replay fails: \(error)" }
      return problem.map { problem in
        "\(problem)\nthe counterexample of \(property.name):\n"
          + events.map { "  \($0.microseconds) us, \($0.node): \($0.input) \($0.facts)\n" }.joined()
      }
    }
  }

  private func replay(_ script: ScriptedCounterexample?, _ events: [TraceEntry]) throws -> String? {
    guard let script else { return "there is no script" }
    let exporter = CounterexampleExporter(input: input, systems: systems)
    let text = try exporter.scenarioYAML(script, command: "nocturne check", isShortest: false)
    let saved = try TextScenario(text, systems)
    var request = RunRequest(
      seed: saved.scenario.seeds.first, crypto: saved.scenario.crypto, captured: 1..<UInt64.max)
    var run = try saved.system.run(saved.scenario, request)
    let verdict = run.record.properties.first { $0.name == script.property }?.result.verdict
    guard verdict == .violated || script.isLiveness else {
      return "the replay is no violation\n\(text)"
    }
    // The saved file has no times if the violation needs none, but other facts may depend on them.
    if saved.scenario.schedule?.steps.allSatisfy({ $0.at == nil }) == true {
      request.schedule = Schedule(script.steps)
      // Only a lenient schedule finds its inputs by their content.
      request.schedule?.isLenient = true
      run = try saved.system.run(saved.scenario, request)
    }
    func facts(_ events: [TraceEntry]) -> [String] {
      events.filter { !$0.facts.isEmpty }.map { "\($0.node): \($0.facts.sorted())" }
    }
    return facts(run.captured).starts(with: facts(events))
      ? nil : "the replay has other facts: \(facts(run.captured))\n\(text)"
  }
}
