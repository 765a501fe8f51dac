import NocturneDeterminism
import NocturneDiagnostics
import NocturneLedger
import NocturneTemporalLogic

/// Fuzz targets for the parsers of formulas and property files.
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
    checkRoundTrip(formula, store)
    if store.subformulas(of: formula).count <= 10 { checkEvaluation(formula, store, bytes) }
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

  /// The monitor must agree with direct evaluation. A final verdict must hold on an extension.
  private static func checkMonitor(
    _ formula: FormulaID, _ store: FormulaStore, _ word: Word, _ holds: Bool
  ) {
    guard store.atoms.count <= 6, let table = MonitorTable(formula, in: store) else { return }
    let state = word.prefix.reduce(table.initial) { state, names in
      let bits = table.atoms.indices.filter { names.contains(table.atoms[$0]) }
      return table.successor(state, bits.reduce(0) { $0 | 1 << UInt64($1) })
    }
    let verdict = table.verdict(state)
    let endless = Word(prefix: word.prefix, cycle: [[]])
    let expected =
      verdict.isFinal ? WordEvaluator(formula, in: store, on: endless).holds : holds
    precondition(
      (verdict == .true || verdict == .presumablyTrue) == expected, "the monitor disagrees")
  }

  private static func checkRoundTrip(_ formula: FormulaID, _ store: FormulaStore) {
    var store = store
    let written = SourceText(name: "again", text: store.formatFormula(formula))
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
      guard let automaton = Automaton.translate(formula, in: store) else { continue }
      let witness = automaton.findAcceptedWord()
      precondition(
        witness.map { WordEvaluator(formula, in: store, on: $0).holds } ?? !holds,
        "the automaton disagrees")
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
