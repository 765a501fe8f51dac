import NocturneKit

/// An optional part of the ledger, with the names that it adds to scenario files.
struct LedgerFeature: Sendable {
  let parameters: [ParameterField<LedgerConfiguration>]
  /// The properties that are checked by default only if the feature is enabled.
  let properties: [String]
  let behaviours: [BehaviourDefinition<LedgerNode>]
  let isEnabled: @Sendable (Parameters) -> Bool

  /// The parameter that turns the feature on.
  var switchName: String { parameters[0].declaration.name }

  static let all: [LedgerFeature] = [
    domains, coherence, modes, halting, observers, teleports, handover, reads,
  ]
}
