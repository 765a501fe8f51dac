import Testing

@testable import Commands

@Suite("Terminal escaping")
struct VisibleTextTests {
  @Test(
    "Only control characters are escaped",
    arguments: [
      ("plain\tand\nlines, é, 漢, 🙂", "plain\tand\nlines, é, 漢, 🙂"), ("\u{1B}[2J", "\\u001B[2J"),
      ("a\rb", "a\\u000Db"), ("\u{7F}\u{85}\u{9B}", "\\u007F\\u0085\\u009B"),
      ("x\u{202E}y\u{2066}", "x\\u202Ey\\u2066"), ("\u{2029}", "\u{2029}"),
    ])
  func shown(text: String, visible: String) { #expect(TerminalEscaping.escape(text) == visible) }
}
