import Outcomes

/// Prints a counterexample: events for a cluster, and changed variables for other models.
struct CounterexampleText {
  private let run: ModelCheckResult.ExampleTrace
  private let record: ModelCheckResult
  private let indent: Int

  init(_ run: ModelCheckResult.ExampleTrace, of record: ModelCheckResult, indent: Int) {
    (self.run, self.record, self.indent) = (run, record, indent)
  }

  /// Describes the counterexample's length, such as `a run of 8 steps; none is shorter`.
  var title: String {
    let length =
      "a run of " + NumberFormat.pluralised(run.steps.count, "step")
      + (record.prefix == nil ? "" : " (\(NumberFormat.withCommas(run.prefixLength)) scripted)")
    if let stem = run.stem {
      let cycle = run.steps.count - stem
      let last = cycle == 1 ? "one is" : "\(NumberFormat.withCommas(cycle)) are"
      return "\(length), of which the last \(last) repeated for ever"
    }
    if !record.hasShortestTraces { return length + "; others may be shorter" }
    if record.prefix != nil { return length + "; none with this prefix is shorter" }
    return length + "; none is shorter"
  }

  /// Every step with its details, and the reasons why a loop is fair.
  var allLines: [String] { linesByStep(isBrief: false).flatMap(\.self) + fairnessLines }

  /// The last steps that fit in `height` lines.
  func linesOfLastSteps(fitting height: Int) -> [String] {
    var steps = linesByStep(isBrief: true)[...]
    var count = steps.joined().count
    if count <= height { return Array(steps.joined()) }
    while count >= height, steps.count > 1 { count -= steps.removeFirst().count }
    return wordWrappedLines("… --verbose shows the steps before #\(steps.startIndex)")
      + steps.joined().prefix(height - 1)
  }

  /// Returns the printed lines of each step. Element 0 describes the initial state.
  private func linesByStep(isBrief: Bool) -> [[String]] {
    let steps = [.init(action: "begins", changes: run.initial)] + run.steps
    let width = "\(run.steps.count)".count
    var lines = steps.enumerated().map { number, step in
      let margin = Text.spaces(indent + width - "\(number)".count) + "#\(number)  "
      let text = step.actionText + (step.changes.isEmpty ? "" : ": " + step.changesText)
      var lines = Text.wrapped(text, indent: margin.count, hanging: margin.count + 2)
      if let first = lines.first { lines[0] = margin + first.dropFirst(margin.count) }
      let values = isBrief ? [] : step.state.map { "\($0.name) = \($0.value)" }
      let depth = margin.count + 4
      return lines + values.flatMap { Text.wrapped($0, indent: depth, hanging: depth + 2) }
    }
    if let trace = run.cluster {
      let list = TraceEventPrinter(
        trace.events, violating: trace.violatingSteps,
        hasTimes: trace.events.contains { $0.microseconds > 0 }, indent: indent)
      lines[0] = []
      for event in list.events {
        // Without an explanation, only the state changes show what went wrong.
        let details =
          isBrief && trace.explanation != nil
          ? list.briefDetailLines(event) : list.detailLines(event)
        if event.step > 0 {
          lines[Int(event.step)] = [list.headingLine(event)] + details
        } else if !details.isEmpty {
          lines[0] += [list.headingLine(event)] + details
        }
      }
    }
    if run.prefixLength > 0 { lines[run.prefixLength] += wordWrappedLines("the prefix ends here") }
    if let stem = run.stem {
      lines[stem + 1].insert(contentsOf: wordWrappedLines("loop starts here"), at: 0)
      lines[run.steps.count] += wordWrappedLines("returns to step \(stem)")
    }
    return lines
  }

  private var fairnessLines: [String] {
    if run.stem == nil { return [] }
    if run.cluster != nil {
      return wordWrappedLines("fair: the loop leaves no input waiting for ever")
    }
    if run.fairness.isEmpty { return wordWrappedLines("fair: no fairness is required") }
    var (lines, neverEnabled) = ([String](), [String]())
    for constraint in run.fairness {
      switch constraint.reason {
      case .taken(let step):
        lines += wordWrappedLines("fair: \(constraint.demand): taken by step \(step) of each round")
      case .disabled(let step):
        lines += wordWrappedLines(
          "fair: \(constraint.demand): disabled before step \(step), in each round")
      case .neverEnabled: neverEnabled.append(constraint.demand)
      }
    }
    if neverEnabled.isEmpty { return lines }
    if lines.isEmpty {
      return wordWrappedLines(
        "fair: none of \(neverEnabled.count) fair actions is enabled in the loop")
    }
    return lines
      + wordWrappedLines("fair: never enabled in the loop: " + neverEnabled.joined(separator: ", "))
  }

  private func wordWrappedLines(_ text: String) -> [String] {
    Text.wrapped(text, indent: indent, hanging: indent + 2)
  }
}

extension ModelCheckResult.ExampleTrace.Step {
  var actionText: String { action ?? "nothing happens" }
  var changesText: String { changes.map { "\($0.name) = \($0.value)" }.joined(separator: "; ") }
}
