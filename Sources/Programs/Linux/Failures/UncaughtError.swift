import NocturneKit

/// A panic of Rust, or an exception that has ended a thread of Java, as the log tells it.
struct UncaughtError {
  private static let maxLines: Int = 400
  private static let rustMark: Bytes = Bytes("panicked at ".utf8)
  private static let javaMark: Bytes = Bytes(#"Exception in thread ""#.utf8)

  private var lines: [String]
  /// Nil for Java.
  private let rustPlace: StackFrame?

  /// Returns nil unless this line begins such an error.
  init?(_ first: Bytes) {
    let isRust: Bool = first.firstRange(of: Self.rustMark) != nil
    guard isRust || first.firstRange(of: Self.javaMark) != nil else { return nil }
    lines = [first.text()]
    // Many files are called `mod.rs`, so the folder counts too.
    rustPlace = lines[0].firstMatch(of: /panicked at .*?((?:[^\s\/]+\/)?[^\s\/]+\.rs):(\d+):\d/).map
    {
      StackFrame(function: String($0.1), place: "line \($0.2)")
    }
    if isRust, rustPlace == nil { return nil }
  }

  mutating func add(_ line: Bytes) {
    if lines.count < Self.maxLines { lines.append(line.text()) }
  }

  /// Since Rust 1.73, the message has a line of its own.
  private var lineCount: Int { rustPlace != nil && lines[0].hasSuffix(":") ? 2 : 1 }

  /// Whether a panic has just written its message, and has not unwound its stack yet.
  var isOnStack: Bool { rustPlace != nil && lines.count >= lineCount }

  var line: String { lines.prefix(lineCount).joined(separator: " ") }

  /// The lines of Java's innermost cause.
  private var cause: ArraySlice<String> {
    lines[(lines.lastIndex { $0.hasPrefix("Caused by: ") } ?? 0)...]
  }

  /// It leaves out the name of the thread.
  var message: String {
    guard rustPlace == nil else { return line.replacing(/^.*?panicked at\s/, with: "") }
    return (cause.first ?? "").replacing(/^(.*?Exception in thread ".*?" |Caused by: )/, with: "")
  }

  var frames: [StackFrame] {
    if let rustPlace { return [rustPlace] }
    // The frames of Java's own library begin with the name of their module.
    let calls = cause.compactMap { $0.wholeMatch(of: /\tat ([^\s\/(]+)\((.*)\)/) }
    if calls.isEmpty { return [StackFrame(function: "thread", place: Panic.unknownPlace)] }
    return calls.enumerated().map {
      StackFrame(function: String($1.1), place: $0 == 0 ? String($1.2) : "call")
    }
  }
}
