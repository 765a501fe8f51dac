import NocturneRegistration
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Walks through models, and their graphs")
struct CheckWalkTests {
  private static func explore(_ model: String, _ lines: String..., options: [String] = []) -> String
  {
    let console = CapturedConsole(input: lines)
    #expect(Command.main(["check", model, "--explore"] + options, console: console) == .met)
    return console.output
  }

  @Test("A step can be undone and redone")
  func steps() throws {
    let output = Self.explore(
      "peterson", "1", "b", "f", "p", "7", "b", "b", "f", "f", "f", "q", "1")
    #expect(output.contains("  1. want 0: process 0 = wants"))
    #expect(output.contains("after 1 step:\n  process 0 = wants\n"))
    #expect(output.contains("> p\n1 1\n"))
    #expect(output.contains("'7' is not a step: enter a number from 1 to 2, or '?'"))
    #expect(output.contains("this is the beginning"))
    #expect(output.contains("there is no step to redo"))
    // After the end nothing is read.
    #expect(output.hasSuffix("> q\n"))
  }

  @Test("A written path can be replayed from its file")
  func path() throws {
    let folder = try TemporaryFolder()
    let file = folder.path + "/path.txt"
    let walked = Self.explore("atomic-commit", "1", "2", "1", "w \(file)")
    #expect(walked.contains("written: 3 steps"))
    let lines = String(decoding: try FileSystem.content(of: file), as: UTF8.self)
    #expect(lines == "1\n2\n1\n")
    // The replay prints the same text as the walk before its `w` command.
    let again = Self.explore("atomic-commit", "1", "2", "1")
    #expect(again.contains("after 3 steps:") && walked.hasPrefix(again))
  }

  @Test("The ring begins in any of its states, and one of them is chosen")
  func beginnings() {
    let output = Self.explore(
      "token-ring", "3", "b", "2", "w", "?", options: ["--bounds", "machines=4"])
    #expect(output.contains("256 initial states: choose one by number"))
    #expect(output.contains("'w' takes the name of a file") && output.contains("take step N"))
  }

  @Test("A walked path is saved as a scenario with the verdicts that it shows")
  func scenario() throws {
    let folder = try TemporaryFolder()
    let fork = folder.path + "/a.yaml"
    let calm = folder.path + "/b.yaml"
    let own = folder.path + "/c.yaml"
    try AtomicFile.write("name: own\n", to: own)
    // In the second initial state the leader's twins propose different payloads.
    let walks = [
      "2", "1", "w \(calm)", "1", "2", "4", "6", "6", "w \(fork)", "w \(own)", "w \(own)/x.yaml",
    ]
    let console = CapturedConsole(input: walks + ["p"])
    let words = [
      "check", "three-phase-forks", "--case", "one-of-three", "--bounds", "duplicate=0",
      "--explore",
    ]
    #expect(Command.main(words, console: console) == .inputOutput)
    #expect(console.output.contains("2. begins: ") && console.output.contains("1. begins\n"))
    #expect(console.output.contains("written: \(fork), for 'nocturne run' and 'nocturne replay'"))
    #expect(console.output.contains("'\(own)' exists, and 'check' has not written it"))
    // A file that cannot be written does not end the walk.
    #expect(console.output.contains("> p\n2 1 1 2 4 6 6\n"))
    for (file, shown) in [(fork, "Agreement violated"), (calm, "Agreement vacuous")] {
      let run = CapturedConsole()
      let exit = Command.main(["run", file, "--quiet", "--out", folder.path], console: run)
      #expect(exit == .met && run.output.contains(shown), "\(run.output) \(run.errors)")
    }
    let saved = String(decoding: try FileSystem.content(of: fork), as: UTF8.self)
    #expect(
      saved.contains("expect: {Agreement: violated}")
        && saved.contains(words.joined(separator: " ")))
    #expect(Self.explore("peterson", "1", "w \(fork)").contains("a model's run cannot be saved"))
  }

  @Test("A graph has all states and steps")
  func graph() throws {
    let folder = try TemporaryFolder()
    let file = folder.path + "/states.dot"
    let console = CapturedConsole()
    let words = ["check", "philosophers", "--bounds", "seats=3", "--graph", file]
    #expect(Command.main(words, console: console) == .met)
    #expect(console.output == "written: \(file), 12 states\n")
    let text = String(decoding: try FileSystem.content(of: file), as: UTF8.self)
    let lines = text.split(separator: "\n")
    #expect(lines[1] == "digraph \"philosophers\" {" && lines[lines.count - 2] == "}")
    #expect(lines.last?.hasPrefix("// seal ") == true)
    // `check` generates 23 states, of which one is initial.
    #expect(lines.count { $0.contains(" -> ") } == 22)
    #expect(lines.count { $0.contains("label=\"philosopher 0 = ") } == 12)
    #expect(lines.count { $0.contains("peripheries=2") } == 1)
    #expect(Command.main(words + ["--states", "5"], console: console) == .inconclusive)
    let missing = ["check", "peterson", "--graph", folder.path + "/no/such/x.dot"]
    #expect(Command.main(missing, console: console) == .met)
  }
}
