import NocturneClassics
import NocturneComputeMarket
import NocturneFlatnet
import NocturneHotStuff
import NocturneIntentAlgebra
import NocturneLedger
import NocturneKit
import NocturnePublishedLedger
import NocturneReplicatedCounter
import NocturneSignedVote
import NocturneTendermint

/// The built-in systems. To add a system, list its entry in ``all``.
package enum Systems {
  /// All systems, in the order in which `list` shows them.
  package static let all: Registry<SystemEntry> = Registry()
    .adding("nocturne", nocturne)
    .adding("flatnet", .flatnet)
    .adding("intent-algebra", .intentAlgebra)
    .adding("compute-market", .computeMarket)
    .adding("hotstuff", .hotStuff)
    .adding("three-phase", .threePhase)
    .adding("signed-vote", .signedVote)
    .adding("replicated-counter", .replicatedCounter)
    .adding("tendermint", .tendermint)

  /// The repaired ledger, the design as published, and the paper's two baselines.
  private static let nocturne = SystemEntry.nocturne
    .addingVariant("published", .publishedLedger)
    .addingVariant("crdt", .lastWriterWins)
    .addingVariant("central", .centralServer)
}

extension Systems {
  /// The ledger with an application that is known only at run time.
  @Sendable
  package static func ledger(_ application: any LedgerApplication.Type) throws -> SystemEntry {
    try .ledger(application)
  }
}
