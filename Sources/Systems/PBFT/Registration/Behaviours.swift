import NocturneKit

extension BehaviourDefinition where N: PBFTNode {
  /// PBFT's attacks, as behaviours of the group `replica` in scenario files.
  ///
  /// - Parameter embed: Wraps an attack in the host's forger; `{ $0 }` if it has no other attacks.
  public static func pbft(_ embed: @escaping @Sendable (PBFTAttack<N>) -> N.Forgery) -> [Self] {
    func defineAttack(
      _ name: String, _ about: String, _ options: [SystemSchema.Parameter] = [],
      attack: @escaping @Sendable (Parameters) -> PBFTAttack<N>
    ) -> Self {
      var behaviour = SystemSchema.Behaviour(name, about: about, options: options)
      behaviour.groups = ["replica"]
      return Self(behaviour) { .forge(embed(attack($0))) }
    }
    let split = EquivocationSplit.options
    let every = SystemSchema.Parameter("every", .duration, "100 ms", about: "how often at most")
    let favour = SystemSchema.Parameter(
      "favour", .nodes, "[]",
      about: "clients whose commands come first; with none, batches are reversed")
    return [
      defineAttack("equivocatePrePrepare", "proposes two batches for a slot, as primary", split) {
        .equivocate(EquivocationSplit($0))
      },
      defineAttack("doublePrepare", "signs a PREPARE for whatever others have accepted") { _ in
        .doublePrepare(VoteRateLimiter())
      },
      defineAttack("doubleCommit", "signs a COMMIT for whatever others have accepted") { _ in
        .doubleCommit(VoteRateLimiter())
      },
      defineAttack(
        "wrongDigest", "votes for made-up digests; as primary, gives batches wrong digests", split
      ) { .wrongDigest(EquivocationSplit($0)) },
      defineAttack("lieState", "sends peers records of slots that nobody decided") { _ in
        .forgeTransfers
      },
      defineAttack("reorderBatch", "reorders commands, as primary", [favour]) {
        .reorderBatch(favouring: $0.nodes("favour") ?? NodeSet())
      },
      defineAttack("lieViewChange", "omits its prepared certificates in a view change") { _ in
        .hidePrepared
      },
      defineAttack("staleCheckpoint", "presents an old checkpoint as its latest") { _ in
        .staleCheckpoint(first: nil)
      },
      defineAttack("spamViewChange", "asks for ever higher views", [every]) {
        .spamViewChange(ViewChangeSpam(minInterval: $0.duration("every") ?? .zero))
      },
      defineAttack("equivocateNewView", "sends two different NEWVIEWs, as the new primary", split) {
        .equivocateNewView(EquivocationSplit($0))
      },
      defineAttack("forgeNewView", "sends NEWVIEWs without valid proof, as the new primary") { _ in
        .forgeNewView
      },
      defineAttack("claimPrepared", "falsely claims to be prepared in a view change") { _ in
        .claimPrepared(claimed: OrderedMap())
      },
      defineAttack("usurp", "proposes in the primary's place, as a backup") { _ in .proposeAsBackup
      },
    ]
  }
}

extension EquivocationSplit {
  fileprivate static let options: [SystemSchema.Parameter] = [
    .init(
      "side", .nodes, "[]",
      about: "replicas that get the second version; every second one, in turn, when empty"),
    .init(
      "swap", .duration, "0 ms",
      about: "how long until each side gets the other version too; never when 0"),
  ]

  fileprivate init(_ options: Parameters) {
    let side = options.nodes("side") ?? NodeSet()
    let swap = options.duration("swap") ?? .zero
    self.init(side: side.isEmpty ? nil : side, swap: swap == .zero ? nil : swap)
  }
}
