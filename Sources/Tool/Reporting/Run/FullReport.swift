import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

/// The full report of `run`: `report.txt`, `report.html`, and the output of `--verbose`.
///
/// Text and page have the same blocks. Text goes case by case, and the page topic by topic. The
/// lines that begin with `verdict:`, `digest:` or `replay:` are never wrapped.
package struct FullReport {
  /// The maximum number of cases that a page shows in detail. It keeps the file small.
  package static let maxCases = 40
  private static let maxPlottedCases = 8
  /// Longer lists are truncated.
  static let maxListLength = 20

  private let report: RunReport
  private let commands: [String]
  private let diagrams: [(name: String, diagram: SpaceTimeDiagram)]
  private let cases: [CaseTopics]
  /// The versions that have made the runs.
  package var versions = [ProductVersion.text]

  /// Creates the report. `commands` reproduce it. Each diagram is named after its case.
  package init(
    _ report: RunReport, commands: [String] = [],
    diagrams: [(name: String, diagram: SpaceTimeDiagram)] = []
  ) {
    self.report = report
    self.commands = commands
    self.diagrams = diagrams
    cases = report.cases.enumerated().map {
      CaseTopics(item: $1, index: $0, isOnlyCase: report.cases.count == 1)
    }
  }

  package var text: String { byCase.text }
  package var html: String { byTopic.html(title: report.subject) }

  /// Only the parts about all cases, which suit a comment on a pull request.
  var briefBlocks: [Block] {
    let headlines = report.headlines(withAllFailures: true).blocks(atMost: Self.maxListLength)
    let title = Block.title("\(report.scenario): \(report.conclusion)")
    let spins = describeSpins(at: report.cases.flatMap(\.measured.spinPlaces))
    let bounds = [("held back", spins), ("progress", report.cases.progressText)]
    let overview =
      [report.cases.overview()] + bounds.filter { !$1.isEmpty }.map { Block.row($0, $1) }
    let causes = report.cases.causes(atMost: 4) { $0.causeSentence(isAlways: false) }
    let parts = cases.prefix(cases.count <= 4 ? 4 : 0).flatMap(\.parts)
    return [title] + headlines + causes.map { Block.paragraph($0) } + overview + parts
      + paperFigures
  }

  @Blocks private var byCase: [Block] {
    opening
    comparisons
    for topics in cases {
      let all = topics.verdicts + topics.latency + topics.throughput + topics.faults + topics.runs
      let title = "── Case \(topics.index + 1) of \(cases.count): \(topics.item.name) "
      let rule = String(repeating: "─", count: max(Text.width - title.count, 0))
      if cases.count == 1 { all } else { Block.section(title + rule) { all } }
    }
    Block.chapter("again", "Reproduce") { provenance }
  }

  @Blocks var byTopic: [Block] {
    // With fewer cases, the chapter on latency shows these plots. A sweep has its own plot.
    let hasTimelines =
      cases.count > 4 && SweepPlot(report.cases) == nil && SystemComparison(report.cases) == nil
      && cases.contains { $0.item.load.completed > 0 }
    Block.chapter("answer", "") {
      Block.title(report.subject)
      FirstScreen(report: report).verdict
      doubts
      FirstScreen(report: report).figures
      if cases.count > 1 { SpecResult.totals(of: report.cases.map(\.specs)).coverageRows }
    }
    if let overlay = CaseOverlay(report.cases) {
      Block.chapter("time", "The cases together") {
        overlay.blocks
        if hasTimelines { timelines }
      }
    }
    comparisons
    let modes = report.modeNames
    if !modes.isEmpty {
      Block.chapter("modes", "Modes") { eachCase { $0.modes(colouredAs: modes) } }
    }
    Block.chapter("latency", "Latency") {
      if SystemComparison(report.cases) == nil, let sweep = SweepPlot(report.cases) { sweep.blocks }
      if report.cases.allSatisfy({ $0.measured.mainLatency == nil }) {
        Block.note("No request was made.")
      } else {
        eachCase(\.latency)
      }
    }
    Block.chapter("throughput", "Throughput") { eachCase(\.throughput) }
    if report.cases.contains(where: { $0.history != nil }) {
      Block.chapter("gauges", "Gauges and counters") {
        // More than four cases start folded, so show the first gauge of the first few.
        Block.columns { cases.prefix(cases.count > 4 ? 4 : 0).flatMap(\.firstGauge) }
        eachCase(\.history)
      }
    }
    Block.chapter("faults", "Faults") { faults }
    Block.chapter("verdicts", "Verdicts") {
      Block.paragraph(report.isMet ? "All expectations are met: \(expectations)." : "")
      if cases.count == 1 { cases[0].item.headlines.blocks(atMost: Self.maxListLength) }
      eachCase(\.verdicts)
      if cases.count > 1, !report.isMet {
        Block.section("Everything that is not as expected", isOpen: false) {
          report.headlines(withAllFailures: true).blocks(atMost: Self.maxListLength)
        }
      }
    }
    Block.chapter("diagram", "Space-time diagram") { diagramBlocks }
    Block.chapter("again", "Reproduce") {
      Block.lines(Array(commands.prefix(Self.maxCases)))
      eachCase(\.runs)
      provenance
    }
  }

  /// One section for each case, failed cases first. Of over four, all but one start folded.
  private func eachCase(_ topic: (CaseTopics) -> [Block]) -> [Block] {
    if cases.count == 1 { return topic(cases[0]) }
    let shown = cases.failedFirst(isMet: \.item.isMet).prefix(Self.maxCases).map { topics in
      let title = topics.item.name + (topics.item.isMet ? "" : ": not as expected")
      let isFirstFailure = topics.index == cases.firstIndex { !$0.item.isMet }
      return Block.section(title, isOpen: cases.count <= 4 || isFirstFailure) { topic(topics) }
    }
    if cases.count <= 4 { return shown }
    let share = shown.count == cases.count ? "Each" : "\(shown.count)"
    return [.section("\(share) of the \(cases.count) cases", isOpen: !report.isMet) { shown }]
  }

  // MARK: The parts about all cases

  /// The plots over time of the first cases. Failed cases come first, and expected failures last.
  @Blocks private var timelines: [Block] {
    let served = cases.map(\.item).filter { $0.load.completed > 0 }
      .failedFirst { $0.mainViolation != nil }.failedFirst(isMet: \.isMet)
    for item in served.prefix(Self.maxPlottedCases) {
      Block.paragraph(item.name + (item.isMet ? "" : ": not as expected"), .strong)
      Block.columns {
        if let plot = item.waitPlot { plot }
        item.ratePlot
      }
    }
    Block.more(served.count - Self.maxPlottedCases, " cases, under Latency.")
  }

  private var opening: Block {
    Block.chapter("answer", "") {
      Block.title(report.subject)
      answer
      doubts
      Block.gap
      Block.paragraph(report.about, hanging: 0)
      if cases.count > 1 {
        report.cases.overview()
        SpecResult.totals(of: report.cases.map(\.specs)).coverageRows
      }
    }
  }

  @Blocks private var comparisons: [Block] {
    if report.cases.contains(where: { !$0.paper.isEmpty }) {
      Block.chapter("paper", "The paper's figures") { Block.columns { paperFigures } }
    }
    if !report.scaling.isEmpty { Block.chapter("scaling", "Scaling") { report.scaling.blocks } }
  }

  @Blocks private var answer: [Block] {
    let headlines = report.headlines(withAllFailures: true)
    if report.isMet {
      Block.paragraph("\(report.word). All expectations are met: \(expectations).", .strong)
    } else {
      Block.paragraph(report.outcomeText + (headlines.isEmpty ? "." : ":"), .strong)
    }
    if headlines.isEmpty, report.isMet { Block.paragraph(report.noViolationText) }
    // With several cases, each case repeats its own headlines.
    headlines.blocks(atMost: report.isMet && cases.count > 1 ? 1 : Self.maxListLength)
  }

  /// What makes the answer more or less trustworthy.
  @Blocks private var doubts: [Block] {
    if report.mismatches > 0 {
      let warning = "the second run of some seeds differs from the first; do not trust the figures."
      Block.paragraph("NOT DETERMINISTIC: " + warning, .bad)
    }
    report.canaries.map(describe)
    if report.hasFailedFast {
      let reason = "because \(report.earlyEndReason); the report covers those that ran."
      Block.paragraph("ENDED EARLY, " + reason, .bad)
    } else if report.isInterrupted {
      Block.paragraph(
        "STOPPED before all runs were made; the report covers the finished ones.", .bad)
    } else if !report.isComplete {
      Block.paragraph("Some planned runs have no result.", .bad)
    }
  }

  private func describe(_ canary: PlantedBugReport) -> Block {
    let name = (cases.count > 1 ? "\(canary.caseName): " : "") + canary.overrides
    guard let seed = canary.seed, let property = canary.property else {
      return .paragraph("CANARY NOT CAUGHT: \(name) should fail and did not.", .bad)
    }
    return .paragraph("Canary caught: \(name) violates \(property) with seed \(seed).")
  }

  private var expectations: String {
    let figures = report.cases.flatMap(\.figureChecks).count
    let exponents = report.scaling.count { $0.status == .met }
    var text = "\(report.cases.flatMap(\.properties).count, of: "verdict")"
    if figures > 0 { text += " and \(figures, of: "figure")" }
    if exponents > 0 { text += " and \(exponents, of: "exponent")" }
    return cases.count > 1 ? text + " in \(cases.count, of: "case")" : text
  }

  private var paperFigures: [Block] {
    let all = report.cases.flatMap { item in item.paper.map { (name: item.name, result: $0) } }
    return all.failedFirst(isMet: \.result.check.isMet).map { name, result in
      .stack {
        Block.paragraph((cases.count > 1 ? "\(name): " : "") + result.comparisonText)
        Block.indented(4) { Block.paragraph(result.markText, result.check.isMet ? .note : .bad) }
      }
    }
  }

  @Blocks private var faults: [Block] {
    if report.cases.allSatisfy(\.faults.isEmpty) {
      Block.note("None.")
    } else {
      eachCase(\.faults)
      Block.note(
        """
        A fault is effective if it changed a delivery or a state. A gap is a time in which a \
        client waited and got no answer. Recovery lasts from the end of a fault until all earlier \
        requests are answered, or from the start of a permanent fault until service resumes. Both \
        figures come from the slowest seed.
        """)
    }
  }

  @Blocks private var diagramBlocks: [Block] {
    Block.note(
      diagrams.isEmpty
        ? "There is no diagram, because this build could not repeat the run to draw it."
        : "Time runs down, one event a row. Each arrow is a message.")
    for (index, (name, diagram)) in diagrams.enumerated() {
      if cases.count == 1 { diagram } else { Block.section(name, isOpen: index == 0) { diagram } }
    }
  }

  /// The origin of the results, and their limits.
  @Blocks private var provenance: [Block] {
    // The numbers of runs differ if the sweep ended early.
    let fewest = report.runs
    let most = report.cases.map(\.runs).max() ?? 0
    let from = fewest == most ? "" : "\(commas: fewest) to "
    let seeds = "\(report.seeds.first) to \(report.seeds.last), \(from)\(most, of: "run")"
    let each = cases.count > 1 ? " of each case" : ""
    Block.row("variant", report.variant)
    Block.row("set", report.settings.joined(separator: ", "))
    report.cases.map(\.faultScope).rows
    Block.row("crypto", report.crypto == "ideal" ? report.signaturesText : report.crypto)
    Block.row("seeds", report.seeds.count == 1 ? "\(report.seeds.first)" : seeds + each)
    if report.verified > 0 {
      let result =
        report.mismatches == 0
        ? "no difference" : "\(commas: report.mismatches) CAME OUT DIFFERENTLY"
      Block.row("verified", "\(report.verified, of: "run") repeated in another process: \(result)")
    }
    Block.row("scenario", report.scenarioDigest)
    Block.row("nocturne", versions.joined(separator: ", "))
    Block.gap
    let samples =
      most == 1 ? "one seed is one sample" : "\(from)\(most, of: "seed")\(each) are samples"
    let ideal = " Signatures are ideal: they are assumed to be unforgeable."
    Block.note(
      """
      Limits: \(samples); nothing is proved about other seeds. Times are computed from the delays, \
      costs and faults that the scenario names, not measured on hardware.\
      \(report.crypto == "ideal" ? ideal : "")
      """)
  }
}
