import NocturneModelChecking
import NocturneKit
import NocturneOutcomes

/// Checks an application under each order that the ledger could give its events, breadth first.
///
/// It runs no replica. Within the fault model they agree on one order, so faults can only change
/// that order and its times. A client has as many events in flight as it has lanes.
struct OrderSearch {
  /// The least time between two events. The whole ledger can repeat such times exactly.
  private static let gap = Ticks.milliseconds(1)

  private struct State {
    /// For each client, the indices of the events that have no outcome yet.
    var waiting: [[UInt32]]
    var rows = ApplicationRows()
    var monitors: EventMonitors
    /// Empty if the scenario accepts the earliest times, by `clock: frozen`.
    var shifted: [ShiftedOrder]
    /// The first order that has led here.
    var path: [(submitted: ClientEvent, folded: FoldedEvent)] = []
    /// The number of orders that lead here.
    var orders: UInt64 = 1

    var encoding: [UInt8] {
      var writer = CanonicalWriter()
      writer.encode(waiting)
      writer.encode(rows)
      writer.encode(path.last?.submitted.time)
      monitors.encodeState(into: &writer)
      return writer.bytes
    }
  }

  private let application: ApplicationSetup
  private let clients: [ClientGroup]
  private let request: ModelCheckRequest
  private let properties: [Property<LedgerFact>]
  private let checked: [Property<LedgerFact>]
  private let eventCount, maxEvents: Int
  /// Whether the scenario accepts a proof for the earliest times, by `clock: frozen`.
  private let isFrozen: Bool
  /// The type of an event that has another result at another time.
  private var timedType: String?
  /// The properties that have lost a fact in some order, each with the reason.
  private var doubts: [Named<String>] = []
  private var counts = ModelCheckResult.StateSpaceCounts()
  private var limit: SearchLimits.Reason?
  /// Nil unless the search is complete.
  private var orders: UInt64?
  private var exercised: [String] = []
  private var failures: [Named<State>] = []

  /// Runs the search.
  init(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest,
    of application: ApplicationSetup, _ properties: [Property<LedgerFact>]
  ) {
    self.application = application
    self.request = request
    self.properties = properties
    clients = scenario.clientGroups.flatMap { Array(repeating: $0, count: $0.count) }
    checked = properties.filter(\.isAboutEvents)
    eventCount = scenario.events.count
    maxEvents =
      check.statedFields.contains("commands") ? min(check.commands, eventCount) : eventCount
    isFrozen = check.statedFields.contains("clock") && check.clock == nil
    let monitors = EventMonitors(checked)
    var level = [
      State(
        waiting: application.events.map { $0.indices.map(UInt32.init) },
        monitors: monitors,
        shifted: isFrozen ? [] : ShiftedOrder.samples(for: scenario, monitors))
    ]
    counts.initial = 1
    counts.generated = 1
    visit(level[0])
    for _ in 0..<maxEvents {
      guard let next = successors(of: level) else { return }
      level = next
    }
    orders = level.reduce(0) { $0.saturatingSum(with: $1.orders) }
    counts.deadlocks = level.count
  }

  /// The distinct states after one more event; nil if the search must end.
  private mutating func successors(of level: [State]) -> [State]? {
    var next = [State]()
    var indices = LookupTable<UInt64, Int>()
    var bytes = 0
    for state in level {
      if failures.contains(where: { !request.expectedViolations.contains($0.name) }) { return nil }
      limit = state.path.count + 1 < request.options.limits.depth ? reachedLimit : .depth
      if limit != nil { return nil }
      for var successor in successors(of: state) {
        counts.generated += 1
        examineLastEvent(of: &successor)
        let encoding = successor.encoding
        let index = indices.getOrInsert(Hashing.blake2b(encoding).factValue, next.count)
        if index < next.count, next[index].encoding == encoding {
          next[index].orders = next[index].orders.saturatingSum(with: state.orders)
          continue
        }
        next.append(successor)
        visit(successor)
        // An estimate. The level before takes about as much again.
        let ofState: Int = 4_096 + 4 * encoding.count
        let ofPath: Int = 256 * counts.depth
        bytes += 2 * (ofState + ofPath + successor.monitors.bytes) * (1 + successor.shifted.count)
      }
      counts.frontierBytes = max(counts.frontierBytes, bytes)
    }
    return next
  }

  private var reachedLimit: SearchLimits.Reason? {
    let limits = request.options.limits
    limits.onProgress(counts.distinct)
    if counts.distinct >= limits.states { return .states }
    if counts.frontierBytes > limits.bytes { return .memory }
    return limits.shouldStop() ? .time : nil
  }

  private func successors(of state: State) -> [State] {
    state.waiting.indices.flatMap { client in
      state.waiting[client].indices.prefix(clients[client].lanes).compactMap { position in
        var next = state
        let due = application.events[client][Int(next.waiting[client].remove(at: position))]
        let earliest = state.path.last.map { $0.submitted.time + Self.gap } ?? .zero
        // The ledger's time is never 0. All events are shifted, so that they keep their distances.
        let time = max(clients[client].load.start + due.time + Ticks(1), earliest)
        guard let folded = application.fold(due, at: time, in: state.rows) else { return nil }
        next.rows.apply(folded)
        next.monitors.observe(folded)
        next.path.append((due.moved(to: time), folded))
        return next
      }
    }
  }

  /// Looks for a result that depends on the time, which would make a proof misleading.
  private mutating func examineLastEvent(of state: inout State) {
    guard let (event, folded) = state.path.last else { return }
    guard timedType == nil, !state.shifted.isEmpty else { return }
    let verdicts = state.monitors.verdicts
    for index in state.shifted.indices
    where !state.shifted[index].follows(event, folded, verdicts: verdicts, of: application) {
      timedType = event.type
    }
  }

  private mutating func visit(_ state: State) {
    counts.distinct += 1
    counts.depth = state.path.count + 1
    for name in checked.map(\.name) where !failures.contains(where: { $0.name == name }) {
      let result = state.monitors.result(of: name)
      let verdict = result.verdict
      if let reason = result.doubt, !doubts.contains(where: { $0.name == name }) {
        doubts.append(Named(name, reason))
      }
      if verdict != .vacuous, !exercised.contains(name) { exercised.append(name) }
      // After the last event nothing changes, so what has not come will never come.
      if verdict == .violated || verdict == .presumablyViolated && state.path.count == eventCount {
        failures.append(Named(name, state))
      }
    }
  }

  // MARK: The result

  var outcome: CheckOutcome {
    var record = ModelCheckResult(
      model: "", variant: request.variant, search: "bfs", workers: 1, isComplete: orders != nil,
      limit: limit?.rawValue, counts: counts, collisionProbability: "0")
    record.engine = .orders
    record.orders = orders
    record.exercised = exercised
    record.bounds = [
      ("events", maxEvents), ("clients", application.events.count { !$0.isEmpty }),
      ("lanes", clients.map(\.lanes).max() ?? 1),
    ]
    record.properties = properties.map(result)
    record.unexplored = properties.filter { !$0.isAboutEvents }.map(\.name)
    addLimits(to: &record)
    let scripts = failures.filter { !$0.value.path.isEmpty }.map {
      ScriptedCounterexample(
        property: $0.name, events: $0.value.path.map(\.submitted),
        isLiveness: $0.value.monitors.result(of: $0.name).violation == nil)
    }
    return CheckOutcome(record: record, scripts: scripts)
  }

  private func addLimits(to record: inout ModelCheckResult) {
    func add(_ field: String, _ text: String, hint: String? = nil) {
      record.addLimits([.init(field: field, withheld: text, hint: hint)])
    }

    if let timedType {
      add(
        "check.clock", "the result of '\(timedType)' depends on the times of the events",
        hint: "add 'clock: frozen' under 'check:', and test other times with 'hunt'")
    }
    add("events", "each event comes once, at its own time or 1 ms after the one before it")
    if maxEvents < eventCount {
      add("check.commands", "an order ends after \(maxEvents) of \(eventCount) events")
    }
  }

  private func result(of property: Property<LedgerFact>) -> ModelCheckResult.CheckedProperty {
    var result = ModelCheckResult.CheckedProperty(
      name: property.name, about: property.meaning, verdict: .inconclusive, expected: nil,
      example: nil)
    if let state = failures.first(where: { $0.name == property.name })?.value {
      var trace = EventStory(
        state.path.map(\.folded), failure: state.monitors.result(of: property.name)
      ).trace
      trace.steps = state.path.map {
        .init(
          action: "\($0.submitted.client) \($0.submitted.type) \($0.submitted.payload.text)",
          changes: $0.folded.writes.map { .init($0.key, $0.value?.text ?? "gone") })
      }
      result.verdict = .violated
      result.example = trace
    } else if !property.isAboutEvents {
      result.premise =
        "it has a time bound, or a fact or a parameter of the ledger, so the order of the events does not decide it; use 'hunt'"
    } else if let doubt = doubts.first(where: { $0.name == property.name }) {
      result.premise = doubt.value
    } else if orders != nil, maxEvents == eventCount || property.formula?.isSafety != false {
      result.verdict = exercised.contains(property.name) ? .holds : .vacuous
      if !isFrozen {
        result.premise =
          "no rule has a short deadline or time window, which this search could miss"
      }
    }
    return result
  }
}
