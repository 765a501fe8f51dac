import FoundationEssentials
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The user's files are never overwritten")
struct OverwriteProtectionTests {
  private func run(_ words: String...) -> (exit: ExitCode, output: String, errors: String) {
    let console = CapturedConsole()
    let exit = Command.main(words, console: console)
    return (exit, console.output, console.errors)
  }

  private func text(_ path: String) throws -> String {
    String(decoding: try FileSystem.content(of: path), as: UTF8.self)
  }

  @Test("Only an unmodified result folder is replaced")
  func results() throws {
    let folder = try TemporaryFolder()
    let result = folder.path + "/noc-quorum-fork/repaired/default/1"
    func again() -> (exit: ExitCode, output: String, errors: String) {
      run("run", "noc-quorum-fork", "--quiet", "--out", folder.path)
    }
    #expect(again().exit == .met)
    #expect(again().exit == .met, "it is its own")
    try AtomicFile.write("mine", to: result + "/notes.txt")
    let refused = again()
    #expect(refused.exit == .inputOutput && refused.output.isEmpty, "before anything runs")
    #expect(refused.errors.contains("it holds 'notes.txt', which 'run' has not written"))
    #expect(try text(result + "/notes.txt") == "mine")
    try FileSystem.remove(result + "/notes.txt")
    #expect(again().exit == .met)
    let report = result + "/result.json"
    try AtomicFile.write(try text(report).replacing("\"violated\"", with: "\"holds\""), to: report)
    #expect(again().errors.contains("somebody has changed what 'run' wrote there"))
    let replayed = run("replay", result)
    #expect(replayed.exit == .badInput && replayed.errors.contains("is damaged"))
  }

  @Test("Two scenarios with the same name are rejected")
  func namesakes() throws {
    let folder = try TemporaryFolder()
    for name in ["a", "b"] {
      try AtomicFile.write(
        "name: same\nsystem: three-phase\nn: 4\n", to: "\(folder.path)/\(name).yaml")
    }
    let a = folder.path + "/a.yaml"
    let b = folder.path + "/b.yaml"
    let both = run("run", a, b, "--quiet", "--out", folder.path + "/results")
    #expect(both.exit == .usage && both.errors.contains("is called 'same' like"), "\(both.errors)")
    #expect(run("run", a, a, "--quiet", "--out", folder.path + "/results").exit == .met)
  }

  @Test("A saved run that somebody has edited is not overwritten")
  func saved() throws {
    let folder = try TemporaryFolder()
    let file = folder.path + "/small.yaml"
    let words = [
      "shrink", "signed-vote", "--case", "broken", "--seed", "2", "--budget", "20", "--out", file,
    ]
    let console = CapturedConsole()
    #expect(Command.main(words, console: console) == .met)
    let edited = try text(file) + "# mine\n"
    try AtomicFile.write(edited, to: file)
    #expect(Command.main(words, console: console) == .usage)
    #expect(try text(file) == edited)
  }

  @Test("One process at a time saves to a folder of checkpoints")
  func checkpoints() throws {
    let folder = try TemporaryFolder()
    let hold = try #require(try CheckpointFileStore(folder: folder.path + "/saved").lock())
    let words = ["check", "two-phase-commit", "--checkpoint", folder.path + "/saved"]
    let console = CapturedConsole()
    #expect(Command.main(words, console: console) == .usage)
    #expect(console.errors.contains("[taken-checkpoint]"), "\(console.errors)")
    hold.unlock()
    #expect(Command.main(words, console: console) == .met)
  }

  @Test("Names of files are completed as they are, and no command in them runs")
  func completion() throws {
    let folder = try TemporaryFolder()
    for name in ["$(touch ran)", "`touch ran`", "a b", "plain"] {
      try AtomicFile.write("", to: "\(folder.path)/scenarios/\(name).yaml")
    }
    let script = """
      cd '\(folder.path)' || exit 1
      \(run("completion", "bash").output)
      COMP_WORDS=(nocturne run ""); COMP_CWORD=2; _nocturne; printf '%s\\n' "${COMPREPLY[@]}"
      """
    let outcome = try Subprocess(executable: "/bin/bash", arguments: ["-c", script]).run()
    let lines = outcome.outputText.split(separator: "\n")
    #expect(lines.count == 4 && lines.contains("plain") && lines.contains("a\\ b"), "\(lines)")
    #expect(!(try FileSystem.entryNames(in: folder.path)).contains("ran"))
  }
}
