import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

/// The cases and seeds that one `run` command must execute for a scenario.
@Canonical
package struct RunPlan: Canonical {
  package static let suffix = ".plan.bin"

  package var source: ScenarioSource
  /// The report before any case has run: names, digest and seeds.
  package var outline: RunReport
  package var caseCount: Int

  package init(_ input: LoadedScenario, retest: RetestResult? = nil) {
    source = input.source
    outline = RunReport(input, input.seeds, [], retest: retest)
    caseCount = input.cases.count
  }

  private var specMark: [String] { source.checksSpecs ? ["spec"] : [] }

  /// Whether it tests a saved failure. Its seed is then the one that has shown the bug this time.
  private var isRetest: Bool { outline.furtherSeeds != nil }

  /// Whether the same command has made both plans, so that the later run replaces the earlier.
  package func repeats(_ other: Self) -> Bool {
    isRetest ? other.name == name : !other.isRetest && other.command == command
  }

  /// A key that is equal if two plans give the same run for each case and seed.
  package var identity: [String] {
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
  package var name: String {
    let seeds = isRetest ? "retest" : "\(outline.seeds.first)-\(outline.seeds.last)"
    let parts =
      [source.caseName, seeds, source.crypto.map { "crypto=\($0)" }].compactMap(\.self) + specMark
    return FileName.percentEncoded((parts + source.settings.map(\.argument)).joined(separator: ","))
  }

  /// The command line that executes this plan.
  package var command: [String] {
    CommandLineText.recordedCommand(source.runArguments(outline.seeds))
  }
}
