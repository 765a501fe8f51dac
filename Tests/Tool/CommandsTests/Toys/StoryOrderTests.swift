import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The story of a random failing run agrees with its trace")
struct StoryOrderTests {
  /// A flood along random edges. Each fact names its node's life, so that it stands once in a run.
  @Canonical fileprivate struct Flood: ToyNode {
    typealias S = Toy

    /// The node to which each node does not send, by hop.
    let leftOut: [[UInt8]]
    /// Shrinking may try a smaller cluster.
    let size: Int
    let needsRestart: Bool
    let needsDisorder: Bool
    var life: UInt8 = 0
    var seen: [UInt8] = []

    mutating func start(durable: [Toy.Record], _ context: inout Context<Toy>) {
      life = UInt8(min(durable.count, 20))
      _ = context.write(.value(0), to: .disk)
      for node in 1..<size where context.me == NodeID(0) {
        context.send(.go(value: 0), to: NodeID(node))
      }
    }

    mutating func receive(
      _ message: Toy.Message, from sender: NodeID, _ context: inout Context<Toy>
    ) {
      guard case .go(let hop) = message, hop <= leftOut.count, !seen.contains(hop) else { return }
      seen.append(hop)
      context.observe(.chose(value: 10 * (life + 1) + hop))
      if hop < leftOut.count {
        for node in 0..<size where node != leftOut[Int(hop)][Int(context.me.index)] {
          context.send(.go(value: hop + 1), to: NodeID(node))
        }
      } else if life > 0 || !needsRestart, needsDisorder ? seen != seen.sorted() : seen.count > 1 {
        context.observe(.bad)
      }
    }
  }

  private struct Event {
    let step: UInt64
    let node, action: String
    let facts: [String]
    let causes: [UInt64]

    init(_ line: Substring) throws {
      let json = try JSON(parsing: Array(line.utf8))
      step = json["step"]?.number ?? 0
      node = json.texts(at: "node").joined()
      action = json.texts(at: "action").joined()
      facts = json.texts(at: "facts.*")
      causes = ["origin", "previous"].compactMap { json[$0]?.number }
    }
  }

  @Test("Rows follow causes and crashes, and each need is in the run")
  func order() throws {
    let seeds: UInt64 = TestScale.count(24, quick: 1)
    var stories: UInt64 = 0
    for seed in 0..<seeds {
      var random = RandomStream(seed: seed, name: "edges", index: 0)
      let leftOut: [[UInt8]] = (0..<2 + random.randomBelow(2)).map { _ in
        (0..<4).map { _ in UInt8(random.randomBelow(4)) }
      }
      let system = SystemEntry(replicated: "flood", about: "", stores: ["disk"]) { scenario, _ in
        Flood(
          leftOut: leftOut, size: scenario.cluster.replicas, needsRestart: seed % 3 != 1,
          needsDisorder: seed % 3 != 0)
      }
      let bench = try Workbench(
        system,
        "n: 4\nduration: 200 ms\nlinks: {default: {delay: 5 ms}}\nformulas: {P: 'G !bad'}")
      let hunt = bench.answer([
        "hunt", bench.scenario, "--runs", "2000", "--fail-fast", "1", "--jobs", "1",
      ])
      // Some edges make the bug rare, and a pass has no story.
      if hunt.exit == .met { continue }
      stories += 1
      let answer = hunt.output
      let saved = try #require(answer.firstMatch(of: /\nreplay: .* (\S+\.yaml)/), "\(hunt)").1
      let lines = bench.answer(["replay", String(saved), "--trace", "jsonl"]).output
      let trace = try lines.split(separator: "\n").filter { $0.hasPrefix("{") }.map(Event.init)
      try checkOrder(of: answer, trace)
      try checkSummary(answer.replacing(/\s+/, with: " "), trace, lines: lines)
    }
    #expect(stories >= seeds - seeds / 8)
  }

  /// The steps that the story names by a fact or a crash, with their sentences and places in them.
  private func places(in answer: String, _ trace: [Event]) throws -> [UInt64: [Int]] {
    let story = try #require(answer.firstMatch(of: /\nThe run .*\n((?:  .*\n)+)/)).1
    let joined: Substring = story.replacing(/\n {11,}(?=[^r ])/, with: " ")
    let rows: Substring = joined.replacing(/hop \d+/, with: "").replacing("; ", with: "\n")
    var places: [UInt64: [Int]] = [:]
    for (row, sentence) in rows.split(separator: "\n").enumerated() {
      guard let subject = sentence.prefixMatch(of: /\s*((?:r\d, )*r\d)\s/)?.1 else { continue }
      let named = sentence.matches(of: /chose\(value (\d+)\)|crashes/)
      for (place, found) in named.enumerated() {
        for node in subject.filter(\.isNumber) {
          // A crash that the story leaves out comes after all that it tells of this node.
          let own: [Event] = trace.filter { $0.node == "replica \(node)" && places[$0.step] == nil }
          let event: Event? = own.first {
            guard let value = found.1 else { return $0.action == "crash" }
            return $0.facts.contains("+chose(value: \(value))")
          }
          places[try #require(event, "\(sentence)").step] = [row, place]
        }
      }
    }
    return places
  }

  private func checkOrder(of answer: String, _ trace: [Event]) throws {
    let places = try places(in: answer, trace)
    #expect(places.count >= 2, "an order needs two steps: \(answer)")
    var pasts: [UInt64: Set<UInt64>] = [:]
    for event in trace {
      pasts[event.step] = Set(event.causes + event.causes.flatMap { pasts[$0] ?? [] })
    }
    let crashes: [UInt64] = trace.filter { $0.action == "crash" }.map(\.step)
    for (later, second) in places {
      for (earlier, first) in places where earlier < later {
        let isCause = pasts[later]?.contains(earlier) == true
        guard isCause || crashes.contains(earlier) || crashes.contains(later) else { continue }
        #expect(first.lexicographicallyPrecedes(second), "steps \(earlier), \(later): \(answer)")
      }
    }
  }

  private func checkSummary(_ answer: String, _ trace: [Event], lines: String) throws {
    let needs = try #require(answer.firstMatch(of: /run needs (.*?)\./)).1
    let starts: [String] = trace.filter { $0.action == "start" }.map(\.node)
    let restarts = starts.count - Set(starts).count
    let hasDeath = trace.count { $0.action == "crash" } > restarts
    let deliveries: [[UInt64]] = trace.filter { $0.action == "deliver" }.compactMap { event in
      event.causes.first.map { [$0, UInt64(event.node.utf8.last ?? 0)] }
    }
    let rules: [(name: String, isKept: Bool)] = [
      ("restart", needs.contains(SavedBug.Need.restart.rawValue) == (restarts > 0)),
      ("death", !needs.contains(SavedBug.Need.death.rawValue) || hasDeath),
      ("duplicate", !needs.contains("no fault") || Set(deliveries).count == deliveries.count),
      (
        "attack",
        !needs.contains(SavedBug.Need.byzantine.rawValue)
          || lines.contains(/"forged"|"withheld"|′/)
      ),
    ]
    #expect(rules.filter { !$0.isKept }.map(\.name) == [], "\(answer)")
    if let shrunk = answer.firstMatch(of: /[\d,]+ steps to (\d+)/) {
      #expect(UInt64(shrunk.1) == trace.first { $0.facts.contains("+bad") }?.step)
    }
  }
}
