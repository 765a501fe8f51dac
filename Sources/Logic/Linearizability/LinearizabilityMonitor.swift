import NocturneDeterminism
import NocturneTemporalLogic

extension Property {
  /// The property `Linearizable`: the clients' operations have an order that `model` allows.
  ///
  /// - Parameters:
  ///   - model: Evaluated once for each run.
  ///   - event: Converts a fact to a history event; nil for other facts.
  public static func linearizable<Model: SequentialModel & SendableMetatype>(
    model: @autoclosure @escaping @Sendable () -> Model,
    event: @escaping @Sendable (Fact) -> HistoryEvent<Model.Operation, Model.Result>?
  ) -> Self {
    var property = Property(
      "Linearizable",
      "Each operation appears to take effect at one instant between its request and its answer."
    ) { LinearizabilityMonitor(model: model(), event: event) }
    property.makeSearchMonitor = { LinearizabilitySearchMonitor(model: model(), event: event) }
    return property
  }
}

/// Checks after each answer that the history so far is linearizable.
///
/// The first line of a violation's explanation is a sentence, and the others are the timeline.
/// Copies of a monitor share their state.
package struct LinearizabilityMonitor<Fact, Model: SequentialModel>: Monitor {
  private var history: PartitionedHistory<Model>
  private let event: (Fact) -> HistoryEvent<Model.Operation, Model.Result>?
  private let limit: (base: Int, perOperation: Int)
  /// The keys whose searches have reached the limit.
  private var abandoned: [KeyHistory<Model>] = []

  /// Creates a monitor. The search for a key may take `limit.base` steps, and `limit.perOperation`
  /// more for each operation and for each 50 pairs that overlap. Beyond that it is inconclusive.
  package init(
    model: Model, limit: (base: Int, perOperation: Int) = (50_000_000, 10_000),
    event: @escaping (Fact) -> HistoryEvent<Model.Operation, Model.Result>?
  ) {
    history = PartitionedHistory(model)
    self.event = event
    self.limit = limit
  }

  package mutating func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition)
    -> Violation?
  {
    guard change != .unlatch, let event = event(fact) else { return nil }
    switch history.add(event, client: Int(moment.node), at: moment.step) {
    case .none: return nil
    case .malformed(let problem): return Violation(at: moment, problem)
    case .ended(let key): return abandoned.contains { $0 === key } ? nil : check(key, at: moment)
    }
  }

  private mutating func check(_ key: KeyHistory<Model>, at moment: RunPosition) -> Violation? {
    let goal = key.search.returns.count
    let steps = limit.base + limit.perOperation * (key.records.count + key.search.overlaps / 50)
    let isLinearizable = key.search.run(goal: goal, limit: steps)
    if isLinearizable == nil { abandoned.append(key) }
    guard isLinearizable == false else { return nil }
    let conflict = ConflictReducer.conflict(in: key, goal: goal)
    let lines =
      ["these operations have no order that the model allows"]
      + conflict.timeline(client: "node", unit: "step")
    var violation = Violation(at: moment, lines.joined(separator: "\n"))
    violation.headline = conflict.headline(client: "node")
    violation.against = conflict.rows.compactMap(\.end).filter { $0 != moment.step }.sorted()
    return violation
  }

  package func finalResult(end moment: RunPosition) -> MonitorResult {
    if abandoned.isEmpty { return MonitorResult(history.hasResults ? .holds : .vacuous) }
    return MonitorResult(.inconclusive, obligation: "too many operations overlap or have no answer")
  }
}
