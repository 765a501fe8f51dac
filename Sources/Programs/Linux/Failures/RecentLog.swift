/// The end of a program's log, in which the reason for its exit may stand.
package struct RecentLog {
  private static let maxLines: Int = 400
  private static let maxLineLength: Int = 1_000
  /// An error that is older than this has not caused the exit.
  private static let maxAge: Int = Nanoseconds.second
  private static let instant: Int = 10 * Nanoseconds.millisecond
  private static let errorWords: [String] = [
    "error", "fatal", "fail", "panic", "exception", "cannot", "can't", "could not", "unable",
    "corrupt", "invalid", "assert", "abort", "terminate called",
  ]

  private var lines: [(bytes: Bytes, time: Int)] = []
  private var isLineOpen: Bool = false
  /// The start of a crash of Go's runtime, whose stacks can be very long.
  private var crash: [Bytes] = []
  private var crashTime: Int = 0

  /// The first one since the last report. Further ones mostly pass it on.
  var uncaught: UncaughtError?

  package init() {}

  package mutating func add(_ bytes: Bytes, at time: Int) {
    let pieces: [ArraySlice<UInt8>] = bytes.split(separator: 0x0A, omittingEmptySubsequences: false)
    for (index, piece) in pieces.enumerated() {
      let endsLine: Bool = index < pieces.count - 1
      if piece.isEmpty, !endsLine { break }
      let start: Bytes = isLineOpen ? lines.removeLast().bytes : []
      let line: Bytes = start + piece.prefix(Self.maxLineLength - start.count)
      lines.append((line, time))
      isLineOpen = !endsLine
      guard endsLine else { break }
      if line.starts(with: "panic: ".utf8) || line.starts(with: "fatal error: ".utf8) {
        crash = [line]
        crashTime = time
      } else if 1..<Self.maxLines ~= crash.count {
        crash.append(line)
      }
      if uncaught == nil { uncaught = UncaughtError(line) } else { uncaught?.add(line) }
    }
    if lines.count > 2 * Self.maxLines { lines.removeFirst(Self.maxLines) }
  }

  /// The frames of a Go program that has crashed, without those of its runtime.
  package func goFrames(at now: Int) -> [StackFrame] {
    if now - crashTime > Self.maxAge { return [] }
    let stack: [String] = crash.map { $0.text() }.drop { !$0.hasPrefix("goroutine ") }.dropFirst()
      .prefix { !$0.isEmpty }.map(\.self)
    return zip(stack, stack.dropFirst()).compactMap { call, place in
      guard place.hasPrefix("\t"), let name = call.wholeMatch(of: /(\S+)\([^()]*\)/)?.1,
        !["panic", "runtime.", "log."].contains(where: name.hasPrefix)
      else { return nil }
      let offset: Substring = place.firstMatch(of: /\+0x[0-9a-f]+/)?.output ?? "inlined"
      return StackFrame(function: String(name).lastName, place: String(offset))
    }
  }

  /// The frames of a script that has just failed.
  package func scriptFrames(at now: Int) -> [StackFrame] {
    guard let end = lines.last?.time, now - end <= Self.maxAge else { return [] }
    let last = lines.suffix(Self.maxLines).filter { end - $0.time <= Self.instant }
    return Traceback.frames(in: last.map { $0.bytes.text() })
  }

  private static func isOwnLine(_ line: String) -> Bool { line.first?.isWhitespace == false }

  static func namesError(_ line: String) -> Bool {
    isOwnLine(line) && errorWords.contains { line.lowercased().contains($0) }
  }

  /// The last line that names an error, or else the last one that is no part of a usage text.
  ///
  /// - Parameter isExit: A program may work on for a while before it exits, but a signal is sudden.
  package func errorLine(at now: Int, isExit: Bool = true) -> String? {
    if !goFrames(at: now).isEmpty { return crash.first?.text() }
    func texts(within age: Int) -> [String] {
      lines.suffix(Self.maxLines).filter { now - $0.time <= age }.map { $0.bytes.text() }
    }
    let recent: [String] = texts(within: isExit ? Self.maxAge : Self.instant)
    guard let index = recent.lastIndex(where: Self.namesError) else {
      let last: [String] = isExit ? texts(within: Self.instant) : []
      return last.prefix { !$0.lowercased().hasPrefix("usage") }.last(where: Self.isOwnLine)
    }
    // C++ gives the message on the next line.
    let isContinued: Bool =
      recent[index].hasSuffix(":") || recent[index].hasPrefix("terminate called")
    return recent[index...].prefix(isContinued ? 2 : 1).joined(separator: " ")
  }

  mutating func forgetCrashOfGo() { crash = [] }
}
