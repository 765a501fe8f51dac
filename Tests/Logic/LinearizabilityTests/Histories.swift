import NocturneDeterminism
import NocturneLinearizability
import NocturneTemporalLogic

typealias Event = HistoryEvent<KeyValueModel.Operation, KeyValueModel.Result>

/// A history of the key-value store. The position of an event is its index + 1.
struct History {
  var events: [Event] = []

  func check(limit: Int = HistoryCheck.defaultLimit) -> HistoryCheck {
    let entries = events.enumerated().map { (event: $1, client: 0, position: UInt64($0 + 1)) }
    return HistoryCheck(
      parts: [(model: KeyValueModel(), events: entries)],
      operations: events.count { if case .invoke = $0 { true } else { false } }, limit: limit)
  }

  func monitor(limit: (Int, Int) = (50_000_000, 10_000)) -> MonitorResult {
    var monitor = LinearizabilityMonitor<Event, _>(model: KeyValueModel(), limit: limit) { $0 }
    var moment = RunPosition(step: 0, microseconds: 0, node: 0)
    for event in events {
      moment.step += 1
      if let violation = monitor.observe(event, .pulse, at: moment) {
        return MonitorResult(.violated, violation: violation)
      }
    }
    return monitor.finalResult(end: moment)
  }

  /// Sends a request, and returns its ID.
  @discardableResult
  mutating func send(_ action: RegisterModel.Operation, key: String = "") -> UInt64 {
    events.append(.invoke(id: UInt64(events.count), .init(key: key, action)))
    return UInt64(events.count - 1)
  }

  /// Sends a request and answers it at once.
  mutating func call(_ action: RegisterModel.Operation, _ result: RegisterModel.Result = .ok) {
    let id = send(action)
    events.append(.complete(id: id, result))
  }

  /// Tries every order of every subset, straight from the definition.
  var isLinearizableByBruteForce: Bool {
    typealias Call = (operation: KeyValueModel.Operation, start: Int, end: Int, result: Result?)
    typealias Result = RegisterModel.Result
    var calls: [UInt64: Call] = [:]
    for (index, event) in events.enumerated() {
      switch event {
      case .invoke(let id, let operation): calls[id] = (operation, index, .max, nil)
      case .complete(let id, let result):
        calls[id]?.end = index
        calls[id]?.result = result
      case .fail(let id): calls[id] = nil
      }
    }
    func search(_ rest: [Call], _ store: [String: RegisterModel.Value]) -> Bool {
      if rest.allSatisfy({ $0.result == nil }) { return true }
      return rest.indices.contains { index in
        var others = rest
        var store = store
        let call = others.remove(at: index)
        if others.contains(where: { $0.end < call.start }) { return false }
        let next = KeyValueModel().apply(call.operation, to: store[call.operation.key] ?? .empty)
        store[call.operation.key] = next.state
        return call.result ?? next.result == next.result && search(others, store)
      }
    }
    return search(calls.values.sorted { $0.start < $1.start }, [:])
  }
}

/// Simulates clients of a store that executes each request at a random instant.
struct HistoryGenerator {
  var clients = 3
  var keys = 1
  /// The number of different values; nil if each write has its own.
  var values: Int?
  var appends = false
  /// The shares of requests that get no answer, and that get a random answer.
  var lostPercent = 0
  var wrongPercent = 0
  var random: SplitMix64
  /// Whether the values are texts, and half of the operations are appends.
  var onlyTexts: Bool = false

  mutating func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }

  private mutating func value(near latest: Int) -> RegisterModel.Value {
    let number: Int = values.map { draw($0) } ?? latest
    return onlyTexts ? .text(["1", "01"][number % 2]) : .integer(Int64(number))
  }

  private mutating func action(_ number: Int, current: RegisterModel.Value)
    -> RegisterModel.Operation
  {
    switch draw(onlyTexts ? 10 : appends ? 6 : 5) {
    case 0, 1: .read
    case 2, 3: .write(value(near: number))
    case 4: .compareAndSet(draw(2) == 0 ? current : value(near: number - 1), value(near: number))
    default: .append("\(draw(2))")
    }
  }

  mutating func history(operations: Int) -> History {
    typealias Request = (id: UInt64, operation: KeyValueModel.Operation, result: Result?)
    typealias Result = RegisterModel.Result
    var history = History()
    var store = [String: RegisterModel.Value]()
    var open = [Request]()
    var late = [KeyValueModel.Operation]()
    var sent = 0
    func execute(_ operation: KeyValueModel.Operation) -> Result {
      let next = KeyValueModel().apply(operation, to: store[operation.key] ?? .empty)
      store[operation.key] = next.state
      return next.result
    }
    while sent < operations || !open.isEmpty {
      if !late.isEmpty, draw(20) == 0 { _ = execute(late.remove(at: draw(late.count))) }
      let index = draw(clients)
      if index >= open.count {
        guard sent < operations else { continue }
        sent += 1
        let key = "k\(draw(keys))"
        let action = action(sent, current: store[key] ?? .empty)
        open.append((history.send(action, key: key), .init(key: key, action), nil))
      } else if var result = open[index].result {
        let request = open.remove(at: index)
        if draw(100) < lostPercent / 2 { continue }
        if draw(100) < wrongPercent {
          result =
            request.operation.action == .read
            ? .value(value(near: sent - draw(4))) : result == .ok ? .mismatch : .ok
          if case .write = request.operation.action { result = .ok }
        }
        let isDenied = draw(400) < wrongPercent
        history.events.append(isDenied ? .fail(id: request.id) : .complete(id: request.id, result))
      } else if draw(100) < lostPercent / 2 {
        let request = open.remove(at: index)
        if draw(2) == 0 { late.append(request.operation) }
      } else {
        open[index].result = execute(open[index].operation)
      }
    }
    return history
  }
}
