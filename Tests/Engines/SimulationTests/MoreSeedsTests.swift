import NocturneTestScale
import Testing

/// Repeats the randomised tests with more seeds.
@Suite("Simulations with more seeds", .slow)
struct MoreSimulationsSlow {
  @Test("Extreme plans", arguments: UInt64(40)..<1_000)
  func extremePlan(seed: UInt64) { ExtremePlanTests().extremePlan(seed: seed) }

  @Test("Journal replay", arguments: UInt64(21)...500)
  func script(seed: UInt64) throws { try JournalTests().script(seed: seed) }
}
