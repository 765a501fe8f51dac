import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Diagnostics of check")
struct CheckMistakeTests {
  private static func check(_ words: [String]) -> Answer { nocturne(["check"] + words) }

  /// Checks a scenario whose eighth line, the last one, is given.
  private static func check(
    _ line: String, _ words: [String] = []
  ) throws -> Answer {
    let folder = try TemporaryFolder()
    let path = folder.path + "/small.yaml"
    try AtomicFile.write(
      """
      name: small
      system: three-phase
      n: 4
      f: 1
      # One slot is enough.
      parameters: {slots: 1, payload: 8 B, payloads: 2}
      links: {default: {delay: 1 ms}}
      \(line)

      """, to: path)
    return check([path] + words)
  }

  @Test(
    "A bad value is reported at its source",
    arguments: [
      ("check: {with: {n: 3}}", "small.yaml:8:19: error: ", "too-few-replicas"),
      ("check: {budgets: {crash: 32}}", "small.yaml:8:26: error: ", "out-of-range"),
      ("check: {timers: 32}", "small.yaml:8:17: error: ", "out-of-range"),
      ("check: {time: {ticks: 3}}", "small.yaml:8:9: error: ", "unknown-field"),
      ("check: {expect: {distinct: -1}}", "small.yaml:8:28: error: ", "out-of-range"),
      (
        "check: {expect: {Agreement: {verdict: violated, steps: -3}}}", "small.yaml:8:56: error: ",
        "out-of-range"
      ),
      (
        "check: {byzantine: {nodes: [replica 0, replica 1]}}", "small.yaml:8:20: error: ",
        "too-many-byzantine-nodes"
      ),
    ])
  func places(line: String, place: String, code: String) throws {
    let found = try Self.check(line)
    #expect(found.exit == .badInput)
    #expect(found.errors.contains(place) && found.errors.contains("[\(code)]"), "\(found.errors)")
    #expect(!found.errors.contains("--set"))
  }

  @Test("More than f Byzantine nodes need 'unsafe'")
  func byzantineNodes() throws {
    let line = "check: {byzantine: {nodes: [replica 0, replica 1]}}"
    #expect(try Self.check(line, ["--set", "unsafe=true", "--states", "1k"]).exit != .badInput)
    let other = "check: {with: {unsafe: true}, byzantine: {nodes: [replica 0, replica 1]}}"
    #expect(try Self.check(other, ["--states", "1k"]).exit != .badInput)
    let few = "check: {with: {f: 1}, byzantine: {nodes: [replica 0, replica 1]}}"
    #expect(try Self.check(few, ["--states", "1k"]).errors.contains("[too-many-byzantine-nodes]"))
  }

  @Test("A bad bound is reported at --bounds")
  func bounds() throws {
    for text in ["views=0", "timers=99", "timers=1,timers=2", "crash=-1", "timers"] {
      let found = try Self.check("check: {}", ["--bounds", text])
      #expect(found.exit == .usage && found.errors.contains("[bad-bound]"), "\(found.errors)")
      #expect(found.errors.hasPrefix("command line:1:"))
    }
    let model = Self.check(["philosophers", "--bounds", "seats=3,seats=4"])
    #expect(model.exit == .usage && model.errors.contains("'seats' is given twice"))
  }

  @Test("Unexpected counts and counterexample lengths are shown")
  func figures() throws {
    func alone(_ line: String, _ words: String...) throws -> Answer {
      try Self.check(line, ["--set", "n=1", "--set", "f=0"] + words)
    }
    let counted = try alone("check: {expect: {distinct: 3, depth: at least 2}}", "--verbose")
    #expect(counted.exit == .unmet)
    let row = counted.output.split(separator: "\n").first { $0.contains("distinct  ") }
    #expect(row?.hasSuffix("3  NO") == true, "\(counted.output)")
    #expect(try alone("check: {expect: {distinct: 3}}").output.contains("but 3 is expected"))
    let json = try alone("check: {expect: {distinct: 3}}", "--json").output
    #expect(json.contains(#""figures":[{"name":"distinct","unit":"count","value":"#))
    #expect(json.contains(#""expected":3,"tolerance":0,"met":false,"bound":"equal"}]"#))
    let open = try alone("check: {expect: {distinct: 3}}", "--states", "1")
    #expect(open.exit == .inconclusive && open.output.contains("not known"))
    let fork = ["three-phase-forks", "--case", "one-of-three"]
    #expect(Self.check(fork + ["--search", "random"]).exit == .inconclusive)
    let steps = Self.check(
      fork + ["--set", "check.expect={Agreement: {verdict: violated, steps: 7}}"])
    #expect(steps.exit == .unmet && steps.output.contains("Agreement.steps"))
  }

  @Test(
    "An option without effect is refused",
    arguments: [
      ["philosophers", "--set", "n=4"], ["philosophers", "--case", "x"],
      ["philosophers", "--walks", "5"], ["philosophers", "--steps", "5"],
      ["philosophers", "--seed", "5"], ["philosophers", "--checkpoint-every", "1 min"],
      ["philosophers", "--explore", "--search", "random"],
      ["three-phase-forks", "--case", "two-of-four", "--explore", "--reduce", "por"],
    ])
  func idle(words: [String]) {
    let found = Self.check(words)
    #expect(found.exit == .usage && found.errors.contains("[idle-option]"), "\(found.errors)")
  }

  @Test("Foreign files and folders are not overwritten")
  func foreign() throws {
    let folder = try TemporaryFolder()
    let own = folder.path + "/graph.dot"
    let other = folder.path + "/notes.txt"
    try AtomicFile.write("precious", to: other)
    for _ in 1...2 {
      #expect(Self.check(["philosophers", "--bounds", "seats=3", "--graph", own]).exit == .met)
    }
    for path in [other, "/dev/null", folder.path] {
      let found = Self.check(["philosophers", "--graph", path])
      #expect(found.exit == .usage && found.errors.contains("[occupied-path]"), "\(found.errors)")
      #expect(found.errors.contains("^~"), "\(found.errors)")
      let saved = Self.check(["three-phase-forks", "--case", "two-of-four", "--save", path])
      #expect(saved.exit == .usage && saved.errors.contains("[occupied-path]"), "\(saved.errors)")
    }
    let saved = Self.check(["two-phase-commit", "--checkpoint", folder.path])
    #expect(saved.exit == .usage && saved.errors.contains("holds 'graph.dot'"), "\(saved.errors)")
    #expect(try FileSystem.content(of: other) == Array("precious".utf8))
    #expect(FileSystem.kind(of: "/dev/null") == .other)
    #expect(throws: FileError.self) { try AtomicFile.write("x", to: "/dev/null") }
  }

  #if os(Linux)
    @Test("An unreadable scenario is reported as an I/O error")
    func unreadable() {
      // The file exists, but it is the kernel's.
      let found = Self.check(["/proc/self/mem"])
      #expect(found.exit == .inputOutput && found.errors.contains("/proc/self/mem"))
    }
  #endif
}
