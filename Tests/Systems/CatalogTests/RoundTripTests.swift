import NocturneCatalog
import NocturneDiagnostics
import FoundationEssentials
import NocturneRegistration
import NocturneTestScale
import Testing

@testable import NocturneScenarios

@Suite("Writing and drawing the shipped scenarios")
struct RoundTripTests {
  private static let folder =
    "/" + #filePath.split(separator: "/").dropLast(4).joined(separator: "/") + "/scenarios/"
  private static let files = ((try? FileManager.default.subpathsOfDirectory(atPath: folder)) ?? [])
    .filter { $0.hasSuffix(".yaml") && !$0.contains("claims") }.sorted()

  private static func text(_ file: String) -> SourceText? {
    (try? Data(contentsOf: URL(filePath: folder + file))).map {
      SourceText(name: file, bytes: Array($0))
    }
  }

  private static func cases(of file: String) throws -> [ScenarioCase] {
    let parent = file.split(separator: "/").dropLast().map { $0 + "/" }.joined()
    let loaded = ScenarioFile.load(
      try #require(text(file)), validatesDraws: TestScale.isFull, systems: Systems.all.schemas
    ) {
      text(parent + $0)
    }
    try #require(!loaded.cases.isEmpty, "\(loaded.diagnostics.rendered)")
    return loaded.cases
  }

  @Test(
    "A draw is checked against the file, as '--set' is",
    arguments: [
      "draw: {delta: {oneOf: [100 ms]}}",
      "draw: {clients.groups: {oneOf: [{a: {count: 1}}, {visible: {count: 1}}]}}",
      "let: {c: [{node: replica 1, at: 1 s}]}\ncrashes: $c\n"
        + "draw: {crashes.0.at: {between: [1 ms, 2 s]}}",
    ])
  func invalidDraws(fields: String) {
    let start = "name: a\nsystem: nocturne\nclients: {groups: {a: {count: 1}}}\nduration: 3 s\n"
    func loads(_ text: String) -> Bool {
      !ScenarioFile.load(SourceText(name: "a", text: text), systems: Systems.all.schemas)
        .diagnostics.hasErrors
    }
    #expect(loads(start) && !loads(start + fields))
  }

  @Test("There are files to test")
  func count() { #expect(Self.files.count > 50) }

  @Test(
    "Each case is read as it was written, and drawn as it would be read",
    arguments: TestScale.input(
      files,
      quick: [
        "flatnet/mtr-all-faults.yaml", "ledger/noc-fork-faults.yaml", "market/rta-small.yaml",
      ]))
  func roundTrip(file: String) throws {
    for one in TestScale.sample(try Self.cases(of: file), quick: 2) {
      // `scaling:` needs the file's sweep, so the text is read as one case and not as a file.
      let tree = try #require(YAMLNode.parse(SourceText(name: file, text: one.scenario.yaml)).tree)
      let context = ParseContext(tree, texts: [], systems: Systems.all.schemas)
      let isSame = Scenario(tree, context: context) == one.scenario
      #expect(isSame && !context.hasErrors, "\(one.name) \(context.diagnostics.rendered)")
      guard let plan = one.drawPlan, one.hasDraws else { continue }
      for seed in UInt64(1)...TestScale.count(10, quick: 2) {
        let values = plan.sampleOverrides(seed: seed)
        let read = CaseReader(texts: one.texts, systems: one.systems).parseSampledCase(plan, values)
        let edited = plan.applying(values, to: one.scenario)
        let isSame = edited == read.scenario
        #expect(isSame, "\(one.name), seed \(seed): \(edited?.yaml ?? "not edited")")
      }
    }
  }
}
