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

  func restricted(to groups: String...) -> Self {
    var definition = self
    definition.behaviour.groups = groups
    return definition
  }
}
