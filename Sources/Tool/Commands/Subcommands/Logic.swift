import NocturneDiagnostics
import NocturneReporting
import NocturneRunner
import NocturneTemporalLogic

extension Subcommand {
  static let logic = Subcommand(
    summary: "Check, evaluate and compare temporal formulas",
    details: """
      'check F' says whether a formula is satisfiable, valid and stutter-invariant, prints its \
      class, and warns of common mistakes. It also accepts a formula with quantifiers.
      'eval F' evaluates a formula on an infinite word (--prefix W --cycle W) or on a finite word \
      (--finite W).
      'equivalent A B' compares two formulas, and shows a word on which they differ.
      'batch FILE.csv' runs one --task on every row of a table.
      In a word, '.' separates the letters, '+' joins the propositions of one letter, and '-' is \
      the empty letter. Put a name in double quotes if it is not an identifier. The exit code is 0 \
      for yes, 1 for no, and 2 if a limit was reached.
      """,
    operands: Operands(
      "check|eval|equivalent|batch WORD…", count: 2...3,
      kind: .verb(["check", "eval", "equivalent", "batch"]))
  ) { call throws(RunFailure) in try call.runLogicCommand() }
}

extension Invocation {
  fileprivate func runLogicCommand() throws(RunFailure) -> ExitCode {
    let verb = arguments.operands[0]
    let count = arguments.operands.count
    let wanted = verb == "equivalent" ? 3 : 2
    guard count == wanted else {
      throw line.usageError(
        count < wanted ? UsageDiagnostic.missingOperand : .extraOperand, at: min(count, wanted) + 1,
        "'ltl \(verb)' takes \(wanted == 3 ? "two formulas" : "one word")")
    }
    if verb == "batch" { return try LTLBatchCommand(arguments).printAnswerForEachRow(console) }
    // A file's name would be read as one proposition.
    if let index = arguments.operands.firstIndex(where: { $0.hasSuffix(ScenarioLocator.suffix) }) {
      throw line.inputError(
        LogicDiagnostic.badFormula, at: index + 1,
        "'ltl' takes a formula, and not a scenario's file",
        hint: "'nocturne run' and 'nocturne check' decide the formulas of a scenario")
    }
    var store = FormulaStore()
    var formulas: [FormulaID] = []
    var diagnostics: [Diagnostic] = []
    let dialect = arguments.stringValue(.dialect).flatMap(Dialect.init) ?? .nocturne
    let texts = arguments.operands.dropFirst().map { SourceText(name: "formula", text: $0) }
    for (index, text) in texts.enumerated() {
      let (formula, found) = FormulaParser.read(text, dialect: dialect, into: &store)
      if formula == nil, dialect == .nocturne, let schema = FactSchema(inferredFrom: text) {
        if verb == "check" { return try checkScenarioFormula(text, schema) }
        throw line.inputError(
          LogicDiagnostic.badFormula, at: index + 2,
          "'ltl \(verb)' takes plain propositions, and this is a formula of a scenario",
          hint: "write a name for each fact, such as 'sent'. " + Self.deciders)
      }
      diagnostics += found
      if let formula { formulas.append(formula) }
    }
    if diagnostics.hasErrors { throw .diagnostics(diagnostics) }
    let answer: LTLAnswer =
      switch verb {
      case "check": .check(formulas[0], texts[0], in: store)
      case "equivalent": .compare(formulas[0], formulas[1], in: store)
      default: .evaluate(formulas[0], on: try parseWord(store.atoms), in: store)
      }
    return show(answer, diagnostics + answer.diagnostics)
  }

  private static let deciders =
    "To test it on a system, list it under 'formulas:' in a scenario, and use 'nocturne run'"

  private func checkScenarioFormula(_ text: SourceText, _ schema: FactSchema) throws(RunFailure)
    -> ExitCode
  {
    let (formula, diagnostics) = PropertyFormula.read(name: "formula", text, schema)
    guard let formula else { throw .diagnostics(diagnostics) }
    let answer = formula.analysis.map { LTLAnswer.checked($0, diagnostics) } ?? .tooLarge
    let reading =
      "one binding, with each fact or comparison as an independent proposition"
      + (formula.hasTimeBound ? ", and no time bound" : "")
    let doubt = "With its values, the formula may still be unsatisfiable, or valid."
    let next = Self.deciders + (formula.hasTimeBound ? "." : " or 'nocturne check'.")
    return show(answer, diagnostics, reading: "read as: " + reading, notes: [doubt, next])
  }

  /// - Parameter reading: Stands first, because the answer is true only of that reading.
  private func show(
    _ answer: LTLAnswer, _ diagnostics: [Diagnostic], reading: String? = nil, notes: [String] = []
  ) -> ExitCode {
    let lead = reading.map { [$0] } ?? []
    if arguments.has(.json) {
      console.writeLine(
        (answer.json + ["notes": (lead + notes).unlessEmpty])
          .output(of: "ltl", exit: answer.exit.rawValue, diagnostics: diagnostics))
    } else {
      for line in lead + answer.lines + notes { console.writeLine(line) }
      console.writeError(diagnostics.rendered)
    }
    return answer.exit
  }

  /// Reads the word from `--finite`, or from `--prefix` and `--cycle`.
  private func parseWord(_ names: [String]) throws(RunFailure) -> Word {
    func error(_ message: String) -> RunFailure {
      line.usageError(
        OptionDiagnostic.badValue, at: line.words.count, message, hint: LTLAnswer.wordHint)
    }
    func parseLetters(_ option: Option) throws(RunFailure) -> [[String]] {
      let text = arguments.stringValue(option) ?? ""
      if let letters = Word.parseLetters(text, among: names) { return letters }
      throw error("'\(text)' of '--\(option.name)' is not a word")
    }
    let finite = try parseLetters(.finite)
    let prefix = try parseLetters(.prefix)
    let cycle = try parseLetters(.cycle)
    if !finite.isEmpty { return Word(prefix: finite) }
    if !cycle.isEmpty { return Word(prefix: prefix, cycle: cycle) }
    throw error("'ltl eval' needs a word: --cycle W, with --prefix W before it, or --finite W")
  }
}
