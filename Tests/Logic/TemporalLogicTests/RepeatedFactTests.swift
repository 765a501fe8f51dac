import NocturneDeterminism
import NocturneDiagnostics
import Testing

@testable import NocturneTemporalLogic

/// Its facts come from a log. Those with capitals are pulses.
private struct Lines: FactProjection {
  static let schema = FactSchema(
    ["asked", "served", "paid", "Asked", "Served"].map {
      Proposition(
        $0, [.init("key", .value)], "", lifetime: $0.first?.isUppercase == true ? .pulsed : .latched
      )
    })

  func project(
    _ fact: (name: String, key: Int64, lasts: Bool), _ change: FactChange, at moment: RunPosition,
    _ base: inout FactBase
  ) {
    let index = Self.schema.propositionIndex(of: fact.name) ?? 0
    base.insertLogged(index, [FactDatum(fact.key)], beginsLine: true, isSaidToLast: fact.lasts)
  }
}

@Suite("A fact that comes again is not lost")
struct RepeatedFactTests {
  private typealias Line = (name: String, key: Int64, node: UInt16)

  /// A line `crash` is the crash of its node. Each step has `batch` lines.
  private func verdict(_ formula: String, _ lines: [Line], batch: Int = 1, lasts: Bool = false)
    throws -> Verdict
  {
    let read = PropertyFormula.read(name: "P", SourceText(name: "P", text: formula), Lines.schema)
    let property = try #require(read.formula?.makeProperty(Lines.self).formula)
    var monitor = try #require(FormulaProperty.makeMonitor([property]))
    monitor.runDidStart(correct: NodeSet(0..<2))
    var moment = RunPosition(step: 0, microseconds: 0, node: 0)
    for (index, line) in lines.enumerated() {
      let step = UInt64(index / batch + 1)
      moment = RunPosition(step: step, microseconds: step * 1_000, node: line.node)
      if line.name == "crash" {
        monitor.observe(.crash, at: moment)
      } else {
        monitor.observe((line.name, line.key, lasts), .latch, at: moment)
      }
    }
    monitor.endLastStep()
    return monitor.finalResult(0, end: moment).verdict
  }

  private func randomLines(_ names: [String], nodes: UInt64, _ random: inout RandomStream) -> [Line]
  {
    (0...random.randomBelow(6)).map { _ in
      (
        names[Int(random.randomBelow(UInt64(names.count)))], Int64(random.randomBelow(2)) * 3 - 1,
        UInt16(random.randomBelow(nodes))
      )
    }
  }

  @Test("A sum has no verdict once a node has repeated a fact, even after a crash")
  func sums() throws {
    var random = RandomStream(seed: 1, name: "sums", index: 0)
    var seen: Set<Verdict> = []
    for _ in 0..<150 {
      let lines = [("paid", 5, 0)] + randomLines(["paid", "paid", "crash"], nodes: 2, &random)
      var own: [UInt16: [Int64]] = [:]
      var all: Set<Int64> = []
      var expected = Verdict.holds
      for line in lines where expected == .holds && line.name == "paid" {
        if own[line.node, default: []].contains(line.key) { expected = .inconclusive }
        own[line.node, default: []].append(line.key)
        all.insert(line.key)
        if expected == .holds, all.reduce(0, +) > 6 { expected = .violated }
      }
      #expect(try verdict("G (sum k: paid(key: k) <= 6)", lines) == expected, "\(lines)")
      seen.insert(expected)
    }
    #expect(seen == [.holds, .violated, .inconclusive])
  }

  @Test("A wait passes only if each line is answered, or if the patterns say that once is enough")
  func waits() throws {
    var random = RandomStream(seed: 1, name: "waits", index: 0)
    var seen: Set<Verdict> = []
    for round in 0..<150 {
      let lines = randomLines(["asked", "served"], nodes: 2, &random)
      let isKeyed = round.isMultiple(of: 2)
      let formula =
        isKeyed ? "forall k: G (asked(key: k) -> F served(key: k))" : "G (asked -> F served)"
      func has(_ name: String, like line: Line, in part: ArraySlice<Line>) -> Bool {
        part.contains { $0.name == name && (!isKeyed || $0.key == line.key) }
      }
      let asked = lines.indices.filter { lines[$0].name == "asked" }
      if asked.isEmpty { continue }
      let unanswered = asked.filter { !has("served", like: lines[$0], in: lines[$0...]) }
      let once: Verdict =
        asked.allSatisfy { has("served", like: lines[$0], in: lines[...]) }
        ? .holds : .presumablyViolated
      let isRepeated = unanswered.contains { has("asked", like: lines[$0], in: lines[..<$0]) }
      let expected = once == .holds && isRepeated ? .inconclusive : once
      #expect(try verdict(formula, lines) == expected, "\(formula): \(lines)")
      #expect(try verdict(formula, lines, lasts: true) == once, "\(formula): \(lines)")
      let pulses = lines.map { (($0.name == "asked" ? "Asked" : "Served"), $0.key, $0.node) }
      let pulsed = formula.replacing("asked", with: "Asked").replacing("served", with: "Served")
      let each: Verdict = unanswered.isEmpty ? .holds : .presumablyViolated
      #expect(try verdict(pulsed, pulses, batch: 1 + round % 3) == each, "\(pulsed): \(lines)")
      seen.insert(expected)
    }
    #expect(seen == [.holds, .presumablyViolated, .inconclusive])
  }

  @Test("Each conjunct, a deadline and an excuse count for a repeated premise too")
  func shapes() throws {
    let again: [Line] = [("asked", 0, 0), ("served", 0, 0), ("paid", 0, 0), ("asked", 0, 0)]
    let idle: [Line] = Array(repeating: ("Asked", 0, 0), count: 5)
    let rows: [(formula: String, more: [Line], verdict: Verdict)] = [
      ("G (asked -> (F served & F paid))", [("served", 0, 0)], .inconclusive),
      ("G (asked -> (F served & F paid))", [("served", 0, 0), ("paid", 0, 0)], .holds),
      ("G (asked -> F (served | paid))", [("paid", 0, 0)], .holds),
      ("G (!asked | F served)", [], .inconclusive),
      ("G (asked -> F (served | crashed(node: 0)))", [("crash", 0, 0)], .holds),
      ("G (asked -> F[<=3ms] served)", [("served", 0, 0)], .holds),
      ("G (asked -> F[<=3ms] served)", idle + [("served", 0, 0)], .inconclusive),
      ("G (asked -> O asked) & F served", [], .holds),
    ]
    for row in rows { #expect(try verdict(row.formula, again + row.more) == row.verdict, "\(row)") }
  }
}
