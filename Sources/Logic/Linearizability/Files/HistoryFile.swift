import NocturneDeterminism
import NocturneDiagnostics
import NocturneTemporalLogic

/// A history that Jepsen has recorded, of one register or of a key-value store.
///
/// As in Jepsen, `fail` means that the operation had no effect, and `info` that this is unknown.
package struct HistoryFile {
  /// The events, each with its process and line.
  package private(set) var events: RecordedEvents = RecordedEvents()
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
    var id: Int
    var function: Keyword
    /// Whether the argument is a keyword or string, like the reason for a failure.
    var hasName: Bool
    var time: Stamp?
  }

  /// An index or a time, with its line.
  private typealias Stamp = (number: Instant, line: Int)

  var reader: EDNReader
  var skippedLines = 0
  private var firstDisorder: HistoryError?
  /// The times of the events that have one.
  private var times: [Instant] = []
  /// The indices of the events in which a `read` returns nil.
  private var nilReads: [Int] = []
  private let hasKeys: Bool
  private var initial: RegisterModel.Value
  private var isInitialInFile = false
  /// The last offset whose line was needed, and that line.
  private var place: (offset: Int, line: Int) = (0, 1)
  /// The number of each key, by the fingerprint of its bytes in the file.
  private var keyNumbers: LookupTable<Fingerprint128, Int32> = LookupTable()
  /// The last index or time that was a string.
  private var lastDate: (text: Range<Int>, instant: Instant)?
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
    if !hasKeys { _ = events.keys.number(of: "") }
    error = Diagnostic(wideEncodingOf: bytes, in: name, code: HistoryDiagnostic.syntax)
    guard error == nil else { return }
    // A growing array leaves its old copies behind, but unused capacity takes no memory.
    let expected: Int = min(bytes.count / 32, 1 << 22)
    events.reserveCapacity(expected)
    times.reserveCapacity(expected)
    func diagnostic(_ error: HistoryError) -> Diagnostic {
      Diagnostic(
        in: SourceText(name: name, bytes: bytes, isQuotable: isQuotable), at: error.range,
        code: error.code,
        message: error.message, hint: error.hint)
    }
    do throws(HistoryError) {
      // A crash can leave zeros in the place of whole lines.
      let zero: Int = bytes.find("\0", in: bytes.indices)
      if zero < bytes.count { throw reader.syntax(zero, "this byte is zero") }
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
    var check = events.check(events.indices, from: initial, limit: limit)
    if disorder != nil {
      guard let order = orderByTime else { return nil }
      let other = events.check(order, from: initial, limit: limit)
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
    var isKept: [Bool] = Array(repeating: true, count: events.count)
    for index in nilReads { isKept[index] = false }
    return events.check(events.indices.filter { isKept[$0] }, from: initial, limit: limit).verdict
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
      reader.forgetValues()
      let entry: Datum = try reader.read()
      try readFields(of: reader.pair(entry, of: .tagged)?.1 ?? entry)
    }
    if closing == nil { return }
    guard try reader.peek() != nil else { throw reader.syntax(start, "this bracket is not closed") }
    reader.offset += 1
    if try reader.peek() != nil { throw reader.syntax(reader.offset, "text follows the history") }
  }

  private mutating func readFields(of map: Datum) throws(HistoryError) {
    guard map.kind == .map else {
      throw reader.syntax(map.range.lowerBound, "an entry must be a map")
    }
    try reader.checkNames(of: map)
    var process, type, function, key, value, index, time: Datum?
    for item in stride(from: map.content.lowerBound, to: map.content.upperBound, by: 2) {
      switch reader.items[item].keyword {
      case .process: process = reader.items[item + 1]
      case .type: type = reader.items[item + 1]
      case .f: function = reader.items[item + 1]
      case .key: key = reader.items[item + 1]
      case .value: value = reader.items[item + 1]
      case .index: index = reader.items[item + 1]
      case .time: time = reader.items[item + 1]
      default: break
      }
    }
    guard let process, let type, let function else {
      throw HistoryError(
        range: map.range, message: "this entry is incomplete",
        hint: "it needs the fields 'process', 'type' and 'f'")
    }
    if process.keyword == .nemesis {
      return skippedLines += 1 + reader.bytes.newlines(in: map.range)
    }
    try add(
      Entry(
        process: process, type: type, function: function, key: key, value: value, index: index,
        time: time))
  }

  // MARK: Entries

  mutating func add(_ entry: Entry) throws(HistoryError) {
    let client: Int64 = entry.process.number
    guard entry.process.kind == .integer, client >= 0 else {
      throw HistoryError(
        range: entry.process.range, message: "this is not a process",
        hint: "write a number or 'nemesis'")
    }
    guard let kind = entry.type.keyword, kind.isType else {
      throw unknown(entry.type, "type", among: Keyword.types)
    }
    guard let name = entry.function.keyword, name.isFunction else {
      throw unknown(entry.function, "function", among: Keyword.functions)
    }
    let offset = entry.process.range.lowerBound
    place.line += reader.bytes.newlines(in: place.offset..<offset)
    place.offset = offset
    func disorder(_ problem: String) -> HistoryError {
      HistoryError(
        code: .order, range: entry.type.range, message: "process \(client) \(problem)",
        hint: "each 'invoke' needs one 'ok', 'fail' or 'info' before the process goes on")
    }
    let earlier = running.remove(UInt64(client))
    let time = try checkOrder(of: entry, kind: kind, invoked: earlier?.time)
    if let time, kind != .info { times.append(time.number) }
    let isRead = name == .read || name == .get
    if entry.value == nil, kind == (isRead ? .ok : .invoke) {
      throw HistoryError(
        range: entry.function.range, message: "this '\(name)' has no value",
        hint: "add the field 'value', also for nil")
    }
    let value = entry.value ?? Datum(kind: .null, range: entry.function.range)
    if kind == .invoke {
      guard earlier == nil else { throw disorder("still runs an operation") }
      let (key, argument) = try split(entry.key, value)
      let action: RegisterModel.Operation = try operation(name, argument)
      let id: Int = events.invoke(
        .init(action: action, key: key, client: Int(client)), line: place.line)
      running.insert(
        UInt64(client), Invocation(id: id, function: name, hasName: argument.hasName, time: time))
      return
    }
    guard let earlier, earlier.function == name else { throw disorder("has not invoked '\(name)'") }
    let asked: RecordedEvents.Request = events.requests[earlier.id]
    let omitsKey =
      entry.key == nil && (kind == .ok ? !isRead && value.isNull : reader.pair(value) == nil)
    let (key, result) = omitsKey ? (asked.key, value) : try split(entry.key, value)
    guard key == asked.key else { throw disorder("has asked for another key") }
    // A reason such as `:timed-out` may replace the value.
    let isReason = result.hasName && (kind == .info || kind == .fail && !earlier.hasName)
    if !isRead, !result.isNull, !isReason, try operation(name, result) != asked.action {
      throw disorder("has invoked '\(name)' with other values")
    }
    if kind == .fail { events.fail(earlier.id, line: place.line) }
    guard kind == .ok else { return }
    if name == .read, result.isNull { nilReads.append(events.count) }
    let seen: RegisterModel.Value? = isRead ? try content(result, of: name) : nil
    events.complete(earlier.id, with: seen, line: place.line)
  }

  /// Refuses an index that contradicts the order of the file, notes such a time, and returns it.
  ///
  /// Jepsen's threads read the clock before they record an entry, so times can be out of order.
  /// Only the order of an `ok` and an `invoke` decides which operations overlap.
  private mutating func checkOrder(of entry: Entry, kind: Keyword, invoked: Stamp?)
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
    let bound = kind == .invoke ? latest.ok : kind == .ok ? latest.invoke : invoked
    if let bound, firstDisorder == nil, time.number.precedes(bound.number) {
      firstDisorder = disorder(datum, "time", bound)
    }
    func later(_ old: Stamp?) -> Stamp? { old?.number.precedes(time.number) == false ? old : time }
    if kind == .invoke { latest.invoke = later(latest.invoke) }
    if kind == .ok { latest.ok = later(latest.ok) }
    return time
  }

  private mutating func stamp(_ datum: Datum) throws(HistoryError) -> Stamp? {
    // A log has the same date in many lines.
    let isDate: Bool = datum.kind == .string && !datum.isDecoded
    if isDate, let lastDate, reader.bytes.hasSameBytes(in: datum.content, and: lastDate.text) {
      return (lastDate.instant, place.line)
    }
    guard let instant = try reader.instant(of: datum) else { return nil }
    if isDate { lastDate = (datum.content, instant) }
    return (instant, place.line)
  }

  private func unknown(_ datum: Datum, _ what: String, among known: [Keyword]) -> HistoryError {
    HistoryError(
      range: datum.range, message: "unknown \(what)",
      hint: DidYouMean.hint(
        for: reader.name(of: datum) ?? "", among: known.map(\.rawValue), kind: what + "s"))
  }

  /// Separates the key from the value. Jepsen's independent keys are tuples `[key value]`.
  private mutating func split(_ field: Datum?, _ value: Datum) throws(HistoryError) -> (
    Int32, Datum
  ) {
    guard hasKeys else {
      guard let field else { return (0, value) }
      throw HistoryError(
        range: field.range, message: "a register has no key", hint: "use --model kv")
    }
    guard let (key, rest) = field.map({ ($0, value) }) ?? reader.pair(value) else {
      throw HistoryError(
        range: value.range, message: "this operation has no key",
        hint: "write [key value], or a field 'key'; for a single register use --model register")
    }
    // Safe: an array of bytes has no uninitialised padding.
    let written: Fingerprint128 = unsafe Fingerprint.hash128(
      reader.bytes.span.extracting(key.range).bytes)
    // The same bytes can have another meaning in JSON.
    let fingerprint = Fingerprint128(high: written.high ^ (reader.isJSON ? 1 : 0), low: written.low)
    if let known = keyNumbers[fingerprint] { return (known, rest) }
    let number: Int32 = events.keys.number(of: try reader.spelling(of: key))
    keyNumbers.insert(fingerprint, number)
    return (number, rest)
  }

  private mutating func operation(_ function: Keyword, _ argument: Datum) throws(HistoryError)
    -> RegisterModel.Operation
  {
    switch (function, reader.pair(argument)) {
    case (.read, let pair), (.get, let pair):
      guard !hasKeys, pair?.1.isNull == true else { return .read }
      throw HistoryError(
        range: argument.range, message: "a register has no key",
        hint: "for tuples [key value] use --model kv")
    case (.write, _), (.put, _): return .write(try content(argument, of: function))
    case (.append, _) where argument.kind == .string: return .append(reader.text(of: argument))
    case (.cas, let (old, new)?):
      return .compareAndSet(try content(old, of: .cas), try content(new, of: .cas))
    default:
      throw HistoryError(
        range: argument.range, message: "this is not an argument of '\(function)'",
        hint: function == .cas ? "write [old new]" : "write a string")
    }
  }

  private mutating func content(_ datum: Datum, of function: Keyword) throws(HistoryError)
    -> RegisterModel.Value
  {
    let value = try reader.value(of: datum)
    if value == initial { isInitialInFile = true }
    guard function == .get || function == .put else { return value }
    // A store of strings answers "" for a key that was never written.
    if initial == .text("") { initial = .empty }
    return value == .text("") ? .empty : value
  }
}
