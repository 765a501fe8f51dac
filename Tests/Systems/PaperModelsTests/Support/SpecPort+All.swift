import Classics
import ModelChecking
import PaperModels
import Testing

/// Builds each module's Swift port from the constants of a TLC configuration.
extension SpecPort {
  static let all = [
    teleport, handover, hysteresisPub, xavierArgmax, projection, fairnessForms, phoenixStore,
    writePath, mtorGossip, xavierPBFT, raft, raftMembership,
  ]

  private static let teleport = SpecPort(
    "Teleport", slow: ["published_UniqueProof", "repaired", "unfair"]
  ) { file in
    try Teleport(
      budget: .init(
        updates: file.number("MaxUpdates"), retries: file.number("MaxRetries"),
        replays: file.number("MaxReplays")),
      isRepaired: file.text("Variant") == "repaired",
      isFair: file.specification != nil)
  }

  private static let handover = SpecPort("Handover") { file in
    var environment = Handover.FaultAssumptions()
    environment.isFifo = try file.flag("Fifo")
    environment.hasByzantineSources = try file.flag("ByzSources")
    environment.losses = try file.number("MaxLosses")
    environment.duplicates = try file.number("MaxDuplicates")
    return try Handover(
      blocks: file.number("N"),
      variant: file.choice("Variant"),
      environment: environment)
  }

  private static let hysteresisPub = SpecPort("HysteresisPub") { file in
    var thresholds = HysteresisBreaker.Thresholds()
    thresholds.tooMany = try file.number("Theta")
    thresholds.calm = try file.number("Down")
    thresholds.duration = try file.number("Duration")
    thresholds.recovery = try file.number("Recovery")
    thresholds.hold = try file.number("Hold")
    return try HysteresisBreaker(
      thresholds: thresholds, window: file.number("Window"),
      failures: file.number("MaxFailures"),
      isRepaired: file.text("Variant") == "repaired")
  }

  private static let xavierArgmax = SpecPort(
    "XavierArgmax",
    slow: [
      "published_S5", "repaired", "twoByzantine_AgreementArgmax", "witness_NeverDecidedFromLess",
    ]
  ) { file in
    var proposals = XavierArgmax.CandidateSettings()
    proposals.candidates = try file.numbers("Candidates")
    proposals.forged = try file.numbers("Byz")
    proposals.utilities = try file.constant("Utilities") == "MCUtilities" ? 3 : 2
    proposals.byzantine = try file.number("ByzCount")
    return try XavierArgmax(
      variant: file.choice("Variant"),
      proposals: proposals, votesNeeded: file.number("Q"),
      isFair: file.specification != nil)
  }

  private static let projection = SpecPort("Projection") { file in
    try ReadModelProjector(
      slots: file.number("N"), unknown: file.numbers("Unknown"),
      crashes: file.number("MaxCrashes"), errors: file.number("MaxErrors"),
      isRepaired: file.text("Variant") == "repaired")
  }

  private static let fairnessForms = SpecPort("Fairness") { file in
    LivenessFormulas(
      commandsConflict: try file.constant("Rivals") == "MCRivals",
      variant: try file.choice("Variant"),
      isFair: file.specification == "Spec")
  }

  private static let phoenixStore = SpecPort(
    "PhoenixStore",
    slow: [
      "repaired_store", "twoFaultyStores_Durability", "twoFaultyStores_S2f",
      "witness_NeverFinalOnAll",
      "witness_NeverLostAndFinal",
    ]
  ) { file in
    let names = ["{}", "MCOne", "", "MCThree", "MCFour"]
    var size = PhoenixStore.Bounds(
      correct: try #require(names.firstIndex(of: file.constant("Correct"))),
      faults: try file.number("F"), quorum: try file.number("Q"))
    size.faultyStores = try #require(
      ["{}", "MCFaulty", "MCTwoFaulty"].firstIndex(of: file.constant("FaultyStores")))
    size.byzantine = try file.number("ByzCount")
    size.events = try file.number("MaxEvents")
    size.crashes = try file.number("MaxCrashes")
    return PhoenixStore(
      size, variant: try file.choice("Variant"),
      isFair: file.specification == "Spec", isSymmetric: file.isSymmetric)
  }

  private static let writePath = SpecPort("WritePath") { file in
    WritePath(
      commands: try file.constant("Commands") == "MCTwo" ? 2 : 3,
      maxCrashes: try file.number("MaxCrashes"),
      variant: try file.choice("Variant"))
  }

  private static let mtorGossip = SpecPort("MtorGossip", slow: ["repaired", "repaired_faults"]) {
    file in
    var size = MtorGossip.Bounds()
    size.nodes = try file.constant("Nodes") == "MCFour" ? 4 : 3
    size.links = try file.constant("Links") == "MCLine" ? .line : .full
    size.intents = try file.constant("Intents") == "MCOne" ? 1 : 2
    size.forged = try file.constant("Forged") == "MCForged" ? 1 : 0
    size.losses = try file.number("MaxLosses")
    size.crashes = try file.number("MaxCrashes")
    return MtorGossip(size, variant: try file.choice("Variant"))
  }

  private static let xavierPBFT = SpecPort(
    "XavierPBFT",
    slow: [
      "anyCert_Agreement", "fiveReplicas_repaired", "repaired_2slots", "repaired_3views",
      "repaired_3views_second",
    ]
  ) { file in
    func bits(_ name: String) throws -> UInt32 {
      try file.numbers(name).reduce(0) { $0 | 1 << UInt32($1) }
    }
    var size = XavierPBFT.Bounds()
    size.replicas = try file.number("N")
    (size.faults, size.quorum) = (try file.number("F"), try file.number("Q"))
    (size.byzantine, size.forgetful) = (try bits("Byz"), try bits("Forgetful"))
    size.views = try file.number("MaxView") + 1
    size.slots = try file.number("MaxSlot")
    size.batches = try file.constant("Batches") == "MCOne" ? 1 : 2
    size.submitted = try file.constant("Submitted") == "MCOne" ? 1 : 2
    return XavierPBFT(
      size, variant: try file.choice("Variant"),
      isSymmetric: file.isSymmetric)
  }

  private static let raft = SpecPort(
    "Raft",
    slow: [
      "commitsOldTerms_LeaderCompleteness", "commitsOldTerms_StateMachineSafety", "raft",
      "raft_3timeouts", "raft_figure8",
    ]
  ) { file in
    try Raft(
      servers: file.number("Servers"), timeouts: file.number("MaxTimeouts"),
      entries: file.number("MaxEntries"),
      variant: file.choice("Variant"),
      start: file.choice("Start"))
  }

  private static let raftMembership = SpecPort(
    "RaftMembership", slow: ["published_LogMatching", "published_StateMachineSafety", "repaired"]
  ) { file in
    #expect(try file.number("Servers") == 4)
    return try RaftMembership(
      terms: file.number("MaxTerm"), entries: file.number("MaxEntries"),
      variant: file.choice("Variant"))
  }
}
