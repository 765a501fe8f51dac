import NocturneOutcomes

/// Writes what a node knew at a step, and what the step has changed.
struct StateWriter {
  /// The names of the fields that some step changes. The others are settings.
  private let variables: Set<String>

  /// A state with more fields is shown only as far as a step seems to concern them.
  private static let maxFields: Int = 16
  /// A step that changes more is doing its bookkeeping.
  private static let maxChanges: Int = 8

  init(_ events: [TraceEntry]) {
    var names: Set<String> = []
    for event in events where event.action != "start" {
      for change in event.changes { names.formUnion(change.keys) }
    }
    variables = Set(names.map(\.unquoted))
  }

  func isSetting(_ path: some StringProtocol) -> Bool {
    !variables.contains(String(path.split(separator: ".").last ?? ""))
  }

  /// The fields of a state, with their paths as keys. A long record gives its own fields.
  static func fields(of state: TraceValue?) -> [TraceValue] {
    func flattened(_ value: TraceValue, at path: [String]) -> [TraceValue] {
      if value.shape == .record, path.isEmpty || path.count < 3 && value.partCount > 5 {
        return value.parts.flatMap { flattened($0, at: path + [$0.key]) }
      }
      var field: TraceValue = value
      field.key = path.joined(separator: ".")
      return [field]
    }
    return state?.fieldsOfNode.map { flattened($0, at: []) } ?? []
  }

  /// The fields that a step is most likely to have read, such as `view 2, locked A1`.
  ///
  /// Those are the fields that it changes or that its message names, and then the short ones.
  func text(of state: TraceValue?, readBy event: TraceEntry, _ writer: ValueWriter, room: Int)
    -> String
  {
    let names: Set<String> = Set(
      (event.changes.flatMap(\.keys) + event.message.map(\.key)).map(\.unquoted))
    func isNamed(_ field: TraceValue) -> Bool {
      names.contains(String(field.key.split(separator: ".").last ?? ""))
    }
    var fields: [TraceValue] = Self.fields(of: state).filter { !isSetting($0.key) || isNamed($0) }
    if fields.count > Self.maxFields { fields = fields.filter { isNamed($0) && $0.partCount < 8 } }
    var left: Int = room
    var texts: [Int: String] = [:]
    func rank(_ index: Int) -> Int { fields[index].partCount / (isNamed(fields[index]) ? 8 : 2) }
    for index in fields.indices.sorted(by: { (rank($0), $0) < (rank($1), $1) }) where left > 20 {
      texts[index] = writer.text(ofField: fields[index], room: min(left, room / 2))
      left -= (texts[index]?.count ?? 0) + 2
    }
    return fields.indices.compactMap { texts[$0] }.joined(separator: ", ")
  }

  /// Such as `term 2, log[3] (term 2, value x)`; empty if there is nothing to say.
  ///
  /// - Parameter onlyFields: Whether to leave out the entries of collections, such as votes.
  static func text(ofChanges event: TraceEntry, onlyFields: Bool, _ writer: ValueWriter) -> String {
    guard event.changes.count <= maxChanges else { return "" }
    let changes: [StateChange] = event.changes.filter { !onlyFields || !$0.path.hasSuffix("]") }
    let texts: [String] = changes.failedFirst { $0.path.contains("[") }.compactMap { change in
      let path: String = writer.short(change.path.filter { $0 != "\"" })
      if change.after == nil { return path + " removed" }
      if change.after == "added" { return path + " added" }
      return TraceValue(change.value)?.plain.map { "\(path) \(writer.text(of: $0, room: 110))" }
    }
    return Text.list(texts, within: 130)
  }
}
