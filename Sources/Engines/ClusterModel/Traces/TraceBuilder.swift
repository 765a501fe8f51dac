import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneOutcomes
import NocturneTemporalLogic

extension ClusterSystem {
  /// Converts a path to the events that a simulation would report. They include the prefix.
  ///
  /// `property` is the name of the property whose violation is to be explained.
  package mutating func trace(of path: StatePath, explaining property: String) -> ExampleTrace {
    let moves = moves(of: path)
    return shared { $0.typed.nodes.buildTrace(moves, explaining: property) }
  }

  /// Returns the state before the prefix that leads to an initial state, and the prefix's length;
  /// nil without a prefix.
  package func prefix(before initial: Int) -> (start: [UInt32], length: Int)? {
    prefixStarts.isEmpty
      ? nil : (prefixStarts[initial], initialRuns[initial].moves.count - nodeCount)
  }
}

extension NodeSteps {
  func buildTrace(_ moves: [TracedMove], explaining property: String) -> ExampleTrace {
    var builder = TraceBuilder(self, property: property)
    for (index, move) in moves.enumerated() {
      builder.append(move, step: UInt64(max(index + 1 - rules.nodeIndices.count, 0)))
    }
    var trace = builder.finish()
    stepMonitor?.explain(moves, in: &trace)
    return trace
  }
}

/// Repeats the node steps of a counterexample, to recover their facts and log lines.
private struct TraceBuilder<N: Node>: StepTableUser {
  /// A message, timer or write that will cause a later event at a node.
  private enum Cause: Equatable {
    case input(UInt32, at: Int)
    case write(WriteTicket?, at: Int)
  }

  let steps: StepTable
  private let nodes: NodeSteps<N>
  private let values: NodeValues<N>
  private var trace = ExampleTrace()
  private var monitor: (any FormulaSetMonitoring<N.S.Fact>)?
  /// The monitor of a property that is no formula, and its violation.
  private var other: (monitor: any Monitor<N.S.Fact>, violation: Violation?)?
  private let formula: FormulaProperty<N.S.Fact>?
  private var namer: FactNamer?
  private var pendingCauses: [(cause: Cause, step: UInt64)] = []
  private var specs: [(monitor: any StepMonitor<N>, result: SpecResult)]

  init(_ nodes: NodeSteps<N>, property name: String) {
    self.nodes = nodes
    steps = nodes.steps
    values = nodes.values
    specs = values.setting.tracedMonitors.map { ($0, $0.initialResult) }
    let property = values.setting.properties.first { $0.name == name }
    formula = property?.formula
    namer = values.setting.tracedProjection.map { FactNamer($0, correct: nodes.rules.correctNodes) }
    monitor = formula.flatMap { FormulaProperty.makeMonitor([$0]) }
    monitor?.startRun(under: nodes.rules)
    if monitor == nil { other = property.map { ($0.makeMonitor(), nil) } }
  }

  mutating func append(_ traced: TracedMove, step: UInt64) {
    let move = traced.move
    let id = locals[traced.before].snapshot
    let nodeIndex = Int(move.node)
    var event = makeTraceEntry(of: traced, step: step)
    let cause: Cause =
      move.kind == .stored || move.kind == .storeFailed
      ? .write(locals.snapshots[Int(id)].pendingWrites[Int(move.store)], at: nodeIndex)
      : .input(move.input == .max ? .max : inputs[move.input].identity, at: nodeIndex)
    if let index = pendingCauses.firstIndex(where: { $0.cause == cause }) {
      let previous = trace.events.last { $0.node == event.node }?.step ?? 0
      event.causes = .init(previous: previous, origin: pendingCauses[index].step)
      if move.kind != .duplicate, rules.bounds.network != .set { pendingCauses.remove(at: index) }
    }
    for sent in steps.sentMessages[move.sends] {
      pendingCauses.append((.input(sent.input, at: Int(sent.receiver)), step))
    }
    if move.result != .max {
      let choices = steps.results[Int(move.result)].choices.map(String.init).joined(separator: ", ")
      if move.kind.runsNode { replayStepIntoEntry(traced, &event) }
      if move.kind == .crash {
        addActions(of: .crash(rules.routes.nodeID(nodeIndex)), to: &event)
        addFacts(nodes.factsOfCrash(at: id).map { ($0, .latch) }, of: traced, to: &event)
      }
      if !choices.isEmpty {
        event.note =
          move.kind == .crash
          ? "keeping the unacknowledged writes \(choices)" : "choosing \(choices)"
      }
    }
    trace.events.append(event)
  }

  private func makeTraceEntry(of traced: TracedMove, step: UInt64) -> TraceEntry {
    let move = traced.move
    let names = rules.actionTable.nodeNames
    let nodeIndex = Int(traced.move.node)
    var event = TraceEntry(
      step: step, microseconds: rules.bounds.time(ofTick: traced.tick).microseconds,
      action: move.kind.traceAction, node: move.kind.isGlobal ? "network" : names[nodeIndex],
      payload: UInt64(move.input))
    if move.kind == .stored || move.kind == .storeFailed {
      event.label = values.storeNames(at: nodeIndex)[Int(move.store)]
    }
    if move.isReset {
      event.action = "reset"
      event.node = "network"
      event.label = "\(names[nodeIndex]) and \(names[Int(move.store)])"
    }
    if move.input == .max { return event }
    switch values[move.input] {
    case .timer(let timer):
      event.label = timer.labelText
      event.view = timer.view
      event.slot = timer.slot
    case .message(let sender, let message):
      event.label = message.labelText
      event.view = message.view
      event.slot = message.slot
      (event.values, event.namedDigest) = values.valueNamer.describe(message)
      event.message = values.setting.describe?(message) ?? []
      event.from = names[Int(sender)]
      event.isFromByzantineNode = rules.isByzantine(Int(sender))
    }
    return event
  }

  private mutating func replayStepIntoEntry(_ traced: TracedMove, _ event: inout TraceEntry) {
    let nodeIndex = Int(traced.move.node)
    let result = nodes.repeatStep(of: traced.move, from: traced.before, tick: traced.tick)
    event.setLog(result.log, isCorrect: !rules.isByzantine(nodeIndex))
    let step = NodeStep(
      node: rules.routes.nodeID(nodeIndex), isByzantine: rules.isByzantine(nodeIndex),
      state: result.node,
      input: values.nodeInput(of: Event(of: traced.move), at: locals[traced.before].snapshot),
      effects: result.effects)
    addActions(of: .step(step), to: &event)
    let old = values.snapshots[locals[traced.before].snapshot].node
    if traced.move.kind == .start {
      event.state = values.setting.describe?(old ?? result.node) ?? []
    }
    if let old, old != result.node {
      event.changes =
        values.setting.differences?(old, result.node) ?? [
          StateChange("state", before: nil, after: values.setting.describeNode(result.node))
        ]
    }
    var facts: [(N.S.Fact, FactChange)] = []
    for effect in result.effects {
      switch effect {
      case .observe(let fact, let change): facts.append((fact, change))
      case .write(_, _, let ticket):
        pendingCauses.append((.write(ticket, at: nodeIndex), event.step))
      case .setTimer(let timer, _):
        // The latest setting of a timer replaces the earlier ones.
        pendingCauses.insert(
          (.input(values.intern(.timer(timer)), at: nodeIndex), event.step), at: 0)
      default: break
      }
    }
    addFacts(facts, of: traced, to: &event)
  }

  private mutating func addActions(of step: NodeEvent<N>, to event: inout TraceEntry) {
    for (index, (earlier, counts)) in specs.enumerated() {
      var monitor = earlier
      var result = counts
      monitor.observe(step, &result)
      event.specActions += result.actions(since: counts)
      specs[index] = (monitor, result)
    }
  }

  private mutating func addFacts(
    _ facts: [(N.S.Fact, FactChange)], of traced: TracedMove, to event: inout TraceEntry
  ) {
    let facts = rules.isByzantine(Int(traced.move.node)) ? [] : facts
    let nodeChange = rules.change(by: Event(of: traced.move), at: Int(traced.move.node))
    let moment = RunPosition(step: event.step, microseconds: 0, node: traced.move.node)
    if nodeChange == .restart { monitor?.observe(.restart, at: moment) }
    for (fact, change) in facts {
      namer?.observe(fact, change, at: moment)
      event.facts += namer?.latestTexts ?? [TraceEntry.text(ofFact: fact, change)]
      monitor?.observe(fact, change, at: moment)
      if var known = other, known.violation == nil {
        known.violation = known.monitor.observe(fact, change, at: moment)
        other = known
      }
    }
    // A short report shows only the first fact, so list those that the property uses first.
    let used = event.facts.filter { formula?.names(TraceEntry.name(ofFact: $0)) == true }
    event.facts = used + event.facts.filter { !used.contains($0) }
    if nodeChange == .crash { monitor?.observe(.crash, at: moment) }
    monitor?.evaluateStep()
  }

  mutating func finish() -> ExampleTrace {
    let end = RunPosition(step: (trace.events.last?.step ?? 0) + 1, microseconds: 0, node: 0)
    monitor?.advance(to: end)
    monitor?.evaluateStep()
    if var violation = monitor?.popUnreportedViolation()?.violation ?? other?.violation {
      violation.substituteNodeNames(rules.actionTable.nodeNames)
      trace.explanation = violation.headline ?? violation.explanation
      trace.violatingSteps = trace.events.addingEmitters(to: violation.against + [violation.step])
        .filter { $0 > 0 }
    } else {
      // A search has no clock, so the times at the end of the text mean nothing.
      let obligation = monitor?.finalResult(0, end: end).obligation
      trace.explanation = obligation?.split(separator: " at 0.000 ms").first.map(String.init)
    }
    return trace
  }
}

extension ActionTable.Kind {
  /// The value for `TraceEntry.action`.
  fileprivate var traceAction: String {
    switch self {
    case .deliver, .duplicate: "deliver"
    case .request: "client"
    case .storeFailed: "failed"
    case .drop, .lose: "drop"
    case .timer, .stored, .crash, .start, .tick, .wait, .round: "\(self)"
    }
  }
}
