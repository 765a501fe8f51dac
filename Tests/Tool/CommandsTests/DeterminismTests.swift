import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// A run does not depend on the number of threads, the signature mode, or tracing.
@Suite("Shipped scenarios")
struct DeterminismTests {
  @Test(
    "Digests do not depend on the number of jobs",
    arguments: RepeatedRuns.sample)
  func jobs(scenario: String) { RepeatedRuns.jobs(scenario) }

  @Test(
    "The crypto mode changes the trace digest, but not the shape digest",
    arguments: RepeatedRuns.sample)
  func modes(scenario: String) { RepeatedRuns.modes(scenario) }

  @Test(
    "The crypto mode decides neither a tie between batches nor the order within a batch",
    .needsFullScale)
  func ties() {
    let shapes = ["ideal", "memo"].map { mode in
      RepeatedRuns.lines(
        "market/rta-mutants.yaml", "--case", "quorumOffByOne", "--seed", "1", "--crypto", mode
      ).map { $0[3] }
    }
    #expect(shapes[0].count == 1 && shapes[0] == shapes[1])
  }

  @Test(
    "Tracing does not change the digest", arguments: RepeatedRuns.sample)
  func watched(scenario: String) { RepeatedRuns.capture(scenario) }

  @Test("Some scenarios are short, some long")
  func both() {
    #expect(RepeatedRuns.short.count >= 8 && !RepeatedRuns.long.isEmpty)
    #expect(
      (RepeatedRuns.short + RepeatedRuns.long + RepeatedRuns.huge).sorted()
        == ReferenceTests.scenarios.sorted())
  }
}

/// The same tests for scenarios with many events.
@Suite("Shipped scenarios that are long", .slow)
struct DeterminismTestsSlow {
  @Test("Digests do not depend on the number of jobs", arguments: RepeatedRuns.long)
  func jobs(scenario: String) { RepeatedRuns.jobs(scenario) }

  @Test(
    "The crypto mode changes the trace digest, but not the shape digest",
    arguments: RepeatedRuns.long)
  func modes(scenario: String) { RepeatedRuns.modes(scenario) }

  @Test("Tracing does not change the digest", arguments: RepeatedRuns.long)
  func watched(scenario: String) { RepeatedRuns.capture(scenario) }
}

/// Repeats a shipped scenario under different options.
private enum RepeatedRuns {
  /// The scenarios that take at most 6,000 events, by the digests on record, and the others.
  static let short = ReferenceTests.scenarios.filter { ReferenceTests.events($0) <= 6_000 }
  static let long = ReferenceTests.scenarios.filter {
    (6_001...100_000).contains(ReferenceTests.events($0))
  }
  static let sample = TestScale.input(
    short,
    quick: ["examples/signed-vote.yaml", "tendermint/tendermint.yaml"])
  /// These are left to `.ci/long verify`.
  static let huge =
    [
      "cold-replay", "deployment", "halt-dos", "mutants-operators", "soak", "storage-size",
      "throughput",
      "throughput-10k",
    ].map { "ledger/noc-\($0).yaml" }
    + ["examples/side-by-side.yaml", "examples/overload.yaml", "hotstuff/hotstuff-measured.yaml"]
    + ["complexity", "throughput-10k"].map { "flatnet/mtr-\($0).yaml" }
    + ["detection", "failover-820", "latency", "market", "mutants", "security", "soak"].map {
      "market/rta-\($0).yaml"
    }

  static func lines(_ scenario: String, _ words: String...) -> [[Substring]] {
    let console = CapturedConsole()
    let path = Path.join(ReferenceTests.folder, scenario)
    let exit = Command.main(["run", path, "--emit", "digests"] + words, console: console)
    #expect(exit == .met, "\(console.errors)")
    return console.output.split(separator: "\n").map { $0.split(separator: "\t") }
  }

  static func jobs(_ scenario: String) {
    let alone = lines(scenario, "--seeds", "1..2", "--jobs", "1")
    #expect(alone == lines(scenario, "--seeds", "1..2", "--jobs", "2"))
    #expect(alone.count.isMultiple(of: 2) && !alone.isEmpty)
  }

  static func modes(_ scenario: String) {
    let mode = { lines(scenario, "--seed", "1", "--crypto", $0) }
    let ideal = mode("ideal")
    let memo = mode("memo")
    #expect(memo == mode("full"))
    // Case, seed, trace digest, shape digest, events.
    let shape = { (line: [Substring]) in [line[0], line[1], line[3], line[4]] }
    // In the ledger the batch digest breaks a tie, and that digest covers signatures.
    let hasNoTie = { (line: [Substring]) in line[0] != "tie" }
    #expect(ideal.filter(hasNoTie).map(shape) == memo.filter(hasNoTie).map(shape))
    let hasSignatures = scenario != "flatnet/mtr-algebra.yaml"
    #expect((ideal.map { $0[2] } != memo.map { $0[2] }) == hasSignatures)
  }

  static func capture(_ scenario: String) {
    for line in lines(scenario, "--seed", "1") {
      let console = CapturedConsole()
      _ = Command.main(
        [
          "replay", Path.join(ReferenceTests.folder, scenario), "--seed", "1", "--case",
          String(line[0]), "--trace", "jsonl", "--set", "settle=1",
        ], console: console)
      let output = console.output.split(separator: "\n", omittingEmptySubsequences: false)
      // With a higher `settle`, the trace would also show the steps after the duration.
      #expect(output.count { $0.hasPrefix("{\"step\":") } == Int(line[4]), "\(line[0])")
      // With a JSON trace, the report goes to standard error.
      #expect(console.errors.contains(line[2]), "\(line[0])")
    }
  }
}
