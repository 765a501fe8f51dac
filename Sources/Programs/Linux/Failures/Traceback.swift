/// Finds the frames of the user's code in what an interpreter prints as its script fails.
package enum Traceback {
  /// Whether a program with this name runs the user's code, and has none of it in its own stack.
  package static func isInterpreter(_ name: String) -> Bool {
    name.contains(
      #/
      ^(python|pypy|perl|ruby|node|nodejs|deno|bun|lua|luajit|php|tclsh|guile|java|beam\.smp
      |[gm]?awk|(ba|da|k|mk|z|a)?sh|fish|busybox)[-.\d]*$
      /#)
  }

  /// The frames of the last traceback among these lines, the innermost first.
  ///
  /// It is empty if another error follows, because the script has then survived that traceback.
  package static func frames(in lines: [String]) -> [StackFrame] {
    let found = [python, node, ruby, perl, shell].compactMap { $0(lines) }
    guard let (frames, end) = found.max(by: { $0.end < $1.end }),
      !lines.dropFirst(end + 1).contains(where: RecentLog.namesError)
    else { return [] }
    return frames
  }

  /// The frames, and the index of the traceback's last line.
  private typealias Found = (frames: [StackFrame], end: Int)

  /// A line outlasts fewer edits than a statement, but only Python prints each statement.
  private static func frame(_ function: Substring?, _ path: Substring, _ line: Substring)
    -> StackFrame
  {
    let file: String = String(path).lastName
    guard let function else { return StackFrame(function: file, place: "line \(line)") }
    return StackFrame(function: String(function), place: "\(file):\(line)")
  }

  /// Leaves out the installed packages, unless the script has done no more than to start one.
  private static func own(_ calls: [(frame: StackFrame, path: Substring)]) -> [StackFrame] {
    let own = calls.filter { !$0.path.contains(/\/(\w+-packages|node_modules|gems)[\/]/) }
    return (own.count > 1 || calls.count == own.count ? own : calls).map(\.frame)
  }

  private static func python(_ all: [String]) -> Found? {
    // A group of exceptions has a margin.
    let lines: [String] = all.map { $0.replacing(/^\s+[|+]\s/, with: "") }
    guard let start = lines.lastIndex(where: { $0.hasSuffix("Traceback (most recent call last):") })
    else { return nil }
    let end: Int = lines[(start + 1)...].firstIndex { !$0.hasPrefix(" ") } ?? lines.count
    let calls = (start + 1..<end).reversed().compactMap { index -> (StackFrame, Substring)? in
      guard let call = lines[index].wholeMatch(of: /\s+File "(.*)", line (\d+), in (.*)/),
        !call.1.contains(/^<frozen |\/lib(64)?\/python[\d.]+\/(?!\w+-packages)/)
      else { return nil }
      let next: String = index + 1 < end ? lines[index + 1] : ""
      guard next.hasPrefix("    ") else { return (frame(call.3, call.1, call.2), call.1) }
      let statement: Substring = next.drop(while: \.isWhitespace).prefix(200)
      return (StackFrame(function: String(call.3), place: String(statement)), call.1)
    }
    return (own(calls), end)
  }

  /// The last series of lines that are all calls.
  private static func lastCalls<Call>(in lines: [String], _ read: (String) -> Call?) -> (
    calls: [Call], end: Int
  )? {
    guard let end = lines.lastIndex(where: { read($0) != nil }) else { return nil }
    let calls: [Call] = lines[...end].reversed().lazy.map(read).prefix { $0 != nil }
      .compactMap(\.self)
    return (calls.reversed(), end)
  }

  private static func node(_ lines: [String]) -> Found? {
    guard
      let (texts, end) = lastCalls(in: lines, { $0.wholeMatch(of: /\s{4}at (.*?)(?: \x7B)?/)?.1 })
    else { return nil }
    let calls = texts.compactMap { text -> (StackFrame, Substring)? in
      guard let call = text.wholeMatch(of: /(?:async )?(?:(.*) \()?((?:file:)?\/.*):(\d+):\d+\)?/)
      else { return nil }
      return (frame(call.1, call.2, call.3), call.2)
    }
    return (own(calls), end)
  }

  private static func ruby(_ lines: [String]) -> Found? {
    guard let start = lines.lastIndex(where: { $0.contains(/^\S.*:\d+:in [`']/) }) else {
      return nil
    }
    let end: Int = max(start, lines.lastIndex { $0.hasPrefix("\tfrom ") } ?? 0)
    let calls = lines[start...end].compactMap { line -> (StackFrame, Substring)? in
      guard let call = line.prefixMatch(of: /(?:\tfrom )?(.*?):(\d+):in [`'](.*?)'/),
        !call.1.contains(/^<internal:|\/lib\/ruby\/\d/)
      else { return nil }
      return (frame(call.3, call.1, call.2), call.1)
    }
    return (own(calls), end)
  }

  /// `die` gives one place, and `confess` adds the callers.
  private static func perl(_ lines: [String]) -> Found? {
    let start: Int? = lines.lastIndex { $0.contains(/^(?!\t).* at \S+ line \d+(, <.*)?\.$/) }
    guard let start else { return nil }
    let callers = lines[(start + 1)...].prefix { $0.hasPrefix("\t") }
    let frames: [StackFrame] = ([lines[start]] + callers).compactMap { line in
      line.matches(of: /\sat (\S+) line (\d+)/).last.flatMap {
        $0.1.contains(/^\/usr\/(share|lib)\/(.*\/)?perl/) ? nil : frame(nil, $0.1, $0.2)
      }
    }
    return (frames, start + callers.count)
  }

  /// A shell goes on after most errors, so only its last line counts.
  private static func shell(_ lines: [String]) -> Found? {
    lines.last?.prefixMatch(of: /(\S*\/[^\s:]+): (?:line )?(\d+):\s/).map {
      ([frame(nil, $0.1, $0.2)], lines.count - 1)
    }
  }
}
