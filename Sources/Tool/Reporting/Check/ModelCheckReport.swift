public import Outcomes
import TemporalLogic

/// The report of one model-checking search, as text, JSON or HTML.
public struct ModelCheckReport: Sendable {
  public var record: ModelCheckResult
  /// The command that repeats the search, without `--property`.
  public var command: String
  /// The properties that `--property` chose; empty for the default ones.
  public var chosenProperties: [String] = []
  /// Whether the command takes `--property`.
  var canChooseProperty = true
  /// The counterexample that `--save` wrote, if any.
  public var saved: (property: String, path: String)?
  /// The CPU time of the search, in microseconds.
  public var cpuUs: UInt64 = 0
  /// The peak memory of the process.
  public var peakBytes: UInt64 = 0

  public init(_ record: ModelCheckResult, command: String) {
    (self.record, self.command) = (record, command)
  }

  /// The first line of a report: the subject, and whether its expectations are met.
  public var headline: String {
    let subject = [record.model] + (record.caseName.map { ["case \($0)"] } ?? []) + record.settings
    return Text.printable(subject.joined(separator: ", ") + ": " + conclusion)
  }

  var conclusion: String {
    switch record.outcome {
    case .met: "all expectations are met"
    case .unmet: "NOT as expected"
    case .inconclusive: "UNDECIDED, because " + (record.unchecked.first?.reason ?? "")
    }
  }

  private var unstatedLimits: [ModelCheckResult.Limit] { record.withheld.filter { $0.hint != nil } }

  /// The properties with an unexpected verdict, followed by those violated as expected.
  var notableProperties: [ModelCheckResult.CheckedProperty] {
    record.properties.filter(\.isRefuted)
      + record.properties.filter { !$0.isRefuted && $0.verdict == .violated }
  }

  var violations: [ModelCheckResult.CheckedProperty] {
    notableProperties.filter { $0.verdict == .violated }
  }

  /// One sentence for each violation or unmet expectation, with the command that reproduces it.
  var notableResults: [(sentence: String, replay: String)] {
    let figures = record.figures.filter { !$0.isMet }.map { figure in
      let value = figure.value.map { NumberFormat.withCommas($0) } ?? "not known"
      return (
        "\(figure.name) is \(value), but \(TextReport.formatExpectedRange(figure)) is expected.",
        wholeCommand
      )
    }
    return figures + notableProperties.map { ($0.verdictSentence, replayCommand(for: $0.name)) }
  }

  /// The report's opening sentences if nothing is violated and no expectation is unmet.
  var noViolationSentences: [String] { [noViolationSentence] + hints }

  /// One sentence for each thing that must change before the properties are decided.
  var hints: [String] {
    guard record.outcome == .inconclusive else { return [] }
    var hints = unstatedLimits.map { "Not covered: \($0.withheld). To decide, \($0.hint ?? "")." }
    let open = record.properties.filter(\.isUndecided)
    for property in open where record.unexplored.contains(property.name) {
      hints.append("\(property.name): \(property.premise ?? "").")
    }
    let first = record.unchecked.first
    hints += record.gaps.filter { $0 != first }.map(\.sentence)
    if let unused = record.properties.first(where: {
      $0.verdict == .vacuous && $0.name == first?.subject
    }) {
      hints.append(Requirement.hint(forVacuous: unused.name, under: "check.expect"))
    }
    let fields = record.withheld.map(\.field)
    if record.engine == .cluster, record.search == "bfs",
      ![nil, "interrupt"].contains(record.limit)
    {
      let reduce = record.reductions.isEmpty ? ", try '--reduce por'" : ""
      hints.insert("The search is too large. Lower the bounds\(reduce), or raise the limit.", at: 0)
    } else if hints.isEmpty, record.isComplete, fields.contains("check.timers"),
      !fields.contains("check.heals"),
      let first = open.first(where: { $0.premise?.hasPrefix("a limit has cut") == true })
    {
      hints.append(
        "\(first.name) is still open when the timers' budget is spent. 'heals: true' under 'check:' lets them fire on."
      )
    }
    return hints
  }

  private var noViolationSentence: String {
    if record.properties.allSatisfy({ $0.verdict == .vacuous }) {
      return "No property was exercised."
    }
    if record.properties.contains(where: \.isUndecided) {
      return "No violation was found, but this is no proof."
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
  public func replayCommand(for property: String) -> String {
    guard canChooseProperty else { return command }
    // `--spec` is refused unless a module is among the chosen properties.
    let isModule = property.hasPrefix(SpecResult.propertyPrefix)
    return (isModule ? command : command.replacing(" --spec", with: ""))
      + " --property \(ShellQuoting.quoted(property))"
  }

  /// The number of properties by verdict, such as `1 violated, 11 proved, 5 not exercised`.
  var verdictCounts: String {
    let labels: [(Verdict, String)] = [
      (.violated, "violated"), (.inconclusive, "undecided"),
      (.holds, record.prefix == nil ? "proved" : "proved after the prefix"),
      (.vacuous, "not exercised"),
    ]
    let parts = labels.compactMap { verdict, label in
      let count = record.properties.count { $0.verdict == verdict }
      return count == 0 ? nil : "\(count) \(label)"
    }
    return parts.isEmpty ? "none are checked" : parts.joined(separator: ", ")
  }

  /// The rows of the summary table: verdict counts, bounds, search method and state counts.
  var summaryRows: [(title: String, text: String)] {
    let counts = record.counts
    let bounds =
      record.bounds.map { "\($0.name)=\($0.value)" }
      + (record.network.map { ["network=\($0)"] } ?? [])
    var rows = [("properties", verdictCounts)]
    if !record.unexplored.isEmpty {
      rows.append(("NOT checked", record.unexplored.joined(separator: ", ")))
    }
    if let (steps, items) = record.prefix {
      let length = NumberFormat.pluralised(steps, "scripted step")
      rows.append(("prefix", "the search starts after \(length): " + items.joined(separator: ", ")))
    }
    if !bounds.isEmpty { rows.append(("bounds", bounds.joined(separator: ", "))) }
    if !record.byzantine.isEmpty {
      rows.append(("Byzantine", record.byzantine.joined(separator: ", ")))
    }
    for (index, limit) in record.withheld.enumerated() {
      rows.append((index == 0 ? "withheld" : "", "\(limit.field): \(limit.withheld)"))
    }
    rows.append(("search", searchText))
    // Random walks store no states.
    if record.search == "random" {
      return rows + [("steps", NumberFormat.withCommas(counts.generated))]
    }
    let states =
      "\(NumberFormat.withCommas(counts.distinct)) distinct, \(NumberFormat.withCommas(counts.generated)) generated, "
      + "\(NumberFormat.withCommas(counts.initial)) initial, depth \(NumberFormat.withCommas(counts.depth))"
    rows.append(("states", states))
    // A bound can disable an action, and an invariant may then hold vacuously.
    let unused = counts.actions.filter { $0.taken == 0 }.map(\.name)
    if record.engine == .tla, record.isComplete, !unused.isEmpty {
      rows.append(("never taken", unused.joined(separator: ", ")))
    }
    return rows
  }

  private var searchText: String {
    var text = record.search
    if !record.reductions.isEmpty {
      text += ", reduced by " + record.reductions.joined(separator: ", ")
    }
    text += record.isComplete ? ", complete" : ", partial"
    if let limit = record.limit {
      text += limit == "interrupt" ? ": interrupted" : ": it ended at its limit of \(limit)"
    }
    return text
  }
}

extension ModelCheckResult.CheckedProperty {
  /// Describes the verdict, such as `Agreement is violated, as expected: replicas 1 and 3 …`.
  var verdictSentence: String {
    var text =
      name
      + (verdict == .violated
        ? " is violated" : verdict == .holds ? " holds" : " was not exercised")
    if let expected {
      text += isMet == true ? ", as expected" : ", but '\(expected.rawValue)' is expected"
    }
    if let explanation = example?.cluster?.explanation { return "\(text): \(explanation)." }
    if verdict == .violated, example == nil, isAboutRuns { text += ": no such state is reachable" }
    return about.isEmpty
      ? text + "." : "\(text). It requires: \(about)\(about.hasSuffix(".") ? "" : ".")"
  }

  /// The machine-readable line `verdict: NAME VERDICT`.
  var verdictLine: String { "verdict: \(Text.printable(name)) \(verdict.rawValue)" }
}
