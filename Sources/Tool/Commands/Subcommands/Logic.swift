import Diagnostics
import Reporting
import Runner
import TemporalLogic

extension Subcommand {
  static let logic = Subcommand(
    summary: "Check, evaluate and compare temporal formulas",
    details: """
      'check F' says whether a formula is satisfiable, valid and stutter-invariant, gives its class, and warns of common \
      mistakes. 'eval F' evaluates it on an infinite word (--prefix W --cycle W) or a finite one (--finite W). \
      'equivalent A B' compares two formulas, and shows a word on which they differ. 'batch FILE.csv' runs one --task on \
      every row of a table. In a word, '.' joins letters, '+' joins the propositions of a letter, and '-' is the empty \
      letter. A name that is no identifier stands in double quotes. The exit code is 0 for yes, 1 for no, and 2 if a \
      limit came first.
      """,
    operands: Operands(
      "check|eval|equivalent|batch WORD…", count: 2...3,
      kind: .verb(["check", "eval", "equivalent", "batch"])),
    action: runLogicCommand)
}

private func runLogicCommand(
  _ arguments: ParsedArguments, _ console: any Console, _ program: Program
) -> ExitCode {
  let line = CommandLineText([arguments.command.rawValue] + arguments.operands)
  let verb = arguments.operands[0]
  let wanted = verb == "equivalent" ? 3 : 2
  guard arguments.operands.count == wanted else {
    let code = arguments.operands.count < wanted ? UsageDiagnostic.missingOperand : .extraOperand
    let taken = wanted == 3 ? "two formulas" : "one word"
    let diagnostic = line.diagnostic(
      code, at: min(arguments.operands.count, wanted) + 1, "'ltl \(verb)' takes \(taken)")
    return Command.failWithDiagnostics([diagnostic], .usage, arguments, console)
  }
  if verb == "batch" { return LTLBatchCommand.answer(arguments, console) }
  var store = FormulaStore()
  var formulas: [FormulaID] = []
  var diagnostics: [Diagnostic] = []
  let dialect = arguments.stringValue(.dialect).flatMap(Dialect.init) ?? .nocturne
  let texts = arguments.operands.dropFirst().map { SourceText(name: "formula", text: $0) }
  for text in texts {
    let (formula, found) = FormulaParser.read(text, dialect: dialect, into: &store)
    diagnostics += found
    if let formula { formulas.append(formula) }
  }
  if diagnostics.hasErrors {
    return Command.failWithDiagnostics(diagnostics, .badInput, arguments, console)
  }
  let answer: LTLAnswer
  switch verb {
  case "check": answer = .check(formulas[0], texts[0], in: store)
  case "equivalent": answer = .compare(formulas[0], formulas[1], in: store)
  default:
    do {
      answer = .evaluate(formulas[0], on: try parseWord(store.atoms, arguments), in: store)
    } catch {
      let diagnostic = line.diagnostic(
        OptionDiagnostic.badValue, at: line.words.count, error.reason, hint: LTLAnswer.wordHint)
      return Command.failWithDiagnostics([diagnostic], .usage, arguments, console)
    }
  }
  return printAnswer(answer, diagnostics, arguments, console)
}

private struct WordOptionError: Error {
  let reason: String
}

/// Reads the word from `--finite`, or from `--prefix` and `--cycle`.
private func parseWord(_ names: [String], _ arguments: ParsedArguments) throws(WordOptionError)
  -> Word
{
  func parseLetters(_ option: Option) throws(WordOptionError) -> [[String]] {
    let text = arguments.stringValue(option) ?? ""
    if let letters = Word.parseLetters(text, among: names) { return letters }
    throw WordOptionError(reason: "'\(text)' of '--\(option.name)' is no word")
  }
  let (finite, prefix, cycle) = try (
    parseLetters(.finite), parseLetters(.prefix), parseLetters(.cycle)
  )
  if !finite.isEmpty { return Word(prefix: finite) }
  if !cycle.isEmpty { return Word(prefix: prefix, cycle: cycle) }
  throw WordOptionError(
    reason: "'ltl eval' needs a word: --cycle W, with --prefix W before it, or --finite W")
}

private func printAnswer(
  _ answer: LTLAnswer, _ warnings: [Diagnostic], _ arguments: ParsedArguments,
  _ console: any Console
) -> ExitCode {
  let diagnostics = warnings + answer.diagnostics
  if arguments.has(.json) {
    console.writeLine(
      answer.json.output(of: "ltl", exit: answer.exit.rawValue, diagnostics: diagnostics))
  } else {
    for line in answer.lines { console.writeLine(line) }
    console.writeError(diagnostics.rendered)
  }
  return answer.exit
}
