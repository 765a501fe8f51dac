import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Canonical @Labelled @Facts
private enum Call: Facts {
  case sent(unit: String, call: Int, isUrgent: Bool)
}

@Suite("Output that explains itself")
struct ExplanationTests {
  private func run(_ formula: String, _ option: String = "--explain") throws -> Answer {
    try run([formula], option)
  }

  private func run(_ formulas: [String], _ option: String) throws -> Answer {
    let names = formulas.indices.map { $0 == 0 ? "P" : "P\($0)" }
    let entries = zip(names, formulas).map { "\($0): '\($1)'" }
    return try TemporaryFolder().run(
      """
      crypto: ideal
      clients: {count: 1, load: {rate: 2/s, commands: 2}}
      duration: 3 s
      properties: [\(names.joined(separator: ", "))]
      formulas: {\(entries.joined(separator: ", "))}
      """, option)
  }

  private func read(_ text: String) -> (formula: PropertyFormula?, diagnostics: [Diagnostic]) {
    PropertyFormula.read(
      name: "P", SourceText(name: "P", text: text), DirectProjection<Call>.schema)
  }

  @Test(arguments: [
    (#"G !sent(unit: "A7", isUrgent: true)"#, #"sent(unit: "A7", isUrgent: 1)"#),
    (#"G !sent(unit: "A7", isUrgent: false)"#, nil), (#"G !sent(unit: "")"#, nil),
    (#"forall u: G (sent(unit: u) -> u = "A7")"#, #"u = "Zoë \"2\"""#),
    (#"forall u: G (sent(unit: u) -> "B" != u)"#, nil),
    (#"G (sent -> sent(unit: "B"))"#, #"sent(unit: "B") fails"#),
  ])
  func factsHoldStrings(formula: String, explanation: String?) throws {
    var monitor = try #require(read(formula).formula).makeProperty(DirectProjection<Call>.self)
      .makeMonitor()
    monitor.runDidStart(correct: NodeSet(0..<1))
    let found = zip(UInt64(1)..., ["A7", "Zoë \"2\""]).compactMap {
      monitor.observe(
        .sent(unit: $1, call: 1, isUrgent: true), .latch,
        at: RunPosition(step: $0, microseconds: 0, node: 0))
    }
    #expect(
      explanation.map { found.first?.explanation.contains($0) == true } ?? found.isEmpty, "\(found)"
    )
  }

  @Test(arguments: [
    #"u < "B""#, "u = 1", "u = c", #"c = "A""#, "u + 1 = c", "sent(unit: u + 1)",
    "max v: sent(unit: v) > 0", "increasing a -> b: sent(unit: a, call: b)",
  ])
  func aStringIsNoNumber(part: String) {
    let (formula, diagnostics) = read("forall u, c: G (sent(unit: u, call: c) -> \(part))")
    #expect(formula == nil && diagnostics.first?.message.contains("a string") == true)
  }

  @Test(
    arguments: TestScale.sample(
      [
        ("submitted(m) -> F[<=1s] shownFinal(command: m)", true),
        ("!submitted(m) | F (shown(command: m) | abandoned(m))", true),
        ("submitted(m) -> F O shownFinal(command: m)", false),
        ("O submitting(m) -> F shownFinal(command: m)", true),
        ("submitted(m) -> (O shownFinal(command: m) | F shownFinal(command: m))", false),
        ("submitting(m) -> F shownFinal(command: m)", false),
        ("(submitted(m) & !outcome(command: m)) -> F shownFinal(command: m)", false),
        ("submitted(m) -> F final(command: m)", false),
      ], quick: 2))
  func aLastingFactAwaitsAPulse(body: String, isMistake: Bool) throws {
    let answer = try run("forall m: G (\(body))")
    #expect(answer.errors.contains("[awaited-pulse]") == isMistake, "\(answer)")
    #expect(answer.exit == (isMistake ? .unmet : .met), "\(answer)")
  }

  @Test func eachShownFactCanStandInAFormula() throws {
    let output = try run("G !final", "--verbose").output
    let facts = output.matches(of: /\n +\+(\w+\(.*\))(?=\n)/).map {
      $0.1.replacing(/: ([A-Z]|[0-9a-f]{12}|\d+ us)\b/, with: ": _")
    }
    let shown = Dictionary(facts.map { ($0.prefix { $0 != "(" }, $0) }) { first, _ in first }
    #expect(shown["exec"] != nil && shown.count > 4, "\(output)")
    let each = shown.values.map { "F \($0)" }
    for formulas in TestScale.input(each.map { [$0] }, quick: [each]) {
      #expect(try run(formulas, "--quiet").exit == .met, "\(formulas)")
    }
  }

  @Test(arguments: [["run", "--seed", "2"], ["check", "--reduce", "sets"]])
  func aFailureHasItsMeaning(command: [String]) throws {
    let folder = try TemporaryFolder()
    let output = nocturne(command + ["signed-vote", "--case", "broken", "--out", folder.path])
      .output
    #expect(output.contains("Agreement requires: G (count v"), "\(output)")
  }

  @Test func checkListsManyPropertiesByVerdict() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "c.yaml",
      "name: c\nsystem: nocturne\nn: 1\nclients: {count: 1}\ncheck: {commands: 1, timers: 0}\n")
    let fewer = ["--set", "properties=[S1, S2, S2f, Agreement, Validity, Integrity]"]
    let words: [String] = ["check", file, "--out", folder.path] + TestScale.input([], quick: fewer)
    let open = nocturne(words)
    let proved = nocturne(words + ["--set", "check.clock=frozen"])
    #expect(open.output.contains("\nnot checked S1, ") && !open.output.contains("\nholds"))
    #expect(proved.output.contains("\nholds       S1, "), "\(proved)")
    #expect(!(open.output + proved.output).contains("verdict:"))
  }

}
