import NocturneFormatting
import NocturneOutcomes

/// A run in the form that `Sources/Viewer/data.js` reads: the records of `--trace jsonl`.
///
/// Steps repeat their values very often. So each is listed once, in its node's own notation, and a
/// record names it by its index.
package struct ViewerData {
  private var texts = Catalogue<String>()
  private var lists = Catalogue<[Int]>()
  private var steps: [JSONObject] = []
  private let names: ShortNames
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

  /// - Parameter limit: The most events from which it learns how to shorten messages.
  package init(_ run: ExampleTrace, opening: UInt64?, names: ShortNames, examples limit: Int) {
    stem = run.stem
    self.opening = opening
    self.names = names
    let isModel = run.events.isEmpty
    violating = isModel && stem == nil ? [UInt64(run.steps.count)] : run.violatingSteps
    var events = isModel ? Self.events(ofModel: run) : run.events
    // A run of nodes has no event for a loop in which nothing happens.
    if let stem, let last = run.events.last, last.step <= stem {
      events.append(
        TraceEntry(
          step: UInt64(stem) + 1, microseconds: last.microseconds, action: "wait", node: "network"))
    }
    // Many types of message have stopped before the end of a stall.
    let half = limit / 2
    let examples = Array(events.dropLast(half).prefix(half) + events.suffix(half))
    let messages = MessageWriter(examples, names: names)
    var summaries: [[UInt64]: String] = [:]
    for var event in events {
      if !event.message.isEmpty {
        let key = [event.payload, UInt64(texts.index(of: event.label))]
        let text = summaries[key] ?? messages.text(of: TracedMessage(deliveredBy: event), number: 0)
        summaries[key] = text
        let fields = text.dropFirst(event.label.count)
        event.values = fields.first == "(" ? " " + fields.dropFirst().dropLast() : String(fields)
      }
      steps.append(event.record { list(of: $0, isState: $1) } + ["input": event.input])
    }
  }

  /// The JSON inside a page's `script` element, which a `<` could end.
  package var scriptText: String {
    json.jsonText().utf8.split(separator: UInt8(ascii: "<"), omittingEmptySubsequences: false)
      .map { String(Substring($0)) }.joined(separator: "\\u003c")
  }

  private var json: JSONObject {
    // Only the first digits of a signature are worth their room.
    let short = texts.items.map { text in
      Text.replacingHashes(in: text) { hash, _ in hash.count < 128 ? hash : hash.prefix(12) + "…" }
    }
    return [
      "texts": short, "lists": lists.items, "steps": steps, "violating": violating,
      "stem": stem, "opening": opening, "names": JSONObject(names.known.all) { ($0.hash, $0.name) },
    ]
  }

  private mutating func list(of parts: [ValuePart], isState: Bool) -> Int {
    var rest = parts[...]
    if !isState, parts.count > Self.maxMessageParts {
      rest = parts.prefix(Self.maxMessageParts)
      rest.append(ValuePart(depth: 1, key: "…", shape: .scalar, text: "the rest is left out"))
    }
    return takeValue(from: &rest)
  }

  /// Lists the first value: its shape, its text, and a key and a reference for each of its parts.
  /// A reference names a list or, if it is negative, the text of a scalar.
  private mutating func takeValue(from rest: inout ArraySlice<ValuePart>) -> Int {
    let value = rest.removeFirst()
    let shape = value.shape == .scalar ? 0 : value.shape == .list ? 1 : 2
    var numbers = [shape, texts.index(of: value.text)]
    while let part = rest.first, part.depth > value.depth {
      numbers.append(texts.index(of: part.key))
      let isScalar = part.shape == .scalar
      numbers.append(
        isScalar ? -1 - texts.index(of: rest.removeFirst().text) : takeValue(from: &rest))
    }
    return lists.index(of: numbers)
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
