import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Verification in a second process")
struct VerificationTests {
  @Test("A node that reads its process's number is caught, and the first event is named")
  func impureNode() throws {
    let folder = try TemporaryFolder()
    let file = Path.join(folder.path, "impure.yaml")
    let scenario = "name: impure\nsystem: impure\nlinks: {all: {delay: 1 ms}}\n"
    try AtomicFile.write(scenario + TestScale.input("", quick: "duration: 9100 ms\n"), to: file)
    let outcome = try runFixtureProgram([
      "run", file, "--verify", "--out", Path.join(folder.path, "results"),
    ])
    #expect(outcome.exitCode == Int(ExitCode.internalFault.rawValue))
    #expect(outcome.errorText.contains("[not-deterministic]"))
    // Two starts, then the messages of rounds 0 to 9,000: the first to carry the number comes next.
    #expect(
      outcome.errorText.contains("the first difference is in event 9004"), "\(outcome.errorText)")
    #expect(outcome.errorText.contains("the other process:"))
    let root = folder.path + "/results"
    let stored = nocturne(["results", "show", "impure", "--json", "--out", root])
    #expect(stored.exit == .internalFault && stored.output.contains(#""met": false"#))
    #expect(nocturne(["results", "list", "--out", root]).output.contains(" NO "))
    #expect(nocturne(["report", root, "--format", "junit"]).output.contains("NOT DETERMINISTIC"))
  }
}
