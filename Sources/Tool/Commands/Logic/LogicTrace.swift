import Reporting
import TemporalLogic

/// What is known of a formula after each letter of a run.
struct FollowedRun {
  private let steps: [(letter: String, verdict: RunVerdict)]
  /// Whether the formula holds if the run ends here, as `ltl eval` answers.
  let holds: Bool

  /// Nil where the automata, or what is kept of the run, would be too large.
  init?(_ formula: FormulaID, in store: FormulaStore, letters: [[String]]) {
    guard let verdicts = RunVerdict.along(letters, of: formula, in: store) else { return nil }
    holds = WordEvaluator(formula, in: store, on: Word(prefix: letters)).holds
    steps = zip(letters, verdicts).map { (Word.text([$0]), $1) }
  }

  /// What is known at the end; presumably true before the first letter.
  var verdict: RunVerdict { steps.last?.verdict ?? .presumablyTrue }

  var lines: [String] {
    let width = steps.map(\.letter.count).max() ?? 0
    let number = String(max(steps.count - 1, 0)).count
    return steps.enumerated().map { place, step in
      let count = String(repeating: " ", count: number - String(place).count) + String(place)
      let gap = String(repeating: " ", count: width - step.letter.count)
      return "\(count)  \(step.letter)\(gap)  \(step.verdict.rawValue)"
    }
  }

  func write(_ json: inout JSONWriter) {
    json.member("verdict", verdict.rawValue)
    json.array("steps") { json in
      for step in steps {
        json.object { json in
          json.member("letter", step.letter)
          json.member("ltl3", step.verdict.prefix.rawValue)
          json.member("rvltl", step.verdict.rawValue)
        }
      }
    }
  }
}
