import Determinism
public import Diagnostics

/// A history that Jepsen has recorded, of one register or of a key-value store.
///
/// As in Jepsen, `fail` means that the operation had no effect, and `info` that this is unknown.
public struct HistoryFile {
  /// The events, each with its process and line.
  public private(set) var events:
    [(
      event: HistoryEvent<KeyValueModel.Operation, KeyValueModel.Result>, client: Int,
      position: UInt64
    )] = []
  /// The first error in the file.
  public private(set) var error: Diagnostic?

  private let hasKeys: Bool
  private var reader: EDNReader
  /// The last offset whose line was needed, and that line.
  private var place: (offset: Int, line: UInt64) = (0, 1)
  /// The running operation of each process.
  private var running = LookupTable<
    UInt64, (id: UInt64, function: String, operation: KeyValueModel.Operation)
  >()

  /// Reads EDN, JSON or a log. `hasKeys` is false for a single register.
  public init(name: String, bytes: [UInt8], hasKeys: Bool) {
    (self.hasKeys, reader) = (hasKeys, EDNReader(bytes))
    do throws(HistoryError) {
      switch reader.peek() {
      case "{", "#": try readMaps(until: nil)
      case "[": try readMaps(until: "]")
      case "(": try readMaps(until: ")")
      default: try readLog()
      }
      if events.isEmpty { throw reader.syntax(0, "the file has no operation of a client") }
    } catch {
      self.error = Diagnostic(
        in: SourceText(name: name, bytes: bytes), at: error.range, code: error.code,
        message: error.message, hint: error.hint)
    }
  }

  /// Checks the history; nil if the file has an error.
  public func check(limit: Int = HistoryCheck.defaultLimit) -> HistoryCheck? {
    error == nil ? HistoryCheck(events, model: KeyValueModel(), limit: limit) : nil
  }

  // MARK: Formats

  private mutating func readMaps(until closing: Unicode.Scalar?) throws(HistoryError) {
    let start = reader.offset
    if closing != nil { reader.offset += 1 }
    while let next = reader.peek(), next != closing {
      let entry = try reader.read()
      guard case .map(let items) = entry.content else {
        throw reader.syntax(entry.range.lowerBound, "an entry must be a map")
      }
      func field(_ name: String) -> Datum? {
        stride(from: 0, to: items.count, by: 2).first { items[$0].name == name }
          .map { items[$0 + 1] }
      }
      guard let process = field("process"), let type = field("type"), let function = field("f")
      else {
        throw HistoryError(
          range: entry.range, message: "this entry is incomplete",
          hint: "it needs the fields 'process', 'type' and 'f'")
      }
      let value = field("value") ?? Datum(content: .null, range: entry.range)
      try add(process, type, function, key: field("key"), value)
    }
    if closing == nil { return }
    guard reader.peek() != nil else { throw reader.syntax(start, "this bracket is not closed") }
    reader.offset += 1
    if reader.peek() != nil { throw reader.syntax(reader.offset, "text follows the history") }
  }

  /// Reads the lines `PROCESS :TYPE :FUNCTION VALUE`, alone or after the name of Jepsen's logger.
  private mutating func readLog() throws(HistoryError) {
    for var line in reader.bytes.split(separator: UInt8(ascii: "\n")) {
      let start = line.startIndex
      let logger = line.indices.first { index in
        line[index] == UInt8(ascii: "j")
          && ["jepsen.util", "jepsen.print"].contains { line[index...].starts(with: $0.utf8) }
      }
      if let logger { line = line[logger...].drop { $0 > 32 } }
      line = line.drop { $0 <= 32 || $0 == UInt8(ascii: "-") }
      let rest = line.drop { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
      guard rest.count < line.count, rest.first ?? 0 <= 32,
        rest.first(where: { $0 > 32 }) == UInt8(ascii: ":")
      else {
        // To skip a damaged operation could hide a violation.
        let text = String(decoding: line, as: UTF8.self)
        let isOperation =
          logger == nil
          ? ["{:process", "{:type", "{:index"].contains(where: text.hasPrefix)
            && start == line.startIndex
          : text.split(whereSeparator: \.isWhitespace).dropFirst().contains { $0.hasPrefix(":") }
        guard isOperation, !text.contains("nemesis") else { continue }
        throw HistoryError(
          range: line.indices, message: "this operation cannot be read",
          hint: "in a log, write 'PROCESS :TYPE :FUNCTION VALUE'")
      }
      (reader.offset, reader.end) = (line.startIndex, line.endIndex)
      try add(reader.read(), reader.read(), reader.read(), key: nil, reader.read())
    }
  }

  // MARK: Entries

  private mutating func add(
    _ process: Datum, _ type: Datum, _ function: Datum, key: Datum?, _ value: Datum
  ) throws(HistoryError) {
    if process.name == "nemesis" { return }
    guard case .integer(let client) = process.content, client >= 0 else {
      throw HistoryError(
        range: process.range, message: "this is not a process", hint: "write a number or 'nemesis'")
    }
    let kind = try word(type, "type", among: ["invoke", "ok", "fail", "info"])
    let name = try word(
      function, "function", among: ["read", "write", "cas", "get", "put", "append"])
    let offset = process.range.lowerBound
    place.line += UInt64(reader.bytes[place.offset..<offset].count { $0 == UInt8(ascii: "\n") })
    place.offset = offset
    func append(_ event: HistoryEvent<KeyValueModel.Operation, KeyValueModel.Result>) {
      events.append((event, Int(client), place.line))
    }
    func disorder(_ problem: String) -> HistoryError {
      HistoryError(
        code: .order, range: type.range, message: "process \(client) \(problem)",
        hint: "each 'invoke' needs one 'ok', 'fail' or 'info' before the process goes on")
    }
    let earlier = running.remove(UInt64(client))
    if kind == "invoke" {
      guard earlier == nil else { throw disorder("still runs an operation") }
      let (key, argument) = try split(key, value)
      let id = UInt64(events.count)
      let invoked = KeyValueModel.Operation(key: key, try operation(name, argument))
      running.insert(UInt64(client), (id, name, invoked))
      return append(.invoke(id: id, invoked))
    }
    guard let earlier, earlier.function == name else { throw disorder("has not invoked '\(name)'") }
    if kind == "fail" { append(.fail(id: earlier.id)) }
    guard kind == "ok" else { return }
    guard name == "read" || name == "get" else {
      if case .null = value.content { return append(.complete(id: earlier.id, .ok)) }
      let (key, argument) = try split(key, value)
      guard earlier.operation == .init(key: key, try operation(name, argument)) else {
        throw disorder("has invoked '\(name)' with other values")
      }
      return append(.complete(id: earlier.id, .ok))
    }
    let (readKey, result) = try split(key, value)
    guard readKey == earlier.operation.key else { throw disorder("has asked for another key") }
    append(.complete(id: earlier.id, .value(try content(result, of: name))))
  }

  private func word(_ datum: Datum, _ what: String, among known: [String]) throws(HistoryError)
    -> String
  {
    if let name = datum.name, known.contains(name) { return name }
    throw HistoryError(
      range: datum.range, message: "unknown \(what)",
      hint: DidYouMean.hint(for: datum.name ?? "", among: known, kind: what + "s"))
  }

  /// Separates the key from the value. Jepsen's independent keys are tuples `[key value]`.
  private func split(_ field: Datum?, _ value: Datum) throws(HistoryError) -> (String, Datum) {
    guard hasKeys else {
      guard let field else { return ("", value) }
      throw HistoryError(
        range: field.range, message: "a register has no key", hint: "use --model kv")
    }
    guard let (key, rest) = field.map({ ($0, value) }) ?? value.pair else {
      throw HistoryError(
        range: value.range, message: "this operation has no key",
        hint: "write [key value], or a field 'key'; for a single register use --model register")
    }
    if case .word(let name) = key.content { return (":" + name, rest) }
    return (try content(key, of: "").description, rest)
  }

  private func operation(_ function: String, _ argument: Datum) throws(HistoryError)
    -> RegisterModel.Operation
  {
    switch (function, argument.content) {
    case ("read", _), ("get", _):
      _ = try content(argument, of: function)
      return .read
    case ("write", _), ("put", _): return .write(try content(argument, of: function))
    case ("append", .string(let suffix)): return .append(suffix)
    case ("cas", .list(let values)) where values.count == 2:
      return .compareAndSet(try content(values[0], of: "cas"), try content(values[1], of: "cas"))
    default:
      throw HistoryError(
        range: argument.range, message: "this is not an argument of '\(function)'",
        hint: function == "cas" ? "write [old new]" : "write a string")
    }
  }

  private func content(_ datum: Datum, of function: String) throws(HistoryError)
    -> RegisterModel.Value
  {
    switch datum.content {
    case .null: return .empty
    case .integer(let number): return .integer(number)
    // A store of strings answers "" for a key that was never written.
    case .string("") where function == "get" || function == "put": return .empty
    case .string(let text): return .text(text)
    default:
      throw HistoryError(
        range: datum.range, message: "a value must be nil, a 64-bit integer or a string",
        hint: datum.pair != nil && !hasKeys
          ? "for tuples [key value] use --model kv" : "replace each such value by a number")
    }
  }
}
