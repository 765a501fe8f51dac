/// An error, warning or note about an input, with its location and a hint.
///
/// ```text
/// scenarios/partition.yaml:7:11: error: unknown fault 'equivocates' [unknown-fault]
///   7 |   - kind: equivocates
///     |           ^~~~~~~~~~~
///     = hint: did you mean 'equivocate'? Known faults: crash, delay, drop, equivocate
/// ```
public struct Diagnostic: Hashable, Sendable {
  /// The name of the file or command-line argument.
  public var file: String
  package var position: SourcePosition
  /// How many Unicode scalars to underline, at least 1.
  public var length: Int
  /// The stable identifier that `nocturne explain` accepts, such as `unknown-fault`.
  public var code: String
  package var severity: Severity
  /// The problem, in one sentence without a full stop.
  public var message: String
  /// A suggested fix.
  public var hint: String?
  /// The source line to display, or an excerpt of it if it is long.
  public var sourceLine: String?
  /// The number of columns omitted at the start of ``sourceLine``.
  public var omittedColumns = 0

  package init(
    file: String, position: SourcePosition, length: Int = 1, code: some DiagnosticCode,
    severity: Severity = .error, message: String, hint: String? = nil
  ) {
    self.file = file
    self.position = position
    self.length = max(length, 1)
    self.code = code.rawValue
    self.severity = severity
    self.message = message
    self.hint = hint
  }

  /// Creates a diagnostic for a byte range. Only the range's first line is underlined.
  package init(
    in text: SourceText, at range: Range<Int>, code: some DiagnosticCode,
    severity: Severity = .error, message: String, hint: String? = nil
  ) {
    self.init(
      file: text.name, position: SourcePosition(line: 1, column: 1), code: code,
      severity: severity, message: message, hint: hint)
    setSourceRange(to: range, in: text)
  }

  /// Points the diagnostic at a byte range. Only the range's first line is underlined.
  ///
  /// If the text must not be quoted, this replaces the message and the hint, which often quote it.
  package mutating func setSourceRange(to range: Range<Int>, in text: SourceText) {
    file = text.name
    position = text.position(at: range.lowerBound)
    guard text.isQuotable else {
      sourceLine = nil
      message = "the details are left out, because the file may be private"
      hint = "open the file at this place; SECURITY.md says which files are quoted"
      return
    }
    let line = text.lineBytes(position.line)
    let end = min(range.upperBound, line.endIndex)
    length = end > range.lowerBound ? text.scalarCount(range.lowerBound..<end) : 1
    let excerpt = text.excerpt(
      of: position.line, around: position.column, width: Self.maxExcerptWidth)
    sourceLine = excerpt.text
    omittedColumns = excerpt.leftOut
  }

  /// The line, from 1.
  package var line: Int { position.line }
  /// The column in Unicode scalars, from 1.
  package var column: Int { position.column }
}

extension Sequence where Element == Diagnostic {
  package var hasErrors: Bool { contains { $0.severity == .error } }

  /// The diagnostics as text, one after the other, each ending in a newline.
  package var rendered: String {
    map { $0.description + "\n" }.joined()
  }
}
