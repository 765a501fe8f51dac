import NocturneDeterminism
import NocturneDiagnostics
import NocturneScenarios
import Testing

@Suite("Topologies")
struct TopologyTests {
  private static func load(_ topology: String, size: Int) -> ScenarioFile {
    var schema = SampleSystems.ledger
    schema.implements.append(.topology)
    return ScenarioFile.load(
      SourceText(
        name: "t.yaml", text: "name: t\nsystem: ledger\nn: \(size)\ntopology: \(topology)"),
      overrides: [], systems: [schema])
  }

  private static func graph(_ topology: String, size: Int) throws -> [[Int]] {
    try #require(load(topology, size: size).cases.first).scenario.neighbours()
      .map { $0.map { Int($0.index) } }
  }

  /// The number of hops from node 0 to the farthest node; nil if some node is unreachable.
  private static func depth(of graph: [[Int]]) -> Int? {
    var seen = Set([0])
    var level = [0]
    var depth = -1
    while !level.isEmpty {
      level = level.flatMap { graph[$0] }.filter { seen.insert($0).inserted }
      depth += 1
    }
    return seen.count == graph.count ? depth : nil
  }

  @Test(
    "Small graphs have the edges that were drawn by hand",
    arguments: [
      ("full", [[1, 2, 3], [0, 2, 3], [0, 1, 3], [0, 1, 2]]),
      ("line", [[1], [0, 2], [1, 3], [2]]),
      ("ring", [[1, 3], [0, 2], [1, 3], [0, 2]]), ("tree", [[1, 2], [0, 3], [0], [1]]),
      ("{kind: tree, degree: 3}", [[1, 2, 3], [0], [0], [0]]), ("line", [[]]),
    ])
  func byHand(topology: String, expected: [[Int]]) throws {
    #expect(try Self.graph(topology, size: expected.count) == expected)
  }

  @Test("Random graphs are simple, undirected and connected", arguments: [4, 5, 6, 9, 12, 40])
  func randomGraphs(size: Int) throws {
    for degree in 2..<min(size, 9) where (size * degree).isMultiple(of: 2) {
      let canRewire = degree >= 4 && degree.isMultiple(of: 2)
      for kind in ["regular"] + (canRewire ? ["small-world, rewire: 100 %"] : []) {
        let graph = try Self.graph("{kind: \(kind), degree: \(degree), seed: \(size)}", size: size)
        #expect(Self.depth(of: graph) != nil && graph.joined().count == size * degree)
        for (node, others) in graph.enumerated() {
          #expect(others == Set(others).subtracting([node]).sorted())
          #expect(others.allSatisfy { graph[$0].contains(node) })
          #expect(others.count == degree || kind != "regular")
        }
      }
    }
  }

  @Test("Random edges make a ring shallow, and only the seed decides them")
  func depths() throws {
    func graph(_ fields: String) throws -> [[Int]] {
      try Self.graph("{degree: 4, kind: \(fields)}", size: 1_200)
    }
    #expect(try Self.depth(of: graph("ring")) == 300)
    #expect(try graph("small-world, rewire: 0 %") == graph("ring"))
    #expect(try (10...50).contains(Self.depth(of: graph("small-world")) ?? 0))
    // Five hops reach at most 1 + 4 + 12 + 36 + 108 + 324 nodes.
    #expect(try (6...10).contains(Self.depth(of: graph("regular")) ?? 0))
    #expect(try graph("regular") == graph("regular, seed: 1"))
    #expect(try graph("regular") != graph("regular, seed: 2"))
  }

  @Test(
    "An impossible topology gets one error at its line",
    arguments: [
      ("{kind: regular, degree: 3}", 7), ("{kind: regular, degree: 8}", 8), ("ring", 2),
      ("{kind: regular, degree: 1}", 8), ("{kind: ring, degree: 3}", 8), ("full", 2_000),
      ("{kind: small-world, degree: 2}", 8), ("{kind: line, degree: 2}", 8), ("rink", 8),
      ("{kind: ring, seed: 2}", 8), ("{kind: regular, rewire: 1 %}", 8), ("[ring]", 8),
    ])
  func impossible(topology: String, size: Int) {
    let diagnostics = Self.load(topology, size: size).diagnostics
    #expect(diagnostics.count == 1 && "\(diagnostics)".contains("t.yaml:4:"), "\(diagnostics)")
  }
}
