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
