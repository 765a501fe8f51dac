import NocturneKit

extension ModelEntry {
  /// The textbook models, in the order in which `nocturne list` shows them.
  package static let classics = [
    twoPhaseCommit, twoPhaseCommitBag, atomicCommit, paxos, philosophers, peterson, alternatingBit,
    tokenRing,
  ]

  private static let managers = ModelBound(
    "managers", 2...9, defaultValue: 3, about: "resource managers")

  private static let commitVariants = [
    ModelVariant("fair", about: "the protocol, with weak fairness"),
    ModelVariant(
      "hasty", about: "the coordinator commits one vote early", violates: ["Consistent"]),
    ModelVariant("unfair", about: "processes may stop", violates: ["Settled"]),
  ]

  static let twoPhaseCommit = ModelEntry(
    "two-phase-commit", about: "two-phase commit; the network is a set of messages", network: "set",
    bounds: [managers], variants: commitVariants, engine: .specialised
  ) { variant, bounds in
    TwoPhaseCommit(
      managers: bounds[0], preparedNeeded: variant == "hasty" ? bounds[0] - 1 : nil,
      isFair: variant != "unfair", isSymmetric: true)
  }

  static let twoPhaseCommitBag = ModelEntry(
    "two-phase-commit-bag", about: "two-phase commit; each message is received once",
    network: "bag", bounds: [managers], variants: commitVariants
  ) { variant, bounds in
    TwoPhaseCommitBag(
      managers: bounds[0], preparedNeeded: variant == "hasty" ? bounds[0] - 1 : nil,
      isFair: variant != "unfair")
  }

  static let atomicCommit = ModelEntry(
    "atomic-commit", about: "two-phase commit among nodes, as they are simulated",
    bounds: [
      managers,
      ModelBound("drops", 0...3, defaultValue: 0, about: "messages that may be lost"),
    ],
    variants: [
      ModelVariant("set", about: "the network is a set of messages; with fairness"),
      ModelVariant("bag", about: "each message is received once, in any order"),
      ModelVariant("fifo", about: "each message is received once, in FIFO order"),
      ModelVariant(
        "hasty", about: "the coordinator commits one vote early", violates: ["Consistent"]),
      ModelVariant("lossy", about: "like bag, and a message may be lost", violates: ["Settled"]),
    ]
  ) { variant, bounds in
    let network = variant == "lossy" ? .bag : NetworkSemantics(rawValue: variant) ?? .set
    var limits = ClusterBounds(network: network)
    limits.drops = variant == "lossy" ? max(bounds[1], 1) : bounds[1]
    return AtomicCommit.makeTransitionSystem(
      managers: bounds[0], limits, preparedNeeded: variant == "hasty" ? bounds[0] - 1 : nil)
  }

  static let paxos = ModelEntry(
    "paxos", about: "Paxos with three acceptors and two values; the network is a set of messages",
    network: "set", bounds: [ModelBound("ballots", 2...3, defaultValue: 3, about: "ballots")],
    variants: [
      ModelVariant("majority", about: "the protocol: two of three promises let a ballot propose"),
      ModelVariant(
        "one-promise", about: "one promise lets a ballot propose", violates: ["Agreement"]),
    ]
  ) { variant, bounds in
    Paxos(ballots: bounds[0], promisesNeeded: variant == "one-promise" ? 1 : 2)
  }

  static let philosophers = ModelEntry(
    "philosophers", about: "dining philosophers, of whom the last one is left-handed",
    bounds: [ModelBound("seats", 3...14, defaultValue: 5, about: "philosophers, and forks")],
    variants: [
      ModelVariant(
        "weak", about: "weak fairness; a philosopher may starve", violates: ["EverybodyEats"]),
      ModelVariant("strong", about: "strong fairness"),
      ModelVariant(
        "right-handed", about: "the last one is right-handed, too",
        violates: ["SomebodyEats", "EverybodyEats", "NoDeadlock"]),
    ], engine: .specialised
  ) { variant, bounds in
    Philosophers(seats: bounds[0], isLastLeftHanded: variant != "right-handed")
      .withFairness(variant == "strong" ? .strong : .weak)
  }

  static let peterson = ModelEntry(
    "peterson", about: "Peterson's mutual exclusion of two processes", bounds: [],
    variants: [
      ModelVariant("fair", about: "the algorithm, with weak fairness"),
      ModelVariant(
        "impatient", about: "a process does not wait for its turn", violates: ["Exclusion"]),
      ModelVariant("unfair", about: "processes may stop anywhere", violates: ["Served"]),
    ]
  ) { variant, _ in
    Peterson(skipsWaiting: variant == "impatient", isFair: variant != "unfair")
  }

  static let alternatingBit = ModelEntry(
    "alternating-bit", about: "the alternating bit protocol over channels that lose messages",
    network: "fifo",
    bounds: [
      ModelBound("capacity", 1...6, defaultValue: 2, about: "messages that a channel holds")
    ],
    variants: [
      ModelVariant("fair", about: "the protocol; a message that is resent for ever arrives"),
      ModelVariant(
        "blind", about: "the receiver ignores the sequence bit", violates: ["InOrder"]),
      ModelVariant("lossy", about: "a channel may lose everything", violates: ["Progress"]),
    ]
  ) { variant, bounds in
    AlternatingBit(
      capacity: bounds[0], checksSequenceBit: variant != "blind",
      channels: variant == "lossy" ? .weak : .strong)
  }

  static let tokenRing = ModelEntry(
    "token-ring", about: "Dijkstra's self-stabilising ring, from every state",
    bounds: [ModelBound("machines", 4...7, defaultValue: 5, about: "machines")],
    variants: [
      ModelVariant("stable", about: "as many values as machines, with weak fairness"),
      ModelVariant(
        "few-values", about: "two values fewer than machines", violates: ["Stabilises"]),
      ModelVariant(
        "alike", about: "machine 0 has no special rule",
        violates: ["SomeToken", "OneToken", "Stabilises", "Circulates", "NoDeadlock"]),
      ModelVariant(
        "unfair", about: "the ring may stop", violates: ["Stabilises", "Circulates"]),
    ]
  ) { variant, bounds in
    TokenRing(
      machines: bounds[0], values: variant == "few-values" ? bounds[0] - 2 : nil,
      hasBottom: variant != "alike", isFair: variant != "unfair")
  }
}
