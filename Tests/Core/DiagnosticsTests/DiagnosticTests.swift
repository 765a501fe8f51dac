import NocturneDiagnostics
import Testing

@Suite("Rendering diagnostics")
struct DiagnosticTests {
  static let yaml = """
    name: partition
    system: nocturne
    n: 4
    f: 1
    byzantine:
      nodes: [3]
      - kind: equivocates
    """

  @Test("Text has head, line, caret and hint")
  func plain() throws {
    let text = SourceText(name: "scenarios/partition.yaml", text: Self.yaml)
    let word = "equivocates"
    let start = Self.yaml.utf8.count - word.utf8.count
    let known = ["crash", "delay", "drop", "equivocate"]
    let diagnostic = Diagnostic(
      in: text, at: start..<start + word.utf8.count, code: SampleDiagnostic.unknownFault,
      message: "unknown fault '\(word)'",
      hint: DidYouMean.hint(for: word, among: known, kind: "faults"))
    #expect(
      diagnostic.description == """
        scenarios/partition.yaml:7:11: error: unknown fault 'equivocates' [unknown-fault]
          7 |   - kind: equivocates
            |           ^~~~~~~~~~~
            = hint: did you mean 'equivocate'? Known faults: crash, delay, drop, equivocate
        """)
  }

  @Test("The caret stays under its column after tabs, accents and broken bytes")
  func caretColumn() {
    let bytes = Array("\té".utf8) + [0xFF] + Array("x: 1".utf8)
    let text = SourceText(name: "t", bytes: bytes)
    let diagnostic = Diagnostic(in: text, at: 4..<5, code: SampleDiagnostic.tooSalty, message: "m")
    #expect(diagnostic.column == 4)
    let lines = diagnostic.description.split(separator: "\n").map { Array($0.unicodeScalars) }
    #expect(lines[1].firstIndex(of: "x") == lines[2].firstIndex(of: "^"))
  }

  @Test("An underline stops at the end of the line or text")
  func underline() {
    let text = SourceText(name: "t", text: "one\ntwo")
    let long = Diagnostic(in: text, at: 1..<7, code: SampleDiagnostic.tooSalty, message: "m")
    #expect(long.length == 2)
    let past = Diagnostic(in: text, at: 99..<100, code: SampleDiagnostic.tooSalty, message: "m")
    #expect(past.position == SourcePosition(line: 2, column: 4))
    #expect(past.description.hasSuffix("|    ^"))
  }

  @Test("A very long line is shortened to an excerpt")
  func longLine() {
    let text = SourceText(name: "t", text: String(repeating: "a", count: 1_000_000))
    let diagnostic = Diagnostic(
      in: text, at: 500_000..<900_000, code: SampleDiagnostic.tooSalty, message: "m")
    #expect(diagnostic.description.unicodeScalars.count < 600)
    let lines = diagnostic.description.split(separator: "\n")
    #expect(lines[1].hasSuffix("…"))
    #expect(lines[1].contains("| …"))
  }

  @Test("Control characters and direction marks do not reach the terminal")
  func terminalSafety() {
    let text = SourceText(name: "t", text: "a\u{1B}[2Jb\u{202E}c\r")
    let diagnostic = Diagnostic(
      in: text, at: 0..<1, code: SampleDiagnostic.tooSalty, message: "esc \u{1B}")
    #expect(!diagnostic.description.unicodeScalars.contains("\u{1B}"))
    #expect(!diagnostic.description.unicodeScalars.contains("\u{202E}"))
  }

  @Test("The caret stays under its character after an escape")
  func caretAfterEscape() {
    let text = SourceText(name: "t", text: "\u{1B}ab")
    let diagnostic = Diagnostic(in: text, at: 1..<3, code: SampleDiagnostic.tooSalty, message: "m")
    #expect(diagnostic.description.hasSuffix("  1 | \\u001Bab\n    |       ^~"))
  }

  @Test("hasErrors ignores warnings")
  func errors() {
    let position = SourcePosition(line: 1, column: 1)
    let warning = Diagnostic(
      file: "f", position: position, code: SampleDiagnostic.tooSalty, severity: .warning,
      message: "w")
    let error = Diagnostic(
      file: "f", position: position, code: SampleDiagnostic.tooSalty, message: "e")
    #expect([warning].hasErrors == false)
    #expect([warning, error].hasErrors)
    #expect([warning, error].rendered.hasSuffix("error: e [too-salty]\n"))
  }
}
