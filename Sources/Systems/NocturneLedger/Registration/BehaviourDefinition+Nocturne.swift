import NocturneKit

extension BehaviourDefinition where N == LedgerNode {
  /// The attacks on PBFT, and those on the ledger's own messages.
  static let ledger: [Self] =
    pbft { .consensus($0) } + [
      Self(.init("forgeReceipt", about: "sends clients made-up outcomes")) { _ in
        .forge(.forgeReceipt)
      }.restricted(to: "replica"),
      Self(
        .init(
          "doubleSubmit", about: "sends other commands under its current and next request numbers")
      ) { _ in .forge(.doubleSubmit) }.restricted(to: "client"),
      Self(
        .init(
          "spamRequests", about: "sends unauthenticated requests",
          options: [.init("every", .duration, "1 ms", about: "how often")])
      ) { .forge(.spamRequests(RequestSpam(every: $0.duration("every") ?? .zero))) }.restricted(
        to: "client"),
    ]

  private func restricted(to group: String) -> Self {
    var definition = self
    definition.behaviour.groups = [group]
    return definition
  }
}

extension SystemEntry {
  /// Behaviours that the protocol description names, but that are not implemented.
  static let unavailableBehaviours: [SystemSchema.Behaviour] = [
    .init(
      "falseHalt", about: "sends a HALT without cause", isAvailable: false,
      unavailableReason: "the ledger has no HALT message")
  ]
}
