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

  @Test("More than f Byzantine nodes need 'unsafe'")
  func byzantineNodes() throws {
    let line = "check: {byzantine: {nodes: [replica 0, replica 1]}}"
    #expect(try Self.check(line, ["--set", "unsafe=true", "--states", "10"]).exit == .inconclusive)
    let other = "check: {with: {unsafe: true}, byzantine: {nodes: [replica 0, replica 1]}}"
    #expect(try Self.check(other, ["--states", "10"]).exit == .inconclusive)
    let few = "check: {with: {f: 1}, byzantine: {nodes: [replica 0, replica 1]}}"
    #expect(try Self.check(few, ["--states", "1k"]).errors.contains("[too-many-byzantine-nodes]"))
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
