import NocturneKit

/// An optional part of the ledger, with the names that it adds to scenario files.
struct LedgerFeature: Sendable {
  /// The first one turns the feature on.
  let parameters: [SystemSchema.Parameter]
  /// The properties that are checked by default only if the feature is enabled.
  let properties: [String]
  let behaviours: [BehaviourDefinition<LedgerNode>]
  let isEnabled: @Sendable (Parameters) -> Bool

  static let all: [LedgerFeature] = [
    domains, coherence, modes, halting, observers, teleports, handover, reads,
  ]
}
