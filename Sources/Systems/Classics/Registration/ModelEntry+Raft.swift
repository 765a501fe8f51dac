import Registration

extension ModelEntry {
  static let raft = ModelEntry(
    "raft", about: "Raft with three servers; the network is a set of messages", network: "set",
    bounds: [
      ModelBound("timeouts", 3...5, defaultValue: 3, about: "election timeouts in total"),
      ModelBound("entries", 2...4, defaultValue: 2, about: "entries of a log"),
    ],
    variants: [
      ModelVariant("raft", about: "the protocol"),
      ModelVariant(
        "commits-old-terms",
        about: "a leader commits entries of earlier terms by counting replicas (figure 8)",
        violates: ["LeaderCompleteness", "StateMachineSafety"]),
      ModelVariant(
        "volatile-vote", about: "a restart forgets the vote",
        violates: ["ElectionSafety", "LogMatching", "LeaderCompleteness", "StateMachineSafety"]),
      ModelVariant(
        "no-log-check", about: "a voter does not check the candidate's log",
        violates: ["LeaderCompleteness", "StateMachineSafety"]),
      ModelVariant(
        "no-consistency-check", about: "a follower does not check the preceding entry",
        violates: ["LogMatching", "LeaderCompleteness", "StateMachineSafety"]),
    ]
  ) { variant, bounds in
    let kind: Raft.Variant =
      switch variant {
      case "commits-old-terms": .commitsOldTerms
      case "volatile-vote": .volatileVote
      case "no-log-check": .noLogCheck
      case "no-consistency-check": .noConsistencyCheck
      default: .raft
      }
    return Raft(
      timeouts: bounds[0], entries: bounds[1], variant: kind,
      start: kind == .commitsOldTerms ? .figure8 : .nothing)
  }

  static let raftMembership = ModelEntry(
    "raft-membership", about: "Raft's single-server membership changes, with four servers",
    bounds: [
      ModelBound("terms", 3...4, defaultValue: 3, about: "terms"),
      ModelBound("entries", 2...3, defaultValue: 2, about: "entries of a log"),
    ],
    variants: [
      ModelVariant("repaired", about: "a leader first commits an entry of its own term"),
      ModelVariant(
        "published", about: "a leader begins a change once the one before is committed",
        violates: ["ElectionSafety", "LogMatching", "LeaderCompleteness", "StateMachineSafety"]),
    ]
  ) { variant, bounds in
    RaftMembership(
      terms: bounds[0], entries: bounds[1],
      variant: variant == "published" ? .published : .repaired)
  }
}
