import NocturneDiagnostics

extension HistoryFile {
  private typealias Line = ArraySlice<UInt8>

  private static let operationLoggers = ["jepsen.util", "jepsen.print"]
  private static let levels = ["TRACE", "DEBUG", "INFO", "WARN", "ERROR", "FATAL"]

  /// Reads the lines `PROCESS :TYPE :FUNCTION VALUE`, alone or after a logger that prints
  /// operations. Skips the messages of other loggers, which can have many lines, unless they look
  /// like an operation.
  mutating func readLog() throws(HistoryError) {
    var isInMessage = false
    var previous = Line()
    for whole in reader.bytes[reader.start...].split(separator: UInt8(ascii: "\n")) {
      defer { previous = whole }
      let message = Self.message(of: whole)
      reader.offset = message.startIndex
      reader.end = message.endIndex
      let words = message.split(maxSplits: 2) { $0 <= 32 }.prefix(2).map(Self.text)
      let hasLogger = whole[..<message.startIndex].contains(UInt8(ascii: "j"))
      if !hasLogger, words.isEmpty || words[0] == "#" || words[0].hasPrefix(";") { continue }
      let holdsOperation = !hasLogger && Self.holdsOperation(whole)
      if hasLogger || holdsOperation {
        isInMessage = false
      } else if Self.beginsEntry(whole) {
        isInMessage = true
      }
      if words.count == 2, UInt64(words[0]) != nil, words[1].hasPrefix(":"), !isInMessage {
        try readOperation(time: Self.time(in: whole[..<message.startIndex]))
        // The reason for a failure can be a stack trace.
        isInMessage = hasLogger && [":fail", ":info"].contains(words[1])
        continue
      }
      let isNemesis = [":nemesis", "nemesis"].contains(words.first) && !Self.hasOperation(message)
      let isCutOff = whole.endIndex == reader.bytes.count && previous.dropLast().starts(with: whole)
      let isSuspect = holdsOperation || !isInMessage && Self.resemblesOperation(message, hasLogger)
      // To skip a damaged operation could hide a violation.
      guard isNemesis || !isCutOff && !isSuspect else {
        throw HistoryError(
          range: message.indices, message: "this operation cannot be read",
          hint: "write 'PROCESS :TYPE :FUNCTION VALUE', alone or after the logger jepsen.util; "
            + "or ';' before a line that is no operation")
      }
      isInMessage = isInMessage || hasLogger
      skippedLines += 1
    }
  }

  /// Whether the line begins with a level such as `INFO`, perhaps after the time.
  private static func beginsEntry(_ line: Line) -> Bool {
    line.split(maxSplits: 3) { $0 <= 32 }.prefix(3).map(text).prefix { !$0.hasPrefix(":") }
      .contains(where: levels.contains)
  }

  /// Whether an operation is anywhere in the line, as after another logger or a lost newline.
  private static func holdsOperation(_ line: Line) -> Bool {
    if hasOperation(line) || isEntryWithOperationMap(line) { return true }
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
  private static func isOperationLogger(_ name: Line) -> Bool {
    let parts = name.split(separator: UInt8(ascii: "."), omittingEmptySubsequences: false)
    return operationLoggers.contains { logger in
      logger.split(separator: ".").elementsEqual(parts) { !$1.isEmpty && $0.utf8.starts(with: $1) }
    }
  }

  private mutating func readOperation(time: Datum?) throws(HistoryError) {
    let entry = Entry(
      process: try reader.read(), type: try reader.read(), function: try reader.read(),
      value: try reader.read(depth: 1), time: time)
    try add(entry)
    // Jepsen prints the reason for a failure after the value, as free text.
    let hasReason = ["fail", "info"].contains(entry.type.name)
    if hasReason
      ? Self.hasOperation(reader.bytes[reader.offset..<reader.end]) : try reader.peek() != nil
    {
      throw reader.syntax(reader.offset, "text follows the operation")
    }
  }

  private static func text(_ bytes: Line) -> String { String(decoding: bytes, as: UTF8.self) }

  /// The line without the logger's prefix. A prefix has no keyword.
  private static func message(of line: Line) -> Line {
    var message = line
    for index in line.indices {
      if line[index] <= 32, line[index...].dropFirst().first == UInt8(ascii: ":") { break }
      // A stack trace has names such as `jepsen.util$timeout`, which are no loggers.
      guard line[index] == UInt8(ascii: "j"),
        line[..<index].last.map({ Character(Unicode.Scalar($0)).isLetter }) != true,
        isOperationLogger(line[index...].prefix { $0 > 32 && $0 != UInt8(ascii: ":") })
      else { continue }
      if line.first == UInt8(ascii: ";") || line.starts(with: "# ".utf8) { break }
      message = line[index...].drop { $0 > 32 }.drop { $0 <= 32 }
      if message.prefix(while: { $0 > 32 }) == [UInt8(ascii: "-")] { message.removeFirst() }
      break
    }
    return message.drop { $0 <= 32 }
  }

  /// The `2020-01-01 10:00:00` of a prefix. Threads race to log, so fractions do not count.
  private static func time(in prefix: Line) -> Datum? {
    let shape = "0000-00-00 00:00:00".utf8
    let start = prefix.indices.dropLast(shape.count - 1).first { start in
      zip(prefix[start...], shape).allSatisfy { byte, wanted in
        (UInt8(ascii: "0")...UInt8(ascii: "9")).contains(byte) == (wanted == UInt8(ascii: "0"))
      }
    }
    return start.map { prefix[$0...].prefix(shape.count) }.map {
      Datum(content: .string(text($0)), range: $0.indices)
    }
  }

  /// Whether a type and then a function stand in the text, as when two lines are joined.
  private static func hasOperation(_ line: Line) -> Bool {
    let names = line.split { $0 <= 32 }.map {
      $0.first == UInt8(ascii: ":") ? text($0.dropFirst()) : ""
    }
    return zip(names, names.dropFirst()).contains { types.contains($0) && functions.contains($1) }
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
