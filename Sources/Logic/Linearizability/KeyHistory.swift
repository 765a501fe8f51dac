import NocturneDeterminism

/// Gives equal values the same number, counted from 0.
final class Numbering<Value: Canonical> {
  private(set) var values: [Value] = []
  private var numbers = LookupTable<Fingerprint128, Int32>()
  private var writer = CanonicalWriter()

  /// The size of the last value that was numbered.
  var lastBytes: Int { writer.count }

  func number(of value: Value) -> Int32 {
    writer.reset()
    writer.encode(value)
    // The bytes do not leave the closure.
    let fingerprint = unsafe writer.withUnsafeBytes { unsafe Fingerprint.hash128($0.bytes) }
    let number = numbers.getOrInsert(fingerprint, Int32(values.count))
    if number == values.count { values.append(value) }
    return number
  }

  subscript(number: Int32) -> Value { values[Int(number)] }
}

/// The transitions of a model between numbered states. The model computes each one once.
final class TransitionCache {
  typealias Transition = (state: Int32, result: Int32)

  /// The work of all searches on this cache, in steps.
  var steps = 0
  private var known = LookupTable<UInt64, Transition>()
  private let compute: (_ operation: Int32, _ state: Int32) -> (Transition, bytes: Int)

  init(_ compute: @escaping (Int32, Int32) -> (Transition, bytes: Int)) { self.compute = compute }

  func apply(_ operation: Int32, to state: Int32) -> Transition {
    steps += 1
    let key = UInt64(operation) << 32 | UInt64(state)
    if let transition = known[key] { return transition }
    let (transition, bytes) = compute(operation, state)
    // A new state takes time and memory, so the limit must count it.
    steps += 50 + bytes / 4
    known.insert(key, transition)
    return transition
  }
}

/// The calls on one key, and the search for their linearization.
final class KeyHistory<Model: SequentialModel> {
  /// The details of a call for a timeline, besides its operation and result.
  struct Record {
    var client: Int
    /// The indices in `events` of the call's start and end.
    var first: Int
    var last: Int?
    var hasFailed = false
  }

  let model: Model
  let operations = Numbering<Model.Operation>()
  let results = Numbering<Model.Result>()
  var search: Search
  private(set) var records: [Record] = []
  /// The call and the step or line of each event.
  private(set) var events: [(call: Int, position: UInt64)] = []

  init(_ model: Model) {
    self.model = model
    let states = Numbering<Model.State>()
    _ = states.number(of: model.initialState)
    search = Search(
      TransitionCache { [operations, results] operation, state in
        let next = model.apply(operations[operation], to: states[state])
        return ((states.number(of: next.state), results.number(of: next.result)), states.lastBytes)
      })
  }

  func operation(of call: Int) -> Model.Operation { operations[search.calls[call].operation] }

  func invoke(_ operation: Model.Operation, client: Int, at position: UInt64) -> Int {
    records.append(Record(client: client, first: events.count))
    events.append((records.count - 1, position))
    return search.invoke(
      operations.number(of: operation), isReadOnly: model.isReadOnly(operation, returning: nil))
  }

  /// Ends a call with its result, or as failed if `result` is nil.
  func end(_ call: Int, with result: Model.Result?, at position: UInt64) {
    records[call].last = events.count
    records[call].hasFailed = result == nil
    events.append((call, position))
    guard let result else { return search.cancel(call) }
    search.complete(
      call, result: results.number(of: result),
      isReadOnly: model.isReadOnly(operation(of: call), returning: result))
  }
}

/// A history, split by key.
///
/// - Source: Herlihy and Wing, *Linearizability*, 1990, theorem 1; Horn and Kroening, *Faster
///   linearizability checking via P-compositionality*, 2015.
struct PartitionedHistory<Model: SequentialModel> {
  enum Effect {
    case none
    /// A call on this key has ended.
    case ended(KeyHistory<Model>)
    /// The event contradicts the earlier events of its request.
    case malformed(String)
  }

  let model: Model
  private(set) var keys: [KeyHistory<Model>] = []
  private let keyNumbers = Numbering<String>()
  private var requests = LookupTable<UInt64, (key: Int, call: Int)>()

  init(_ model: Model) { self.model = model }

  var hasResults: Bool { keys.contains { !$0.search.returns.isEmpty } }

  mutating func add(
    _ event: HistoryEvent<Model.Operation, Model.Result>, client: Int, at position: UInt64
  ) -> Effect {
    switch event {
    case .complete(let id, let result): return end(id, with: result, at: position)
    case .fail(let id): return end(id, with: nil, at: position)
    case .invoke(let id, let operation):
      if let (key, call) = requests[id] {
        return keys[key].operation(of: call) == operation
          ? .none : .malformed("request \(id) stands for two different operations")
      }
      let key = Int(keyNumbers.number(of: model.key(of: operation)))
      if key == keys.count { keys.append(KeyHistory(model)) }
      requests.insert(id, (key, keys[key].invoke(operation, client: client, at: position)))
      return .none
    }
  }

  private func end(_ id: UInt64, with result: Model.Result?, at position: UInt64) -> Effect {
    guard let (number, call) = requests[id] else {
      return .malformed("request \(id) has an answer, but no client has sent it")
    }
    let key = keys[number]
    if key.records[call].last != nil {
      return key.search.calls[call].result.map { key.results[$0] } == result
        ? .none : .malformed("request \(id) has two different answers")
    }
    key.end(call, with: result, at: position)
    return .ended(key)
  }
}
