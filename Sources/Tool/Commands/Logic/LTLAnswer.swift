import NocturneDiagnostics
import NocturneOutcomes
import NocturneReporting
import NocturneTemporalLogic

/// The result of a `nocturne ltl` command, as text and as JSON.
enum LTLAnswer {
  case verdict(Bool)
  case finiteVerdict(strong: Bool, weak: Bool, verdict: PrefixVerdict)
  case equivalent
  case different(Word, holdsFor: String)
  case checked(FormulaAnalysis, [Diagnostic])
  case tooLarge

  static let wordHint =
    "letters are joined by '.', propositions by '+', '-' is the empty letter: p+q.-.r; "
    + "quote other names: \"proc.cs\" is one name, \"proc\".cs two letters"

  /// The maximum size of an evaluation table: the number of subformulas times the word's length.
  private static let maxValues = 1 << 28

  static func check(_ formula: FormulaID, _ text: SourceText, in store: FormulaStore) -> Self {
    guard let check = FormulaAnalysis(formula, in: store) else { return .tooLarge }
    return .checked(check, check.diagnostics(of: formula, in: store, text))
  }

  /// Evaluates a formula on a word, which is finite if it has no cycle.
  static func evaluate(_ formula: FormulaID, on word: Word, in store: FormulaStore) -> Self {
    if WordEvaluator.truthTableSize(of: formula, in: store, on: word) > maxValues {
      return .tooLarge
    }
    let holds = WordEvaluator(formula, in: store, on: word).holds
    if !word.cycle.isEmpty { return .verdict(holds) }
    guard var monitor = PrefixMonitor(formula, in: store) else { return .tooLarge }
    for letter in word.prefix { monitor.observeStep(letter) }
    return .finiteVerdict(
      strong: holds, weak: WordEvaluator(formula, in: store, on: word, next: .weak).holds,
      verdict: monitor.verdict)
  }

  static func compare(_ one: FormulaID, _ other: FormulaID, in store: FormulaStore) -> Self {
    var store = store
    for (first, second, name) in [(one, other, "A"), (other, one, "B")] {
      let difference = store.make(.and, first, store.make(.not, second))
      guard let automaton = Automaton.translate(difference, in: store) else { return .tooLarge }
      guard let word = automaton.findAcceptedWord() else { continue }
      precondition(WordEvaluator(difference, in: store, on: word).holds, "the word is no witness")
      return .different(word, holdsFor: name)
    }
    return .equivalent
  }

  var exit: ExitCode {
    switch self {
    case .equivalent: .met
    case .different: .unmet
    case .verdict(let holds), .finiteVerdict(let holds, _, _): holds ? .met : .unmet
    case .checked(let check, _):
      !check.isSatisfiable ? .unmet : check.isComplete ? .met : .inconclusive
    case .tooLarge: .inconclusive
    }
  }

  var diagnostics: [Diagnostic] {
    if case .checked(_, let diagnostics) = self { diagnostics } else { [] }
  }

  var lines: [String] {
    switch self {
    case .verdict(let holds): [String(holds)]
    case .finiteVerdict(let strong, let weak, let verdict):
      [
        "as a finite word: \(strong)" + (strong == weak ? "" : ", with a weak X \(weak)"),
        "three-valued:     \(verdict.rawValue)",
        "four-valued:      \(RunVerdict(verdict, holdsSoFar: strong).rawValue)",
      ]
    case .equivalent: ["equivalent"]
    case .different(let word, let name):
      [
        "not equivalent: only \(name) holds on --prefix '\(Word.formatLetters(word.prefix))' "
          + "--cycle '\(Word.formatLetters(word.cycle))'"
      ]
    case .checked(let check, _): Self.formatAnalysis(check)
    case .tooLarge: ["inconclusive: the automaton would be too large"]
    }
  }

  private static func formatAnalysis(_ check: FormulaAnalysis) -> [String] {
    let undecided = "undecided, as its automata would be too large"
    func yesOrNo(_ isTrue: Bool) -> String { isTrue ? "yes" : "no" }
    return [
      "satisfiable: " + yesOrNo(check.isSatisfiable),
      "valid: " + yesOrNo(check.isValid),
      "class: " + (check.propertyClass?.rawValue ?? undecided),
      "stutter-invariant: " + (check.isStutterInvariant.map(yesOrNo) ?? undecided),
    ]
  }

  var json: JSONObject {
    switch self {
    case .verdict(let holds): return ["verdict": holds]
    case .finiteVerdict(let strong, let weak, let verdict):
      return [
        "ltlf": strong, "ltlfWeakNext": weak, "ltl3": verdict.rawValue,
        "rvltl": RunVerdict(verdict, holdsSoFar: strong).rawValue,
      ]
    case .equivalent: return ["equivalent": true, "word": JSONObject?.none]
    case .different(let word, let name):
      let word: JSONObject = [
        "prefix": Word.formatLetters(word.prefix), "cycle": Word.formatLetters(word.cycle),
        "holdsFor": name,
      ]
      return ["equivalent": false, "word": word]
    case .checked(let check, let diagnostics):
      return [
        "satisfiable": check.isSatisfiable, "valid": check.isValid,
        "class": check.propertyClass?.rawValue, "stutterInvariant": check.isStutterInvariant,
        "lint": diagnostics.map(\.code).withoutDuplicates,
        "limit": "states".only(if: !check.isComplete),
      ]
    case .tooLarge: return ["limit": "states"]
    }
  }
}
