import NocturneTestScale
import Testing

/// Repeats the quick tests with more seeds.
@Suite("The ledger with more seeds", .slow)
struct MoreSeedsSlow {
  @Test("Losses, duplicates and disorder", arguments: 4..<UInt64(24))
  func lossy(seed: UInt64) throws { try NormalCaseTests().lossy(seed: seed) }

  @Test("Crashes, of all replicas too", arguments: 2..<UInt64(24))
  func crashes(seed: UInt64) throws { try NormalCaseTests().crashes(seed: seed) }

  @Test("A primary that dies in the middle of its work", arguments: 2..<UInt64(24))
  func dyingPrimary(seed: UInt64) throws { try ViewChangeTests().dyingPrimary(seed: seed) }

  @Test("Losses and crashes of all kinds", arguments: 1..<UInt64(24))
  func chaos(seed: UInt64) throws { try ViewChangeTests().chaos(seed: seed) }

  @Test(
    "A crash in the middle of a transfer", arguments: 2..<UInt64(24),
    StateTransferTests.Phase.allCases)
  func transfer(seed: UInt64, phase: StateTransferTests.Phase) throws {
    try StateTransferTests().crashing(seed: seed, phase: phase)
  }

  @Test(
    "Slow snapshot writes do not stop compaction", arguments: [1, 2] as [UInt32])
  func slowSnapshots(retention: UInt32) throws {
    try StateTransferTests().slowSnapshots(retention: retention)
  }

  @Test("Monitors with and without garbage collection agree", arguments: 1..<UInt64(24))
  func forgetting(seed: UInt64) throws {
    try ForgettingTests().sameVerdicts(seed: seed)
  }
}
