import NocturneDeterminism
import NocturneDiagnostics

/// One line of a scenario's `events:`, which a client submits to a ledger.
package struct ClientEvent: Equatable, Sendable {
  /// When the client submits the event, counted from the start of the load.
  package private(set) var time: Ticks
  /// The client's name, or its index in decimal.
  package private(set) var client: String
  package private(set) var session: String
  package private(set) var type: String
  package let payload: JSON
  /// The line as it was written.
  private(set) var line: JSON

  /// Leaves room in a command for the type.
  private static let maxPayloadBytes = 63 << 10
  private static let example =
    #"{"time": "5 ms", "client": "ada", "session": "main", "type": "pay", "payload": {"sum": 3}}"#

  /// No error quotes the line.
  private init(_ bytes: [UInt8], after first: ClientEvent?) throws(WireError) {
    line = try JSON(parsing: bytes)
    enum Key: String, CaseIterable { case time, client, session, type, payload }
    let field: JSON.Fields<Key>
    do { field = try line.fields("an event", Key.self) } catch {
      let names = Key.allCases.map(\.rawValue).joined(separator: ", ")
      throw WireError(
        message: "an event is an object with at most these fields, each once: " + names,
        range: error.range)
    }
    guard let time = field[.time], let client = field[.client], let type = field[.type] else {
      throw line.error(#"an event needs "time", "client" and "type""#)
    }
    let written = time.stringValue ?? time.text
    let duration = Decimal.rounded(written[...], timesTenTo: 6).map { "\($0) us" } ?? written
    do {
      self.time = Ticks(UInt64(try QuantityKind.duration.parse(duration)))
    } catch {
      throw time.error(
        "this is not a time",
        hint: #"write the seconds since the start, as in 0.25, or a duration, as in "250 ms""#)
    }
    self.client = try Self.readClient(client, after: first)
    session = try Self.readName(field[.session] ?? JSON("main"), "a session")
    self.type = try Self.readName(type, "a type")
    payload = field[.payload] ?? JSON(object: [])
    if payload.bytes.count > Self.maxPayloadBytes {
      throw payload.error("a payload has at most 63 KiB", hint: "split the event")
    }
  }

  /// Returns the same event at another time.
  package func moved(to time: Ticks) -> Self {
    let others = line.members.map { ($0.key.stringValue ?? "", $0.value) }.filter { $0.0 != "time" }
    var event = self
    event.time = time
    event.line = JSON(object: [("time", JSON(durationText(time)))] + others)
    return event
  }

  private static func readClient(_ json: JSON, after first: ClientEvent?) throws(WireError)
    -> String
  {
    let name =
      json.isString
      ? try readName(json, "a client") : "\(try json.integer("a client's number", upTo: 250))"
    if json.isString, name.isDigits {
      throw json.error("a client's name is not only digits", hint: "leave out the quotes")
    }
    if let first, first.client.isDigits != name.isDigits {
      throw json.error(
        "some clients have names, and others have numbers", hint: "use one form in all lines")
    }
    return name
  }

  private static func readName(_ json: JSON, _ what: String) throws(WireError) -> String {
    let name = try json.string(what)
    guard (1...64).contains(name.utf8.count), name == name.printable(),
      !name.contains(where: \.isWhitespace)
    else { throw json.error("\(what) has a name of 1 to 64 bytes, without spaces") }
    return name
  }

  /// JSON Lines. By now, the loader has replaced the path of a file with its text.
  static let list = FieldType<[ClientEvent]>(
    shape: .scalar(noun: "a file of JSON Lines", example: "events.jsonl", pattern: nil),
    read: { read($0, $1) },
    write: { events, context in
      .scalar(
        context.listsSettings
          ? "\(events.count) lines" : events.map { $0.line.text + "\n" }.joined())
    })

  /// Parses JSON Lines up to the tenth error, and returns nil if there is one.
  ///
  /// - Parameter visit: Gets each line, and its error. The error's range is within the line.
  private static func parse(
    _ bytes: ArraySlice<UInt8>, visit: (ArraySlice<UInt8>, WireError?) -> Void
  ) -> [ClientEvent]? {
    var events: [ClientEvent] = []
    var errors = 0
    for line in bytes.split(separator: 0x0A)
    where errors < 10 && !line.allSatisfy(" \t\r".utf8.contains) {
      do throws(WireError) {
        events.append(try ClientEvent(Array(line), after: events.first))
        visit(line, nil)
      } catch {
        let hint = error.hint ?? "a line is \(example)"
        visit(line, WireError(message: error.message, range: error.range, hint: hint))
        errors += 1
      }
    }
    return errors == 0 ? withOneSpelling(events) : nil
  }

  /// An accent has two encodings, which a ledger would take for two names. The shorter one stays.
  private static func withOneSpelling(_ events: [ClientEvent]) -> [ClientEvent] {
    let names = events.flatMap { [$0.client, $0.session, $0.type] }
    let spellings = Dictionary(zip(names, names)) { $1.utf8.count < $0.utf8.count ? $1 : $0 }
    return events.map { written in
      var event = written
      event.client = spellings[written.client] ?? written.client
      event.session = spellings[written.session] ?? written.session
      event.type = spellings[written.type] ?? written.type
      return event
    }
  }

  /// The errors in a file of events, with their positions but nothing of its text.
  static func errors(in file: SourceText) -> [Diagnostic] {
    var diagnostics: [Diagnostic] = []
    _ = parse(file.bytes.trimmingPrefix("\u{FEFF}".utf8)) { line, error in
      guard let error else { return }
      diagnostics.append(
        Diagnostic(
          file: file.name, position: file.position(at: line.startIndex + error.range.lowerBound),
          code: ScenarioDiagnostic.badValue, message: error.message, hint: error.hint))
    }
    return diagnostics
  }

  private static func read(_ node: YAMLNode, _ context: ParseContext) -> [ClientEvent]? {
    let source = context.hasText(at: node.location) ? context.texts[node.location.text].bytes : []
    var rest = source[node.location.range.clamped(to: source.indices)]
    let events = parse(ArraySlice((node.text ?? "").utf8)) { line, error in
      // YAML has removed the indentation of a block, so look for the line in its source.
      let start = rest.indices.first { rest[$0...].starts(with: line) }
      rest = start.map { rest[($0 + line.count)...] } ?? []
      guard let error else { return }
      var place = node.location
      if let start { place.range = start + error.range.lowerBound..<start + error.range.upperBound }
      context.report(.badValue, place, error.message, hint: error.hint)
    }
    if events?.isEmpty == true {
      return context.refuse(
        .badValue, node.location, "there are no events",
        hint: "name a file with lines such as \(example)")
    }
    return events
  }
}

extension [ClientEvent] {
  /// The name of each client, by index. Named clients are in the order of their first lines.
  package var clients: [String] {
    var seen = Set<String>()
    let names = map(\.client).filter { seen.insert($0).inserted }
    guard names.first?.isDigits == true else { return names }
    return (0...(names.compactMap { Int($0) }.max() ?? 0)).map { "\($0)" }
  }

  /// The events of each client, by time. Events at the same time keep the order of their lines.
  package var byClient: [[ClientEvent]] {
    let groups = Dictionary(grouping: self, by: \.client)
    return clients.map { (groups[$0] ?? []).sorted { $0.time < $1.time } }
  }
}
