import Diagnostics
import Runner
import NocturneKit

extension Subcommand {
  static let explain = Subcommand(
    summary: "Explain a diagnostic: what is wrong, and how to fix it",
    details:
      "CODE is in brackets at the end of a diagnostic's first line. Without a code all codes are listed.",
    operands: Operands("[CODE…]", count: 0...Operands.many), action: printExplanations)

  /// All diagnostic codes of the program.
  static let diagnostics = DiagnosticRegistry([
    OptionDiagnostic.self, UsageDiagnostic.self, RunDiagnostic.self, CheckDiagnostic.self,
    CheckpointDiagnostic.self, SpillDiagnostic.self,
    StoredResultDiagnostic.self, ClaimDiagnostic.self, HistoryDiagnostic.self,
    ScenarioDiagnostic.self, LogicDiagnostic.self, SpecDiagnostic.self,
  ])
}

private func printExplanations(
  _ arguments: ParsedArguments, _ console: any Console, _ program: Program
) -> ExitCode {
  if arguments.operands.isEmpty {
    printDiagnosticCodes(console)
    return .met
  }
  let line = CommandLineText([arguments.command.rawValue] + arguments.operands)
  var unknown: [Diagnostic] = []
  for (index, code) in arguments.operands.enumerated() {
    if let page = Subcommand.diagnostics.explanationText(for: code) {
      if index > 0 { console.writeLine("") }
      // Do not wrap the indented example.
      for line in page.split(separator: "\n", omittingEmptySubsequences: false).dropLast() {
        let shown =
          line.hasPrefix(" ")
          ? [String(line)] : wrapWords(String(line), width: console.width)
        for part in shown { console.writeLine(part) }
      }
    } else {
      unknown.append(
        line.diagnostic(
          UsageDiagnostic.unknownCode, at: index + 1, "no diagnostic has the code '\(code)'",
          hint: DidYouMean.hint(
            for: code, among: Subcommand.diagnostics.entries.map(\.code), kind: "codes")))
    }
  }
  console.writeError(unknown.rendered)
  return unknown.isEmpty ? .met : .usage
}

private func printDiagnosticCodes(_ console: any Console) {
  let entries = Subcommand.diagnostics.entries
  let widest = entries.map(\.code.count).max() ?? 0
  for entry in entries {
    let space = String(repeating: " ", count: widest - entry.code.count + 2)
    console.writeLine(entry.code + space + entry.explanation.summary)
  }
}
