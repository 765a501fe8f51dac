import NocturneKit

/// The router's changing knowledge of one worker.
@Canonical
struct WorkerRecord: Canonical {
  /// The number of the latest heartbeat, so that a replayed one does not count.
  var lastBeat: UInt64 = 0
  /// The time at which the worker becomes suspect; nil while it is suspect.
  var freshUntil: Ticks?
  var attestedUntil = Ticks.zero
  /// The lanes of the tasks that it runs.
  var lanes: [Int] = []
}

// Heartbeats, attestation, and the choice of a worker.
extension Exchange {
  mutating func hear(from worker: NodeID, number: UInt64, _ context: inout Context<Market>) {
    let index = rules.roles.index(ofWorker: worker)
    guard number > workers[index].lastBeat else { return }
    context.emit(.router(.heard(worker: worker, at: now)))
    context.increment(.beatsHeard)
    let wasSuspect = workers[index].freshUntil == nil
    workers[index].lastBeat = number
    workers[index].freshUntil = now + rules.suspectAfter
    guard wasSuspect else { return }
    if rules.isPublished(.attestation), workers[index].attestedUntil == .zero {
      markAttested(index, until: .never, &context)
    }
    deadlines.insert(.silence(worker: index), at: now + rules.suspectAfter)
    updateCandidates(index)
  }

  mutating func checkSilence(of index: Int, _ context: inout Context<Market>) {
    if let end = workers[index].freshUntil, end > now {
      return deadlines.insert(.silence(worker: index), at: end)
    }
    workers[index].freshUntil = nil
    updateCandidates(index)
    if mutant(.keepsSilentWorkersLeases) { return }
    for lane in workers[index].lanes { withdraw(rules.roles.worker(index), from: lane, &context) }
  }

  // MARK: Attestation

  /// The answer to a challenge. It stands for a zero-knowledge proof of a run on a GPU.
  static func proof(of worker: NodeID, nonce: UInt64) -> UInt64 {
    compute(nonce ^ UInt64(worker.index))
  }

  private var nonce: UInt64 { mix64(registry.secret &+ round) }

  /// Challenges all workers at once, so that one GPU cannot answer for several of them in time.
  mutating func challengeAll(_ context: inout Context<Market>) {
    round += 1
    roundStart = now
    context.emit(.router(.challenged(nonce: nonce, at: now)))
    for index in workers.indices {
      updateCandidates(index)
      outbox.append(
        Letter(notice: .challenge(round: round, nonce: nonce), receiver: rules.roles.worker(index)))
    }
    deadlines.insert(.challenge, at: now + rules.attestEvery)
  }

  mutating func attest(_ worker: NodeID, proof: UInt64, _ context: inout Context<Market>) {
    let index = rules.roles.index(ofWorker: worker)
    let end = roundStart + rules.attestEvery + rules.proofDeadline
    let isRight = proof == Self.proof(of: worker, nonce: nonce) || mutant(.acceptsWrongProof)
    guard isRight, workers[index].attestedUntil < end else { return }
    context.emit(.router(.answered(worker: worker, proof: proof, at: now)))
    guard now <= roundStart + rules.proofDeadline || mutant(.acceptsLateProof) else { return }
    markAttested(index, until: end, &context)
    updateCandidates(index)
  }

  private mutating func markAttested(
    _ index: Int, until end: Ticks, _ context: inout Context<Market>
  ) {
    workers[index].attestedUntil = end
    context.increment(.attestations)
    context.emit(.router(.attested(worker: rules.roles.worker(index), until: end, at: now)))
  }

  // MARK: Routing

  /// Whether the worker is attested, has a fresh heartbeat, and has stake to lose.
  func isUsable(_ index: Int) -> Bool {
    let isFresh = now < workers[index].freshUntil ?? .zero || mutant(.routesToSilentWorkers)
    return isFresh && now < workers[index].attestedUntil
      && (ledger[.stake(rules.roles.worker(index))] >= rules.penalty || mutant(.ignoresStake))
  }

  mutating func updateCandidates(_ index: Int) {
    let isCandidate = workers[index].lanes.count < rules.capacity && isUsable(index)
    let region = registry.workers[index].region
    let rank = NodeID(registry.ranks[index])
    var realms = registry.workers[index].realms
    if mutant(.ignoresRealm) { realms = Realm.allCases }
    for realm in realms {
      let book = Int(realm.label) * registry.members.count + region
      if isCandidate { candidates[book].insert(rank) } else { candidates[book].remove(rank) }
    }
  }

  /// Returns the free and allowed worker with the least cost, then latency, then index.
  ///
  /// It looks at the best candidate of each region, not at every worker.
  func chooseWorker(for lane: Int, where isAllowed: (NodeID) -> Bool) -> Int? {
    let home = registry.clientRegions[lane / rules.roles.lanesPerClient]
    let firstBook = Int(tasks[lane].realm.label) * registry.members.count
    var best: (cost: Tokens, latency: Ticks, index: Int)?
    for region in registry.members.indices where registry.roundTrips[home][region] <= rules.slo {
      for rank in candidates[firstBook + region] {
        let index = registry.members[region][Int(rank.index)]
        guard isUsable(index), isAllowed(rules.roles.worker(index)) else { continue }
        let choice = (registry.workers[index].cost, registry.roundTrips[home][region], index)
        if best.map({ choice < $0 }) ?? true { best = choice }
        break
      }
    }
    return best?.index
  }

  /// Returns the least cost among the workers that could run the task, busy or not.
  func leastCost(for lane: Int) -> Tokens? {
    let trips = registry.roundTrips[registry.clientRegions[lane / rules.roles.lanesPerClient]]
    return registry.workers.enumerated().first { index, worker in
      worker.realms.contains(tasks[lane].realm) && trips[worker.region] <= rules.slo
        && isUsable(index)
    }?.element.cost
  }
}
