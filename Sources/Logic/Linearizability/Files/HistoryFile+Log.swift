import NocturneDiagnostics

extension HistoryFile {
  private typealias Line = ArraySlice<UInt8>

  /// The codes of the names in `jepsen.util` and `jepsen.print`.
  private static let loggers: (jepsen: UInt64, util: UInt64, print: UInt64) = (
    "jepsen".code, "util".code, "print".code
  )
  private static let dateLength: Int = 19
  /// The digits of a date, in its blocks at the offsets 0, 8 and 11.
  private static let dateShape: (UInt64, UInt64, UInt64) = {
    let date: [UInt8] = Array("0000-00-00 00:00:00".utf8)
    return (
      date.block(at: 0).digitMarks, date.block(at: 8).digitMarks, date.block(at: 11).digitMarks
    )
  }()
  private static let types: [String] = Keyword.types.map(\.rawValue)
  private static let functions: [String] = Keyword.functions.map(\.rawValue)
  private static let levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"]

  /// Reads the lines `PROCESS :TYPE :FUNCTION VALUE`, alone or after a logger that prints
  /// operations. Skips the messages of other loggers, which can have many lines, unless they look
  /// like an operation.
  mutating func readLog() throws(HistoryError) {
    var isInMessage = false
    var previous: Range<Int> = 0..<0
    var start: Int = reader.start
    while start < reader.bytes.count {
      let line: Range<Int> = start..<reader.bytes.find("\n", in: start..<reader.bytes.count)
      start = line.upperBound + 1
      if line.isEmpty { continue }
      try readLine(line, after: previous, isInMessage: &isInMessage)
      previous = line
    }
  }

  private mutating func readLine(
    _ line: Range<Int>, after previous: Range<Int>, isInMessage: inout Bool
  )
    throws(HistoryError)
  {
    let afterLogger: Int? = endOfLogger(in: line)
    let hasLogger: Bool = afterLogger != nil
    let first: Range<Int> = reader.bytes.firstWord(
      in: (afterLogger ?? line.lowerBound)..<line.upperBound)
    let second: Range<Int> = reader.bytes.firstWord(in: first.upperBound..<line.upperBound)
    let message: Range<Int> = first.lowerBound..<line.upperBound
    let word: String? = reader.bytes.decimal(in: first) == nil ? reader.text(in: first) : nil
    if !hasLogger, let word, word.isEmpty || word == "#" || word.hasPrefix(";") { return }
    let holdsOperation =
      !hasLogger && (hasOperation(line) || Self.holdsOperation(reader.bytes[line]))
    if hasLogger || holdsOperation {
      isInMessage = false
    } else if Self.beginsEntry(reader.bytes[line]) {
      isInMessage = true
    }
    if !isInMessage, word.map({ UInt64($0) != nil }) ?? true,
      keyword(second) != nil || reader.text(in: second).hasPrefix(":")
    {
      reader.forgetValues()
      reader.offset = message.lowerBound
      reader.end = message.upperBound
      try readOperation(time: time(in: line.lowerBound..<message.lowerBound))
      // The reason for a failure can be a stack trace.
      isInMessage = hasLogger && (keyword(second) == .fail || keyword(second) == .info)
      return
    }
    let isNemesis = [":nemesis", "nemesis"].contains(word) && !hasOperation(message)
    let isCutOff =
      line.upperBound == reader.bytes.count
      && reader.bytes[previous].dropLast().starts(with: reader.bytes[line])
    let isSuspect =
      holdsOperation || !isInMessage && Self.resemblesOperation(reader.bytes[message], hasLogger)
    // To skip a damaged operation could hide a violation.
    guard isNemesis || !isCutOff && !isSuspect else {
      throw HistoryError(
        range: message, message: "this operation cannot be read",
        hint: "write 'PROCESS :TYPE :FUNCTION VALUE', alone or after the logger jepsen.util; "
          + "or ';' before a line that is not an operation")
    }
    isInMessage = isInMessage || hasLogger
    skippedLines += 1
  }

  /// The keyword that a word spells with its colon.
  private func keyword(_ word: Range<Int>) -> Keyword? {
    guard !word.isEmpty, reader.bytes[word.lowerBound] == UInt8(ascii: ":") else { return nil }
    return reader.keyword(in: word.lowerBound + 1..<word.upperBound)
  }

  /// Whether the line begins with a level such as `INFO`, perhaps after the time.
  private static func beginsEntry(_ line: Line) -> Bool {
    line.split(maxSplits: 3) { $0 <= 32 }.prefix(3).map(text).prefix { !$0.hasPrefix(":") }
      .contains(where: levels.contains)
  }

  /// Whether an operation in a looser form is anywhere in the line, as after another logger.
  private static func holdsOperation(_ line: Line) -> Bool {
    if isEntryWithOperationMap(line) { return true }
    let words = line.split { $0 <= 32 }.map(text)
    return words.indices.dropLast(2).contains { index in
      let function = words[index + 2]
      let isKeyword = function.hasPrefix(":") && function.last?.isLetter == true
      return UInt64(words[index]) != nil
        && types.contains(String(words[index + 1].trimmingPrefix(":")))
        && (isKeyword || functions.contains(function))
    }
  }

  /// Whether a logger's whole message is an operation as a map. Jepsen's analysis quotes such maps
  /// too, but inside other text.
  private static func isEntryWithOperationMap(_ line: Line) -> Bool {
    guard case let parts = line.split(separator: UInt8(ascii: "{")), parts.count == 2,
      beginsEntry(parts[0]), let logger = parts[0].split(whereSeparator: { $0 <= 32 }).last,
      logger.contains(UInt8(ascii: ".")) || logger.last == UInt8(ascii: "-")
    else { return false }
    let names = text(parts[1]).split { !$0.isLetter }.map(String.init)
    return ["process", "type", "f"].allSatisfy(names.contains) && !names.contains("nemesis")
  }

  /// Whether the logger prints operations. Logback shortens names, as in `j.util` or `j.u`.
  private func isOperationLogger(_ name: Range<Int>) -> Bool {
    func abbreviates(_ part: Range<Int>, _ code: UInt64) -> Bool {
      (1...Int(code >> 56)).contains(part.count)
        && (reader.bytes.block(at: part.lowerBound) ^ code).prefix(part.count) == 0
    }
    let dot: Int = reader.bytes.find(".", in: name)
    guard dot < name.upperBound else { return false }
    let last: Range<Int> = dot + 1..<name.upperBound
    return abbreviates(name.lowerBound..<dot, Self.loggers.jepsen)
      && (abbreviates(last, Self.loggers.util) || abbreviates(last, Self.loggers.print))
  }

  private mutating func readOperation(time: Datum?) throws(HistoryError) {
    let entry = Entry(
      process: try reader.read(), type: try reader.read(), function: try reader.read(),
      value: try reader.read(depth: 1), time: time)
    try add(entry)
    // Jepsen prints the reason for a failure after the value, as free text.
    let hasReason = entry.type.keyword == .fail || entry.type.keyword == .info
    if hasReason ? hasOperation(reader.offset..<reader.end) : try reader.peek() != nil {
      throw reader.syntax(reader.offset, "text follows the operation")
    }
  }

  private static func text(_ bytes: Line) -> String { String(decoding: bytes, as: UTF8.self) }

  /// The end of the prefix with an operation logger; nil if there is none. It has no keyword.
  private func endOfLogger(in line: Range<Int>) -> Int? {
    let end: Int = line.upperBound
    var start: Int = line.lowerBound
    while true {
      let index: Int = reader.bytes.find(in: start..<end) { $0.marks(of: "j") | $0.marks(of: ":") }
      guard index < end else { return nil }
      start = index + 1
      let before: UInt8? = index > line.lowerBound ? reader.bytes[index - 1] : nil
      if reader.bytes[index] == UInt8(ascii: ":") {
        if let before, before <= 32 { return nil }
        continue
      }
      // A stack trace has names such as `jepsen.util$timeout`, which are no loggers.
      let nameEnd: Int = reader.bytes.find(in: index..<end) {
        $0.marks(below: 33) | $0.marks(of: ":")
      }
      guard isOperationLogger(index..<nameEnd),
        before.map({ $0 > 32 && Character(Unicode.Scalar($0)).isLetter }) != true
      else { continue }
      let opening: UInt8 = reader.bytes[line.lowerBound]
      if opening == UInt8(ascii: ";") { return nil }
      if opening == UInt8(ascii: "#"), reader.bytes[line].starts(with: "# ".utf8) { return nil }
      let next: Range<Int> = reader.bytes.firstWord(
        in: reader.bytes.firstWord(in: index..<end).upperBound..<end)
      let isDash: Bool = next.count == 1 && reader.bytes[next.lowerBound] == UInt8(ascii: "-")
      return isDash ? next.upperBound : next.lowerBound
    }
  }

  /// The `2020-01-01 10:00:00` of a prefix. Threads race to log, so fractions do not count.
  private mutating func time(in prefix: Range<Int>) -> Datum? {
    let start: Int? = prefix.dropLast(Self.dateLength - 1).first { start in
      reader.bytes[start].isDigit
        && Self.dateShape.0 == reader.bytes.block(at: start).digitMarks
        && Self.dateShape.1 == reader.bytes.block(at: start + 8).digitMarks
        && Self.dateShape.2 == reader.bytes.block(at: start + 11).digitMarks
    }
    guard let start, case let date = start..<start + Self.dateLength else { return nil }
    if reader.bytes.isASCII(in: date) { return Datum(kind: .string, range: date, content: date) }
    return reader.store(reader.text(in: date), as: .string, date)
  }

  /// Whether a type and then a function stand in the text, as when two lines are joined.
  private func hasOperation(_ text: Range<Int>) -> Bool {
    var word: Range<Int> = reader.bytes.firstWord(in: text)
    while !word.isEmpty {
      let next: Range<Int> = reader.bytes.firstWord(in: word.upperBound..<text.upperBound)
      if keyword(word)?.isType == true, keyword(next)?.isFunction == true { return true }
      word = next
    }
    return false
  }

  /// Whether two parts of an operation are left, or its start.
  private static func resemblesOperation(_ line: Line, _ hasLogger: Bool) -> Bool {
    let words = line.split { $0 <= 32 }.map(text)
    let names = text(line).split { !$0.isLetter }.filter { $0 != "INFO" }.map { $0.lowercased() }
    let hasProcess = words.first.map { Int($0) != nil } ?? true
    let signs = [
      hasProcess, hasProcess && words.count <= 1, words.contains { $0.hasPrefix(":") },
      hasLogger && words.dropFirst().contains { $0.hasPrefix(":") },
      names.contains(where: types.contains), names.contains(where: functions.contains),
    ]
    return signs.count { $0 } >= 2 || ["{", "[{", "({"].contains { line.starts(with: $0.utf8) }
  }
}
