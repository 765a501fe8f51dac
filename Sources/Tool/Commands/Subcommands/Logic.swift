import Diagnostics
import Host
import Reporting
import Runner
import TemporalLogic

extension Subcommand {
  static let logic = Subcommand(
    summary: "Read, check, evaluate, translate and compare temporal formulas",
    details: """
      'parse F' shows how a formula is read. 'check F' says whether it is satisfiable, valid and stutter-invariant, gives \
      its class, and warns of common mistakes. 'eval F' evaluates it on an infinite word (--prefix W --cycle W) or a finite \
      one (--finite W). 'explain F' shows where each subformula holds. 'monitor F' gives the verdict after each letter of \
      --finite W, and exits as 'eval' does. 'translate F' gives the sizes of its automata; --to prints one as HOA, as a \
      never claim for SPIN, or as a graph. --quick makes larger automata sooner. 'equivalent A B' compares two formulas, \
      and shows a word on which they differ. 'equivalent A --automaton FILE' compares a formula with an automaton in the \
      HOA format. 'batch FILE.csv' runs one --task on every row of a table. In a word, '.' joins letters, '+' joins the \
      propositions of a letter, and '-' is the empty letter. A name that is no identifier stands in double quotes. The exit \
      code is 0 for yes, 1 for no, and 2 if a limit came first.
      """,
    operands: Operands(
      "parse|check|eval|explain|monitor|translate|equivalent|batch WORD…", count: 2...3,
      kind: .verb([
        "parse", "check", "eval", "explain", "monitor", "translate", "equivalent", "batch",
      ])),
    action: runLogicCommand)
}

private func runLogicCommand(
  _ arguments: ParsedArguments, _ console: any Console, _ program: Program
) -> ExitCode {
  let line = CommandLineText([arguments.command.rawValue] + arguments.operands)
  let verb = arguments.operands[0]
  let isMatched = arguments.has(.automaton)
  let wanted = verb == "equivalent" && !isMatched ? 3 : 2
  guard arguments.operands.count == wanted else {
    let code = arguments.operands.count < wanted ? UsageDiagnostic.missingOperand : .extraOperand
    let taken =
      wanted == 3
      ? "two formulas" : verb == "equivalent" ? "one formula beside an automaton" : "one word"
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
  let question: LTLRequest
  switch verb {
  case "parse": question = .parse(formulas[0], dialect)
  case "check": question = .check(formulas[0], texts[0])
  case "translate":
    question = .translate(
      formulas[0], arguments.stringValue(.to).flatMap(AutomatonFormat.init),
      arguments.has(.quick) ? .quick : .full)
  case "equivalent" where isMatched:
    return compareWithAutomaton(formulas[0], store, diagnostics, arguments, console)
  case "equivalent": question = .equivalent(formulas[0], formulas[1])
  default:
    do {
      question = try .makeEvaluationRequest(
        verb, formulas[0], texts[0], dialect, store.atoms, arguments)
    } catch {
      let diagnostic = line.diagnostic(
        OptionDiagnostic.badValue, at: line.words.count, error.reason, hint: LTLRequest.hint)
      return Command.failWithDiagnostics([diagnostic], .usage, arguments, console)
    }
  }
  return printAnswer(question.computeAnswer(store), diagnostics, arguments, console)
}

/// Compares a formula with the automaton that the command line names.
private func compareWithAutomaton(
  _ formula: FormulaID, _ store: FormulaStore, _ warnings: [Diagnostic],
  _ arguments: ParsedArguments, _ console: any Console
) -> ExitCode {
  let path = arguments.stringValue(.automaton) ?? ""
  do throws(FileError) {
    let bytes = try FileSystem.content(of: path, limit: HOAReader.maxBytes)
    let (automaton, found) = HOAReader.read(SourceText(name: path, bytes: bytes))
    guard let automaton else {
      return Command.failWithDiagnostics(found, .badInput, arguments, console)
    }
    return printAnswer(
      LTLRequest.matches(formula, automaton).computeAnswer(store), warnings, arguments, console)
  } catch {
    return RunFailure.file(error).printError(arguments, console)
  }
}

private func printAnswer(
  _ answer: LTLAnswer, _ warnings: [Diagnostic], _ arguments: ParsedArguments,
  _ console: any Console
) -> ExitCode {
  let diagnostics = warnings + answer.diagnostics
  if arguments.has(.json) {
    var json = JSONWriter()
    json.writeTopLevelObject(
      command: "ltl", exit: Int(answer.exit.rawValue), diagnostics: diagnostics,
      answer.writeJSONFields)
    console.writeLine(json.text)
  } else {
    for line in answer.lines { console.writeLine(line) }
    console.writeError(diagnostics.rendered)
  }
  return answer.exit
}
