import Registration

extension ModelEntry {
  static let fairnessForms = ModelEntry(
    "fairness-forms", about: "three formulas for L1: every submitted command is eventually final",
    bounds: [ModelBound("commands", 2...4, defaultValue: 2, about: "commands of correct clients")],
    variants: [
      ModelVariant(
        "repaired", about: "one conflicting command is final, and the others are discarded",
        violates: ["BothFinal", "L1pubLatched"]),
      ModelVariant("published", about: "no commands conflict, and none is discarded"),
      ModelVariant(
        "rivals", about: "the published system, where one command at most may be final",
        violates: ["BothFinal", "L1pubLatched", "L1"]),
      ModelVariant(
        "unguarded", about: "finalising and discarding ignore earlier outcomes",
        violates: ["S1", "OutcomeUnique"]),
      ModelVariant(
        "never-finalises", about: "commands are submitted, and nothing else happens",
        violates: ["BothFinal", "L1pubLatched", "L1"]),
      ModelVariant(
        "unfair", about: "the repaired system may stop",
        violates: ["BothFinal", "L1pubTransient", "L1pubLatched", "L1"]),
    ]
  ) { variant, bounds in
    let kind: LivenessFormulas.Variant =
      switch variant {
      case "published", "rivals": .published
      case "unguarded": .unguarded
      case "never-finalises": .neverFinalises
      default: .repaired
      }
    return LivenessFormulas(
      commands: bounds[0], commandsConflict: !["published", "never-finalises"].contains(variant),
      variant: kind, isFair: variant != "unfair")
  }

  static let phoenixStore = ModelEntry(
    "phoenix-store", about: "the durability of events that clients see",
    bounds: [
      ModelBound("events", 1...2, defaultValue: 1, about: "events that are decided"),
      ModelBound("crashes", 1...2, defaultValue: 1, about: "crashes of replicas, in all"),
    ],
    variants: [
      ModelVariant(
        "repaired", about: "four replicas and one faulty store; an ANCHOR confirms a write to disk"),
      ModelVariant(
        "published", about: "one acknowledgement from a cache makes an event visible and final",
        violates: ["S2", "S2f", "Durability"]),
      ModelVariant(
        "show-first", about: "a replica does not wait for its store",
        violates: ["S2pub", "S2", "S2f", "Durability"]),
      ModelVariant(
        "two-faulty-stores", about: "one faulty store more than the protocol tolerates",
        violates: ["S2", "S2f", "Durability", "Finalises"]),
      ModelVariant("unfair", about: "repaired, without fairness", violates: ["Finalises"]),
    ]
  ) { variant, bounds in
    var size = PhoenixStore.Bounds(correct: 4, faults: 1, quorum: 3)
    size.faultyStores = variant == "two-faulty-stores" ? 2 : 1
    (size.events, size.crashes) = (bounds[0], bounds[1])
    let kind: PhoenixStore.Variant =
      switch variant {
      case "published": .published
      case "show-first": .showFirst
      default: .repaired
      }
    return PhoenixStore(size, variant: kind, isFair: variant != "unfair", isSymmetric: true)
  }

  static let writePath = ModelEntry(
    "write-path", about: "the steps of a gateway from a command to its broadcast, with crashes",
    bounds: [
      ModelBound("commands", 2...3, defaultValue: 3, about: "commands that clients submit"),
      ModelBound("crashes", 1...3, defaultValue: 2, about: "crashes of the gateway"),
    ],
    variants: [
      ModelVariant("repaired", about: "certified, persisted, anchored, broadcast"),
      ModelVariant(
        "published", about: "validated, persisted, signed, broadcast",
        violates: ["Verifiable", "ShownAnchored", "ShownInTheEnd"]),
      ModelVariant(
        "appendix-b", about: "validated, signed, persisted, broadcast",
        violates: ["ShownAnchored", "ShownInTheEnd"]),
      ModelVariant(
        "sign-on-restart", about: "recovery signs every unsigned record",
        violates: ["Verifiable", "Authentic", "ShownAnchored", "ShownInTheEnd"]),
      ModelVariant(
        "broadcast-first", about: "validated, broadcast, persisted, signed",
        violates: ["Verifiable", "ShownVerifiable", "S2", "ShownAnchored"]),
    ]
  ) { variant, bounds in
    let kind: WritePath.Variant =
      switch variant {
      case "published": .published
      case "appendix-b": .appendixB
      case "sign-on-restart": .signOnRestart
      case "broadcast-first": .broadcastFirst
      default: .repaired
      }
    return WritePath(commands: bounds[0], maxCrashes: bounds[1], variant: kind)
  }

  static let mtorGossip = ModelEntry(
    "mtor-gossip", about: "how the intents of MTOR FLATNET spread among three neighbours",
    network: "set",
    bounds: [
      ModelBound("intents", 1...2, defaultValue: 2, about: "intents of different origins"),
      ModelBound("crashes", 1...2, defaultValue: 1, about: "crashes of nodes"),
    ],
    variants: [
      ModelVariant("repaired", about: "nodes drop duplicates and pull missing intents"),
      ModelVariant(
        "flooded", about: "the repaired nodes get so many forgeries that they read nothing else",
        violates: ["SetConvergence", "Delivery"]),
      ModelVariant(
        "published", about: "nodes neither drop duplicates nor pull missing intents",
        violates: ["ExactlyOnce", "Applied"]),
      ModelVariant(
        "published-forged", about: "published, with one genuine and one forged intent, and no loss",
        violates: ["ExactlyOnce", "Applied", "NoForge"]),
      ModelVariant(
        "published-line", about: "published, on a line topology",
        violates: [
          "Applied", "SetConvergence", "Delivery", "DuplicateAtReceiver", "LostAndDelivered",
        ]),
    ]
  ) { variant, bounds in
    var size = MtorGossip.Bounds()
    (size.intents, size.losses, size.crashes) = (bounds[0], 1, bounds[1])
    size.forged = ["flooded", "published-forged"].contains(variant) ? 1 : 0
    if variant == "published-forged" { (size.intents, size.losses) = (1, 0) }
    size.links = variant == "published-line" ? .line : .full
    return MtorGossip(size, variant: variant.hasPrefix("published") ? .published : .repaired)
  }

  static let xavierPBFT = ModelEntry(
    "xavier-pbft",
    about: "the agreement of four replicas on the batch of a slot; the first one is Byzantine",
    network: "set", bounds: [ModelBound("views", 2...3, defaultValue: 2, about: "views")],
    variants: [
      ModelVariant("repaired", about: "a new primary follows the highest prepared certificate"),
      ModelVariant(
        "two-batches", about: "repaired; two batches compete for one slot", violates: ["L1"]),
      ModelVariant(
        "published", about: "there is one view, with a Byzantine primary",
        violates: ["L1", "AllOrdered", "Carried"]),
      ModelVariant(
        "no-carry", about: "a new primary ignores the prepared certificates; two batches",
        violates: ["Agreement", "L1", "Carried"]),
      ModelVariant(
        "no-signatures", about: "nobody checks the signatures of commands",
        violates: ["Validity", "L1"]),
      ModelVariant(
        "forgetful", about: "a replica without a write-ahead log forgets its votes in a crash",
        violates: ["ViewMonotone", "L1t", "L1", "AllOrdered"]),
      ModelVariant(
        "two-byzantine", about: "the second replica is Byzantine too, and there are two views",
        violates: ["Agreement", "CertUnique", "L1", "AllOrdered", "Carried"]),
      ModelVariant(
        "five-replicas", about: "five replicas in one view, with quorums of three",
        violates: ["Agreement", "CertUnique", "QuorumIntersection", "L1", "AllOrdered", "Carried"]),
    ]
  ) { variant, bounds in
    var size = XavierPBFT.Bounds()
    let hasOne = ["repaired", "published", "forgetful", "no-signatures"].contains(variant)
    size.submitted = hasOne ? 1 : 2
    size.batches = variant == "no-signatures" ? 2 : size.submitted
    size.views = ["published", "five-replicas"].contains(variant) ? 1 : bounds[0]
    if variant == "two-byzantine" { (size.byzantine, size.views) = (3, 2) }
    if variant == "forgetful" { size.forgetful = 2 }
    if variant == "five-replicas" { size.replicas = 5 }
    let kind: XavierPBFT.Variant =
      switch variant {
      case "published": .published
      case "no-carry": .noPreparedCarry
      case "no-signatures": .noSignatures
      default: .repaired
      }
    return XavierPBFT(size, variant: kind, isSymmetric: size.submitted == 2)
  }
}
