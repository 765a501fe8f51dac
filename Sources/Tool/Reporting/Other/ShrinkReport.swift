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

    /// The sum of all components, for ranking runs.
    package var total: UInt64 { UInt64(nodes) + faults + steps + messages }

    /// Whether no component exceeds that of `other`.
    package func isNoLarger(than other: Self) -> Bool {
      zip(counts, other.counts).allSatisfy { $0.value <= $1.value }
    }

    package var counts: [(name: String, value: UInt64)] {
      [("nodes", UInt64(nodes)), ("faults", faults), ("steps", steps), ("messages", messages)]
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
  /// Whether shrinking stopped before the run was minimal.
  package var isIncomplete: Bool
  /// Whether shrinking stopped before it tried to convert the run to a scripted schedule.
  package var stoppedBeforeScripting = false
  /// Whether the run is that of a program, and has too many steps for a readable schedule.
  package var isTooLongForSchedule = false
  /// The violation in the shrunk run, in words.
  package var explanation = ""
  package var faultScope = FaultScope()
  /// The reason why the shrunk file does not repeat the failure. That is a fault of Nocturne.
  package var replayFailure: String?

  package init(
    scenario: String, caseName: String, seed: UInt64, property: String, isScripted: Bool,
    before: FailingRunSize, after: FailingRunSize, candidates: Int, isIncomplete: Bool
  ) {
    self.scenario = scenario
    self.caseName = caseName
    self.seed = seed
    self.property = property
    self.isScripted = isScripted
    self.before = before
    self.after = after
    self.candidates = candidates
    self.isIncomplete = isIncomplete
  }

  /// Renders the JSON. `text` is the shrunk scenario, and is included if no file was written.
  package func json(exit: Int, text: String, diagnostics: [Diagnostic] = []) -> String {
    let json: JSONObject = [
      "scenario": scenario, "case": caseName, "seed": seed, "property": property,
      "scripted": isScripted, "before": before, "after": after, "candidates": candidates,
      "complete": !isIncomplete, "out": out, "text": text.only(if: out == nil),
      "faultModel": faultScope,
    ]
    return json.output(of: "shrink", exit: exit, diagnostics: diagnostics)
  }

  /// The summary for the terminal, with the sizes before and after shrinking.
  package var text: String { blocks.text }

  @Blocks private var blocks: [Block] {
    Block.title(
      "\(property) of \(scenario), \(caseName), seed \(seed): \(candidates, of: "candidate") tried")
    let sizes = zip(before.counts, after.counts).map { ($0.name, $0.value, $1.value) }
    Table(
      (events.map { [("events", $0, $1)] } ?? []) + sizes,
      [.left("", \.0), .count("before", \.1), .count("after", \.2)])
    [faultScope].rows(assumingIn: 2)
    if events != nil {
      Block.lines([""] + explanation.laterLines + [""])
    } else if isTooLongForSchedule {
      Block.paragraph("the run has too many steps for a schedule, so it is still a timed scenario")
    } else if !isScripted {
      Block.paragraph(
        stoppedBeforeScripting
          ? "stopped before the run could become a schedule, so it is still a timed scenario"
          : "no schedule shows the violation, so the run is still a timed scenario")
    }
    if explanation.contains(ChildFailure.shortWait) { Block.paragraph(ChildFailure.shortWait) }
    if isIncomplete { Block.paragraph("stopped before the run was minimal") }
  }
}
