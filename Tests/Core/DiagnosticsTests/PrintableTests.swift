import NocturneDiagnostics
import Testing

@Suite("Printable text")
struct PrintableTests {
  @Test(
    "Characters that do not print are escaped, in every place",
    arguments: [
      ("é, 漢, 🙂", "é, 漢, 🙂"), ("\u{1B}[2J", #"\u001B[2J"#), ("a\rb\0", #"a\u000Db\u0000"#),
      ("\u{7F}\u{85}\u{9B}", #"\u007F\u0085\u009B"#), ("x\u{202E}\u{2029}", #"x\u202E\u2029"#),
      ("\u{FFFE}\u{FFFF}", #"\uFFFE\uFFFF"#), ("\u{E0041}", #"\uDB40\uDC41"#),
    ])
  func escapes(text: String, shown: String) {
    for place in [TextPlace.withinLine, .leftMargin, .stream] {
      #expect(text.printable(place) == shown)
    }
  }

  @Test("Only a stream keeps its lines, and only the margin is guarded")
  func places() {
    let text = "verdict: a\nreplay:\tb"
    #expect(text.printable(.stream) == text)
    #expect(text.printable() == "verdict: a replay: b")
    #expect(text.printable(.leftMargin) == "  verdict: a replay: b")
    #expect("verdicts differ".printable(.leftMargin) == "verdicts differ")
  }
}
