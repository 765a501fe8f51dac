import NocturneKit
import Testing

@testable import NocturneLinux

@Suite("The frames of a script that fails")
struct TracebackTests {
  private typealias Call = (function: String, line: Int)

  /// What an interpreter prints for calls of `/app/s`, the innermost first, and the frame of each.
  private static let languages:
    [(print: @Sendable ([Call]) -> [String], frame: @Sendable (Call) -> String)] = [
      (
        { calls in
          ["Traceback (most recent call last):"]
            + calls.reversed().flatMap {
              [#"  File "/app/s", line 1, in \#($0.function)"#, "    f(\($0.line))", "    ^^^"]
            } + [#"  File "/usr/lib/python3.11/json/a.py", line 3, in load"#, "KeyError: 1"]
        }, { "\($0.function) f(\($0.line))" }
      ),
      (
        { calls in
          ["/app/s:1", "  throw e", "  ^", "", "Error: no"]
            + calls.map { "    at \($0.function) (/app/s:\($0.line):7)" }
            + ["    at node:internal/main:2:3 {", "  code: 'E'", "}", "", "Node.js v18.19.0"]
        }, { "\($0.function) s:\($0.line)" }
      ),
      (
        { calls in
          ["/usr/lib/ruby/3.1.0/set.rb:4:in `add': no (RuntimeError)"]
            + calls.map { "\tfrom /app/s:\($0.line):in '\($0.function)'" }
        }, { "\($0.function) s:\($0.line)" }
      ),
      (
        { calls in
          ["no room at all at /app/s line \(calls[0].line), <IN> line 9."]
            + calls.dropFirst().map { "\tmain::f(1) called at /app/s line \($0.line)" }
        }, { "s line \($0.line)" }
      ),
    ]

  private static func frames(_ lines: [String]) -> [String] {
    var log = RecentLog()
    log.add(Bytes((lines.joined(separator: "\n") + "\n").utf8), at: 0)
    return log.scriptFrames(at: 0).map { "\($0.function) \($0.place)" }
  }

  @Test("They are the calls of the last traceback, unless another error follows it")
  func randomStacks() {
    var random = RandomStream(seed: 1, name: "tracebacks", index: 0)
    func calls() -> [Call] {
      (0...random.randomBelow(3)).map { _ in
        ("f\(random.randomBelow(9))", 1 + Int(random.randomBelow(500)))
      }
    }
    for round in 0..<12 {
      let language = Self.languages[round % Self.languages.count]
      let earlier = Self.languages[Int(random.randomBelow(4))].print(calls())
      let own = calls()
      let log = ["is ready"] + earlier + ["goes on"] + language.print(own)
      #expect(Self.frames(log) == own.map(language.frame), "\(log)")
      #expect(Self.frames(log + ["fatal: no disk"]).isEmpty, "\(log)")
    }
  }

  @Test("A shell names its line only in its last words")
  func shells() {
    #expect(Self.frames(["/app/s: line 4: TERM: unbound variable"]) == ["s line 4"])
    #expect(Self.frames(["/app/s: 7: serve: not found"]) == ["s line 7"])
    #expect(Self.frames(["/app/s: 7: serve: not found", "goes on"]).isEmpty)
  }

  @Test("A symptom without a frame of the user's code names no bug")
  func symptoms() {
    let signatures = [
      "exit code 1: E in load (assert x) < main (call)", "exit code 1: E in python3.11 (end)",
      "your program is in a busy loop (start)", "the program exited with code 0",
    ]
    let named = signatures.filter { Symptom(property: Panic.property, signature: $0).namesOneBug }
    #expect(named == [signatures[0]])
  }
}
