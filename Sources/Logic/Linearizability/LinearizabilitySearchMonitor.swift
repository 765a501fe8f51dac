import NocturneDeterminism
import NocturneTemporalLogic

/// Checks linearizability in a model check, where a monitor is part of each state.
///
/// It keeps every way in which the history so far can be ordered, so that histories with the same
/// future share a state. That is too slow for the long histories of a run.
///
/// - Source: just-in-time linearization; Lowe, *Testing for linearizability* (CCPE 29, 2017), §4.
struct LinearizabilitySearchMonitor<Fact, Model: SequentialModel>: SearchMonitor {
  /// One order of the operations that have taken effect.
  private struct Order {
    /// The model's state, by key.
    var states = OrderedMap<String, Model.State>()
    /// The results of the operations that have taken effect, but have no answer yet.
    var results = OrderedMap<UInt64, Model.Result>()

    var canonicalBytes: [UInt8] { states.canonicalBytes + results.canonicalBytes }
  }

  private let model: Model
  private let event: (Fact) -> HistoryEvent<Model.Operation, Model.Result>?
  private var operations = OrderedMap<UInt64, Model.Operation>()
  /// The result of each request that has ended; nil if it has failed.
  private var answers = OrderedMap<UInt64, Model.Result?>()
  /// The possible orders, by their canonical bytes. Empty after a violation.
  private var orders = [Order()]

  init(model: Model, event: @escaping (Fact) -> HistoryEvent<Model.Operation, Model.Result>?) {
    self.model = model
    self.event = event
  }

  var status: PropertyStatus {
    PropertyStatus(isViolated: orders.isEmpty, isExercised: answers.contains { $0.value != nil })
  }

  func isRelevant(_ fact: Fact) -> Bool { event(fact) != nil }

  mutating func observe(_ fact: Fact, _ change: FactChange) {
    guard change != .unlatch, let event = event(fact) else { return }
    switch event {
    case .invoke(let id, let operation):
      if operations[id, default: operation] != operation { orders = [] }
      operations[id] = operation
    case .complete(let id, let result): end(id, with: result)
    case .fail(let id): end(id, with: nil)
    }
  }

  private mutating func end(_ id: UInt64, with result: Model.Result?) {
    if operations[id] == nil || answers[id].map({ $0 != result }) == true { orders = [] }
    if answers[id] != nil { return }
    // Any open operations may take effect first, in any order.
    var open = orders
    var kept = [Order]()
    var isKnown = LookupTable<Fingerprint128, Bool>()
    while var order = open.popLast() {
      guard isKnown.insert(Fingerprint.hash128(order.canonicalBytes), true) == nil else { continue }
      if order.results[id] == result {
        order.results[id] = nil
        if !kept.contains(where: { $0.canonicalBytes == order.canonicalBytes }) {
          kept.append(order)
        }
      } else if order.results[id] == nil {
        for other in operations where answers[other.key] == nil && order.results[other.key] == nil {
          let key = model.key(of: other.value)
          let applied = model.apply(other.value, to: order.states[key] ?? model.initialState)
          var next = order
          next.states[key] = applied.state
          next.results[other.key] = applied.result
          open.append(next)
        }
      }
    }
    answers[id] = .some(result)
    orders = kept.sorted { $0.canonicalBytes.lexicographicallyPrecedes($1.canonicalBytes) }
  }

  func encodeState(into writer: inout CanonicalWriter) {
    writer.encode(orders.map(\.canonicalBytes))
    if orders.isEmpty { return }
    writer.encode(operations)
    writer.encode(answers)
  }
}
