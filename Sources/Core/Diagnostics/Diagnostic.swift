/// Something a user should know about an input: what, where, and the way out.
///
/// ```text
/// scenarios/partition.yaml:7:11: error: unknown fault 'equivocates' [unknown-fault]
///   7 |   - kind: equivocates
///     |           ^~~~~~~~~~~
///     = hint: did you mean 'equivocate'? Known faults: crash, delay, drop, equivocate
/// ```
public struct Diagnostic: Hashable, Sendable {
  /// The file, or the argument of the command line.
  public var file: String
  /// Where it starts.
  public var position: SourcePosition
  /// How many Unicode scalars to underline, at least 1.
  public var length: Int
  /// The stable name of the kind of diagnostic, for `explain`.
  public var code: String
  /// How much it matters.
  public var severity: Severity
  /// What is wrong, in one sentence without a full stop.
  public var message: String
  /// The way out: what is allowed, or what was meant.
  public var hint: String?
  /// The line of the text, if there is one to show; of a very long line a part.
  public var sourceLine: String?
  /// How many columns of the line are left out before that part.
  public var columnsLeftOut = 0

  /// Makes a diagnostic from its parts.
  public init(
    file: String, position: SourcePosition, length: Int = 1, code: some DiagnosticCode,
    severity: Severity = .error, message: String, hint: String? = nil, sourceLine: String? = nil
  ) {
    self.file = file
    self.position = position
    self.length = max(length, 1)
    self.code = code.rawValue
    self.severity = severity
    self.message = message
    self.hint = hint
    self.sourceLine = sourceLine
  }

  /// Makes a diagnostic about some bytes of a text; what lies past the first line is not underlined.
  public init(
    in text: SourceText, at range: Range<Int>, code: some DiagnosticCode,
    severity: Severity = .error,
    message: String, hint: String? = nil
  ) {
    self.init(
      file: text.name, position: SourcePosition(line: 1, column: 1), code: code,
      severity: severity, message: message, hint: hint)
    move(to: range, in: text)
  }

  /// Says the same of some bytes of a text; what lies past the first line is not underlined.
  public mutating func move(to range: Range<Int>, in text: SourceText) {
    file = text.name
    position = text.position(at: range.lowerBound)
    let line = text.lineBytes(position.line)
    let end = min(range.upperBound, line.endIndex)
    length = end > range.lowerBound ? text.scalarCount(range.lowerBound..<end) : 1
    let excerpt = text.excerpt(
      of: position.line, around: position.column, width: Self.shownColumns)
    (sourceLine, columnsLeftOut) = (excerpt.text, excerpt.leftOut)
  }

  /// The line, from 1.
  public var line: Int { position.line }
  /// The column in Unicode scalars, from 1.
  public var column: Int { position.column }
}

extension Sequence where Element == Diagnostic {
  /// Whether one of the diagnostics forbids going on.
  public var hasErrors: Bool { contains { $0.severity == .error } }

  /// The diagnostics as text, one after the other, each ending in a newline.
  public var rendered: String {
    var text = ""
    for diagnostic in self { text += diagnostic.description + "\n" }
    return text
  }
}
