import NocturneTemporalLogic

/// The events of a file, each with its process and line, in a compact form.
package struct RecordedEvents: RandomAccessCollection {
  package typealias Element = HistoryCheck.Entry<KeyValueModel.Operation, KeyValueModel.Result>

  struct Request {
    var action: RegisterModel.Operation
    /// An index into ``keys``.
    var key: Int32
    var client: Int
  }

  private enum Change {
    case invoke, fail, ok
    /// A read has returned the value with this index.
    case value(Int32)
  }

  let keys: Numbering<String> = Numbering()
  /// The requests, by their IDs.
  private(set) var requests: [Request] = []
  private var entries: [(request: Int32, line: UInt32, change: Change)] = []
  private var values: [RegisterModel.Value] = []

  package var startIndex: Int { 0 }
  package var endIndex: Int { entries.count }

  private var hasAppends: Bool {
    requests.contains { if case .append = $0.action { true } else { false } }
  }

  @inline(__always)
  package subscript(index: Int) -> Element {
    let (number, line, change) = entries[index]
    let id: UInt64 = UInt64(number)
    let client: Int = requests[Int(number)].client
    switch change {
    case .fail: return (.fail(id: id), client, UInt64(line))
    case .ok: return (.complete(id: id, .ok), client, UInt64(line))
    case .value(let value):
      return (.complete(id: id, .value(values[Int(value)])), client, UInt64(line))
    case .invoke:
      let request: Request = requests[Int(number)]
      return (.invoke(id: id, .init(key: keys[request.key], request.action)), client, UInt64(line))
    }
  }

  mutating func reserveCapacity(_ count: Int) {
    entries.reserveCapacity(count)
    requests.reserveCapacity(count / 2)
    values.reserveCapacity(count / 2)
  }

  /// Adds a request, and returns its ID.
  mutating func invoke(_ request: Request, line: Int) -> Int {
    requests.append(request)
    append(.invoke, requests.count - 1, line)
    return requests.count - 1
  }

  mutating func fail(_ id: Int, line: Int) { append(.fail, id, line) }

  /// Adds an answer. Only that of a read has a value.
  mutating func complete(_ id: Int, with value: RegisterModel.Value?, line: Int) {
    guard let value else { return append(.ok, id, line) }
    append(.value(Int32(values.count)), id, line)
    values.append(value)
  }

  private mutating func append(_ change: Change, _ id: Int, _ line: Int) {
    entries.append((Int32(id), UInt32(line), change))
  }

  /// Splits indices of events by key. The keys are in the order of their first events.
  private func splitByKey(_ order: some Sequence<Int>) -> [[Int32]] {
    var parts: [[Int32]] = []
    var partOfKey: [Int] = Array(repeating: -1, count: keys.values.count)
    for index in order {
      let key: Int = Int(requests[Int(entries[index].request)].key)
      if partOfKey[key] < 0 {
        partOfKey[key] = parts.count
        parts.append([])
      }
      parts[partOfKey[key]].append(Int32(index))
    }
    return parts
  }

  /// The events with these indices, and a dense copy of their requests, whose IDs go to `numbers`.
  ///
  /// The requests of a key are far apart, and a short loop waits for many of them at once.
  private func copy(_ indices: [Int32], numbers: inout [Int32]) -> RecordedEvents {
    var part: RecordedEvents = self
    part.entries = indices.map { entries[Int($0)] }
    var own: [Int32] = []
    for index in part.entries.indices {
      let entry = part.entries[index]
      if case .invoke = entry.change {
        numbers[Int(entry.request)] = Int32(own.count)
        own.append(entry.request)
      }
      part.entries[index].request = numbers[Int(entry.request)]
    }
    part.requests = own.map { requests[Int($0)] }
    return part
  }

  /// Checks the events with these indices, in this order.
  func check(_ order: some Sequence<Int>, from initial: RegisterModel.Value, limit: Int)
    -> HistoryCheck
  {
    let parts: [[Int32]] = splitByKey(order)
    var numbers: [Int32] = Array(repeating: 0, count: requests.count)
    let models = parts.lazy.map { part in
      let events: RecordedEvents = copy(part, numbers: &numbers)
      var model: RecordedRegister = RecordedRegister(initialState: initial)
      if events.hasAppends { model.mergeTexts(unseenBy: events) }
      return (model: model, events: events)
    }
    // Most merged keys end in one long turn, and so free their memory.
    return HistoryCheck(
      parts: models, operations: requests.count,
      turn: hasAppends ? 1_000_000 : HistoryCheck.defaultTurn, limit: limit)
  }
}
