import Reporting
import TemporalLogic

/// The monitor's verdict after each letter of a finite word.
struct MonitorTrace {
  private let steps: [(letter: String, verdict: RunVerdict)]
  /// Whether the formula holds if the run ends here, as `ltl eval` answers.
  let holds: Bool

  /// Nil if the monitor would exceed its size limit.
  init?(_ formula: FormulaID, in store: FormulaStore, letters: [[String]]) {
    guard let verdicts = RunVerdict.verdictsOfAllPrefixes(letters, of: formula, in: store) else {
      return nil
    }
    holds = WordEvaluator(formula, in: store, on: Word(prefix: letters)).holds
    steps = zip(letters, verdicts).map { (Word.formatLetters([$0]), $1) }
  }

  /// The verdict after the last letter.
  var verdict: RunVerdict { steps.last?.verdict ?? .presumablyTrue }

  var lines: [String] {
    let width = steps.map(\.letter.count).max() ?? 0
    let number = String(max(steps.count - 1, 0)).count
    return steps.enumerated().map { index, step in
      let count = String(repeating: " ", count: number - String(index).count) + String(index)
      let gap = String(repeating: " ", count: width - step.letter.count)
      return "\(count)  \(step.letter)\(gap)  \(step.verdict.rawValue)"
    }
  }

  func writeJSONFields(_ json: inout JSONWriter) {
    json.writeField("verdict", verdict.rawValue)
    json.writeObjectArray("steps", of: steps) { json, step in
      json.writeField("letter", step.letter)
      json.writeField("ltl3", step.verdict.prefix.rawValue)
      json.writeField("rvltl", step.verdict.rawValue)
    }
  }
}
