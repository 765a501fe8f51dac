import NocturneKit

extension LedgerConfiguration {
  /// Rejects settings that could make a cluster block, fork or trap. Returns the selected mutant.
  func validateAndResolveMutant() throws(LedgerConfigurationError) -> PlantedBug? {
    try requireInRange("replicas", replicas, 1...128)
    try requireInRange("faults", faults, 0...64)
    try requireInRange("clients", clients, 0...(256 - replicas))
    try requireInRange("governors", governors, 0...64)
    try requireInRange("governorThreshold", governorThreshold, 0...governors)
    try checkQuorum()
    try checkLimits()
    try checkWorkload()
    try checkNames()
    guard let mutant else { return nil }
    guard let known = PlantedBug(named: mutant) else { throw .unknownMutant(mutant) }
    return known
  }

  private func requireInRange(
    _ name: String, _ value: Int, _ allowed: ClosedRange<Int>
  ) throws(LedgerConfigurationError) {
    guard allowed.contains(value) else {
      throw .outOfRange(name: name, value: value, allowed: allowed)
    }
  }

  private func checkQuorum() throws(LedgerConfigurationError) {
    if let quorum { try requireInRange("quorum", quorum, 1...replicas) }
    if isUnsafe { return }
    guard replicas > 3 * faults else {
      throw .tooFewReplicas(replicas: replicas, faults: faults)
    }
    guard let quorum else { return }  // ⌈(n + f + 1) / 2⌉ is right for n > 3f.
    guard 2 * quorum - replicas > faults else {
      throw .quorumsDisjoint(quorum: quorum, replicas: replicas, faults: faults)
    }
    guard quorum <= replicas - faults else {
      throw .quorumUnreachable(quorum: quorum, replicas: replicas, faults: faults)
    }
  }

  private func checkLimits() throws(LedgerConfigurationError) {
    try requireInRange("window", Int(parameters.window), 1...65_536)
    try requireInRange("batchLimit", Int(parameters.batchLimit), 1...Batch<Ledger>.commandLimit)
    try requireInRange("checkpointInterval", Int(parameters.checkpointInterval), 1...65_536)
    try requireInRange("lanes", Int(parameters.lanes), 1...4_096)
    guard parameters.window % parameters.checkpointInterval == 0 else {
      throw .intervalDoesNotDivideWindow(
        interval: Int(parameters.checkpointInterval), window: Int(parameters.window))
    }
    let durations = [
      ("clientRetry", timing.clientRetry), ("summary", timing.summary),
      ("resend", timing.consensus.resend), ("requestTimeout", timing.consensus.request),
      ("viewTimeout", timing.consensus.viewChange),
    ]
    for (name, duration) in durations {
      try requireInRange(name, Int(clamping: duration.microseconds), 1...Int.max)
    }
  }

  private func checkWorkload() throws(LedgerConfigurationError) {
    try requireInRange("workload.lanes", Int(workload.lanes), 1...Int(parameters.lanes))
    try requireInRange(
      "workload.perLane", Int(workload.perLane), 1...RequestPool<SignedCommand>.maxPerLane)
    try requireInRange("workload.keys", Int(workload.keys), 1...1_000_000)
    try requireInRange(
      "workload.valueBytes", Int(workload.valueBytes), 0...Command.payloadLimit - 256)
    try requireInRange("workload.sessions", workload.sessions.count, 1...65_536)
  }

  private func checkNames() throws(LedgerConfigurationError) {
    func requireDeclared(_ name: Name, _ names: [Name]) throws(LedgerConfigurationError) {
      guard names.contains(name) else { throw .unknownName(name.text) }
    }
    for session in sessions { try requireDeclared(session.domain, domains.map(\.name)) }
    for session in workload.sessions { try requireDeclared(session, sessions.map(\.name)) }
    for domain in domains {
      for object in domain.objects { try requireDeclared(object.node, domain.nodes) }
    }
    for subscription in subscriptions {
      try requireDeclared(subscription.session, sessions.map(\.name))
      try requireInRange("subscription.client", Int(subscription.client), 0...max(clients - 1, 0))
    }
    // Names are map keys, so they must be unique.
    for names in [sessions.map(\.name), domains.map(\.name)] {
      let sorted = names.sorted()
      for (name, next) in zip(sorted, sorted.dropFirst()) where name == next {
        throw .unknownName("\(name.text) (twice)")
      }
    }
  }
}
