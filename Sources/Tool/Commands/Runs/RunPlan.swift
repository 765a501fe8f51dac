import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// The cases and seeds that one `run` command must execute for a scenario.
@Canonical
struct RunPlan: Canonical {
  static let suffix = ".plan.bin"

  var source: ScenarioSource
  /// The report before any case has run: names, digest and seeds.
  var outline: RunReport
  var caseCount: Int

  init(_ input: LoadedScenario) {
    source = input.source
    outline = RunReport(input, input.seeds, [])
    caseCount = input.cases.count
  }

  private var specMark: [String] { source.checksSpecs ? ["spec"] : [] }

  /// Whether it tests a saved failure. Its seed is then the one that has shown the bug this time.
  private var isRetest: Bool { outline.furtherSeeds != nil }

  /// Whether the same command has made both plans, so that the later run replaces the earlier.
  func repeats(_ other: Self) -> Bool {
    isRetest ? other.name == name : !other.isRetest && other.command == command
  }

  /// A key that is equal if two plans give the same run for each case and seed.
  var identity: [String] {
    // Ignore the latency table's path: the scenario's digest already covers its content.
    [outline.scenario, outline.scenarioDigest] + specMark
      + source.settings.filter { $0.key != "regions.table" }.map(\.argument)
  }

  /// A key that is equal if two plans write these seeds of a case to the same folder.
  func folderKey(_ seeds: SeedRange) -> [String] {
    [outline.scenario, seeds.description, source.crypto ?? ""] + specMark
      + source.settings.map(\.argument)
  }

  /// A file name that stays the same when the scenario's text is edited.
  var name: String {
    let seeds = isRetest ? "retest" : "\(outline.seeds.first)-\(outline.seeds.last)"
    let parts =
      [source.caseName, seeds, source.crypto.map { "crypto=\($0)" }].compactMap(\.self) + specMark
    return FileName.percentEncoded((parts + source.settings.map(\.argument)).joined(separator: ","))
  }

  /// The command line that executes this plan.
  var command: [String] {
    CommandLineText.recordedCommand(source.runArguments(outline.seeds))
  }
}

/// The content of `record.bin` or a plan file. It includes the plan, so it is self-contained.
@Canonical
struct ResultRecord: Canonical {
  @Canonical
  enum Content: Canonical {
    /// The planned cases. Once the run has ended, also the digests of the records that it wrote.
    case plan(cases: [String], results: [String]?)
    /// The report of one case.
    case result(RunReport)
    case shard(Shard)
    case hunt(HuntRecord)
  }

  /// The file's magic string. Increase the version when an encoded type changes.
  private static let magic = Array("nocturne record 13\n".utf8)

  var content: Content
  var plan: RunPlan

  var bytes: [UInt8] { Self.magic + canonicalBytes }

  /// Reads a file; nil if it is damaged or of another version.
  static func decodeFile(_ bytes: [UInt8]) -> ResultRecord? {
    guard bytes.starts(with: magic),
      let record = try? Self(canonicalBytes: Array(bytes.dropFirst(magic.count))),
      record.plan.caseCount > 0, record.plan.outline.cases.isEmpty
    else { return nil }
    switch record.content {
    case .plan(let cases, _): return cases.count == record.plan.caseCount ? record : nil
    case .shard(let shard):
      return shard.matchesPlan(record.plan) && shard.sums.allSatisfy(\.isWellFormed) ? record : nil
    case .hunt(let hunt): return hunt.part?.isInRange == false ? nil : record
    case .result(let report):
      guard report.cases.count == 1, report.cases[0].measured.isWellFormed else { return nil }
      return !report.isMet || report.runs == report.seeds.count ? record : nil
    }
  }
}
