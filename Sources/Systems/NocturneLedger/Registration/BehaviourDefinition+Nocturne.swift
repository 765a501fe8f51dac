import Determinism
import Faults
import Registration
import Scenarios

extension BehaviourDefinition where N == LedgerNode {
  /// The Byzantine behaviours that are specific to the ledger.
  static let ledger: [BehaviourDefinition] =
    [
      BehaviourDefinition(
        .init(
          "equivocatePrePrepare", about: "proposes two batches for a slot, as primary",
          options: equivocationOptions)
      ) { .forge(.equivocate(.init($0))) },
      BehaviourDefinition(
        .init("doublePrepare", about: "signs a PREPARE for whatever others have accepted")
      ) {
        _ in
        .forge(.doublePrepare(Answers()))
      },
      BehaviourDefinition(
        .init("doubleCommit", about: "signs a COMMIT for whatever others have accepted")
      ) { _ in
        .forge(.doubleCommit(Answers()))
      },
      BehaviourDefinition(
        .init(
          "wrongDigest",
          about: "votes for made-up digests; as primary, gives batches wrong digests",
          options: equivocationOptions)
      ) { .forge(.wrongDigest(.init($0))) },
      BehaviourDefinition(.init("forgeReceipt", about: "sends clients made-up outcomes")) { _ in
        .forge(.forgeReceipt)
      },
      BehaviourDefinition(
        .init("lieState", about: "sends peers records of slots that nobody decided")
      ) { _ in
        .forge(.lieState)
      },
      BehaviourDefinition(
        .init(
          "reorderBatch", about: "reorders commands, as primary",
          options: [
            .init(
              "favour", .nodes, "[]",
              about: "clients whose commands come first; with none, batches are reversed")
          ])
      ) { .forge(.reorderBatch($0.nodes("favour") ?? NodeSet())) },
      BehaviourDefinition(
        .init("lieViewChange", about: "omits its prepared certificates in a view change")
      ) {
        _ in
        .forge(.lieViewChange)
      },
      BehaviourDefinition(
        .init("staleCheckpoint", about: "presents an old checkpoint as its latest")
      ) { _ in
        .forge(.staleCheckpoint(nil))
      },
      BehaviourDefinition(
        .init(
          "spamViewChange", about: "asks for ever higher views",
          options: [.init("every", .duration, "100 ms", about: "how often at most")])
      ) { .forge(.spamViewChange(.init(every: $0.duration("every") ?? .zero))) },
      BehaviourDefinition(
        .init(
          "equivocateNewView", about: "sends two different NEWVIEWs, as the new primary",
          options: equivocationOptions)
      ) { .forge(.equivocateNewView(.init($0))) },
      BehaviourDefinition(
        .init("forgeNewView", about: "sends NEWVIEWs without valid proof, as the new primary")
      ) { _ in .forge(.forgeNewView) },
      BehaviourDefinition(
        .init("claimPrepared", about: "falsely claims to be prepared in a view change")
      ) { _ in .forge(.claimPrepared(.init())) },
      BehaviourDefinition(.init("usurp", about: "proposes in the primary's place, as a backup")) {
        _ in
        .forge(.usurp)
      },
    ].map { $0.restrictedToGroup("replica") }
    + [
      BehaviourDefinition(
        .init(
          "doubleSubmit", about: "sends other commands under its current and next request numbers")
      ) { _ in .forge(.doubleSubmit) },
      BehaviourDefinition(
        .init(
          "spamRequests", about: "sends unauthenticated requests",
          options: [.init("every", .duration, "1 ms", about: "how often")])
      ) { .forge(.spamRequests(.init(every: max(Ticks(1), $0.duration("every") ?? .zero)))) },
    ].map { $0.restrictedToGroup("client") }

  /// Restricts the behaviour to the nodes of one group.
  private func restrictedToGroup(_ group: String) -> BehaviourDefinition {
    var definition = self
    definition.behaviour.groups = [group]
    return definition
  }

  private static var equivocationOptions: [SystemSchema.Parameter] {
    [
      .init(
        "side", .nodes, "[]",
        about: "replicas that get the second version; every second one, in turn, when empty"),
      .init(
        "swap", .duration, "0 ms",
        about: "how long until each side gets the other version too; never when 0"),
    ]
  }
}

extension LedgerForgery.Split {
  fileprivate init(_ options: Parameters) {
    let side = options.nodes("side") ?? NodeSet()
    let swap = options.duration("swap") ?? .zero
    self.init(side: side.isEmpty ? nil : side, swap: swap == .zero ? nil : swap)
  }
}

extension SystemEntry {
  /// Behaviours that the protocol description names, but that are not implemented.
  static let unavailableBehaviours: [SystemSchema.Behaviour] = [
    .init(
      "falseHalt", about: "sends a HALT without cause", isAvailable: false,
      obstacle: "the ledger has no HALT message")
  ]
}
