import NocturneDeterminism
import NocturneDiagnostics
import NocturneTemporalLogic

/// A history that Jepsen has recorded, of one register or of a key-value store.
///
/// As in Jepsen, `fail` means that the operation had no effect, and `info` that this is unknown.
package struct HistoryFile {
  /// The events, each with its process and line.
  package private(set) var events:
    [(
      event: HistoryEvent<KeyValueModel.Operation, KeyValueModel.Result>, client: Int,
      position: UInt64
    )] = []
  /// The first error in the file.
  package private(set) var error: Diagnostic?
  /// The first time that contradicts the order of the file. It is an error if the order matters.
  package private(set) var disorder: Diagnostic?

  /// The fields of one entry, in any format.
  struct Entry {
    var process: Datum
    var type: Datum
    var function: Datum
    var key: Datum?
    var value: Datum?
    var index: Datum?
    var time: Datum?
  }

  private struct Invocation {
    var id: UInt64
    var function: String
    var operation: KeyValueModel.Operation
    /// Whether the argument is a keyword or string, like the reason for a failure.
    var hasName: Bool
    var time: Stamp?
  }

  /// An index or a time, with its line.
  private typealias Stamp = (number: Numeral, line: UInt64)

  static let types = ["invoke", "ok", "fail", "info"]
  static let functions = ["read", "write", "cas", "get", "put", "append"]

  var reader: EDNReader
  var skippedLines = 0
  private var firstDisorder: HistoryError?
  /// The times of the events that have one.
  private var times: [Numeral] = []
  /// The indices of the events in which a `read` returns nil.
  private var nilReads: [Int] = []
  private let hasKeys: Bool
  private var initial: RegisterModel.Value
  private var isInitialInFile = false
  /// The last offset whose line was needed, and that line.
  private var place: (offset: Int, line: UInt64) = (0, 1)
  /// The running operation of each process.
  private var running = LookupTable<UInt64, Invocation>()
  /// The greatest index so far, and the greatest times of an `invoke` and of an `ok`.
  private var latest: (index: Stamp?, invoke: Stamp?, ok: Stamp?)

  /// Reads EDN, JSON or a log. `hasKeys` is false for a single register.
  package init(
    name: String, bytes: [UInt8], isQuotable: Bool = true, hasKeys: Bool,
    initial: RegisterModel.Value = .empty
  ) {
    self.hasKeys = hasKeys
    self.initial = initial
    reader = EDNReader(bytes)
    error = Diagnostic(wideEncodingOf: bytes, in: name, code: HistoryDiagnostic.syntax)
    guard error == nil else { return }
    func diagnostic(_ error: HistoryError) -> Diagnostic {
      Diagnostic(
        in: SourceText(name: name, bytes: bytes, isQuotable: isQuotable), at: error.range,
        code: error.code,
        message: error.message, hint: error.hint)
    }
    do throws(HistoryError) {
      // A crash can leave zeros in the place of whole lines.
      if let zero = bytes.firstIndex(of: 0) { throw reader.syntax(zero, "this byte is zero") }
      switch try reader.peek() {
      case "#" where bytes[reader.offset...].starts(with: "# ".utf8): try readLog()
      case "{", "#": try readMaps(until: nil)
      case "[": try readMaps(until: "]")
      case "(": try readMaps(until: ")")
      default: try readLog()
      }
    } catch {
      self.error = diagnostic(error)
    }
    disorder = firstDisorder.map(diagnostic)
    if reader.isJSON, case .other(let text) = initial, self.initial == initial {
      self.initial = RegisterModel.Value(text, isJSON: true) ?? initial
    }
    // A shell removes quotes, so a bare word is a string unless the file has that symbol.
    if case .other(let word) = initial, word.first?.isLetter == true, !isInitialInFile,
      Bool(word) == nil
    {
      self.initial = .text(word)
    }
  }

  /// Checks the history; nil if the file has an error, or if its ``disorder`` changes the verdict.
  package func check(limit: Int = HistoryCheck.defaultLimit) -> HistoryCheck? {
    guard error == nil else { return nil }
    var check = HistoryCheck(events, model: KeyValueModel(initialState: initial), limit: limit)
    if disorder != nil {
      guard let order = orderByTime else { return nil }
      let other = HistoryCheck(
        order.map { events[$0] }, model: KeyValueModel(initialState: initial), limit: limit)
      if other.verdict == .inconclusive { check = other }
      guard check.verdict == other.verdict || check.verdict == .inconclusive else { return nil }
    }
    if !nilReads.isEmpty, check.conflict?.rows.contains(where: { $0.result == "nil" }) == true {
      check.verdictWithoutNilReads = verdictWithoutNilReads(limit: limit)
    }
    check.skippedLines = skippedLines
    check.initial = initial == .empty ? nil : "\(initial)"
    return check
  }

  /// The verdict if the results of those reads are unknown.
  private func verdictWithoutNilReads(limit: Int) -> Verdict {
    var isKept = events.map { _ in true }
    for index in nilReads { isKept[index] = false }
    let kept = zip(events, isKept).compactMap { $1 ? $0 : nil }
    return HistoryCheck(kept, model: KeyValueModel(initialState: initial), limit: limit).verdict
  }

  /// The indices of the events; nil if one has no time, or if the time of a process goes back.
  private var orderByTime: [Int]? {
    guard times.count == events.count else { return nil }
    let order = events.indices.sorted { times[$0].precedes(times[$1]) }
    var last = LookupTable<UInt64, Int>()
    return order.allSatisfy { last.insert(UInt64(events[$0].client), $0) ?? -1 < $0 } ? order : nil
  }

  // MARK: Formats

  private mutating func readMaps(until closing: Unicode.Scalar?) throws(HistoryError) {
    let start = reader.offset
    if closing != nil { reader.offset += 1 }
    while let next = try reader.peek(), next != closing {
      var entry = try reader.read()
      if case .tagged(_, let record) = entry.content { entry = record }
      guard case .map(let items) = entry.content else {
        throw reader.syntax(entry.range.lowerBound, "an entry must be a map")
      }
      let keys = items.map(\.key)
      let names = try keys.map { key throws(HistoryError) in
        if let name = key.name { name } else { try key.value().description }
      }
      _ = try Datum.order(names, keys)
      func field(_ name: String) -> Datum? { names.firstIndex(of: name).map { items[$0].value } }
      guard let process = field("process"), let type = field("type"), let function = field("f")
      else {
        throw HistoryError(
          range: entry.range, message: "this entry is incomplete",
          hint: "it needs the fields 'process', 'type' and 'f'")
      }
      if process.name == "nemesis" {
        skippedLines += 1 + reader.bytes[entry.range].count { $0 == UInt8(ascii: "\n") }
        continue
      }
      try add(
        Entry(
          process: process, type: type, function: function, key: field("key"),
          value: field("value"), index: field("index"), time: field("time")))
    }
    if closing == nil { return }
    guard try reader.peek() != nil else { throw reader.syntax(start, "this bracket is not closed") }
    reader.offset += 1
    if try reader.peek() != nil { throw reader.syntax(reader.offset, "text follows the history") }
  }

  // MARK: Entries

  mutating func add(_ entry: Entry) throws(HistoryError) {
    guard case .integer(let client) = entry.process.content, client >= 0 else {
      throw HistoryError(
        range: entry.process.range, message: "this is not a process",
        hint: "write a number or 'nemesis'")
    }
    let kind = try word(entry.type, "type", among: Self.types)
    let name = try word(entry.function, "function", among: Self.functions)
    let offset = entry.process.range.lowerBound
    place.line += UInt64(reader.bytes[place.offset..<offset].count { $0 == UInt8(ascii: "\n") })
    place.offset = offset
    func disorder(_ problem: String) -> HistoryError {
      HistoryError(
        code: .order, range: entry.type.range, message: "process \(client) \(problem)",
        hint: "each 'invoke' needs one 'ok', 'fail' or 'info' before the process goes on")
    }
    let earlier = running.remove(UInt64(client))
    let time = try checkOrder(of: entry, kind: kind, invoked: earlier?.time)
    func append(_ event: HistoryEvent<KeyValueModel.Operation, KeyValueModel.Result>) {
      events.append((event, Int(client), place.line))
      if let time { times.append(time.number) }
    }
    let isRead = name == "read" || name == "get"
    if entry.value == nil, kind == (isRead ? "ok" : "invoke") {
      throw HistoryError(
        range: entry.function.range, message: "this '\(name)' has no value",
        hint: "add the field 'value', also for nil")
    }
    let value = entry.value ?? Datum(content: .null, range: entry.function.range)
    if kind == "invoke" {
      guard earlier == nil else { throw disorder("still runs an operation") }
      let (key, argument) = try split(entry.key, value)
      let invocation = Invocation(
        id: UInt64(events.count), function: name,
        operation: .init(key: key, try operation(name, argument)), hasName: argument.name != nil,
        time: time)
      running.insert(UInt64(client), invocation)
      return append(.invoke(id: invocation.id, invocation.operation))
    }
    guard let earlier, earlier.function == name else { throw disorder("has not invoked '\(name)'") }
    let omitsKey = entry.key == nil && (kind == "ok" ? !isRead && value.isNull : value.pair == nil)
    let (key, result) = omitsKey ? (earlier.operation.key, value) : try split(entry.key, value)
    guard key.utf8.elementsEqual(earlier.operation.key.utf8) else {
      throw disorder("has asked for another key")
    }
    // A reason such as `:timed-out` may replace the value.
    let isReason = result.name != nil && (kind == "info" || kind == "fail" && !earlier.hasName)
    if !isRead, !result.isNull, !isReason, try operation(name, result) != earlier.operation.action {
      throw disorder("has invoked '\(name)' with other values")
    }
    if kind == "fail" { append(.fail(id: earlier.id)) }
    guard kind == "ok" else { return }
    if name == "read", result.isNull { nilReads.append(events.count) }
    append(.complete(id: earlier.id, isRead ? .value(try content(result, of: name)) : .ok))
  }

  /// Refuses an index that contradicts the order of the file, notes such a time, and returns it.
  ///
  /// Jepsen's threads read the clock before they record an entry, so times can be out of order.
  /// Only the order of an `ok` and an `invoke` decides which operations overlap.
  private mutating func checkOrder(of entry: Entry, kind: String, invoked: Stamp?)
    throws(HistoryError) -> Stamp?
  {
    func disorder(_ datum: Datum, _ what: String, _ other: Stamp) -> HistoryError {
      HistoryError(
        code: .clock, range: datum.range,
        message: "this \(what) contradicts the \(what) in line \(other.line)",
        hint: "sort the entries by \(what); remove the field if only the file has the true order")
    }
    if let datum = entry.index, let index = try stamp(datum) {
      if let last = latest.index, !last.number.precedes(index.number) {
        throw disorder(datum, "index", last)
      }
      latest.index = index
    }
    guard let datum = entry.time, let time = try stamp(datum) else { return nil }
    let bound = kind == "invoke" ? latest.ok : kind == "ok" ? latest.invoke : invoked
    if let bound, firstDisorder == nil, time.number.precedes(bound.number) {
      firstDisorder = disorder(datum, "time", bound)
    }
    func later(_ old: Stamp?) -> Stamp? { old?.number.precedes(time.number) == false ? old : time }
    if kind == "invoke" { latest.invoke = later(latest.invoke) }
    if kind == "ok" { latest.ok = later(latest.ok) }
    return time
  }

  /// Nil for `nil` and -1, which Jepsen writes for an unknown index or time.
  private func stamp(_ datum: Datum) throws(HistoryError) -> Stamp? {
    var text = datum.name ?? ""
    switch datum.content {
    case .null, .integer(-1): return nil
    case .integer(let number): text = "\(number)"
    case .tagged("#inst", let date): return try stamp(date)
    case .string(let date) where date.contains(":"): text = Self.seconds(of: date)
    default: break
    }
    if let number = Numeral(text) { return (number, place.line) }
    throw HistoryError(
      code: .clock, range: datum.range, message: "this is not an index or a time",
      hint: "write a number, or a date such as \"2020-01-01T10:00:00Z\"")
  }

  /// A date of ISO 8601 as a decimal number that grows with time, in any time zone.
  private static func seconds(of date: String) -> String {
    let zone = date.dropFirst(11).drop { !"+-".contains($0) }
    let parts = date.dropLast(zone.count).split { !$0.isNumber }
    let fields = parts.prefix(6).compactMap { Int32($0).map(Int.init) }
    // The digits of other dates are at least in the order of the dates.
    guard fields.count == 6 else { return "0." + date.filter(\.isNumber) }
    let year = fields[0] - (fields[1] < 3 ? 1 : 0)
    let month = (fields[1] + 9) % 12
    let days = 365 * year + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + fields[2]
    let offset = Int((zone.filter(\.isNumber) + "0000").prefix(4)) ?? 0
    let minutes = fields[4] - (zone.first == "-" ? -1 : 1) * (offset / 100 * 60 + offset % 100)
    return
      "\(((days * 24 + fields[3]) * 60 + minutes) * 60 + fields[5]).\(parts.dropFirst(6).first ?? "0")"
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
    return (try key.value().description, rest)
  }

  private mutating func operation(_ function: String, _ argument: Datum) throws(HistoryError)
    -> RegisterModel.Operation
  {
    switch (function, argument.content) {
    case ("read", _), ("get", _):
      guard !hasKeys, argument.pair?.1.isNull == true else { return .read }
      throw HistoryError(
        range: argument.range, message: "a register has no key",
        hint: "for tuples [key value] use --model kv")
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

  private mutating func content(_ datum: Datum, of function: String) throws(HistoryError)
    -> RegisterModel.Value
  {
    let value = try datum.value()
    if value == initial { isInitialInFile = true }
    guard function == "get" || function == "put" else { return value }
    // A store of strings answers "" for a key that was never written.
    if initial == .text("") { initial = .empty }
    return value == .text("") ? .empty : value
  }
}
