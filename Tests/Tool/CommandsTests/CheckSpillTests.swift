import NocturneDeterminism
import NocturneDiagnostics
import FoundationEssentials
import NocturneModelChecking
import NocturneRegistration
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneRunner

@Suite("Searches that spill to disk")
struct CheckSpillTests {
  private static func check(_ words: [String]) -> Answer { nocturne(["check"] + words) }

  /// The JSON document without its timings and memory figures.
  private static func document(_ words: [String]) -> String {
    check(words + ["--json"]).output.replacing(
      /"(cpuUs|tableBytes|frontierBytes|peakBytes|spilledBytes|workers)":[0-9]+/
    ) { "\"\($0.1)\":0" }
  }

  /// Calls `body` with the path of a new folder, and removes the folder afterwards.
  private static func withFolder(_ body: (String) throws -> Void) throws {
    let folder = Path.join(
      FileManager.default.temporaryDirectory.path, "nocturne-spill-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(atPath: folder) }
    try body(folder)
  }

  private static let commit = [
    "two-phase-commit", "--bounds", "managers=5", "--property", "Consistent", "--property",
    "AllCommit",
  ]

  @Test(
    "A spilled search gives the same document as a search in memory",
    arguments: TestScale.sample(
      [
        (commit, "100 KiB"), (commit + ["--states", "5000"], "100 KiB"),
        (commit + ["--variant", "hasty"], "64 KiB"), (commit + ["--reduce", "symmetry"], "16 KiB"),
        (
          ["atomic-commit", "--bounds", "managers=4", "--variant", "bag", "--property", "Commits"],
          "64 KiB"
        ),
        (["three-phase-forks", "--case", "two-of-four", "--states", "5000"], "200 KiB"),
      ], quick: 1))
  func same(words: [String], memory: String) throws {
    let plain = Self.document(words)
    #expect(plain.contains(#""distinct":"#))
    for workers in TestScale.input(["1", "2"], quick: ["2"]) {
      try Self.withFolder { folder in
        let more = ["--memory", memory, "--workers", workers]
        let limited: [String] = words + more
        #expect([.inconclusive, .unmet].contains(Self.check(limited + ["--no-expect"]).exit))
        let spill: [String] = limited + ["--spill", Path.join(folder, "inner")]
        #expect(Self.document(spill) == plain)
        #expect(Self.check(spill + ["--json"]).output.contains(/"spilledBytes":[1-9]/))
        // The spill folder is removed.
        #expect(FileSystem.kind(of: folder) == nil)
      }
    }
  }

  @Test("A search that cannot spill gets a diagnostic")
  func refusals() throws {
    try Self.withFolder { folder in
      func expect(_ words: [String], _ exit: ExitCode, _ code: String) {
        let found = Self.check(words + ["--spill", folder])
        #expect(found.exit == exit && found.errors.contains("[\(code)]"), "\(found)")
      }
      expect(Self.commit + ["--search", "random"], .usage, "not-spilled")
      expect(["atomic-commit", "--reduce", "por"], .usage, "not-spilled")
      expect(["philosophers", "--property", "SomebodyEats"], .usage, "not-spilled")
      for option in ["--checkpoint", "--resume"] {
        #expect(Self.check(Self.commit + [option, folder, "--spill", folder]).exit == .usage)
      }
      #expect(FileSystem.kind(of: folder) == nil)
      try AtomicFile.write([1], to: Path.join(folder, "block-1"))
      expect(Self.commit, .usage, "occupied-path")
      try FileSystem.remove(Path.join(folder, "block-1"))
      let open = try SpillFileStore(folder: folder)
      expect(Self.commit, .usage, "taken-spill-folder")
      open.close()
      #expect(Self.check(Self.commit + ["--spill", folder]).exit == .met)
      #expect(Self.check(Self.commit + ["--spill", "/proc/nobody"]).exit == .inputOutput)
    }
  }

  @Test("A disk error gives the exit code 74")
  func disk() {
    let folder = SpillFolder(path: "folder", subject: "two-phase-commit")
    for (error, code) in [
      (BlockStoreError.ioFailure(name: "block-3", reason: "full"), SpillDiagnostic.writeFailed),
      (.missing("block-3"), .damaged),
    ] {
      let refusal = folder.runFailure(for: .store(error)).writeDiagnostics(CapturedConsole())
      #expect(refusal.exit == .inputOutput)
      #expect(refusal.diagnostics.map(\.file) == ["folder/block-3"])
      #expect(refusal.diagnostics.rendered.contains("[\(code.rawValue)]"))
    }
    let damaged = folder.runFailure(for: .damaged("block-3")).writeDiagnostics(CapturedConsole())
    #expect(damaged.exit == .inputOutput)
  }
}

@Suite("Scratch folders")
struct FolderScratchTests {
  @Test("Files of a killed process and of this process are removed")
  func keep() throws {
    let folder = Path.join(
      FileManager.default.temporaryDirectory.path, "nocturne-scratch-\(UUID().uuidString)")
    defer { try? FileManager.default.removeItem(atPath: folder) }
    try AtomicFile.write([], to: Path.join(folder, ".nocturne-spill"))
    try AtomicFile.write([1, 2], to: Path.join(folder, "block-7"))
    let scratch = try SpillFileStore(folder: folder)
    #expect(try FileSystem.entryNames(in: folder) == [".nocturne-spill"])
    #expect(throws: SpillFileStore.OpenError.taken) { try SpillFileStore(folder: folder) }
    try scratch.write([3, 4, 5], to: "block-7")
    #expect(try scratch.read("block-7") == [3, 4, 5])
    #expect(throws: BlockStoreError.self) { try scratch.write([6], to: "block-7") }
    #expect(throws: BlockStoreError.missing("block-8")) { try scratch.read("block-8") }
    for name in ["../secret", "", ".", "a", "block-", "block-1x"] {
      #expect(throws: BlockStoreError.missing(name)) { try scratch.read(name) }
    }
    try scratch.write([], to: "block-9")
    try scratch.remove("block-7")
    #expect(throws: BlockStoreError.missing("block-7")) { try scratch.read("block-7") }
    // The folder was there before.
    scratch.close()
    #expect(try FileSystem.entryNames(in: folder) == [])
    try FileSystem.makeFolders(Path.join(folder, "block-1"))
    #expect(throws: SpillFileStore.OpenError.occupied(name: "block-1")) {
      try SpillFileStore(folder: folder)
    }
  }

  @Test("A folder that goes away is an error, and no crash")
  func gone() throws {
    let folder = Path.join(
      FileManager.default.temporaryDirectory.path, "nocturne-scratch-\(UUID().uuidString)")
    let scratch = try SpillFileStore(folder: folder)
    try FileSystem.remove(folder)
    #expect(throws: BlockStoreError.self) { try scratch.write([1], to: "block-0") }
    scratch.close()
  }
}
