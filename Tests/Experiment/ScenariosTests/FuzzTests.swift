import NocturneDeterminism
import NocturneDiagnostics
import NocturneScenarios
import NocturneTestScale
import Testing

@Suite("Loading terminates on any input")
struct FuzzTests {
  /// Fragments of YAML and scenario syntax.
  static let pieces = [
    "\t", "- ", "? ", ": ", "&a ", "*a", "!!str ", "|\n", ">\n", "'", "\"", "{", "}", "[", "]", ",",
    "\n", "\n  ", "---\n", "...\n", "%YAML 1.2\n", "#", "\\x", "\r\n", "\u{2028}", "\u{85}",
    "\u{FEFF}", "@", "`", "<<: ", "$a", "$", "let: {a: $a}\n", "let: {a: [$a]}\n", "replica ", "..",
    "0", "999999999", "18446744073709551616", "-1", " ms", " %", "/s", "/0", "null", "~", "true",
    "all", "replicas",
    "sweep: {n: [4, 5]}\n", "cases: [{name: a}]\n", "n: 3\n", "f: 9\n", "é", "\u{0}", "default: ",
    "visible.p50: ", "at least ", "+-", " * ", "never", "unlimited",
  ]

  @Test("Mutated files give cases or diagnostics", arguments: 1...2)
  func mutations(seed: UInt64) throws {
    // The largest file is the slowest, so it is picked rarely.
    let names = ["least", "sweep", "partition", "partition", "sweep", "everything"]
    let corpus = try names.map { try Golden.bytes(of: "Valid/\($0).yaml") }
    var generator = SplitMix64(state: seed)
    for round in 0..<TestScale.count(800, quick: 20) {
      var bytes = corpus[round % 20 == 0 ? 5 : Int(generator.next() % 5)]
      for _ in 0...generator.next() % 6 { mutate(&bytes, &generator) }
      let text = SourceText(name: "fuzz.yaml", bytes: bytes)
      let file = ScenarioFile.load(text, systems: SampleSystems.all)
      #expect(!file.cases.isEmpty || file.diagnostics.hasErrors, "seed \(seed), round \(round)")
      for diagnostic in file.diagnostics {
        let lines = diagnostic.file == text.name ? text.lineCount : 1
        #expect(diagnostic.line >= 1 && diagnostic.line <= lines, "seed \(seed), round \(round)")
        #expect(diagnostic.column >= 1 && !diagnostic.description.isEmpty)
      }
    }
  }

  @Test("Loading terminates with mutated overrides", arguments: 1...2)
  func overrides(seed: UInt64) throws {
    let text = SourceText(
      name: "fuzz.yaml", bytes: try Golden.bytes(of: "Valid/partition.yaml"))
    var generator = SplitMix64(state: seed)
    let keys = ["n", "links.default", "crashes.0.at", "expect.S1", "sweep", "let", "check.with.n"]
    for _ in 0..<TestScale.count(300, quick: 20) {
      var value = Array("{a: [1 ms, $b]}".utf8)
      for _ in 0...generator.next() % 4 { mutate(&value, &generator) }
      var key = Array(keys[Int(generator.next() % UInt64(keys.count))].utf8)
      if generator.next() % 4 == 0 { mutate(&key, &generator) }
      let override = CommandLineOverride(
        key: String(decoding: key, as: UTF8.self), value: String(decoding: value, as: UTF8.self))
      let file = ScenarioFile.load(text, overrides: [override], systems: SampleSystems.all)
      #expect(!file.cases.isEmpty || file.diagnostics.hasErrors, "\(override)")
    }
  }

  private func mutate(_ bytes: inout [UInt8], _ generator: inout SplitMix64) {
    let position = bytes.isEmpty ? 0 : Int(generator.next() % UInt64(bytes.count + 1))
    switch generator.next() % 5 {
    case 0 where position < bytes.count:
      bytes[position] = UInt8(truncatingIfNeeded: generator.next())
    case 1:
      let end = min(bytes.count, position + Int(generator.next() % 20))
      bytes.removeSubrange(position..<end)
    case 2:
      let end = min(bytes.count, position + Int(generator.next() % 60))
      let target = bytes.isEmpty ? 0 : Int(generator.next() % UInt64(bytes.count))
      bytes.insert(contentsOf: bytes[position..<end], at: target)
    case 3: bytes.removeSubrange(position...)
    default:
      let piece = Self.pieces[Int(generator.next() % UInt64(Self.pieces.count))]
      bytes.insert(contentsOf: Array(piece.utf8), at: position)
    }
  }

  @Test(
    "Oversized files are rejected in bounded time",
    arguments: TestScale.sample(OversizedFiles.files.map(\.name), quick: 10))
  func oversizedFiles(name: String) throws {
    let text = try #require(OversizedFiles.files.first { $0.name == name }?.text)
    let file = ScenarioTests.load(text)
    #expect(file.diagnostics.hasErrors)
    #expect(file.diagnostics.count <= 200)
    #expect(file.diagnostics.rendered.utf8.count < 1 << 20)
    let codes = [
      "tens of tens": "too-large", "doubles in a sweep": "too-large",
      "doubles of text": "too-large", "a name in itself": "circular-let",
      "a tower of names": "too-deep",
      "large values of a sweep": "too-many-cases", "names in many cases": "too-many-cases",
      "names in canaries": "too-many-cases",
      "too large": "file-too-large", "many values": "too-large", "unknown fields": "too-large",
      "a large sweep": "too-many-cases", "brackets": "too-deep", "aliases": "yaml-alias",
    ]
    if let code = codes[name] { #expect(file.diagnostics.first?.code == code) }
    #expect(file.diagnostics.allSatisfy { $0.hint != nil })
  }

  @Test("Exponential variable expansion in `--set` is rejected with its location")
  func bombOfOverrides() throws {
    let names = (1..<40).map { "a\($0): [$a\($0 - 1), $a\($0 - 1)]" }.joined(separator: ", ")
    let file = ScenarioTests.load(
      "name: bomb\nsystem: ledger\n",
      [CommandLineOverride(key: "let", value: "{a0: [1, 1], \(names)}")])
    let diagnostic = try #require(file.diagnostics.first)
    #expect(diagnostic.code == "too-large")
    #expect(diagnostic.file.hasPrefix("--set let="))
    #expect(diagnostic.column > 100)
  }

  @Test("Every use of a variable counts towards the expansion limit")
  func expansionWithinBounds() throws {
    func text(_ lists: Int) -> String {
      let values = (0..<100).map { "\($0)" }.joined(separator: ", ")
      let uses = Array(repeating: "$many", count: lists).joined(separator: ", ")
      return "name: many\nsystem: ledger\nlet:\n  many: [\(values)]\n  all: [\(uses)]\n"
    }
    #expect(ScenarioTests.load(text(1_980)).diagnostics.isEmpty)
    let over = ScenarioTests.load(text(1_981))
    #expect(over.diagnostics.map(\.code) == ["too-large"])
    #expect(over.diagnostics.first?.line == 5)
    #expect(over.diagnostics.first?.column == 9 + 1_980 * 7, "the first use too many")
  }
}
