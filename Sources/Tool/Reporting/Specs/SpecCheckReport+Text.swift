import ModelChecking
import Outcomes
import TLAModel
import TLAPlus

extension SpecCheckReport {
  /// The maximum number of lines in a brief trace, and in a brief step.
  private static let (traceHeight, stepHeight) = (30, 8)

  /// The answer, the figures, the trace, and a line for each verdict.
  ///
  /// - Parameter isBrief: Whether to show only changes, and only the last steps of a long trace.
  public func text(isBrief: Bool) -> String {
    let trace = traceLines(isBrief: isBrief)
    let blocks = [
      Text.wrapped(headline, hanging: 2) + differenceLines, figureLines,
      isBrief ? [] : actionTable, result?.printed.map(Text.printable) ?? [], trace,
      verdictLines + (isBrief && !trace.isEmpty ? ["More: --verbose shows every state"] : []),
    ]
    return blocks.filter { !$0.isEmpty }.map { $0.joined(separator: "\n") + "\n" }
      .joined(separator: "\n")
  }

  private var headline: String {
    let name = configurationPath.split(separator: "/").last ?? ""
    guard expectation != nil, outcome != .inconclusive else { return "\(name): \(answer)" }
    return "\(name): \(answer), " + (outcome == .met ? "as expected" : "NOT as expected")
  }

  private var answer: String {
    guard let result else { return "it cannot be checked" }
    let name = result.violated ?? "a property"
    switch result.kind {
    case .invariant: return "the invariant \(name) is violated"
    case .action: return "a step violates \(name)"
    case .temporal: return "a fair run violates \(name)"
    case .assume: return "an assumption is false"
    case .assert: return "an assertion is false"
    case .deadlock: return "a deadlock is reachable"
    case .evaluation: return "an expression has no value"
    case nil: break
    }
    if let reason = unchecked.first?.reason { return "UNDECIDED, because " + reason }
    guard let counts = result.counts else {
      return "the assumptions hold; there is no behaviour to check"
    }
    if counts.initial == 0 { return "nothing was checked, because there is no initial state" }
    return checkedNames.isEmpty
      ? "no error, but it names no invariant and no property" : "all invariants and properties hold"
  }

  private var checkedNames: [String] {
    configuration.map { $0.invariantNames + $0.propertyNames } ?? []
  }

  private var differenceLines: [String] {
    guard outcome == .unmet else { return [] }
    return differences.map {
      Text.printable("  \($0.field): expected \($0.expected), found \($0.found)")
    }
  }

  private var figureLines: [String] {
    guard let counts = result?.counts else { return [] }
    let figures = [
      (counts.distinct, "distinct"), (counts.generated, "generated"), (counts.initial, "initial"),
    ]
    let states = figures.map { "\(NumberFormat.withCommas($0)) \($1), " }.joined()
    var rows = [
      (
        "states",
        states + "depth \(counts.depth)" + ([.holds, .vacuous].contains(verdict) ? "" : ", so far")
      )
    ]
    if verdict == .holds {
      rows.append(("deadlock", configuration?.checksDeadlock == true ? "none" : "not checked"))
      let unused = counts.actions.filter { $0.taken == 0 }.map(\.name)
      if !unused.isEmpty { rows.append(("never taken", unused.joined(separator: ", "))) }
    }
    return rows.flatMap { Self.labelled($0 + Text.spaces(13 - $0.count), $1) }
  }

  private var actionTable: [String] {
    var table = TextTable([.left("action"), .right("taken"), .right("new states")])
    table.rows = (result?.counts?.actions ?? []).map {
      [
        Text.printable($0.name), NumberFormat.withCommas($0.taken),
        NumberFormat.withCommas($0.distinct),
      ]
    }
    return table.rows.isEmpty ? [] : table.renderLines(indent: 0)
  }

  private var verdictLines: [String] {
    switch verdict {
    case .violated: result?.violated.map { ["verdict: \($0) violated"] } ?? []
    case .deadlock: ["verdict: NoDeadlock violated"]
    case .error: []
    case .holds, .inconclusive, .vacuous: checkedNames.map { "verdict: \($0) \(verdict.rawValue)" }
    }
  }

  // MARK: The trace

  private func traceLines(isBrief: Bool) -> [String] {
    guard let result, !result.trace.isEmpty else { return [] }
    var steps = result.trace.indices.map { stateLines(at: $0, in: result.trace, isBrief: isBrief) }[
      ...]
    var height = steps.joined().count
    while isBrief, height > Self.traceHeight { height -= steps.removeFirst().count }
    var lines = ["A run of \(NumberFormat.pluralised(result.trace.count, "state")):"]
    if steps.startIndex > 0 {
      lines.append("  … the states before #\(steps.startIndex + 1) are left out")
    }
    lines += steps.joined()
    if result.isStuttering {
      lines.append("  It stays in #\(result.trace.count) for ever.")
    } else if let start = result.backTo {
      lines.append("  It returns to #\(start), and repeats for ever.")
    }
    return lines
  }

  private func stateLines(at index: Int, in trace: [SpecCheck.State], isBrief: Bool) -> [String] {
    let (state, number) = (trace[index], "#\(index + 1)  ")
    let margin = Text.spaces("\(trace.count)".count + 5 - number.count) + number
    let values = state.values.map { "\($0.name) = \($0.value)" }
    guard isBrief else {
      let changes = state.changes.map { "changed \($0.name): \($0.before) → \($0.after)" }
      let indent = margin.count + 2
      return Self.labelled(margin, state.action)
        + (changes + values).flatMap { Text.wrapped($0, indent: indent, hanging: indent + 4) }
    }
    let parts = index == 0 ? values : state.changes.map { "\($0.name) = \($0.after)" }
    let lines = Self.labelled(
      margin, state.action + (parts.isEmpty ? "" : ": " + parts.joined(separator: "; ")))
    return lines.count <= Self.stepHeight
      ? lines : lines.prefix(Self.stepHeight - 1) + [Text.spaces(margin.count + 2) + "…"]
  }

  /// Wraps a text to the right of its label.
  private static func labelled(_ label: String, _ text: String) -> [String] {
    let lines = Text.wrapped(text, indent: label.count, hanging: label.count + 2)
    return [label + (lines.first ?? "").dropFirst(label.count)] + lines.dropFirst()
  }
}
