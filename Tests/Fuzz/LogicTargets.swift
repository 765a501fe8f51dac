import Determinism
import Diagnostics
import NocturneLedger
import TemporalLogic

/// Fuzz targets for the parsers of formulas, automata and property files.
enum LogicTargets {
  /// The first byte chooses the dialect, and whether parsing is lenient.
  static let formula = FuzzTarget(name: "formula") { bytes in
    guard let choice = bytes.first else { return }
    let dialect = Dialect.allCases[Int(choice) % Dialect.allCases.count]
    let text = SourceText(name: "formula", bytes: Array(bytes.dropFirst()))
    var store = FormulaStore()
    let (formula, diagnostics) = FormulaParser.read(
      text, dialect: dialect, isLenient: choice >= 128, into: &store)
    guard let formula else {
      precondition(
        diagnostics.hasErrors && !diagnostics.rendered.isEmpty, "rejected without a diagnostic")
      return
    }
    precondition(!diagnostics.hasErrors, "parsed despite an error")
    checkSourceRanges(text, dialect, isLenient: choice >= 128, store.formatFormula(formula))
    for style in [FormulaStore.ParenthesisStyle.readable, .full] {
      checkRoundTrip(formula, style, store)
    }
    if store.subformulas(of: formula).count <= 10 { checkEvaluation(formula, store, bytes) }
  }

  /// A parsed automaton must survive printing and parsing, and give the same verdict on a word.
  static let automaton = FuzzTarget(name: "automaton") { bytes in
    let text = SourceText(name: "automaton", bytes: bytes)
    let (automaton, diagnostics) = HOAReader.read(text)
    guard let automaton else {
      precondition(
        diagnostics.hasErrors && !diagnostics.rendered.isEmpty, "rejected without a diagnostic")
      return
    }
    precondition(!diagnostics.hasErrors, "parsed despite an error")
    // Skip large automata: printing can take exponential time.
    if automaton.atoms.count > 10 || automaton.stateCount > 500 { return }
    let written = automaton.hoaText()
    let (again, problems) = HOAReader.read(SourceText(name: "again", text: written))
    guard let again else { preconditionFailure("refused what was written: \(problems.rendered)") }
    precondition(again.hoaText() == written, "another automaton than was written")
    if automaton.edgeCount <= 200 {
      let word = word(automaton.atoms, bytes)
      precondition(automaton.accepts(word) == again.accepts(word), "accepts other words")
    }
  }

  /// Each parsed property must have a unique name and a monitor.
  static let properties = FuzzTarget(name: "properties") { bytes in
    let text = SourceText(name: "properties", bytes: bytes)
    let file = PropertyFile<LedgerProjection>(text)
    let isValid = file.diagnostics.isEmpty
    precondition(isValid || !file.diagnostics.rendered.isEmpty, "rejected without a diagnostic")
    for (number, name) in file.names.enumerated() {
      precondition(
        !name.isEmpty && !file.names.prefix(number).contains(name), "empty or duplicate name")
      if isValid { _ = file.property(name).makeMonitor() }
    }
  }

  /// Parsing with source ranges must give the same formula, except for Spot's simplifications.
  private static func checkSourceRanges(
    _ text: SourceText, _ dialect: Dialect, isLenient: Bool, _ formula: String
  ) {
    let (located, _) = FormulaParser.parseWithSourceRanges(
      text, dialect: dialect, isLenient: isLenient)
    guard let located else { preconditionFailure("only the located parser rejects it") }
    for occurrence in located.occurrences {
      precondition(
        !occurrence.range.isEmpty && occurrence.range.upperBound <= text.bytes.count,
        "invalid source range")
    }
    precondition(
      dialect == .spot || located.store.formatFormula(located.formula) == formula, "another formula"
    )
  }

  /// The monitor must agree with direct evaluation. A final verdict must hold on an extension.
  private static func checkMonitor(
    _ formula: FormulaID, _ store: FormulaStore, _ word: Word, _ holds: Bool
  ) {
    guard store.atoms.count <= 6,
      let verdict = RunVerdict.verdictsOfAllPrefixes(word.prefix, of: formula, in: store)?.last
    else { return }
    let endless = Word(prefix: word.prefix, cycle: [[]])
    let expected =
      verdict.isFinal ? WordEvaluator(formula, in: store, on: endless).holds : holds
    precondition(
      (verdict == .true || verdict == .presumablyTrue) == expected, "the monitor disagrees")
  }

  private static func checkRoundTrip(
    _ formula: FormulaID, _ style: FormulaStore.ParenthesisStyle, _ store: FormulaStore
  ) {
    var store = store
    let written = SourceText(name: "again", text: store.formatFormula(formula, style))
    let (again, diagnostics) = FormulaParser.read(written, isLenient: true, into: &store)
    guard let again else {
      // Printing adds parentheses, which may exceed the nesting limit.
      precondition(
        diagnostics.contains { $0.code == LogicDiagnostic.formulaTooLarge.rawValue },
        "refused what was written: \(diagnostics.rendered)")
      return
    }
    // Normalise both formulas, so that the grouping of `&` and `|` does not matter.
    let plain = [formula, again].map { id in
      store.rebuildBottomUp(id) { store, form, parts in store.make(form, parts) }
    }
    precondition(plain[0] == plain[1], "another formula than was written: \(written.text)")
  }

  /// Exactly one of the formula and its negation must hold, and the automata must agree.
  private static func checkEvaluation(_ formula: FormulaID, _ store: FormulaStore, _ bytes: [UInt8])
  {
    var store = store
    let opposite = store.make(.not, formula)
    let word = word(store.atoms, bytes)
    for word in [word, Word(prefix: word.prefix + word.cycle)] {
      let holds = WordEvaluator(formula, in: store, on: word).holds
      precondition(
        WordEvaluator(opposite, in: store, on: word).holds != holds,
        "the negation has the same value")
      if word.cycle.isEmpty { checkMonitor(formula, store, word, holds) }
      if word.cycle.isEmpty || store.atoms.count > 6 { continue }
      for effort in TranslationEffort.allCases {
        guard let made = Automaton.translateToGeneralised(formula, in: store, effort: effort) else {
          continue
        }
        precondition(made.accepts(word) == holds, "the \(effort) automaton disagrees")
      }
    }
  }

  /// Builds an infinite word (a prefix and a cycle) from the last five bytes.
  private static func word(_ atoms: [String], _ bytes: [UInt8]) -> Word {
    let letters = bytes.suffix(5).map { byte in
      atoms.indices.filter { byte >> UInt8($0 % 8) & 1 == 1 }.map { atoms[$0] }
    }
    let cycle = min(letters.count, 1 + Int(bytes.last ?? 0) % 3)
    return Word(
      prefix: Array(letters.dropLast(cycle)),
      cycle: cycle == 0 ? [[]] : Array(letters.suffix(cycle)))
  }
}
