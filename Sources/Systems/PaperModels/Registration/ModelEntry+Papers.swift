public import Registration

extension ModelEntry {
  /// The models that test the papers' claims, in the order in which `nocturne list` shows them.
  public static let papers = [
    teleport, handover, hysteresis, xavierArgmax, projection, fairnessForms, phoenixStore,
    writePath, mtorGossip, xavierPBFT,
  ]

  static let teleport = ModelEntry(
    "teleport", about: "two concurrent teleports of state between nodes",
    bounds: [ModelBound("updates", 0...2, defaultValue: 2, about: "concurrent writes to objects")],
    variants: [
      ModelVariant("repaired", about: "a command on one object, which the ledger validates"),
      ModelVariant(
        "published", about: "read, write and log, with a lock for each",
        violates: [
          "I1", "Logged", "UniqueProof", "NoDoubleTeleport", "Conservation", "Serialisable",
          "Fresh", "Frame", "Refused",
        ]),
      ModelVariant("unfair", about: "repaired; an execution may stop", violates: ["Settles"]),
    ]
  ) { variant, bounds in
    Teleport(
      budget: .init(updates: bounds[0], retries: 1, replays: 1),
      isRepaired: variant != "published", isFair: variant != "unfair")
  }

  static let handover = ModelEntry(
    "handover", about: "a subscriber's switch from history to live events",
    bounds: [ModelBound("blocks", 3...6, defaultValue: 4, about: "blocks that are committed")],
    variants: [
      ModelVariant(
        "repaired", about: "subscribes first; reliable links and honest sources"),
      ModelVariant(
        "faults", about: "repaired; links reorder, lose and duplicate, and sources forge"),
      ModelVariant(
        "published", about: "reads the history first, from sources that may forge",
        violates: ["S3", "Authentic", "NoFalseHalt", "Delivery", "HeldOldAndNew"]),
      ModelVariant(
        "no-drop", about: "repaired, but duplicates are not dropped",
        violates: ["S3", "NoDuplicate", "Delivery"]),
    ]
  ) { variant, bounds in
    var environment = Handover.FaultAssumptions()
    environment.hasByzantineSources = ["faults", "published"].contains(variant)
    if variant == "faults" {
      environment.isFifo = false
      (environment.losses, environment.duplicates) = (1, 1)
    }
    let kind: Handover.Variant =
      variant == "published" ? .published : variant == "no-drop" ? .noDrop : .repaired
    return Handover(blocks: bounds[0], variant: kind, environment: environment)
  }

  static let hysteresis = ModelEntry(
    "hysteresis-pub", about: "the circuit breaker that moves a replica between its modes",
    bounds: [
      ModelBound("window", 4...8, defaultValue: 4, about: "ticks of the sliding window"),
      ModelBound("failures", 4...7, defaultValue: 5, about: "failures in all"),
    ],
    variants: [
      ModelVariant("repaired", about: "counts the failures in a sliding window"),
      ModelVariant(
        "published", about: "counts all failures since the start",
        violates: [
          "TripsInBurst", "TripsOnlyInBurst", "NeverFVfromHealthy", "NoFlap", "ModeReturn",
          "LeavesDegraded", "ReturnsToWS",
        ]),
    ]
  ) { variant, bounds in
    HysteresisBreaker(window: bounds[0], failures: bounds[1], isRepaired: variant == "repaired")
  }

  static let xavierArgmax = ModelEntry(
    "xavier-argmax", about: "the choice of the state of greatest utility, with a Byzantine replica",
    bounds: [
      ModelBound(
        "utilities", 1...3, defaultValue: 3, about: "utilities of honest candidates: 1, 0, NaN")
    ],
    variants: [
      ModelVariant(
        "repaired", about: "a quorum decides among certified candidates with finite utility",
        violates: ["S5_pub", "S5_pubSatisfiable"]),
      ModelVariant(
        "published", about: "each replica decides alone, on the candidates that it has seen",
        violates: [
          "S5_pub", "S5_pubSatisfiable", "AgreementArgmax", "Validity", "NoPanic", "Follows",
        ]),
      ModelVariant(
        "no-tie-break", about: "repaired, with two candidates; ties are broken arbitrarily",
        violates: ["S5", "S5_pub"]),
      ModelVariant(
        "two-byzantine", about: "repaired, with two candidates; one Byzantine replica too many",
        violates: ["AgreementArgmax"]),
      ModelVariant(
        "unfair", about: "repaired, with two candidates; no fairness", violates: ["Follows"]),
    ]
  ) { variant, bounds in
    var proposals = XavierArgmax.CandidateSettings()
    proposals.utilities = bounds[0]
    proposals.byzantine = variant == "two-byzantine" ? 2 : 1
    switch variant {
    case "no-tie-break", "two-byzantine": proposals.candidates = [1, 2]
    case "unfair": (proposals.candidates, proposals.forged) = ([1, 3], [3])
    default: proposals.forged = [3]
    }
    let kind: XavierArgmax.Variant =
      variant == "published" ? .published : variant == "no-tie-break" ? .noTieBreak : .repaired
    return XavierArgmax(variant: kind, proposals: proposals, isFair: variant != "unfair")
  }

  static let projection = ModelEntry(
    "projection", about: "a read model that follows the ledger, where slot 2 has an unknown event",
    bounds: [
      ModelBound("slots", 2...6, defaultValue: 4, about: "slots that are committed"),
      ModelBound("crashes", 1...2, defaultValue: 2, about: "crashes of the projector"),
      ModelBound("errors", 1...3, defaultValue: 1, about: "errors of its store"),
    ],
    variants: [
      ModelVariant("repaired", about: "view and position are committed atomically"),
      ModelVariant(
        "published", about: "the view is committed first, the position after it",
        violates: [
          "ExactlyOnce", "NoSilentDrop", "ViewIsFold", "RYFW", "CatchUp", "UnknownAndAnswered",
        ]),
    ]
  ) { variant, bounds in
    ReadModelProjector(
      slots: bounds[0], unknown: [2], crashes: bounds[1], errors: bounds[2],
      isRepaired: variant == "repaired")
  }
}
