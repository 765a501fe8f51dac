import Diagnostics
import Reporting
import TemporalLogic

/// The result of a `nocturne ltl` command, as text and as JSON.
enum LTLAnswer {
  case parsed(formula: String, full: String)
  case verdict(Bool, WordExplanation.Failure?)
  case finiteVerdict(strong: Bool, weak: Bool, verdict: PrefixVerdict)
  /// The sizes of the automata, and the automaton in the format of `--to`.
  case sizes(AutomatonSizes, text: String?)
  case explained(WordExplanation, [Diagnostic])
  case monitored(MonitorTrace)
  case equivalent
  case different(Word, holdsFor: String)
  case checked(FormulaAnalysis, [Diagnostic])
  case tooLarge

  struct AutomatonSizes {
    var buchi: Int
    var general: Int
    var edges: Int
    var isDeterministic: Bool
  }

  var exit: ExitCode {
    switch self {
    case .parsed, .verdict(true, _), .sizes, .equivalent: .met
    case .verdict(false, _), .different: .unmet
    case .finiteVerdict(let strong, _, _): strong ? .met : .unmet
    case .explained(let explanation, _): explanation.holds ? .met : .unmet
    case .monitored(let run): run.holds ? .met : .unmet
    case .checked(let check, _):
      !check.isSatisfiable ? .unmet : check.isComplete ? .met : .inconclusive
    case .tooLarge: .inconclusive
    }
  }

  var diagnostics: [Diagnostic] {
    switch self {
    case .checked(_, let diagnostics), .explained(_, let diagnostics): diagnostics
    default: []
    }
  }

  var lines: [String] {
    switch self {
    case .parsed(let formula, let full): [formula, full]
    case .verdict(let holds, let failure): [String(holds)] + (failure.map { [$0.sentence] } ?? [])
    case .finiteVerdict(let strong, let weak, let verdict):
      [
        "as a finite word: \(strong)" + (strong == weak ? "" : ", with a weak X \(weak)"),
        "whatever comes:   \(verdict.rawValue)",
        "with four values: \(RunVerdict(verdict, holdsSoFar: strong).rawValue)",
      ]
    case .explained(let explanation, _): explanation.renderTruthTable()
    case .monitored(let run): run.lines
    case .sizes(_, let text?): text.split(separator: "\n").map(String.init)
    case .sizes(let sizes, nil):
      [
        "Büchi automaton: \(sizes.buchi) states",
        "generalised, with marks on edges: \(sizes.general) states, \(sizes.edges) edges, "
          + (sizes.isDeterministic ? "deterministic" : "not deterministic"),
      ]
    case .equivalent: ["equivalent"]
    case .different(let word, let name):
      [
        "not equivalent: \(name) alone holds on --prefix '\(Word.formatLetters(word.prefix))' "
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

  func writeJSONFields(_ json: inout JSONWriter) {
    switch self {
    case .parsed(let formula, let full):
      json.writeField("formula", formula)
      json.writeField("full", full)
    case .verdict(let holds, let failure):
      json.writeField("verdict", holds)
      failure?.write(&json)
    case .finiteVerdict(let strong, let weak, let verdict):
      json.writeField("ltlf", strong)
      json.writeField("ltlfWeakNext", weak)
      json.writeField("ltl3", verdict.rawValue)
      json.writeField("rvltl", RunVerdict(verdict, holdsSoFar: strong).rawValue)
    case .sizes(let sizes, let text):
      json.writeField("buchiStates", sizes.buchi)
      json.writeField("tgbaStates", sizes.general)
      json.writeField("tgbaEdges", sizes.edges)
      json.writeField("deterministic", sizes.isDeterministic)
      if let text { json.writeField("text", text) }
    case .explained(let explanation, _): explanation.write(&json)
    case .monitored(let run): run.writeJSONFields(&json)
    case .equivalent:
      json.writeField("equivalent", true)
      json.writeNull("word")
    case .different(let word, let name):
      json.writeField("equivalent", false)
      json.writeObject("word") { json in
        json.writeField("prefix", Word.formatLetters(word.prefix))
        json.writeField("cycle", Word.formatLetters(word.cycle))
        json.writeField("holdsFor", name)
      }
    case .checked(let check, let diagnostics): Self.writeAnalysisJSON(check, diagnostics, &json)
    case .tooLarge: json.writeField("limit", "states")
    }
  }

  private static func writeAnalysisJSON(
    _ check: FormulaAnalysis, _ diagnostics: [Diagnostic], _ json: inout JSONWriter
  ) {
    json.writeField("satisfiable", check.isSatisfiable)
    json.writeField("valid", check.isValid)
    json.writeField("class", check.propertyClass?.rawValue)
    if let isInvariant = check.isStutterInvariant {
      json.writeField("stutterInvariant", isInvariant)
    } else {
      json.writeNull("stutterInvariant")
    }
    var codes: [String] = []
    for diagnostic in diagnostics where !codes.contains(diagnostic.code) {
      codes.append(diagnostic.code)
    }
    json.writeArray("lint", of: codes)
    if !check.isComplete { json.writeField("limit", "states") }
  }
}
