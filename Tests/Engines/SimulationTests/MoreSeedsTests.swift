import Testing

/// What the quick tests try with a few seeds, with more of them.
@Suite("Simulations with more seeds")
struct MoreSimulationsSlow {
  @Test("Parameters that nobody means", arguments: UInt64(40)..<1_000)
  func absurd(seed: UInt64) { AbsurdPlanTests().absurd(seed: seed) }

  @Test("Journals that are done again", arguments: UInt64(21)...500)
  func script(seed: UInt64) throws { try JournalTests().script(seed: seed) }
}
