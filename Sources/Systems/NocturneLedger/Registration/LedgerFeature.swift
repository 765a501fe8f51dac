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

extension BehaviourDefinition where N == LedgerNode {
  /// The attacks on PBFT, and those on the ledger's own messages.
  static let ledger: [Self] =
    pbft { .consensus($0) } + [
      Self(.init("forgeReceipt", about: "sends clients made-up outcomes", groups: ["replica"])) {
        _ in .forge(.forgeReceipt)
      },
      Self(
        .init(
          "doubleSubmit", about: "sends other commands under its current and next request numbers",
          groups: ["client"])
      ) { _ in .forge(.doubleSubmit) },
      Self(
        .init(
          "spamRequests", about: "sends unauthenticated requests",
          options: [.init("every", .duration, "1 ms", about: "how often")], groups: ["client"])
      ) { .forge(.spamRequests(RequestSpam(every: $0.duration("every") ?? .zero))) },
    ]

  static func operators(_ attack: OperatorAttack, of groups: String..., about: String) -> Self {
    Self(.init("\(attack)", about: about, groups: groups)) { _ in .forge(.operators(attack)) }
  }

  static func read(_ attack: ReadAttack, of group: String, about: String) -> Self {
    Self(.init("\(attack)", about: about, groups: [group])) { _ in .forge(.reads(attack)) }
  }
}
