import NocturneReporting

/// Prints an answer whose first line, the verdict, is known long before the rest.
struct AnswerPrinter {
  private let console: any Console
  private var printed: String = ""

  init(_ console: any Console) { self.console = console }

  /// Prints the first line of a draft.
  mutating func begin(_ draft: String) {
    printed = draft.firstLine + "\n"
    console.write(printed)
  }

  /// Prints what ``begin(_:)`` has not.
  func finish(_ text: String) { console.write(String(text.trimmingPrefix(printed))) }
}
