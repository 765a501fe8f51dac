import NocturneDiagnostics

/// The result that a configuration expects, from its comment
/// `\* expect: verdict=violated violated=Agreement traceStates=5`.
package struct SpecExpectation: Hashable, Sendable {
  /// The verdict of TLC.
  package enum Verdict: String, CaseIterable, Sendable {
    case holds, violated, deadlock
    /// TLC cannot check the formula.
    case refused
  }

  package var verdict: Verdict
  /// The name of the violated invariant or property.
  package var violated: String?
  /// The number of states in the counterexample.
  package var traceStates: Int?
  package var distinct: Int?
  package var generated: Int?
  package var depth: Int?

  package init(verdict: Verdict) { self.verdict = verdict }

  /// Reads the first `\* expect:` line of a configuration; nil if it has none.
  ///
  /// - Throws: If the line has no verdict, an unknown field or a bad value.
  package init?(in source: SourceText) throws(SpecError) {
    let prefix = Array("\\* expect:".utf8)
    let lines = (1...source.lineCount).lazy.map(source.lineBytes)
    guard let line = lines.first(where: { $0.starts(with: prefix) }) else { return nil }
    func error(at bytes: ArraySlice<UInt8>, _ message: String) -> SpecError {
      let verdicts = Verdict.allCases.map(\.rawValue).joined(separator: "|")
      return SpecError(
        in: source, at: bytes.indices, .configuration, message,
        hint: "write verdict=\(verdicts), then any of violated=NAME, traceStates=N, distinct=N, "
          + "generated=N and depth=N")
    }
    self.init(verdict: .holds)
    var keys: [String] = []
    for field in line.dropFirst(prefix.count).split(separator: UInt8(ascii: " ")) {
      let parts = field.split(separator: UInt8(ascii: "=")).map {
        String(decoding: $0, as: UTF8.self)
      }
      guard parts.count == 2, !keys.contains(parts[0]), set(parts[0], to: parts[1]) else {
        throw error(at: field, "this is not a valid field of an expectation")
      }
      keys.append(parts[0])
    }
    guard keys.contains("verdict") else { throw error(at: line, "the expectation has no verdict") }
  }

  /// Returns whether the field is valid.
  private mutating func set(_ key: String, to text: String) -> Bool {
    switch (key, Int(text), Verdict(rawValue: text)) {
    case ("verdict", _, let value?): verdict = value
    case ("violated", _, _): violated = text
    case ("traceStates", let count?, _): traceStates = count
    case ("distinct", let count?, _): distinct = count
    case ("generated", let count?, _): generated = count
    case ("depth", let count?, _): depth = count
    default: return false
    }
    return true
  }
}
