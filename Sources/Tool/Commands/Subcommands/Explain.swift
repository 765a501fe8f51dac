import Runner
import NocturneKit

extension Subcommand {
  static let explain = Subcommand(
    summary: "Explain a diagnostic: what is wrong, and how to fix it",
    details:
      "CODE is in brackets at the end of a diagnostic's first line. Without a code all codes are listed.",
    operands: Operands("[CODE…]", count: 0...Operands.many)
  ) { $0.explain() }

  /// All diagnostic codes of the program.
  static let diagnostics = DiagnosticRegistry([
    OptionDiagnostic.self, UsageDiagnostic.self, RunDiagnostic.self, CheckDiagnostic.self,
    CheckpointDiagnostic.self, SpillDiagnostic.self,
    StoredResultDiagnostic.self, ClaimDiagnostic.self, HistoryDiagnostic.self,
    ScenarioDiagnostic.self, LogicDiagnostic.self, SpecDiagnostic.self,
  ])
}

extension Invocation {
  fileprivate func explain() -> ExitCode {
    let entries = Subcommand.diagnostics.entries
    if arguments.operands.isEmpty {
      let widest = entries.map(\.code.count).max() ?? 0
      for entry in entries {
        let space = String(repeating: " ", count: widest - entry.code.count + 2)
        console.writeLine(entry.code + space + entry.explanation.summary)
      }
      return .met
    }
    var unknown: [Diagnostic] = []
    for (index, code) in arguments.operands.enumerated() {
      guard let page = Subcommand.diagnostics.explanationText(for: code) else {
        unknown.append(
          line.diagnostic(
            UsageDiagnostic.unknownCode, at: index + 1, "no diagnostic has the code '\(code)'",
            hint: DidYouMean.hint(for: code, among: entries.map(\.code), kind: "codes")))
        continue
      }
      if index > 0 { console.writeLine("") }
      // Do not wrap the indented example.
      for text in page.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
        let shown =
          text.hasPrefix(" ") ? [String(text)] : wrapWords(String(text), width: console.width)
        for part in shown { console.writeLine(part) }
      }
    }
    console.writeError(unknown.rendered)
    return unknown.isEmpty ? .met : .usage
  }
}
