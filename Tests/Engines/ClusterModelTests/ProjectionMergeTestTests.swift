import NocturneDeterminism
import NocturneDiagnostics
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneClusterModel

private protocol Care: Sendable { static var encodesCounts: Bool { get } }
private enum Careful: Care { static let encodesCounts = true }
private enum Careless: Care { static let encodesCounts = false }

/// Shows a fact only from the second time that any node emits its kind.
private struct CountingProjection<Author: Care>: FactProjection {
  static var schema: FactSchema { RandomProjection.schema }
  private var seen = [false, false, false]

  mutating func project(
    _ fact: RandomFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    if seen[Int(fact.label)] { base.insert(Int(fact.label), FactValues(UInt64(fact.node))) }
    seen[Int(fact.label)] = true
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool {
    if Author.encodesCounts { writer.encode(seen) }
    return true
  }
}

@Suite("The test of a projection's merged states")
struct ProjectionMergeTestTests {
  /// Searches a random protocol, and returns whether any state violates the property.
  private func search<Author: Care>(seed: UInt64, by _: Author.Type) throws
    -> (isViolated: Bool, verdict: MergeVerdict)?
  {
    var setting = RandomProtocol.setting(seed: seed)
    let text = "/// No kind comes twice.\nproperty Once = forall n: G !(a(n) | b(n) | c(n))"
    setting.properties =
      PropertyFile<CountingProjection<Author>>(SourceText(name: "once", text: text)).all
    let system = ClusterSystem(setting)
    let limit = TestScale.count(5_000, quick: 1_500)
    guard try RandomProtocol.stateCount(of: system, below: limit) != nil else { return nil }
    let isViolated = system.shared { $0.typed.monitors.summaries.contains { $0.violations != 0 } }
    // Told to stop, the test still takes its first thousand steps.
    return (isViolated, system.testMergedStates { !TestScale.isFull })
  }

  @Test("It accepts each complete encoding, and refuses each that has hidden a violation")
  func agreesWithFullSearch() throws {
    var hidden = 0
    for seed in 1...UInt64(TestScale.count(150, quick: 8)) {
      guard let whole = try search(seed: seed, by: Careful.self),
        let masked = try search(seed: seed, by: Careless.self)
      else { continue }
      if case .agrees = whole.verdict {} else { Issue.record("seed \(seed): \(whole.verdict)") }
      guard whole.isViolated, !masked.isViolated else { continue }
      hidden += 1
      if case .incomplete = masked.verdict {} else { Issue.record("seed \(seed) has passed") }
    }
    #expect(hidden > 0)
  }
}
