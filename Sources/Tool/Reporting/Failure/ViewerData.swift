import NocturneOutcomes

/// A run in the form that `Sources/Viewer/data.js` reads.
///
/// Steps repeat their texts and values very often. So each is listed once, and named by its index.
struct ViewerData {
  private var texts = Catalogue<String>()
  private var lists = Catalogue<[Int]>()
  /// The texts that are keys. The hashes in them stay whole, so that different keys still differ.
  private var keys = Set<Int>()
  private var steps: [[Int]] = []
  private var names: [NamedDigest] = []
  private let violating: [UInt64]
  private let stem: Int?
  private let opening: UInt64?

  private struct Catalogue<Item: Hashable> {
    private(set) var items: [Item] = []
    private var indices: [Item: Int] = [:]

    mutating func index(of item: Item) -> Int {
      if let known = indices[item] { return known }
      indices[item] = items.count
      items.append(item)
      return items.count - 1
    }
  }

  /// A longer message is cut, because a snapshot in each of many messages would fill the page.
  private static let maxMessageParts = 400

  init(_ run: ExampleTrace, opening: UInt64?) {
    stem = run.stem
    self.opening = opening
    let isModel = run.events.isEmpty
    violating = isModel && stem == nil ? [UInt64(run.steps.count)] : run.violatingSteps
    for event in isModel ? Self.events(ofModel: run) : run.events { add(event) }
    // A run of nodes has no event for a loop in which nothing happens.
    if let stem, let last = run.events.last, last.step <= stem {
      add(
        TraceEntry(
          step: UInt64(stem) + 1, microseconds: last.microseconds, action: "wait", node: "network"))
    }
  }

  var json: JSONObject {
    let symbols = Dictionary(names.map { ($0.hex.prefix(12), $0.symbol) }) { first, _ in first }
    let short = texts.items.enumerated().map {
      keys.contains($0) ? $1 : Text.replacingHashes(in: $1) { hash, _ in hash.prefix(12) + "…" }
    }
    return [
      "texts": short, "lists": lists.items, "steps": steps, "violating": violating,
      "stem": stem, "opening": opening,
      "names": JSONObject(symbols.sorted(by: <)) { (String($0.key), $0.value) },
    ]
  }

  private mutating func add(_ event: TraceEntry) {
    let numbers = [
      event.step, event.microseconds, event.causes?.origin ?? 0, UInt64(event.view),
      event.isPartitioned ? 1 : 0,
    ]
    let forgery = [
      event.isFromByzantineNode ? "from a Byzantine node" : nil,
      event.forged.map { "forged or delayed by " + $0 },
      event.isCorrupted ? "corrupted in transit" : nil,
    ]
    let words = [
      event.node, event.action, event.from ?? "", event.label, event.input,
      forgery.compactMap(\.self).joined(separator: ", "),
    ]
    let dropped = event.dropped.flatMap { [$0.label, $0.to, "\($0.reason)"] }
    let changes = event.changes.flatMap { change in
      let keys = change.keys.map { index(ofKey: $0) }
      let isAddition = change.before == nil ? 1 : 0
      return [
        texts.index(of: change.path), lists.index(of: keys), list(of: change.value), isAddition,
      ]
    }
    var message = Array(event.message.prefix(Self.maxMessageParts))
    if message.count < event.message.count {
      message.append(ValuePart(depth: 1, key: "…", shape: .scalar, text: "the rest is left out"))
    }
    let contents = [
      list(of: event.facts), list(of: event.log), list(of: dropped), lists.index(of: changes),
      list(of: event.state), list(of: message), list(of: event.specActions),
    ]
    steps.append(numbers.map { Int(clamping: $0) } + words.map { texts.index(of: $0) } + contents)
    if let name = event.namedDigest { names.append(name) }
  }

  private mutating func list(of words: [String]) -> Int {
    let indices = words.map { texts.index(of: $0) }
    return lists.index(of: indices)
  }

  private mutating func list(of parts: [ValuePart]) -> Int {
    var rest = parts[...]
    return rest.isEmpty ? lists.index(of: []) : takeValue(from: &rest)
  }

  /// Lists the first value: its shape, its text, and a key and a reference for each of its parts.
  /// A reference names a list or, if it is negative, the text of a scalar.
  private mutating func takeValue(from rest: inout ArraySlice<ValuePart>) -> Int {
    let value = rest.removeFirst()
    let shape = value.shape == .scalar ? 0 : value.shape == .list ? 1 : 2
    var numbers = [shape, texts.index(of: value.text)]
    while let part = rest.first, part.depth > value.depth {
      numbers.append(index(ofKey: part.key))
      let isScalar = part.shape == .scalar
      numbers.append(
        isScalar ? -1 - texts.index(of: rest.removeFirst().text) : takeValue(from: &rest))
    }
    return lists.index(of: numbers)
  }

  private mutating func index(ofKey key: String) -> Int {
    let index = texts.index(of: key)
    keys.insert(index)
    return index
  }

  /// The steps of a model without nodes, as the events of one node that has all variables.
  private static func events(ofModel run: ExampleTrace) -> [TraceEntry] {
    var previous: [ExampleTrace.Variable] = []
    return zip(UInt64(0)..., run.stepsFromStart).map { number, step in
      var event = TraceEntry(
        step: number, microseconds: 0, action: step.actionText, node: "model", from: nil,
        label: String(step.actionText.prefix { $0 != "(" }), view: 0, slot: 0, length: 0, payload: 0
      )
      if number == 0 { event.state = [ValuePart(depth: 0, key: "", shape: .record, text: "{")] }
      if number > 0 { event.note = step.changesText }
      // The changes of a TLA+ module name only parts of variables, so its states are compared.
      let changed = step.state.isEmpty ? step.changes : step.state.filter { !previous.contains($0) }
      if number == 0 || !step.state.isEmpty { previous = number == 0 ? run.initial : step.state }
      event.changes = changed.map { variable in
        var change = StateChange(variable.name, before: nil, after: variable.value)
        change.keys = [variable.name]
        change.value = [ValuePart(depth: 0, key: "", shape: .scalar, text: variable.value)]
        return change
      }
      return event
    }
  }
}
