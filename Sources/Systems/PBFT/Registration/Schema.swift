import NocturneKit

extension SystemSchema {
  /// Adds PBFT's stores, parameters, cost names and validation. Call it after setting `check`.
  ///
  /// It adds no mutants: list each ``PBFTMutant`` with the system's property that it breaks.
  public mutating func addPBFT() {
    stores = [.init("wal", delay: "2 ms"), .init("ledger", delay: "100 ms")] + stores
    implements.append(.quorum)
    counters.append("slots voted for")
    parameters = Self.pbftParameters.map(\.declaration) + parameters
    tuning.ranges += [("window", 2...8), ("checkpoint", 1...4), ("retention", 0...2)]
    tuning.resendTimeouts += ["resend", "resendLimit"]
    tuning.primaryTimeouts += ["requestTimeout", "viewTimeout", "timeoutLimit"]
    addSignatureCosts([
      ("pp", "a PREPREPARE"), ("p", "a PREPARE"), ("c", "a COMMIT"), ("a", "an ANCHOR"),
      ("ck", "a CHECKPOINT"), ("vc", "a VIEWCHANGE"), ("nv", "a NEWVIEW"),
    ])
    operations.append(Operation("hash", about: "any hash"))
    check = { [check] scenario in
      let errors = Self.validatePBFT(scenario)
      return errors.isEmpty ? check(scenario) : errors
    }
  }

  fileprivate static let pbftParameters: [ParameterField<PBFTConfiguration>] = [
    .init(
      "window", \.window, .count(1...65_536), "64",
      about: "slots above the last stable checkpoint, W"),
    .init(
      "checkpoint", \.checkpointInterval, .count(1...65_536), "16",
      about: "slots between checkpoints, K; divides W"),
    .init(
      "resend", \.timeouts.resend, .duration, "500 ms",
      about: "how long until a replica resends a message that had no effect"),
    .init("resendLimit", \.timeouts.resendLimit, .duration, "8 s", about: "the longest such wait"),
    .init(
      "requestTimeout", \.timeouts.request, .duration, "500 ms",
      about: "how long a backup waits for a command's outcome, T_req(0); doubles with view changes"
    ),
    .init(
      "viewTimeout", \.timeouts.viewChange, .duration, "1 s",
      about: "how long a replica waits for a view to begin, T_vc(0); doubles with view changes"),
    .init(
      "timeoutLimit", \.timeouts.limit, .duration, "64 s",
      about: "the longest of those two waits; 64 s is raised to 8 times `delta` if that is longer"),
    .init(
      "retention", \.retention, .count(0...65_536), "0",
      about: "checkpoints' worth of slots that a replica keeps at least; 0 for all"),
    .init(
      "clockTolerance", \.clockTolerance, .duration, "2 s",
      about: "how far a proposal's time may be off, Δ_ts"),
  ]

  private static func validatePBFT(_ scenario: Scenario) -> [ValidationError] {
    var errors: [ValidationError] = []
    let configuration = PBFTConfiguration(scenario, keys: [])
    let window = configuration.window
    let interval = configuration.checkpointInterval
    if window % interval != 0 {
      errors.append(
        .init(
          "parameters.checkpoint",
          "the checkpoint interval \(interval) does not divide the window \(window)"))
    }
    for name in ["resend", "requestTimeout", "viewTimeout"]
    where scenario.parameters.duration(name) == .zero {
      let path = "parameters.\(name)"
      errors.append(.init(path, "'\(path)' is 0 us", hint: "it must be above 0, as in '400 ms'"))
    }
    return errors
  }
}

extension PBFTConfiguration {
  /// Reads a scenario whose schema was extended by `addPBFT()`.
  public init(_ scenario: Scenario, keys: [PublicKey]) {
    self.init(
      keys: keys, faults: scenario.cluster.faults, quorum: scenario.cluster.quorum,
      plantedBug: scenario.mutant.flatMap(PBFTMutant.init(named:)))
    let defaultLimit = timeouts.limit
    self = SystemSchema.pbftParameters.read(scenario.parameters, into: self)
    // A timeout must cover several hops, so the default limit grows with Δ.
    if timeouts.limit == defaultLimit { timeouts.limit = max(defaultLimit, scenario.delta * 8) }
  }
}
