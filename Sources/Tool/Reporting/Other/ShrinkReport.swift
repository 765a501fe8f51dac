import NocturneDiagnostics
import NocturneOutcomes

/// The result of `shrink`, as JSON and as text.
package struct ShrinkReport: Sendable {
  /// The size of a failing run, up to its violation.
  package struct FailingRunSize: Equatable, JSONRecord, Sendable {
    package var nodes: Int
    /// The number of injected faults.
    package var faults: UInt64
    /// The number of node inputs and crashes. Starts are not counted.
    package var steps: UInt64
    /// The number of delivered messages.
    package var messages: UInt64

    package init(nodes: Int, faults: UInt64, steps: UInt64, messages: UInt64) {
      self.nodes = nodes
      self.faults = faults
      self.steps = steps
      self.messages = messages
    }

    /// The size in words, such as `4 nodes, 1 fault, 12 steps`.
    package var text: String {
      "\(nodes, of: "node"), \(faults, of: "fault"), \(steps, of: "step")"
    }
  }

  /// The reason why no further candidate was tried.
  package enum Ending: Sendable {
    case finished, budgetUsedUp, stopped

    package var sentence: String {
      switch self {
      case .finished: "Shrinking has ended: it finds nothing more to remove."
      case .budgetUsedUp:
        "Shrinking has used up its budget; 'shrink' can go on from the saved file."
      case .stopped: "Shrinking was stopped; 'shrink' can go on from the saved file."
      }
    }
  }

  package var scenario: String
  package var caseName: String
  package var seed: UInt64
  /// The property that both the original and the shrunk run violate.
  package var property: String
  /// Whether the result is a scripted schedule rather than a timed scenario.
  package var isScripted: Bool
  package var before: FailingRunSize
  package var after: FailingRunSize
  /// The number of an application's events in the scenario, if they explain the failure.
  package var events: (before: UInt64, after: UInt64)?
  /// The number of smaller runs that were tried.
  package var candidates: Int
  /// The path of the output file, if one was written.
  package var out: String?
  package var ending: Ending
  /// Whether the run is that of a program, and has too many steps for a readable schedule.
  package var isTooLongForSchedule = false
  /// The violation in the shrunk run, in words.
  package var explanation = ""
  /// The numbers of the violating steps, as charts and pages count them; nil if the run goes on by
  /// itself after its schedule.
  package var lastSteps: (before: UInt64, after: UInt64)?
  /// The needs of a saved bug, as far as the shrunk run still has them.
  package var needs: [String]?
  package var faultScope = FaultScope()
  /// See `SpecResult.texts`.
  package var specTexts: [String] = []
  /// The reason why the shrunk file does not repeat the failure. That is a fault of Nocturne.
  package var replayFailure: String?

  package init(
    scenario: String, caseName: String, seed: UInt64, property: String, isScripted: Bool,
    before: FailingRunSize, after: FailingRunSize, candidates: Int, ending: Ending
  ) {
    self.scenario = scenario
    self.caseName = caseName
    self.seed = seed
    self.property = property
    self.isScripted = isScripted
    self.before = before
    self.after = after
    self.candidates = candidates
    self.ending = ending
  }

  /// The sizes that can be compared. A schedule has its faults and its messages as steps.
  package var sizes: [(name: String, before: UInt64, after: UInt64)] {
    (events.map { [("events", $0, $1)] } ?? [])
      + [("nodes", UInt64(before.nodes), UInt64(after.nodes))]
      + (isScripted ? [] : [("faults", before.faults, after.faults)])
      + [("steps", lastSteps?.before ?? before.steps, lastSteps?.after ?? after.steps)]
  }

  /// Renders the JSON. `text` is the shrunk scenario, and is included if no file was written.
  package func json(exit: Int, text: String, diagnostics: [Diagnostic] = []) -> String {
    let json: JSONObject = [
      "scenario": scenario, "case": caseName, "seed": seed, "property": property,
      "scripted": isScripted, "before": before, "after": after, "candidates": candidates,
      "complete": ending == .finished, "out": out, "text": text.only(if: out == nil),
      "faultModel": faultScope, "texts": specTexts.unlessEmpty,
    ]
    return json.output(of: "shrink", exit: exit, diagnostics: diagnostics)
  }

  /// The answer for the terminal. Its first word says whether the file repeats the failure.
  package func text(whiteboard: Whiteboard?, next: String) -> String {
    let place = ["", "default"].contains(caseName) ? "" : ", case \(caseName)"
    var screen = Screen(
      word: outcome.word, subject: "shrink of \(scenario)\(place), seed \(seed)",
      gist: replayFailure == nil ? "the result still fails \(property)" : "")
    let words = ViolationWords.text(of: explanation.firstLine)
    screen.failures = [.paragraph("\(property): \(words).".naming(whiteboard?.names))]
    screen.evidence = [.lines(explanation.laterLines), .gap] + (whiteboard?.blocks ?? [])
    screen.scope = scope
    screen.ending = ["run: " + next]
    screen.hasMore = false
    return screen.text
  }

  private var outcome: OverallResult {
    replayFailure != nil ? .unmet : ending == .stopped ? .inconclusive : .met
  }

  @Blocks private var scope: [Block] {
    Table(sizes, [.left("", \.name), .count("before", \.before), .count("after", \.after)])
    Block.paragraph("\(candidates, of: "candidate") tried. \(ending.sentence)")
    if isTooLongForSchedule {
      Block.paragraph(
        "The run has too many steps for a schedule, so the result is still a timed scenario.")
    } else if !isScripted, events == nil, ending == .finished {
      Block.paragraph(
        "No schedule reproduces the failure, so the result is still a timed scenario.")
    }
    Block.texts(specTexts)
    [faultScope].rows(assumingIn: 2)
  }
}
