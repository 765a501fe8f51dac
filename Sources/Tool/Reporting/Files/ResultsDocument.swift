import NocturneDeterminism
import NocturneOutcomes

/// The output of `report`. Every format names each result that has not passed.
package struct ResultsDocument {
  /// A pass of `report` comes with this line.
  package static let ageNote: String =
    "Stored results count however old they are, even if the code has changed since."

  /// The worst result is the first.
  package let results: [ReportedResult]
  /// The cases of all runs in one report; nil if no case has a result.
  package let run: RunReport?
  private let hunts: HuntDocument
  private let notes: [String]

  /// - Parameters:
  ///   - results: At least one result, the worst first.
  ///   - notes: Sentences about what results of earlier versions lack.
  package init(_ results: [ReportedResult], notes: [String] = []) {
    self.results = results
    self.notes = notes
    var runs: [(report: RunReport, path: String)] = []
    var hunts: [(report: HuntReport, command: String)] = []
    for result in results {
      switch result.content {
      case .run(let report): runs.append((report, result.path))
      case .hunt(let report, let command): hunts.append((report, command))
      case .text: break
      }
    }
    run = runs.allSatisfy(\.report.cases.isEmpty) ? nil : Self.join(runs)
    self.hunts = HuntDocument(hunts)
  }

  /// With several runs, each case name gets a prefix.
  private static func join(_ runs: [(report: RunReport, path: String)]) -> RunReport {
    if runs.count == 1 { return runs[0].report }
    let first = runs[0].report
    var whole = RunReport(
      scenario: Set(runs.map(\.report.scenario)).sorted().joined(separator: ", "),
      reference: first.reference, scenarioDigest: first.scenarioDigest, variant: first.variant,
      crypto: first.crypto, seeds: first.seeds, cases: [])
    for (var run, folder) in runs {
      let label =
        (runs.count { $0.report.scenario == run.scenario } > 1 ? folder : run.scenario) + ": "
      for index in run.cases.indices { run.cases[index].name = label + run.cases[index].name }
      for index in run.canaries.indices {
        run.canaries[index].caseName = label + run.canaries[index].caseName
      }
      for index in run.scaling.indices { run.scaling[index].name = label + run.scaling[index].name }
      run.missing = run.missing.map { label + $0 }
      whole.append(run)
    }
    return whole
  }

  private var failed: [ReportedResult] { results.filter { !$0.isMet } }

  /// Renders the results in a format of `--format`.
  package func render(_ format: ExportFormat) -> String {
    switch format {
    case .markdown:
      return blocks(ofRuns: run.map { FullReport($0).briefBlocks } ?? []).markdown
    case .junit: return results.flatMap(\.junitSuites).xml
    case .csv:
      return MetricsCSV.render(run?.cases ?? [])
        + failed.map { MetricsCSV.line(ofExit: $0.exit, name: $0.name) }.joined()
    case .jsonl:
      return ((run?.jsonLines ?? []) + failed.map(\.json)).map { $0.jsonText() + "\n" }.joined()
    case .hlog:
      return HistogramLog.render(run?.cases ?? [], comments: failed.map(\.verdict))
    }
  }

  /// - Parameter page: The full report of ``run``.
  package func html(with page: FullReport?) -> String {
    let title = results.count == 1 ? run?.subject ?? results[0].name : headline
    return blocks(ofRuns: page?.byTopic ?? []).html(title: title)
  }

  /// The runs are at the top level. Without a run, the hunts are as `hunt` prints them.
  package var json: String {
    let ofHunts: JSONObject = ["hunts": hunts.reports.map(\.json).unlessEmpty]
    let met: JSONObject = ["met": failed.isEmpty]
    let body =
      run.map { $0.json(isMet: failed.isEmpty) + ofHunts }
      ?? (hunts.reports.count == 1 ? hunts.json : ofHunts) + met
    return (body + ["results": results.map(\.json), "notes": notes.unlessEmpty]).output(
      of: "report", exit: results[0].exit)
  }

  /// The answer in one line. It names the worst result, unless several have passed.
  package var verdict: String {
    failed.isEmpty && results.count > 1 ? headline : results[0].verdict
  }

  private var headline: String {
    let counts = results.map(\.word).withoutDuplicates.map { word in
      "\(results.count { $0.word == word }) \(word.lowercased())"
    }
    return "\(failed.first?.word ?? OverallResult.met.word): " + counts.joined(separator: ", ")
  }

  @Blocks private func blocks(ofRuns: [Block]) -> [Block] {
    // The report of a single run or hunt begins with the whole answer.
    if results.count > 1 || run == nil && hunts.reports.isEmpty { overview }
    ofRuns
    hunts.blocks(isFirst: run == nil)
    for (index, result) in results.enumerated() {
      if case .text(let text) = result.content {
        Block.chapter("result\(index)", result.name) {
          Block.lines(
            text.split(separator: "\n", omittingEmptySubsequences: false).map(String.init))
        }
      }
    }
    for note in notes { Block.paragraph(note) }
  }

  private var overview: Block {
    let columns: [Table.Column<ReportedResult>] = [
      .left("result", \.word), .left("command", \.name), .left("path", \.path),
    ]
    return Block.chapter("results", "") {
      Block.title(headline)
      if failed.isEmpty { Block.paragraph(Self.ageNote) }
      for result in failed.prefix(FullReport.maxListLength) {
        Block.paragraph(Text.truncated("\(result.name): \(result.reason)", to: 300), .unmet)
      }
      Table(results, columns)
    }
  }
}

extension RunReport {
  fileprivate var jsonLines: [JSONObject] {
    cases.map { item in
      let status: JSONObject = ["met": item.isMet, "complete": isComplete]
      return ["scenario": scenario] + item.json + status
    }
  }

  /// Merges another report into this one. A case that both contain is kept once.
  package mutating func append(_ other: RunReport) {
    cases += other.cases.filter { new in !cases.contains { $0.name == new.name } }
    addScalingPoints(of: other.scaling, measured: other.cases.map(\.name))
    canaries += other.canaries.filter { !canaries.contains($0) }
    missing += other.missing.filter { !missing.contains($0) }
    gaps += other.gaps.filter { !gaps.contains($0) }
    seeds = SeedRange(min(seeds.first, other.seeds.first), max(seeds.last, other.seeds.last))
    isInterrupted = isInterrupted || other.isInterrupted
    hasFailedFast = hasFailedFast || other.hasFailedFast
    mismatches = max(mismatches, other.mismatches)
  }
}
