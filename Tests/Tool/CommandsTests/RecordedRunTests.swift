import NocturneOutcomes
import NocturneReporting
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneResults
@testable import NocturneHost

#if canImport(Darwin)
  import Darwin
#elseif canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#endif

@Suite("Replaying a folder of results")
struct RecordedRunTests {
  /// Runs a sweep and returns its result folder.
  private static func sweep(in folder: String, seeds: String) throws -> String {
    let file = Path.join(folder, "swarm.yaml")
    try AtomicFile.write(Self.scenario, to: file)
    let out = Path.join(folder, "results")
    let console = CapturedConsole()
    _ = Command.main(["run", file, "--seeds", seeds, "--out", out], console: console)
    let range = seeds.replacing("..", with: "-")
    return Path.join(out, "swarm/main/default/\(range)")
  }

  /// The first seed that forks is 2, and the next is 8.
  private static let scenario = SeedSweepTests.scenario + "\nparameters: {votesOnce: false}\n"

  private func run(_ words: [String]) -> (exit: ExitCode, output: String, errors: String) {
    let console = CapturedConsole()
    let exit = Command.main(words, console: console)
    return (exit, console.output, console.errors)
  }

  private func line(_ text: String, _ start: String) -> Substring? {
    text.split(separator: "\n").first { $0.hasPrefix(start) }
  }

  @Test("The folder that a run leaves is replayed to the same digest")
  func folder() throws {
    let folder = try TemporaryFolder()
    let ran = run([
      "run", "three-phase", "--case", "n=4", "--seed", "5", "--set", "links.default.loss=2 %",
      "--out", folder.path,
    ])
    let result = Path.join(folder.path, "three-phase/main/n=4,links.default.loss=2%20%25/5")
    let replayed = run(["replay", result])
    #expect(replayed.exit == .met && replayed.errors.isEmpty, "\(replayed.errors)")
    let digest = try #require(line(ran.output, "digest: "))
    #expect(line(replayed.output, "digest: ") == digest)
    let other = run(["replay", result, "--seed", "6"])
    #expect(line(other.output, "digest: ") != digest && other.errors.isEmpty)
    let stopped = run(["replay", result, "--until", "3"])
    #expect(stopped.exit == .met && stopped.errors.isEmpty)
  }

  @Test("A sweep replays its first failing seed, or else its first seed")
  func failing() throws {
    let last = TestScale.count(20, quick: 4)
    let folder = try TemporaryFolder()
    let result = try Self.sweep(in: folder.path, seeds: "1..\(last)")
    let failing = try #require(StoredResult(result).report?.cases[0].listedSeeds.first?.seed)
    try #require(failing > 1)
    let replayed = run(["replay", result, "--out", folder.path])
    #expect(replayed.exit == .unmet)
    #expect(replayed.output.hasPrefix("FAILED swarm, seed \(failing)\n"))
    #expect(
      replayed.errors.hasPrefix(
        "note: seed \(failing) is replayed, the first that failed in the sweep of seeds "
          + "1 to \(last); --seed chooses another\npage: "))
    let chosen = run(["replay", result, "--seed", "1"])
    #expect(chosen.output.hasPrefix("PASSED swarm, seed 1:") && chosen.errors.isEmpty)

    let sound = try Self.sweep(in: folder.path, seeds: "3..7")
    let first = run(["replay", sound])
    #expect(first.exit == .met && first.output.hasPrefix("PASSED swarm, seed 3:"))
    #expect(first.errors.contains("in which none failed"))
  }

  @Test("A folder without results, or in place of a scenario, gives a diagnostic")
  func missing() throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, ResultFolder.commandFile)
    let none = run(["replay", folder.path])
    #expect(
      none.exit == .badInput && none.errors.contains("holds no result of 'run' [unreadable-record]")
    )
    let device = run(["replay", "/dev/null"])
    #expect(device.exit == .badInput && device.errors.contains("'/dev/null' is a device"))
    for command in ["run", "shrink"] {
      let refused = run([command, folder.path])
      #expect(refused.exit == .badInput)
      #expect(refused.errors.contains("'\(folder.path)' is a folder, not a scenario"))
    }
    try AtomicFile.write("nocturne run three-phase\n", to: file)
    #expect(run(["run", folder.path]).errors.contains("'nocturne replay' repeats them"))
    let overridden = run(["replay", folder.path, "--set", "n=7"])
    #expect(overridden.exit == .usage && overridden.errors.contains("'--set' contradicts"))
  }

  @Test("A JSON trace is the only standard output")
  func jsonLines() {
    let words = ["replay", "three-phase", "--case", "n=4", "--set", "parameters.slots=1"]
    let traced = run(words + ["--trace", "jsonl"])
    let lines = traced.output.split(separator: "\n")
    #expect(lines.count > 20 && lines.allSatisfy { $0.hasPrefix("{\"step\":") })
    #expect(traced.errors.contains("holds       Agreement"))
    let stopped = run(words + ["--trace", "jsonl", "--until", "3"])
    #expect(stopped.output.split(separator: "\n").count == 3)
    let both = run(words + ["--trace", "jsonl", "--json"])
    #expect(both.exit == .usage)
    #expect(both.errors.contains("'--trace' has no effect here"))
    #expect(both.output.contains(#""exit":64"#))
  }

  @Test("An oversized file gives a diagnostic")
  func tooLarge() throws {
    let folder = try TemporaryFolder()
    let scenario = Path.join(folder.path, "large.yaml")
    let sizes: [Int] = [(8 << 20) + 1, (16 << 20) + 1, 3_000_000_000]
    for size in TestScale.sample(sizes, quick: 1) {
      // A sparse file takes no disk space.
      try AtomicFile.write("#", to: scenario)
      // The path is passed as a C string for the call only.
      try #require(unsafe truncate(scenario, size) == 0)
      for words in [["run", scenario], ["replay", scenario]] {
        let ran = run(words)
        #expect(ran.exit == .badInput, "\(words)")
        #expect(ran.errors.contains("[file-too-large]") && ran.errors.contains("= hint: "))
        #expect(ran.errors.contains("more than 8388608 bytes"))
      }
    }
  }
}
