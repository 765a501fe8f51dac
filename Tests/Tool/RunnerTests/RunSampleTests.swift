import NocturneKit
import NocturneOutcomes
import Synchronization
import Testing

@testable import NocturneRunner

private enum Counting: System {
  @Canonical @Labelled enum Message: Labelled { case number(UInt64) }
  @Canonical @Labelled @Facts enum Fact: Facts { case started }

  static let starts = Atomic<UInt64>(0)

  @Canonical struct Member: Forging {
    let readsGlobal: Bool

    mutating func step(_ input: Input<Counting>, _ context: inout Context<Counting>) {
      guard case .start = input else { return }
      context.observe(.started)
      let offset = readsGlobal ? Counting.starts.add(1, ordering: .relaxed).newValue : 0
      for number in Set<UInt64>(0..<20) { context.send(.number(number + offset), to: NodeID(0)) }
    }

    func signableMessages(given _: [Message], _: inout Context<Counting>) -> [Message] { [] }
  }
}

@Suite("Repeating a sample of the runs")
struct RunSampleTests {
  private let file = "Tests/Fixtures/ScenarioFiles/Runs/counting.yaml"

  private func runner(readsGlobal: Bool) -> ScenarioRunner {
    ScenarioRunner(systems: [
      SystemEntry(replicated: "counting", about: "Sends numbers", faultModel: .crash) { _, _ in
        Counting.Member(readsGlobal: readsGlobal)
      }
    ])
  }

  @Test("The library detects a node that reads a global")
  func global() throws {
    let runner = runner(readsGlobal: true)
    let sweep = try #require(throws: UnmetExpectations.self) { try runner.run(file) }
    #expect(sweep.report.mismatches == 1 && "\(sweep)".contains("--verify"))
    let hunt = try #require(throws: UnmetHunt.self) {
      try runner.hunt(file, options: HuntOptions(runs: 20))
    }
    #expect("\(hunt)".contains("differently"))
  }

  #if os(Linux)
    @Test("The library fixes the order of a set")
    func orderOfHashes() throws {
      let runner = runner(readsGlobal: false)
      try runner.run(file)
      try runner.hunt(file, options: HuntOptions(runs: 20))
      // Otherwise the order depends on the address of each set.
      let sets = (0..<8).map { _ in Set(0..<100) }
      #expect(sets.allSatisfy { Array($0) == Array(sets[0]) })
    }
  #endif

  @Test("A sample begins with the last and the first run, and leaves no wide gap")
  func spread() {
    for count in 2...300 {
      var sample = SpreadSample<Int>(capacity: 16)
      for number in 0..<count { sample.add(number) }
      let sorted = sample.elements.sorted()
      #expect(sample.elements.prefix(2) == [count - 1, 0] && sorted.count <= 17)
      #expect(
        zip(sorted, sorted.dropFirst()).allSatisfy { (1...max(count / 8, 1)).contains($1 - $0) })
    }
  }

  @Test("The chosen runs fit their budget, however long they are")
  func budget() {
    var random = RandomStream(seed: 1, name: "budget", index: 0)
    for _ in 0..<500 {
      let lengths = (0...random.randomBelow(20)).map { _ in
        1 + random.randomBelow(1 << random.randomBelow(20))
      }
      let allowed = 16 + random.randomBelow(100_000)
      let runs = lengths.indices.map {
        (Repetition.Run(seed: UInt64($0), identity: ""), lengths[$0])
      }
      let costs = RepeatBudget.choose(among: runs, events: allowed).map {
        min($0.maxEvents, lengths[Int($0.seed)]) * ($0.identity == nil ? 2 : 1)
      }
      #expect((1...allowed).contains(costs.reduce(0, +)))
    }
  }
}
