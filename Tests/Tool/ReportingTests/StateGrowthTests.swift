import NocturneOutcomes
import Testing

@testable import NocturneReporting

@Suite("The cause of a large set search")
struct StateGrowthTests {
  /// The first three rows are from real searches: a Byzantine leader of six, Paxos, and
  /// certificates of five replicas.
  @Test(arguments: [
    (StateGrowth.Size(states: 78, groups: 78, vertices: 8_889), 2, StateGrowth.Kind.localStates),
    (.init(states: 3_609, groups: 3_609, vertices: 15_279), 7, .localStates),
    (.init(states: 96_931, groups: 96_931, vertices: 6_916), 5, .variants),
    (.init(states: 96_931, groups: 96_931, vertices: 6_916), 1, .sentMessages),
    (.init(states: 96_931, groups: 400, vertices: 6_916), 5, .groups),
  ])
  func kind(size: StateGrowth.Size, variants: Int, expected: StateGrowth.Kind) {
    var growth = StateGrowth(node: "replica 0", localStates: size.vertices / 5, size: size)
    growth.variants = .init("PROOF", values: variants)
    #expect(growth.kind == expected)
  }
}
