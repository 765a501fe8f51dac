import Diagnostics
import TemporalLogic

/// A parsed `nocturne ltl` request.
enum LTLRequest {
  case parse(FormulaID, Dialect)
  case evaluate(FormulaID, on: Word)
  case evaluateFinite(FormulaID, letters: [[String]])
  /// Like `evaluate`, but a negative answer includes the reason.
  case evaluateWithReason(FormulaID, on: Word)
  /// Shows where each subformula holds. The located formula supplies positions for warnings.
  case explain(FormulaID, on: Word, LocatedFormula?)
  case monitor(FormulaID, letters: [[String]])
  case translate(FormulaID, AutomatonFormat? = nil, TranslationEffort = .full)
  case equivalent(FormulaID, FormulaID)
  case matches(FormulaID, Automaton)
  case check(FormulaID, SourceText)

  /// An error in `--prefix`, `--cycle` or `--finite`.
  struct WordOptionError: Error {
    let reason: String
  }

  /// Builds the request for `eval`, `explain` or `monitor`.
  static func makeEvaluationRequest(
    _ verb: String, _ formula: FormulaID, _ text: SourceText, _ dialect: Dialect,
    _ names: [String], _ arguments: ParsedArguments
  ) throws(WordOptionError) -> LTLRequest {
    let word = try parseWord(verb, names, arguments)
    switch (verb, word.cycle.isEmpty) {
    case ("explain", _):
      return .explain(
        formula, on: word, FormulaParser.parseWithSourceRanges(text, dialect: dialect).formula)
    case ("monitor", true): return .monitor(formula, letters: word.prefix)
    case ("monitor", false):
      throw WordOptionError(reason: "'ltl monitor' follows a run that has come so far: --finite W")
    case (_, true): return .evaluateFinite(formula, letters: word.prefix)
    case (_, false): return .evaluateWithReason(formula, on: word)
    }
  }

  static let hint =
    "letters are joined by '.', propositions by '+', '-' is the empty letter: p+q.-.r; "
    + "quote other names: \"proc.cs\" is one name, \"proc\".cs two letters"

  /// Reads the word from `--finite`, or from `--prefix` and `--cycle`.
  private static func parseWord(
    _ verb: String, _ names: [String], _ arguments: ParsedArguments
  ) throws(WordOptionError) -> Word {
    func parseLetters(_ option: Option) throws(WordOptionError) -> [[String]] {
      let text = arguments.stringValue(option) ?? ""
      if let letters = Word.parseLetters(text, among: names) { return letters }
      throw WordOptionError(reason: "'\(text)' of '--\(option.name)' is no word")
    }
    let (finite, prefix, cycle) = try (
      parseLetters(.finite), parseLetters(.prefix), parseLetters(.cycle)
    )
    if arguments.has(.finite), !finite.isEmpty { return Word(prefix: finite) }
    if !cycle.isEmpty { return Word(prefix: prefix, cycle: cycle) }
    let infinite = verb == "monitor" ? "" : "--cycle W, with --prefix W before it, or "
    throw WordOptionError(reason: "'ltl \(verb)' needs a word: \(infinite)--finite W")
  }

  /// The maximum size of an evaluation table: the number of subformulas times the word's length.
  private static let maxValues = 1 << 28

  /// Whether `times` evaluations of the formula on the word stay within `maxValues`.
  private static func fitsEvaluationLimit(
    _ formula: FormulaID, _ store: FormulaStore, _ word: Word, times: Int = 1
  ) -> Bool {
    let size = WordEvaluator.truthTableSize(of: formula, in: store, on: word)
    return size <= maxValues / times
  }

  func computeAnswer(_ store: FormulaStore) -> LTLAnswer {
    switch self {
    case .evaluate(let formula, let word), .evaluateWithReason(let formula, let word),
      .explain(let formula, let word, _):
      if !Self.fitsEvaluationLimit(formula, store, word) { return .tooLarge }
    case .evaluateFinite(let formula, let letters), .monitor(let formula, let letters):
      if !Self.fitsEvaluationLimit(formula, store, Word(prefix: letters)) { return .tooLarge }
    default: break
    }
    switch self {
    case .parse(let formula, let dialect):
      return .parsed(
        formula: store.formatFormula(formula),
        full: store.formatFormula(formula, dialect == .spin ? .spin : .full))
    case .evaluate(let formula, let word):
      return .verdict(WordEvaluator(formula, in: store, on: word).holds, nil)
    case .evaluateWithReason(let formula, let word):
      let explanation = WordExplanation(formula, in: store, on: word)
      return .verdict(explanation.holds, explanation.failure)
    case .evaluateFinite(let formula, let letters):
      return Self.finiteWordAnswer(formula, letters, store)
    case .explain(let formula, let word, let located):
      return .explained(
        WordExplanation(formula, in: store, on: word), Self.vacuityWarnings(located, on: word))
    case .monitor(let formula, let letters):
      return MonitorTrace(formula, in: store, letters: letters).map { .monitored($0) } ?? .tooLarge
    case .translate(let formula, let form, let effort):
      return Self.translationAnswer(formula, form, effort, store)
    case .equivalent(let one, let other): return Self.equivalenceAnswer(one, other, store)
    case .matches(let formula, let automaton):
      switch automaton.checkEquivalence(with: formula, in: store) {
      case .same: return .equivalent
      case .missing(let word): return .different(word, holdsFor: "A")
      case .extra(let word): return .different(word, holdsFor: "B")
      case .undecided: return .tooLarge
      }
    case .check(let formula, let text):
      guard let check = FormulaAnalysis(formula, in: store) else { return .tooLarge }
      return .checked(check, check.diagnostics(of: formula, in: store, text))
    }
  }

  /// Warns of implications whose premise never holds on the word. Other kinds of vacuity are too
  /// common on a single word to report.
  private static func vacuityWarnings(_ located: LocatedFormula?, on word: Word) -> [Diagnostic] {
    guard let located,
      fitsEvaluationLimit(
        located.formula, located.store, word, times: 4 * located.occurrences.count),
      case .vacuous(let parts) = located.checkVacuity(on: [word])
    else { return [] }
    return parts.filter { $0.meaning == .premiseNeverHolds }.map(located.vacuityWarning)
  }

  private static func finiteWordAnswer(
    _ formula: FormulaID, _ letters: [[String]], _ store: FormulaStore
  ) -> LTLAnswer {
    guard var monitor = PrefixMonitor(formula, in: store) else { return .tooLarge }
    for letter in letters { monitor.observeStep(letter) }
    let word = Word(prefix: letters)
    return .finiteVerdict(
      strong: WordEvaluator(formula, in: store, on: word).holds,
      weak: WordEvaluator(formula, in: store, on: word, next: .weak).holds,
      verdict: monitor.verdict)
  }

  private static func translationAnswer(
    _ formula: FormulaID, _ form: AutomatonFormat?, _ effort: TranslationEffort,
    _ store: FormulaStore
  ) -> LTLAnswer {
    guard case (var general, let buchi)? = Automaton.translate(formula, in: store, effort: effort)
    else { return .tooLarge }
    let isDeterministic = general.isDeterministic()
    let sizes = LTLAnswer.AutomatonSizes(
      buchi: buchi.stateCount, general: general.stateCount, edges: general.edgeCount,
      isDeterministic: isDeterministic)
    let caption = Automaton.Metadata(
      name: store.formatFormula(formula), isStutterInvariant: !store.mayBeStutterSensitive(formula))
    switch form {
    case nil: return .sizes(sizes, text: nil)
    case .hoa?: return .sizes(sizes, text: general.hoaText(caption))
    case .never?: return .sizes(sizes, text: buchi.spinNeverClaimText(caption))
    case .dot?: return .sizes(sizes, text: general.graphvizText(caption))
    }
  }

  private static func equivalenceAnswer(
    _ one: FormulaID, _ other: FormulaID, _ store: FormulaStore
  ) -> LTLAnswer {
    var store = store
    for (first, second, name) in [(one, other, "A"), (other, one, "B")] {
      let difference = store.make(.and, first, store.make(.not, second))
      guard let (general, _) = Automaton.translate(difference, in: store) else { return .tooLarge }
      guard let word = general.findAcceptedWord() else { continue }
      precondition(
        WordEvaluator(difference, in: store, on: word).holds, "the word that is found is re-checked"
      )
      return .different(word, holdsFor: name)
    }
    return .equivalent
  }
}
