import NocturneOutcomes
import NocturneTemporalLogic

/// The default output of `check`: what holds and against whom, or a counterexample.
///
/// It fits on one screen, unless that would hide a case that failed or did not finish.
package struct CheckSummary: Sendable {
  private static let maxSentences = 3
  private static let maxTraceLines = 20
  private static let maxVerdictLines = 4

  /// The failed cases, then the inconclusive ones, then the proofs, then the expected failures.
  private let cases: [ModelCheckReport]
  private let page: String?

  /// `pages` is the path of each case's `report.html`, if it was written.
  /// - Precondition: There is at least one case.
  package init(_ cases: [ModelCheckReport], pages: [String?]? = nil) {
    let order = Array(cases.indices).failedFirst { !cases[$0].violations.isEmpty }
      .failedFirst { !cases[$0].record.properties.contains(where: \.isRefuted) }
      .failedFirst { !cases[$0].violations.contains(where: \.isRefuted) }
      .sorted { cases[$0].record.outcome > cases[$1].record.outcome }
    self.cases = order.map { cases[$0] }
    page = pages?[order[0]]
  }

  package var text: String {
    let first = cases[0].record
    let subject = ([first.model] + first.settings + ["\(cases.count) cases"]).joined(
      separator: ", ")
    return Screen(
      word: first.outcome.word(showsFailure: cases.allSatisfy { !$0.violations.isEmpty }),
      subject: cases.count == 1 ? cases[0].subject : subject, gist: gist,
      failures: failures, evidence: evidence, details: details, scope: scope, ending: ending,
      report: page
    ).text
  }

  /// The cases whose failures are described. Among several, an expected failure gets one line.
  private var described: [ModelCheckReport] {
    cases.filter { cases.count == 1 || !$0.record.isMet }
  }

  /// The cases that are not only there to fail.
  private var listed: [ModelCheckReport] {
    cases.filter { cases.count == 1 || !$0.record.isMet || $0.violations.isEmpty }
  }

  private var gist: String {
    let first = cases[0].record
    if !first.isMet { return first.outcome == .unmet ? "" : first.unchecked.first?.reason ?? "" }
    let proofs = cases.count { $0.violations.isEmpty && !$0.names(with: .holds).isEmpty }
    let held = cases.flatMap { $0.names(with: .holds) }
    let idle = cases[0].names(with: .vacuous)
    if held.withoutDuplicates == [Panic.property], !idle.isEmpty, cases[0].violations.isEmpty {
      return "but only NoPanic is proved; the other properties are vacuous"
    }
    if proofs > 0 {
      let proved = cases.filter(\.violations.isEmpty).map(\.record)
      let names = proved.filter(\.checksOnlySafety).map { $0.caseName ?? "" }
      return (proofs == 1 ? "a proof" : "\(proofs) proofs") + " " + proved.proofScope
        + Text.onlySafety(in: names, of: proved.count)
    }
    if cases[0].violations.isEmpty {
      return "no property was decided, so this proves nothing"
    }
    return cases.count == 1 ? "" : "each case fails as expected"
  }

  private var headlines: [Headline] {
    if cases.count == 1 { return cases[0].notableResults }
    return described.compactMap { item in
      let name = item.record.caseName ?? ""
      guard item.record.outcome == .inconclusive else {
        return item.notableResults.first.map { ("In case \(name), \($0.sentence)", $0.replay) }
      }
      let sentences = ["Case \(name) is \(item.record.outcomeText)."] + item.hints.prefix(1)
      return (sentences.joined(separator: " "), item.wholeCommand)
    }
  }

  @Blocks private var failures: [Block] {
    headlines.briefBlocks(atMost: Self.maxSentences)
    MissedExpectations(cases.map { ($0.record.caseName ?? "", $0.record.requirements) })
      .row(besides: headlines.prefix(Self.maxSentences))
    let named = described.flatMap { $0.notableProperties.prefix(cases.count == 1 ? .max : 1) }
    named.prefix(Self.maxSentences).map(\.name).withoutDuplicates.compactMap { name in
      named.first { $0.name == name }?.meaning.brief
    }
    if headlines.isEmpty {
      // After a pass, the first line has said what the first sentence would.
      listed.flatMap { $0.noViolationSentences.dropFirst($0.record.isMet ? 1 : 0) }
        .withoutDuplicates.map { Block.paragraph($0) }
    }
  }

  @Blocks private var evidence: [Block] {
    let mismatched = described.filter {
      $0.violations.first?.name.hasPrefix(SpecResult.propertyPrefix) == true
    }
    if let spec = mismatched.lazy.compactMap(\.record.specs.firstMismatched).first {
      spec.mismatchRows(isBrief: true)
    }
    if let trace = described.lazy.compactMap(counterexample).first { trace }
  }

  private func counterexample(of item: ModelCheckReport) -> [Block]? {
    guard let property = item.violations.first(where: { $0.example != nil }),
      let run = property.example
    else { return nil }
    let name = cases.count == 1 ? "" : " in case \(item.record.caseName ?? "")"
    let place = run.steps.isEmpty ? "in an initial state" : "on " + item.describeLength(of: run)
    return [
      .gap, .paragraph("\(property.name) fails\(name) \(place)"),
      run.drawing.isEmpty
        ? .indented { Block.trace(run, height: Self.maxTraceLines) } : .lines(run.drawing),
    ]
  }

  @Blocks private func details(height: Int) -> [Block] {
    if listed.count > 1 {
      caseTable(rows: max(height - 4, described.count, 3))
    } else if let only = listed.first {
      Block.row("case", cases.count > 1 ? only.record.caseName ?? "" : "")
      Block.list("holds", only.names(with: .holds), lines: 3)
      Block.row(
        "against",
        (only.adversaries + [only.deliveryText].compactMap(\.self)).joined(separator: "; "))
      Block.row("search", only.record.engine == .orders ? "" : only.searchText)
      only.sizeRows.map(\.brief)
    }
    Block.expectedFailures(cases.dropFirst(listed.count).map { $0.violations.map(\.name) })
  }

  @Blocks private func caseTable(rows: Int) -> [Block] {
    let shown = listed.prefix(rows)
    let result: [Table.Column<ModelCheckReport>] =
      described.isEmpty
      ? [] : [.left("result") { $0.record.isMet ? "passed" : $0.record.outcome.word }]
    // A module's faults are among its actions.
    let subject: Table.Column<ModelCheckReport> =
      cases[0].record.engine == .tla
      ? .count("states", \.record.counts.distinct)
      : .left("against") {
        $0.adversaries.isEmpty ? "no fault" : Text.list($0.adversaries, within: 36)
      }
    let columns = [.left("case") { $0.record.caseName }] + result + [subject]
    let used = Table(shown, columns).renderLines(indent: 4).map(\.count).max() ?? 0
    Table(
      shown,
      columns + [.left("holds") { Text.list($0.names(with: .holds), within: Text.width - used) }])
    Block.indented { Block.more(listed.count - rows, ", which have passed") }
    Block.gap
  }

  @Blocks private var scope: [Block] {
    let reports = listed.isEmpty ? cases : listed
    let records = reports.map(\.record)
    // The limits of a search matter less once it has found a violation.
    let lines = listed.count == 1 && listed[0].violations.isEmpty ? 2 : 1
    let bounds = [Self.boundsText(of: records), records.givenValuesText].filter { !$0.isEmpty }
      .joined(separator: "; ")
    Block.row("bounds", bounds.isEmpty ? "the model's own constants" : bounds)
    SpecResult.totals(of: records.map(\.specs)).briefRows
    Block.texts(cases.flatMap(\.record.texts))
    described.map(\.record.faultScope).causeOfStall
    let open = reports.flatMap { item in
      item.record.properties.filter(\.isUndecided).map(\.name)
        .filter { !item.testedByWalks.contains($0) }
    }.withoutDuplicates
    Block.list("tested", reports.flatMap(\.testedByWalks).withoutDuplicates, lines: 1)
    Block.list("not checked", open, lines: 1)
    // A model has no fault model. Its own steps decide which faults it covers.
    let untried =
      records[0].faultScope.assumes.isEmpty
      ? ["crashes and other faults that the model leaves out"] : records.map(\.faultScope).untried
    Block.list(
      "not covered",
      untried + ["larger bounds"], lines: lines)
    Block.list(
      "limits", records.flatMap { $0.withheld.map($0.text) }.withoutDuplicates,
      separator: "; ",
      lines: lines)
    Block.list(
      "vacuous",
      (listed.first?.names(with: .vacuous) ?? []).filter { name in
        !listed.contains { $0.names(with: .holds).contains(name) }
      }, lines: 1)
    let premises = records.flatMap(\.properties).filter {
      $0.verdict != .vacuous && $0.verdict != .violated
        && !records.flatMap(\.unexplored).contains($0.name)
    }.compactMap(\.premise)
    // A longer premise has a clause about its own property, such as why that is inconclusive.
    let clauses = premises.sorted { $0.count > $1.count }.flatMap { $0.split(separator: "; ") }
    let hasProof: Bool = reports.contains { $0.record.isMet && $0.violations.isEmpty }
    Block.list(
      "premise", clauses.map { String($0).reworded }.withoutDuplicates, separator: "; ",
      lines: hasProof ? .max : open.isEmpty ? lines : 3)
    records.map(\.faultScope).rows(assumingIn: lines)
  }

  /// The largest value that any case gives each bound, apart from the budgets of faults.
  private static func boundsText(of records: [ModelCheckResult]) -> String {
    let bounds = records.flatMap { record in
      record.bounds.filter { record.fault(of: $0.name) == nil }
    }
    let largest = bounds.map(\.name).withoutDuplicates.map { name in
      "\(name)=\(bounds.filter { $0.name == name }.map(\.value).max() ?? 0)"
    }
    let text = largest.joined(separator: ", ")
    let scripted = records.count { $0.prefix != nil }
    guard records.count > 1, !text.isEmpty else {
      return text
        + (records[0].prefix.map {
          "; only runs that begin with the prefix of \($0.steps, of: "scripted step")"
        } ?? "")
    }
    return "at most " + text
      + (scripted > 0 ? "; \(scripted) of the cases start after a scripted prefix" : "")
  }

  private var ending: [String] {
    let first = cases[0]
    let others = first.otherProperties
    let showsAll = others.count <= Self.maxVerdictLines || !first.chosenProperties.isEmpty
    let verdicts =
      first.notableProperties
      + (showsAll ? others.filter { first.violations.isEmpty || !$0.isUndecided } : [])
    let command =
      if first.record.outcome == .inconclusive,
        first.record.limit != nil || !first.record.unexplored.isEmpty,
        let hunt = first.huntCommand
      {
        "next: " + hunt
      } else if !headlines.isEmpty || !first.record.isMet {
        "replay: " + (headlines.first?.replay ?? first.wholeCommand)
      } else {
        "next: "
          + ((listed.isEmpty ? nil : first.huntCommand ?? first.largerCommand) ?? first.wholeCommand
            + " --verbose")
      }
    return (cases.count == 1 ? verdicts.map(\.verdictLine) : []) + described.compactMap(\.savedLine)
      + [command]
  }
}

extension ModelCheckResult {
  /// The fault that a bound counts, in singular and plural; nil if the bound is no budget.
  fileprivate func fault(of bound: String) -> (String, String)? {
    let budgets = [
      "drop": ("lost message", "lost messages"), "duplicate": ("duplicate", "duplicates"),
      "crash": ("crash", "crashes"), "restart": ("restart", "restarts"),
      "store": ("failed write", "failed writes"),
    ]
    return engine == .cluster ? budgets[bound] : nil
  }
}

extension ModelCheckReport {
  fileprivate func names(with verdict: Verdict) -> [String] {
    record.properties.filter { $0.verdict == verdict }.failedFirst { $0.expected == nil }.map(
      \.name)
  }

  /// The Byzantine nodes and the faults of the search.
  fileprivate var adversaries: [String] {
    if record.engine == .orders {
      return [
        "every order of the events"
          + (record.orders.map { " (\($0 == .max ? "over " : "")\(commas: $0))" }
            ?? ", until the search stopped")
      ]
    }
    let repeatsAny: Bool = record.coversAnyDelivery && record.prefix == nil
    let budgets = record.bounds.filter { $0.value > 0 && !(repeatsAny && $0.name == "duplicate") }
    let faults = budgets.compactMap { name, count in
      record.fault(of: name).map { NumberFormat.pluralised(count, $0, $1) }
    }
    let active = record.byzantine.filter { !record.silent.contains($0) }
    return [("Byzantine ", active), ("silent ", record.silent)].filter { !$1.isEmpty }.map {
      $0 + $1.joined(separator: ", ")
    } + faults
  }

  fileprivate var deliveryText: String? {
    if record.coversAnyDelivery || record.network == "set" {
      return "any loss, duplication and order of messages"
    }
    return record.network.map {
      $0 == "fifo" ? "any delay of messages, on FIFO links" : "any order of messages"
    }
  }
}
