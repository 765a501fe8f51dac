import FoundationEssentials
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Checkpoints of searches")
struct CheckCheckpointTests {
  private static func check(_ words: [String]) -> Answer { nocturne(["check"] + words) }

  /// The JSON document without its timings and memory figures.
  private static func document(_ words: [String]) -> String {
    check(words + ["--json"]).output
      .replacing(/"(cpuUs|peakBytes|frontierBytes|workers)":[0-9]+/) { "\"\($0.1)\":0" }
  }

  /// Calls `body` with the path of a new folder, and removes the folder afterwards.
  private static func withFolder(_ body: (String) throws -> Void) throws {
    let folder = Path.join(
      FileManager.default.temporaryDirectory.path, "nocturne-saved-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(atPath: folder) }
    try body(folder)
  }

  private static let commit = ["two-phase-commit", "--bounds", "managers=5", "--property"]
  private static let managers = TestScale.count(5, quick: 4)
  private static let small = ["two-phase-commit", "--bounds", "managers=\(managers)", "--property"]

  @Test(
    "A resumed search gives the same document as an uninterrupted search",
    arguments: TestScale.sample(
      [
        (commit + ["Consistent", "--property", "AllCommit"], ["500", "3000"], []),
        (["two-phase-commit", "--bounds", "managers=4"], ["100"], []),
        (["atomic-commit", "--bounds", "managers=4", "--variant", "bag"], ["300", "2000"], []),
        (["peterson", "--variant", "impatient"], ["2"], []),
        (["three-phase-forks", "--case", "two-of-four"], ["200", "3000"], ["--states", "5000"]),
        (
          [
            "noc-pipeline-large", "--case", "silent-primary", "--reduce", "none", "--property",
            "S1",
            "--set", "check.byzantine={}", "--set", "parameters.askAll=true", "--set",
            "check.network=set", "--bounds", "crash=1,restart=1", "--set",
            "check.crashing=replica 2",
          ], ["200", "3000"],
          ["--states", "5000"]
        ),
      ], quick: 1))
  func same(words: [String], pauses: [String], end: [String]) throws {
    try Self.withFolder { folder in
      let plain = Self.document(words + end)
      #expect(plain.contains(#""distinct":"#))
      for (number, states) in pauses.enumerated() {
        let option = number == 0 ? "--checkpoint" : "--resume"
        let (exit, _, errors) = Self.check(
          words + [option, folder, "--states", states, "--no-expect", "--workers", "\(number + 1)"])
        #expect(exit == .inconclusive || exit == .unmet, "\(errors)")
      }
      #expect(Self.document(words + end + ["--resume", folder]) == plain)
      // Resume a search that has already finished.
      #expect(Self.document(words + end + ["--resume", folder, "--workers", "1"]) == plain)
    }
  }

  @Test("A checkpoint that cannot be resumed gets a diagnostic")
  func refusals() throws {
    try Self.withFolder { folder in
      func expect(_ words: [String], _ exit: ExitCode, _ code: String) {
        let found = Self.check(words)
        #expect(found.exit == exit && found.errors.contains("[\(code)]"), "\(found)")
      }
      let words = Self.small + ["Consistent"]
      expect(words + ["--resume", folder], .badInput, "no-checkpoint")
      expect(words + ["--checkpoint", folder, "--search", "random"], .usage, "not-checkpointed")
      expect(
        ["philosophers", "--property", "SomebodyEats", "--checkpoint", folder], .usage,
        "not-checkpointed")
      #expect(
        Self.check(words + ["--checkpoint", folder, "--states", "900"]).exit == .inconclusive)
      expect(words + ["--checkpoint", folder], .usage, "occupied-path")
      for other in [
        [
          "two-phase-commit", "--bounds", "managers=\(Self.managers - 1)", "--property",
          "Consistent",
        ],
        Self.small + ["AllCommit"], words + ["--variant", "hasty"],
        words + ["--reduce", "symmetry"], ["paxos"],
        ["three-phase-forks", "--case", "two-of-four"],
      ] {
        expect(other + ["--resume", folder], .badInput, "other-checkpoint")
      }
      // Damage one non-empty segment of the 64.
      for name in try FileSystem.entryNames(in: folder)
      where !name.hasPrefix("visited") || name.hasSuffix("-7") {
        let path = Path.join(folder, name)
        let whole = try FileSystem.content(of: path)
        if whole.isEmpty { continue }
        var spoiled = whole
        spoiled[whole.count / 2] ^= 4
        for bytes in [spoiled, Array(whole.dropLast(3)), []] {
          try AtomicFile.write(bytes, to: path)
          expect(words + ["--resume", folder], .badInput, "damaged-checkpoint")
        }
        try FileSystem.remove(path)
        expect(
          words + ["--resume", folder], .badInput,
          name == "head" ? "no-checkpoint" : "damaged-checkpoint")
        try AtomicFile.write(whole, to: path)
      }
      #expect(Self.check(words + ["--resume", folder]).exit == .met)
    }
  }

  @Test("A failed write ends the search, and keeps the previous checkpoint")
  func unwritten() throws {
    try Self.withFolder { folder in
      let words = Self.small + ["Consistent"]
      let plain = Self.document(words)
      #expect(
        Self.check(words + ["--checkpoint", folder, "--states", "900"]).exit == .inconclusive)
      // Block the next checkpoint's file with a folder. Permissions would not stop root.
      let obstacle = Path.join(folder, "visited-0-7")
      try FileSystem.makeFolders(Path.join(obstacle, "inner"))
      let stopped = Self.check(words + ["--resume", folder, "--json"])
      #expect(stopped.exit == .inputOutput && stopped.errors.contains("[unwritten-checkpoint]"))
      #expect(stopped.output.contains(#""exit":74"#))
      try FileSystem.remove(obstacle)
      try AtomicFile.write([1], to: Path.join(folder, ".nocturne.writing-1"))
      #expect(Self.document(words + ["--resume", folder]) == plain)
      let names = try FileSystem.entryNames(in: folder)
      #expect(!names.contains(".nocturne.writing-1"))
    }
  }
}
