import NocturneKit
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Values, logs and states in traces")
struct TraceDetailTests {
  /// Runs a command on a node that times out and skips a view by choice.
  private func output<Logger: TestLogger>(_: Logger.Type, _ command: String, _ words: String...)
    throws -> String
  {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "log.yaml",
      """
      name: log
      system: skipper
      n: 1
      formulas: {Low: "G !(entered(view: 4) | entered(view: 5))"}
      check: {timers: 3}
      """)
    let system = SystemEntry(replicated: "skipper", about: "Skips views") { _, _ in
      ViewSkipper<Logger>()
    }
    let console = CapturedConsole()
    _ = Command.main([command, file] + words, console: console, systems: [system])
    return console.output + console.errors
  }

  @Test("Log lines appear in traces and causal histories, and do not change the digest")
  func logInSimulation() throws {
    let logged = try output(Verbose.self, "replay", "--trace", "text", "--verbose")
    #expect(logged.ranges(of: "log: in view 0").count == 2, "\(logged)")
    #expect(
      try output(Verbose.self, "replay", "--trace", "jsonl").contains(#""log":["in view 0"]"#))
    let digest = try #require(try output(Silent.self, "replay").firstMatch(of: /digest: \w+/)).0
    #expect(logged.contains(digest))
  }

  @Test("A counterexample shows the log of the choices that it took, and logs add no states")
  func logInCounterexample() throws {
    let logged = try output(Verbose.self, "check")
    #expect(logged.matches(of: /log: in view (\d)/).map(\.1) == ["0", "2", "4"], "\(logged)")
    let states = try #require(try output(Silent.self, "check").firstMatch(of: /\d+ distinct.*/)).0
    #expect(logged.contains(states))
  }

  @Test("A log line is not evaluated unless it is shown")
  func logIsLazy() throws {
    #expect(try output(Forbidden.self, "check", "--bounds", "timers=1").contains("bfs, complete"))
    #expect(try output(Forbidden.self, "replay", "--until", "2").contains("after event 2"))
  }

  @Test("A trace and its causal history give a batch the same name")
  func batchNames() {
    let text = nocturne(["replay", "noc-quorum-fork", "--trace", "text", "--verbose"]).output
    #expect(text.contains(/PREPREPARE batch B +replica 0 → replica 3/))
    #expect(text.contains("replica 3: PREPREPARE view 0 slot 1 batch B from replica 0′"))
    #expect(text.contains("ordered(replica: 1, slot: 1, batch: A)") && !text.contains("storage."))
  }

}

protocol TestLogger: Sendable {
  static func log(_ view: UInt32, _ context: inout Context<Views>)
}

private enum Silent: TestLogger {
  static func log(_ view: UInt32, _ context: inout Context<Views>) {}
}

private enum Verbose: TestLogger {
  static func log(_ view: UInt32, _ context: inout Context<Views>) {
    context.log("in view \(view)")
  }
}

private enum Forbidden: TestLogger {
  static func log(_ view: UInt32, _ context: inout Context<Views>) {
    context.log("\(Issue.record("the log line was evaluated"))")
  }
}

@Canonical
struct ViewSkipper<Logger: TestLogger>: Forging {
  var view: UInt32 = 0

  mutating func step(_ input: Input<Views>, _ context: inout Context<Views>) {
    if case .timerFired = input { view += 1 + UInt32(context.choose(2)) }
    Logger.log(view, &context)
    context.observe(.entered(view: view))
    if view < 4 { context.setTimer(.timeout(view: view), after: Ticks(1)) }
  }

  func signableMessages(given _: [Views.Message], _: inout Context<Views>) -> [Views.Message] { [] }
}
