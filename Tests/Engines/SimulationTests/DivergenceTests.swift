import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTestScale
import Testing

@Suite("Divergence", .serialized)
struct DivergenceTests {
  static let events: UInt64 = 14_000

  static func run(_ node: ImpureNode, captured: Range<UInt64> = 0..<0) -> Outcome<ImpureNode> {
    var plan = SimulationPlan(seed: 1)
    plan.profiles = [.init(delay: .constantDelay(Ticks(10)))]
    plan.eventLimit = events
    plan.captured = captured
    do {
      return try NocturneSimulationTests.run(
        Cluster([.init(group: "node", index: 0, node: node)]), plan)
    } catch {
      preconditionFailure("\(error)")
    }
  }

  /// Returns a probe that repeats the run on every call.
  static func probe(_ node: ImpureNode) -> RepeatableRun<TraceEntry, Never> {
    RepeatableRun(
      digests: {
        let record = run(node).record
        return RunDigests(digests: record.digestCheckpoints, events: record.events)
      }, entries: { run(node, captured: $0).entries })
  }

  @Test(
    "An impure node makes two runs differ, and the first difference is found",
    arguments: TestScale.sample(
      [UInt64(1), 2, 4_095, 4_096, 4_097, 9_000, 12_288, 13_998], quick: 2))
  func impure(from: UInt64) {
    let probe = Self.probe(ImpureNode(from: from))
    #expect(
      Self.run(ImpureNode(from: from)).record.traceDigest
        != Self.run(ImpureNode(from: from)).record.traceDigest)
    guard case .event(let divergence) = Divergence.find(probe, probe, context: 5) else {
      Issue.record("nothing found")
      return
    }
    // The step number `from` sends the first number that differs; it arrives one event later.
    #expect(divergence.event == from + 1)
    let before = min(5, from)
    let after = min(5, Self.events - from - 1)
    for entries in [divergence.first, divergence.second] {
      #expect(entries.map(\.step) == Array(from + 1 - before...from + 1 + after))
    }
    #expect(divergence.first.prefix(Int(before)) == divergence.second.prefix(Int(before)))
    #expect(divergence.first[Int(before)].slot != divergence.second[Int(before)].slot)
  }

  @Test("A pure node gives equal running digests")
  func pure() {
    let probe = Self.probe(ImpureNode(from: .max))
    #expect(Divergence.find(probe, probe) == .none)
    let marks = probe.digests()
    #expect(marks.events == Self.events)
    #expect(marks.digests.count == Int(Self.events / RunDigests.interval))
  }

  @Test("Running digests are equal before the difference, and all differ after it")
  func marks() {
    let first = Self.run(ImpureNode(from: 9_000))
    let second = Self.run(ImpureNode(from: 9_000))
    // Event 9,001 is between the second digest (8,192) and the third (12,288).
    let equal = zip(first.record.digestCheckpoints, second.record.digestCheckpoints).map {
      $0 == $1
    }
    #expect(equal == [true, true, false])
  }

  /// Returns a fake run with the given event payloads. Reruns use `shown` instead.
  static func probe(of payloads: [UInt64], shown: [UInt64]? = nil) -> RepeatableRun<
    TraceEntry, Never
  > {
    let entries = { (payloads: [UInt64]) in
      payloads.enumerated().map { number, payload in
        TraceEntry(
          step: UInt64(number + 1), microseconds: 0, action: "deliver", node: "a", from: nil,
          label: "", view: 0, slot: 0, length: 0, payload: payload)
      }
    }
    return RepeatableRun(
      digests: {
        // Sums stand for digests.
        let sums = payloads.reduce(into: [UInt64]()) { $0.append(($0.last ?? 0) &+ $1) }
        let marks = stride(from: 4_095, to: sums.count, by: 4_096).map { sums[$0] }
        return RunDigests(digests: marks, events: UInt64(payloads.count))
      },
      entries: { range in
        entries(shown ?? payloads).filter { range.contains($0.step) }
      })
  }

  @Test("A run that ends early diverges at its end")
  func shorter() {
    let payloads = (UInt64(1)...10_000).map { $0 }
    for count in [9_999, 8_192, 8_191, 4_096, 1] {
      let diagnostic = Divergence.find(
        Self.probe(of: payloads), Self.probe(of: Array(payloads.prefix(count))), context: 2)
      guard case .event(let divergence) = diagnostic else {
        Issue.record("nothing found at \(count)")
        continue
      }
      #expect(divergence.event == UInt64(count) + 1)
      #expect(divergence.second.map(\.step) == Array(UInt64(max(1, count - 1))...UInt64(count)))
      #expect(divergence.first.contains { $0.step == UInt64(count) + 1 })
    }
  }

  @Test("A difference that reruns do not show is reported as a range of events")
  func window() {
    let payloads = (UInt64(1)...10_000).map { $0 }
    var other = payloads
    other[5_000] += 1
    let diagnostic = Divergence.find(
      Self.probe(of: payloads), Self.probe(of: other, shown: payloads))
    #expect(diagnostic == .window(4_097..<8_193))
    #expect(Divergence.find(Self.probe(of: []), Self.probe(of: [])) == .none)
    #expect(Divergence.find(Self.probe(of: [1]), Self.probe(of: [1])) == .none)
  }

  @Test("An error from a run is propagated")
  func failure() {
    struct Broken: Error {}
    let probe = RepeatableRun<TraceEntry, Broken>(
      digests: { () throws(Broken) in throw Broken() }, entries: { _ throws(Broken) in [] })
    #expect(throws: Broken.self) { try Divergence.find(probe, probe) }
  }
}
