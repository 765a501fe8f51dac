import FoundationEssentials
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

/// `results/reference/digests.tsv` holds what seed 1 of every shipped scenario must give anywhere:
/// in debug and in release, in any process, on any machine.
@Suite("Reference digests")
struct ReferenceTests {
  static let root = (0..<4).reduce(#filePath) { path, _ in Path.parent(of: path) }
  static let file = Path.join(root, "results/reference/digests.tsv")

  static let folder = Path.join(root, "scenarios")

  static let scenarios = ScenarioLocator.scenarioFiles(in: folder)

  /// The lines of the reference file.
  private static let record: [Substring] = {
    let content = (try? FileSystem.content(of: file)) ?? []
    return String(decoding: content, as: UTF8.self).split(separator: "\n")
  }()

  /// The recorded number of events over all cases of a scenario.
  static func events(_ scenario: String) -> Int { eventCounts[scenario] ?? 0 }

  private static let eventCounts: [String: Int] = record.reduce(into: [:]) { counts, line in
    let fields = line.split(separator: "\t")
    counts[String(fields[0]), default: 0] += Int(fields[5]) ?? 0
  }

  /// Runs a scenario and formats its digests like the reference file.
  private func actual(_ scenario: String) -> (text: String, exit: ExitCode) {
    let console = CapturedConsole()
    let exit = Command.main(
      ["run", Path.join(Self.root, "scenarios/\(scenario)"), "--seed", "1", "--emit", "digests"],
      console: console)
    let lines = console.output.split(separator: "\n").map { "\(scenario)\t\($0)\n" }
    return (lines.joined(), exit)
  }

  /// Those with very many events are compared in release only, by `.ci/long scenarios`.
  @Test("Every shipped scenario gives the digests that are on record")
  func digestsAreOnRecord() throws {
    let isRecording = ProcessInfo.processInfo.environment["UPDATE_GOLDEN"] != nil
    let scenarios = Self.scenarios.filter {
      isRecording || Self.events($0) <= TestScale.count(15_000, quick: 1_300)
    }
    #expect(scenarios.count > 10)
    var all = ""
    for scenario in scenarios {
      let (text, exit) = actual(scenario)
      try #require(exit == .met, "\(scenario) did not run")
      all += text
    }
    if isRecording { return try AtomicFile.write(all, to: Self.file) }
    let expected = Self.record.filter { line in scenarios.contains { line.hasPrefix($0 + "\t") } }
    #expect(
      all.split(separator: "\n") == expected, "run with UPDATE_GOLDEN=1, then read the diff")
  }
}
