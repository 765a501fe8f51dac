import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

// The sentences that all report formats share.

extension Violation {
  /// The explanation without its drawing.
  package var sentence: String { explanation.firstLine }

  /// The further lines of the explanation, such as a timeline. They must not be wrapped.
  package var drawing: [String] { explanation.laterLines }

  /// The headline or else the sentence, as reports print it.
  var words: String { ViolationWords.text(of: headline ?? sentence) }

  /// The headline or else the sentence, and then the lines of the drawing.
  package var brief: String { ([headline ?? sentence] + drawing).joined(separator: "\n") }
}

extension MonitorResult {
  /// The drawing of the violation or the stall.
  var drawing: [String] { violation?.drawing ?? obligation?.laterLines ?? [] }
}

extension PropertySummary {
  /// Whether summaries name the property: it is violated, undecided or not as expected.
  var isNotable: Bool {
    !isExpected || [.violated, .presumablyViolated, .inconclusive].contains(verdict)
  }

  /// One summary for each signature, as if that were the only failure.
  var bySignature: [PropertySummary] {
    guard failures.count > 1 else { return [self] }
    return failures.map { failure in
      var own = self
      own.result.violation = failure.violation
      own.violations = failure.count
      own.firstSeed = failure.firstSeed
      own.replay = failure.replay
      own.failures = [failure]
      return own
    }
  }

  /// Describes the verdict, such as `Agreement is violated, as expected: replicas 1 and 3 …`.
  func verdictSentence(runs: UInt64) -> String {
    var text = verdict.statement(about: name)
    if verdict == .violated, runs > 1 {
      text += " in \(commas: violations) of \(commas: runs) seeds"
    }
    if isExpected {
      text += ", as expected"
    } else if expectation.isExplicit, verdict != .violated || expectation.verdicts != [.holds] {
      text += ", but the scenario expects '\(expectation.detailedText)'"
    }
    if verdict == .vacuous, !isExpected, !expectation.isExplicit {
      return "\(text). " + Requirement.hint(forVacuous: name, under: "expect")
    }
    let why = result.violation?.words ?? result.obligation?.firstLine
    return text + (why.map { ": \($0)" } ?? "") + "."
  }
}

extension Block {
  /// Says what a property means; nothing if that is not known.
  static func meaning(_ text: String, of property: String) -> Block {
    .paragraph(text.isEmpty ? "" : "\(property) requires: \(text)".reworded)
  }
}

extension Requirement {
  var sentence: String { "\(result == .unmet ? "Not met" : "Not checked"): \(reason)." }

  static func hint(forVacuous name: String, under field: String) -> String {
    "If that is intended, add '\(name): vacuous' under '\(field)'."
  }
}

extension VerdictExpectation {
  /// The expected verdicts and, if given, the expected step of the violation.
  var detailedText: String {
    guard isExplicit else { return "\(text) by default" }
    return verdicts.map(\.rawValue).joined(separator: " or ")
      + (steps.map { " at step " + $0.text(unit: "count") } ?? "")
  }
}

extension Verdict {
  /// The line that scripts search for: `verdict: NAME VERDICT`.
  package func line(for property: String) -> String { "verdict: \(property) \(rawValue)" }

  /// Prose has the word of that line, so that a reader learns only one.
  var word: String { rawValue.replacing("-", with: " ") }

  /// Such as `Agreement is violated`.
  func statement(about property: String) -> String {
    "\(property) \([.holds, .presumablyHolds].contains(self) ? "" : "is ")\(word)"
  }
}

extension [Verdict] {
  /// The number of each verdict, such as `1 violated, 18 hold`.
  var countsText: String {
    let order: [Verdict] = [
      .violated, .presumablyViolated, .inconclusive, .holds, .presumablyHolds, .vacuous,
    ]
    let parts = order.filter(contains).map { verdict in
      NumberFormat.pluralised(
        count { $0 == verdict }, verdict.word, verdict.word.replacing("holds", with: "hold"))
    }
    return parts.isEmpty ? "none are checked" : parts.joined(separator: ", ")
  }
}

extension HasRequirements {
  /// The overall result, with its reason if it is inconclusive.
  var outcomeText: String {
    outcome.word + (outcome == .inconclusive ? ", because " + (unchecked.first?.reason ?? "") : "")
  }
}

/// A failure or a violation in one sentence, and the command that repeats it.
typealias Headline = (sentence: String, replay: String)

extension [Headline] {
  /// The sentences of the first headlines, for one screen.
  ///
  /// - Parameter names: Those of a story that follows.
  func briefBlocks(atMost count: Int, names: KnownNames? = nil) -> [Block] {
    prefix(count).map { Block.paragraph($0.sentence.naming(names)).brief } + [
      .more(self.count - count, ".")
    ]
  }

  /// The first headlines in full. Each command follows the last sentence that it belongs to.
  @Blocks func blocks(atMost count: Int, first: Emphasis = .bad) -> [Block] {
    let shown = prefix(count)
    for (index, (sentence, replay)) in shown.enumerated() {
      Block.paragraph(Text.abbreviatingHashes(sentence), index == 0 ? first : .bad)
      if !replay.isEmpty, shown.dropFirst(index + 1).first?.replay != replay {
        Block.indented(4) { Block.line(replay) }
      }
    }
    Block.more(self.count - count, ".")
  }
}

extension Measurements {
  /// Says which nodes a faulty store has taken out of the properties; nil if there are none.
  package var ignoredFactsText: String? {
    ignoredNodes.isEmpty
      ? nil
      : "the facts of \(ignoredNodes.joined(separator: ", ")) are not checked: a store that loses data "
        + "makes a node Byzantine"
  }
}

/// Says where a limit has made further tasks wait during a pause; empty if it has not.
func describeSpins(at places: [String]) -> String {
  let places = Set(places).sorted()
  let more = places.count > 3 ? " and \(places.count - 3) more" : ""
  return places.isEmpty
    ? ""
    : "a task that seemed to spin had to wait for another one, which can hide a race: "
      + places.prefix(3).joined(separator: ", ") + more
}

extension LatencyRecord {
  /// `≥ ` if unfinished requests make the latencies lower bounds; otherwise empty.
  var lowerBoundPrefix: String { unfinished.isEmpty ? "" : "≥ " }
}

extension FaultWindow {
  /// `≥ ` if the run ended during the longest gap in service; otherwise empty.
  var lowerBoundPrefix: String { isGapOpen ? "≥ " : "" }
}

extension CaseReport {
  /// The violated, undecided or unexpected properties, most important first. Unexpected verdicts
  /// precede expected ones, and ties go to the earliest step.
  var notable: [PropertySummary] {
    func sortKey(_ property: PropertySummary) -> (Int, Int, UInt64) {
      let violation = property.result.violation
      let kind = violation == nil ? 2 : violation?.headline == nil ? 1 : 0
      // A step that a module does not allow comes before the damage that it does.
      let isMismatch = violation != nil && property.name.hasPrefix(SpecResult.propertyPrefix)
      let rank = !isMismatch ? kind : leadsWithMismatch || !property.isExpected ? -1 : 2
      return (property.isExpected ? 1 : 0, rank, violation?.step ?? 0)
    }
    return properties.filter(\.isNotable).sorted { sortKey($0) < sortKey($1) }
  }

  /// The violated property that reports name first.
  package var mainViolation: PropertySummary? { notable.first { $0.verdict == .violated } }

  /// The violated or stalled property that reports name first.
  package var mainFailure: PropertySummary? {
    notable.first(where: \.hasFailed)
  }

  /// The case's failures and violations, most important first, each with its replay command.
  var headlines: [Headline] {
    var sentences = traps.map { trap in
      ("\(trap).".replacing("your program", with: "Your program", maxReplacements: 1), trap.replay)
    }
    // Many traps must not hide a violation, which may be their cause.
    let hasTrapped: Bool = traps.contains { $0.child == nil }
    let notable = notable.filter { !hasTrapped || $0.name != RuntimeFailure.property }
    let leading = hasTrapped ? notable.first { $0.verdict == .violated } : nil
    let seeds = runs + UInt64(traps.count { $0.child == nil })
    if let leading {
      sentences.insert((leading.verdictSentence(runs: seeds), leading.replay ?? replay), at: 0)
    }
    if runs == 0, !traps.isEmpty { return sentences }
    if agreesWithRealSignatures == false {
      sentences.append(
        ("The first seed has other verdicts with real signatures: use --crypto memo.", replay))
    }
    func verdictSentences(_ isExpected: Bool) -> [(String, String)] {
      notable.filter { $0.isExpected == isExpected && $0.name != leading?.name }.flatMap(
        \.bySignature
      ).map {
        ($0.verdictSentence(runs: seeds), $0.replay ?? replay)
      }
    }
    if let loop = measured.standstill {
      let cause = "Look for a timer of 0, or for endless messages over links without delay."
      sentences.append(("The run was cut short: \(loop). \(cause)", replay))
    } else if let limit {
      sentences.append(("The run was cut short by 'limits.\(limit)'.", replay))
    }
    let misses =
      figures.filter { !$0.isMet }.map { $0.missedSentence + throttleNote(for: $0) }
      + paper.filter { !$0.check.isMet }.map { $0.sentence + "." }
    let others = (limit == nil ? misses : []) + gaps.map(\.sentence)
    return sentences + verdictSentences(false) + others.map { ($0, replay) }
      + verdictSentences(true)
  }

  var verdictCountsText: String { properties.map(\.verdict).countsText }

  /// The measurement window, such as `from 2 s to 60 s`.
  var windowText: String {
    let window = measured.throughput
    if window.time == .zero { return "in an empty measurement window" }
    return
      "from \(NumberFormat.seconds(window.from.microseconds)) to \(NumberFormat.seconds(window.until.microseconds))"
      + ((window.until - window.from) * runs > window.time ? " at the latest" : "")
  }

  /// A warning if nothing was measured, or if most requests were not served.
  var loadWarning: String? {
    let load = measured.load
    let window = measured.throughput
    if load.offered > 0, window.until <= window.from, measured.clientLatency?.all.isEmpty == true {
      return "The load ended within the warm-up, so nothing was measured: shorten 'warmup'."
    }
    return window.demanded != nil && load.completed < load.offered / 2
      ? "Most requests were NOT SERVED: \(requestsText)." : nil
  }

  /// The periods with an active fault, sorted by their longest service outage, descending.
  var windowsByGap: [FaultWindow] {
    (measured.windows ?? []).sorted { $0.longestGap ?? .zero > $1.longestGap ?? .zero }
  }

  var longestGapText: String? {
    windowsByGap.first.flatMap { window in
      window.longestGap.map {
        "\(window.lowerBoundPrefix)\(NumberFormat.milliseconds($0.microseconds)) without an answer (\(window.kind): \(window.nodes))"
          + (window.recovery == .never ? ", not recovered by the end" : "")
      }
    }
  }

  /// The request counts, such as `80 offered, 78 completed, 2 refused (2 STALE_HEAD)`.
  var requestsText: String {
    let load = measured.load
    var text = "\(commas: load.offered) offered, \(commas: load.completed) completed"
    if load.rejected > 0 {
      let reasons = measured.refusals.map { "\(commas: $0.value) \($0.name)" }
      text += ", \(commas: load.rejected) refused"
      if !reasons.isEmpty { text += " (\(reasons.joined(separator: ", ")))" }
    }
    if load.errors > 0 { text += ", \(load.errors, of: "error answer")" }
    if load.missed > 0 {
      text += ", \(commas: load.missed) missed by crashed clients"
    }
    return load.unfinished == 0
      ? text : text + ", \(commas: load.unfinished) unfinished at the end"
  }

  /// The message counts, such as `1,200 sent, 31 dropped (30 by partition, 1 by loss)`.
  var messagesText: String {
    let messages = measured.messages
    var text = "\(commas: messages.sent) sent"
    if messages.dropped > 0 {
      let reasons = zip(MessageStatistics.DropReason.allCases, messages.drops).filter { $1 > 0 }
        .map { "\(commas: $1) by \($0)" }
      text += ", \(commas: messages.dropped) dropped (\(reasons.joined(separator: ", ")))"
    }
    return messages.duplicated == 0
      ? text : text + ", \(commas: messages.duplicated) duplicated"
  }

  /// The availability in the worst seed; nil if a seed had less than a second of load.
  var availabilityText: String? {
    rangeOverSeeds("availability").map {
      "the system answered in \(NumberFormat.percent($0.values.lowerBound)) of the seconds in which it had requests"
        + (runs > 1 ? ", in the worst seed" : "")
    }
  }

  /// The values of a figure in the seeds, such as `3 to 5`; nil if some seed has none.
  private func rangeText(_ name: String) -> String? {
    guard let (unit, values) = rangeOverSeeds(name) else { return nil }
    let ends = [values.lowerBound, values.upperBound].map {
      NumberFormat.withUnit($0, unit: unit.rawValue)
    }
    return ends[0] == ends[1] ? ends[0] : ends.joined(separator: " to ")
  }

  /// One line per gauge, such as `queued tasks: last 3, min 0, max 9, mean 4`.
  var gaugeTexts: [String] {
    (measured.history?.gauges ?? []).compactMap { gauge in
      let parts = [GaugeStatistic.last, .min, .max, .mean].compactMap { statistic in
        rangeText(statistic.figureName(gauge: gauge.name)).map { "\(statistic.rawValue) \($0)" }
      }
      return parts.isEmpty ? nil : "\(gauge.name): " + parts.joined(separator: ", ")
    }
  }

  /// The mode figures of the correct nodes, such as `8 changes; SYNC_WS 90 %, SYNC_FV 10 %`.
  var modesText: String? {
    guard let changes = rangeText("modes.changes") else { return nil }
    let shares = measured.ranges.filter {
      $0.name.hasPrefix("modes.") && $0.name.hasSuffix(".share")
    }
    .sorted { $0.highest > $1.highest }
    .map {
      "\($0.name.dropFirst("modes.".count).dropLast(".share".count)) \(rangeText($0.name) ?? "")"
    }
    return "\(changes) \(changes == "1" ? "change" : "changes") at correct nodes; "
      + shares.joined(separator: ", ")
  }

  /// The counters that are above 0, such as `leases 5, payments 4`. Each is a sum over nodes.
  var counterTotalsText: String {
    measured.ranges.filter { $0.name.hasPrefix("counters.") && $0.highest > 0 }.compactMap {
      range in
      rangeText(range.name).map { "\(range.name.dropFirst("counters.".count)) \($0)" }
    }.joined(separator: ", ")
  }

  /// One line per counter, with each node's value. For more than four nodes, only the range.
  var counterTexts: [String] {
    var rest = measured.counters[...]
    var texts = [String]()
    while let name = rest.first?.name {
      var counts = Array(rest.prefix { $0.name == name })
      rest.removeFirst(counts.count)
      if counts.allSatisfy({ $0.value == counts[0].value }) {
        let place = counts.count == 1 ? counts[0].node : "each of \(counts.count) correct nodes"
        texts.append("\(name): \(NumberFormat.withCommas(counts[0].value)) at \(place)")
        continue
      }
      let isLong = counts.count > 4
      if isLong {
        counts.sort { $0.value < $1.value }
        counts = [counts[0], counts[counts.count - 1]]
      }
      let parts = counts.map { "\(commas: $0.value) (\($0.node))" }
      texts.append("\(name): " + parts.joined(separator: isLong ? " to " : ", "))
    }
    return texts
  }
}

/// One line about the things that programs have asked for in vain; none if there are none.
func describeLacks(_ lacks: [String]) -> [String] {
  let list = Text.list(lacks.withoutDuplicates, within: 140)
  return lacks.isEmpty ? [] : ["the simulated machines lack: " + list]
}

/// - Parameter paths: Each is `roles.ROLE.facts.FACT`.
func describeUnmatched(_ paths: [String]) -> [String] {
  let parts = paths.withoutDuplicates.map { $0.split(separator: ".") }.filter { $0.count == 4 }
  let list = Text.list(parts.map { "\($0[3]) of \($0[1])" }, within: 110)
  return parts.isEmpty ? [] : ["patterns that never matched: " + list]
}

func describeExcusedPanic(_ panic: String) -> String {
  "the rest of the attack after the panic of " + Text.truncated(panic, to: 140)
}
