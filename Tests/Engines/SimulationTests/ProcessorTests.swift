import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import Testing

@Suite("Cores and queues")
struct ProcessorTests {
  /// Five messages arrive at 10, 20, … 50; each is 100 µs of work.
  static func five(cores: Int) -> Outcome<ToyNode> {
    simulate([
      ToyNode([.anyMessage: [.work(100), .reply]]), .beacon(at: [0, 10, 20, 30, 40], to: 0),
    ]) { $0.cores = { $0 == NodeID(0) ? cores : 1 } }
  }

  @Test("An input starts when a core is free, and its effects leave when its work is done")
  func cores() {
    #expect(Self.five(cores: 1).nodes[1].arrivals == [120, 220, 320, 420, 520])
    #expect(Self.five(cores: 2).nodes[1].arrivals == [120, 130, 220, 230, 320])
    #expect(Self.five(cores: 3).nodes[1].arrivals == [120, 130, 140, 220, 230])
    #expect(Self.five(cores: 5).nodes[1].arrivals == [120, 130, 140, 150, 160])
    #expect(Self.five(cores: .max).nodes[1].arrivals == [120, 130, 140, 150, 160])
    #expect(Self.five(cores: -1).nodes[1].arrivals == [120, 220, 320, 420, 520])
  }

  @Test("The maximum queue length is reported")
  func queues() {
    #expect((1...5).map { Self.five(cores: $0).record.longestQueue } == [4, 3, 2, 1, 0])
  }

  @Test("An input without cost waits for a core, but does not occupy it")
  func free() {
    let node = ToyNode([.message(1): [.work(100)], .anyMessage: [.reply]])
    for (cores, arrivals) in [(1, [120, 120]), (2, [22, 23])] {
      let outcome = simulate([
        node,
        ToyNode([
          .start: [.send(1, to: 0), .set(2, after: 2), .set(4, after: 3)],
          .anyTimer: [.forward(to: 0)],
        ]),
      ]) { $0.cores = { _ in cores } }
      #expect(outcome.nodes[1].arrivals == arrivals.map(UInt64.init))
    }
  }

  @Test("Effects of one step leave together, timers count from then, and later work may overtake")
  func effects() {
    let outcome = simulate([
      ToyNode([
        .message(100): [
          .set(1, after: 5), .work(60), .write(1, to: 0), .work(40), .send(7, to: 1),
        ],
        .message(20): [.work(20), .write(2, to: 0), .send(8, to: 1)],
      ]), ToyNode([.start: [.send(100, to: 0), .send(20, to: 0)]]),
    ]) { $0.cores = { _ in 2 } }
    #expect(
      outcome.log(0) == [
        "0: start", "10: 100 from 1", "10: 20 from 1", "30: stored 1", "110: stored 0",
        "115: timer 1",
      ])
    #expect(outcome.log(1) == ["0: start", "40: 8 from 0", "120: 7 from 0"])
  }

  @Test("A fact is emitted when its step completes, and carries that step's event number")
  func facts() {
    let seen = FactLog()
    let outcome = simulate(
      [
        ToyNode([.anyMessage: [.work(50), .observeNumber { .note($0) }]]),
        .beacon(at: [0, 20], to: 0), .beacon(at: [33, 34], to: 1),
      ], properties: [seen.property]
    ) { $0.cores = { _ in 2 } }
    let steps = [4, 5].map { number in
      outcome.entries.first { $0.action == "deliver" && $0.slot == (number == 4 ? 0 : 20) }?.step
    }
    #expect(
      seen.entries == [
        .init(fact: .note(0), change: .pulse, step: steps[0] ?? 0, microseconds: 60, node: 0),
        .init(fact: .note(20), change: .pulse, step: steps[1] ?? 0, microseconds: 80, node: 0),
      ])
    #expect(outcome.lines.contains("10 0: deliver EVEN 0 from 1 {note(0)}"))
    #expect(outcome.lines.contains("30 0: deliver EVEN 20 from 1 {note(20)}"))
  }

  /// Returns when the replies arrive. Each message and each reply takes 10 µs.
  static func replies(
    to sent: [UInt64], by node: ToyNode, job nanoseconds: UInt64, cores: Int = 1
  ) -> [UInt64] {
    simulate([node, .beacon(at: sent, to: 0)]) {
      $0.cores = { _ in cores }
      $0.costs.setCost(.work, to: CPUTime(nanoseconds: nanoseconds))
    }.nodes[1].arrivals
  }

  @Test("Costs below 1 µs add up within a step, and the rest goes to the node's next step")
  func nanoseconds() {
    let one = ToyNode([.anyMessage: [.jobs(1), .reply]])
    // The sums are 400, 800, 1,200, 1,600 and 2,000 ns.
    #expect(Self.replies(to: [0, 10, 20, 30, 40], by: one, job: 400) == [20, 30, 41, 50, 61])
    let ten = ToyNode([.anyMessage: [.jobs(7), .jobs(3), .reply]])
    #expect(Self.replies(to: [0, 10], by: ten, job: 250) == [22, 33])
    let flood = simulate([one, ToyNode([.start: [.flood(1_000, to: 0)]])]) {
      $0.costs.setCost(.work, to: CPUTime(nanoseconds: 333))
    }
    #expect(flood.nodes[1].arrivals.last == 20 + 333)
  }

  @Test("The jobs of a parallel group share the cores, and other work does not")
  func parallelJobs() {
    let five = ToyNode.Act.parallel([
      .jobs(1), .jobs(1), .parallel([.jobs(1), .jobs(1)]), .jobs(1),
    ])
    let node = ToyNode([.anyMessage: [five, .jobs(1), .reply]])
    for (cores, turns) in [(1, 5), (2, 3), (4, 2), (5, 1), (64, 1)] as [(Int, UInt64)] {
      #expect(Self.replies(to: [0], by: node, job: 100_000, cores: cores) == [120 + 100 * turns])
    }
    let uneven = ToyNode([
      .anyMessage: [.parallel([.jobs(3), .jobs(1), .jobs(1)]), .parallel([.jobs(1)]), .reply]
    ])
    #expect(Self.replies(to: [0], by: uneven, job: 100_000, cores: 2) == [420])
  }

  @Test("A parallel group uses only idle cores, and holds them until it ends")
  func parallelJobsHoldCores() {
    let four = ToyNode.Act.parallel(Array(repeating: .jobs(1), count: 4))
    let node = ToyNode([.anyMessage: [four, .jobs(1), .reply]])
    // The first step has both cores from 10 to 210 µs, and one until 310 µs. The second step begins
    // at 210 µs, on one core, and takes 500 µs.
    #expect(Self.replies(to: [0, 1], by: node, job: 100_000, cores: 2) == [320, 720])
  }

  @Test("Infinite work occupies a core for ever, and the run ends as quiescent")
  func endless() {
    let outcome = simulate([
      ToyNode([.anyMessage: [.work(.max), .work(.max), .reply]]), .beacon(at: [0, 1], to: 0),
    ])
    #expect(outcome.log(0) == ["0: start", "10: 0 from 1"])
    #expect(outcome.record.ending == .quiet)
    #expect(outcome.record.virtualUs == 11)
  }
}
