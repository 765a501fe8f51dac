import NocturneDiagnostics
import NocturneOutcomes
import NocturneTemporalLogic

/// The report of one model-checking search, as text, JSON or HTML.
package struct ModelCheckReport: Sendable {
  package var record: ModelCheckResult
  /// The command that repeats the search, without `--property`.
  package var command: String
  /// The properties that `--property` chose; empty for the default ones.
  package var chosenProperties: [String] = []
  /// Whether the command takes `--property`.
  var canChooseProperty = true
  /// The counterexample that `--save` wrote, if any.
  package var saved: (property: String, path: String)?
  /// The command that repeats the saved counterexample on the whole ledger.
  package var ledgerReplay: String?
  /// The command that hunts in the same case; nil for a model.
  package var huntCommand: String?
  /// The command that checks the same model with one bound raised.
  package var largerCommand: String?
  /// The CPU time of the search, in microseconds.
  package var cpuUs: UInt64 = 0
  /// The peak memory of the process.
  package var peakBytes: UInt64 = 0

  package init(_ record: ModelCheckResult, command: String) {
    self.record = record
    self.command = command
  }

  /// The first line of a report: the subject, and whether its expectations are met.
  package var headline: String {
    let isNarrowProof: Bool =
      record.isMet && violations.isEmpty && !record.faultScope.untried.isEmpty
      && record.properties.contains { $0.verdict == .holds }
    let reason: String =
      record.outcome == .inconclusive
      ? ": \(record.unchecked[0].reason)" : isNarrowProof ? ": a proof \([record].proofScope)" : ""
    let word = record.outcome.word(showsFailure: !violations.isEmpty)
    return "\(word) \(subject)\(reason)".printable()
  }

  /// The model, the case and the settings.
  var subject: String {
    let name = record.caseName.map { ["case \($0)"] } ?? []
    return ([record.model] + name + record.settings).joined(separator: ", ")
  }

  private var unstatedLimits: [ModelCheckResult.Limit] { record.withheld.filter { $0.hint != nil } }

  /// The properties with an unexpected verdict, followed by those violated as expected.
  var notableProperties: [ModelCheckResult.CheckedProperty] {
    record.properties.filter(\.isRefuted)
      + record.properties.filter { !$0.isRefuted && $0.verdict == .violated }
  }

  /// The properties that ``notableProperties`` leaves out.
  var otherProperties: [ModelCheckResult.CheckedProperty] {
    record.properties.filter { !$0.isRefuted && $0.verdict != .violated }
  }

  /// The properties of a module that random walks have evaluated, and not found violated.
  var testedByWalks: [String] {
    guard record.engine == .tla, record.search == "random", record.counts.generated > 0 else {
      return []
    }
    return record.properties.filter(\.isUndecided).map(\.name)
      .filter { !record.unexplored.contains($0) }
  }

  var violations: [ModelCheckResult.CheckedProperty] {
    notableProperties.filter { $0.verdict == .violated }
  }

  /// One sentence for each violation or unmet expectation, with the command that reproduces it.
  var notableResults: [Headline] {
    let figures = record.figures.filter { !$0.isMet }.map { figure in
      let value = figure.value.map { NumberFormat.withCommas($0) } ?? "not known"
      return (
        "\(figure.name) is \(value), but \(figure.expectedText) is expected.",
        wholeCommand
      )
    }
    let verdicts: [Headline] = notableProperties.map {
      ($0.verdictSentence, replayCommand(for: $0.name))
    }
    // A wrong count is often only the result of a wrong verdict.
    let refuted = notableProperties.count(where: \.isRefuted)
    return verdicts.prefix(refuted) + figures + verdicts.dropFirst(refuted)
  }

  /// The report's opening sentences if nothing is violated and no expectation is unmet.
  var noViolationSentences: [String] {
    let warning = record.failureWithDuplicates.map {
      "But \($0) FAILS with more duplicates, which fair-lossy links allow. To see that, raise 'check.budgets.duplicate'."
    }
    return [noViolationSentence] + [warning].compactMap(\.self) + hints
  }

  /// One sentence for each thing that must change before the properties are decided.
  var hints: [String] {
    guard record.outcome == .inconclusive else { return [] }
    var hints = unstatedLimits.map {
      "Not covered: \(record.text(of: $0)). To get a verdict, \($0.hint ?? "")."
    }
    let open = record.properties.filter(\.isUndecided)
    for property in open where record.unexplored.contains(property.name) {
      hints.append("\(property.name): \(property.premise?.reworded ?? "").")
    }
    let first = record.unchecked.first
    hints += record.gaps.filter { $0 != first }.map(\.sentence)
    if let unused = record.properties.first(where: {
      $0.verdict == .vacuous && $0.name == first?.subject
    }) {
      hints.append(Requirement.hint(forVacuous: unused.name, under: "check.expect"))
    }
    let fields = record.withheld.map(\.field)
    if [.cluster, .orders].contains(record.engine), record.search == "bfs",
      ![nil, "interrupt"].contains(record.limit)
    {
      let field = record.engine == .orders ? "the number of events" : "the bounds"
      let advice = record.growth?.diagnosis ?? "Lower \(field), or raise the limit."
      hints.insert("The search is too large. " + advice, at: 0)
    } else if hints.isEmpty, record.isComplete, fields.contains("check.timers"),
      !fields.contains("check.heals"),
      let first = open.first(where: { $0.premise?.hasPrefix("a limit has cut") == true })
    {
      hints.append(
        "\(first.name) is still pending when the timers have used up their budget. To let them keep firing, add 'heals: true' under 'check:'."
      )
    }
    return hints
  }

  private var noViolationSentence: String {
    if record.properties.isEmpty { return "There is no property to check." }
    if record.properties.allSatisfy({ $0.verdict == .vacuous }) {
      return "Every property is vacuous."
    }
    if let property = record.properties.first(where: { $0.doubt != nil }) {
      return "\(property.name) is inconclusive: \(property.doubt ?? "")."
    }
    if record.properties.contains(where: \.isUndecided) {
      return "No violation was found, but this is not a proof."
    }
    // A system with many properties always leaves some out. The table counts them.
    let unused = record.properties.filter { $0.verdict == .vacuous }.map(\.name)
    return "No checked property is violated in any run within the bounds"
      + (record.prefix == nil ? "." : " that begins with the scripted prefix.")
      + ((1...3).contains(unused.count)
        ? " No run exercises \(unused.joined(separator: ", "))." : "")
  }

  /// The command that repeats the search for the same properties.
  var wholeCommand: String {
    chosenProperties.reduce(command) { $0 + " --property " + ShellQuoting.quoted($1) }
  }

  /// The command that repeats the search for one property.
  package func replayCommand(for property: String) -> String {
    if let ledgerReplay, saved?.property == property { return ledgerReplay }
    guard canChooseProperty else { return command }
    // The panic may be in the mapping, which runs only with `--spec`.
    if property == Panic.property, command.contains(" --spec") { return wholeCommand }
    // `--spec` is refused unless a module is among the chosen properties.
    let isModule = property.hasPrefix(SpecResult.propertyPrefix)
    return (isModule ? command : command.replacing(" --spec", with: ""))
      + " --property \(ShellQuoting.quoted(property))"
  }

  /// The rows of the summary table: verdict counts, bounds, search method and state counts.
  @Blocks var summaryRows: [Block] {
    let bounds =
      record.bounds.map { "\($0.name)=\($0.value)" }
      + (record.network.map { ["network=\($0)"] } ?? [])
      + record.givenValues.map { "\($0.name)=\($0.value)" }
    Block.row("properties", record.properties.map(\.verdict).countsText)
    Block.row("tested", testedByWalks.joined(separator: ", "))
    Block.row("NOT checked", record.unexplored.joined(separator: ", "))
    if let (steps, items) = record.prefix {
      let length = "\(steps, of: "scripted step")"
      Block.row("prefix", "the search starts after \(length): " + items.joined(separator: ", "))
    }
    Block.row("bounds", bounds.joined(separator: ", "))
    Block.row("Byzantine", record.byzantine.joined(separator: ", "))
    Block.texts(record.texts)
    [record.faultScope].rows
    Block.rows("limits", record.withheld.map { "\($0.field): \(record.text(of: $0))" })
    let delivery =
      "; with any loss, duplication and order" + (record.prefix == nil ? "" : " after the prefix")
    Block.rows(
      "search", [searchText + (record.coversAnyDelivery ? delivery : "")] + record.searchNotes)
    sizeRows
  }

  /// How far the search has come.
  @Blocks var sizeRows: [Block] {
    let counts = record.counts
    if record.search == "random" {
      // Random walks store no states.
      Block.row("steps", "\(commas: counts.generated)")
    } else {
      let found = "\(commas: counts.distinct) distinct, \(commas: counts.generated) generated"
      Block.row(
        "states", "\(found), \(commas: counts.initial) initial, depth \(commas: counts.depth)")
      // A bound can disable an action, and an invariant may then hold vacuously.
      if record.engine == .tla, record.isComplete { Block.row("never taken", unusedActions) }
    }
    Block.rows("growth", record.growth?.lines ?? [])
  }

  var unusedActions: String {
    record.counts.actions.filter { $0.taken == 0 }.map(\.name).joined(separator: ", ")
  }

  /// Describes a counterexample's length, such as `a run of 8 steps; none is shorter`.
  func describeLength(of run: ExampleTrace) -> String {
    if record.engine == .orders {
      return "an order of \(run.steps.count, of: "event"); none is shorter"
    }
    let scripted = record.prefix == nil ? "" : " (\(commas: run.prefixLength) scripted)"
    let length = "a run of \(run.steps.count, of: "step")\(scripted)"
    if let stem = run.stem {
      let cycle = run.steps.count - stem
      let last = cycle == 1 ? "one is" : "\(commas: cycle) are"
      return "\(length), of which the last \(last) repeated for ever"
    }
    if !record.hasShortestTraces { return length + "; others may be shorter" }
    return length
      + (record.prefix == nil ? "; none is shorter" : "; none with this prefix is shorter")
  }

  var searchText: String {
    var text = record.search
    if !record.reductions.isEmpty {
      text += ", reduced by " + record.reductions.joined(separator: ", ")
    }
    text += record.isComplete ? ", complete" : ", partial"
    if let limit = record.limit {
      text += limit == "interrupt" ? ": interrupted" : ": stopped at the limit on \(limit)"
    }
    return text
  }
}

extension ModelCheckResult.CheckedProperty {
  /// Describes the verdict, such as `Agreement is violated, as expected: replicas 1 and 3 …`.
  var verdictSentence: String {
    var text =
      verdict.statement(about: name)
    if let expected, expected != .holds || verdict != .violated {
      text += isMet == true ? ", as expected" : ", but '\(expected.rawValue)' is expected"
    }
    if let explanation = example?.explanation {
      return "\(text): \(ViolationWords.text(of: explanation))."
    }
    if verdict == .violated, example == nil, isAboutRuns { text += ": no such state is reachable" }
    return about.isEmpty
      ? text + "." : "\(text). It requires: \(about)\(about.hasSuffix(".") ? "" : ".")".reworded
  }

  /// The property's meaning, unless ``verdictSentence`` has it.
  var meaning: Block { .meaning(example?.explanation == nil ? "" : about, of: name) }

  /// The machine-readable line `verdict: NAME VERDICT`.
  var verdictLine: String { verdict.line(for: name) }
}
