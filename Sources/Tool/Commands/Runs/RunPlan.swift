import Cryptography
import Determinism
import Machine
import Outcomes
import Reporting
import Runner
import Scenarios

/// The work that one `run` does on one scenario.
@Canonical
struct RunPlan: Canonical {
  /// The end of the name of a plan's file.
  static let suffix = ".plan.bin"

  var source: ScenarioSource
  /// The report before any case has run: names, digest and seeds.
  var outline: RunReport
  var caseCount: Int

  init(_ input: RunInput) {
    (source, outline, caseCount) = (
      input.source, RunReport(input, input.seeds, []), input.cases.count
    )
  }

  /// Equal for plans that give the same run for a case and a seed, wherever their files were.
  var identity: [String] {
    // The digest covers the rows of a table.
    [outline.scenario, outline.scenarioDigest]
      + source.settings.filter { $0.key != "regions.table" }.map(\.words)
  }

  /// Equal for plans that write a case with these seeds to the same folder.
  func place(_ seeds: SeedRange) -> [String] {
    [outline.scenario, seeds.description, source.crypto ?? ""] + source.settings.map(\.words)
  }

  /// A file name that stays the same when the scenario's text is edited.
  var name: String {
    let seeds = "\(outline.seeds.first)-\(outline.seeds.last)"
    let parts = [source.caseName, seeds, source.crypto.map { "crypto=\($0)" }].compactMap(\.self)
    return FileName.of((parts + source.settings.map(\.words)).joined(separator: ","))
  }

  /// The command that does the work again.
  var command: [String] {
    let seeds = outline.seeds
    var words = [
      "nocturne", "run", source.reference, seeds.count == 1 ? "--seed" : "--seeds",
      seeds.description,
    ]
    if let name = source.caseName { words += ["--case", name] }
    if let crypto = source.crypto { words += ["--crypto", crypto] }
    return words + source.settings.flatMap { ["--set", $0.words] }
  }
}

/// The content of `record.bin` and of a plan's file. Each holds the whole plan, so it needs no other file.
@Canonical
struct ResultRecord: Canonical {
  @Canonical
  enum Content: Canonical {
    /// The planned cases. Once the run has ended, also the digests of the records that it wrote.
    case plan(cases: [String], results: [String]?)
    /// One case.
    case result(RunReport)
    case shard(Shard)
  }

  /// The start of the file. The number changes with the types of `Outcomes`.
  private static let mark = Array("nocturne record 2\n".utf8)

  var content: Content
  var plan: RunPlan

  var bytes: [UInt8] { Self.mark + canonicalBytes }

  /// Reads a file; nil if it is damaged or of another version.
  static func read(_ bytes: [UInt8]) -> ResultRecord? {
    guard bytes.starts(with: mark),
      let record = try? Self(canonicalBytes: Array(bytes.dropFirst(mark.count))),
      record.plan.caseCount > 0, record.plan.outline.cases.isEmpty
    else { return nil }
    switch record.content {
    case .plan(let cases, _): return cases.count == record.plan.caseCount ? record : nil
    case .shard(let shard):
      return shard.follows(record.plan) && shard.sums.allSatisfy(\.isWellFormed) ? record : nil
    case .result(let report):
      guard report.cases.count == 1, report.cases[0].measured.isWellFormed else { return nil }
      return !report.isMet || report.runs == report.seeds.count ? record : nil
    }
  }
}
