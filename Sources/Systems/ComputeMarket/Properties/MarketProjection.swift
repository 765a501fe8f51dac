import NocturneKit

/// Turns the nodes' facts into propositions. It never reads the router's state.
///
/// It builds its own ledger and leases from the router's events. It compares them with what correct
/// clients and workers have submitted, computed and accepted.
@Canonical
struct MarketProjection: FactProjection, Canonical {
  @Canonical
  struct WorkerHistory: Canonical {
    /// The cost and realms that the worker has emitted; 0 and nil for a Byzantine worker.
    var cost: Tokens = 0
    var realms: [Realm]?
    var hasProved = false
    var heard: Ticks?
    var attestedUntil = Ticks.zero
    /// The lanes of the tasks that need a new lease if this worker crashes.
    var watchedLanes: [Int] = []
  }

  /// Tokens that have reached a worker. The router's next event must report them as a payment.
  @Canonical
  struct Transfer: Canonical {
    let source: Account
    let worker: NodeID
    let amount: Tokens
  }

  static var schema: FactSchema { MarketProposition.schema }

  var correct = NodeSet()
  var rules: MarketRules?
  var stableFrom = Ticks.never
  var isStable = false
  /// The highest slot that any router has executed.
  var lastSlot: UInt64 = 0
  /// Whether the router events that follow belong to a slot that was executed before.
  var isRepeating = false

  var ledger: TokenLedger?
  var minted: Tokens = 0
  var total: Tokens = 0
  var unreported: Transfer?
  /// The price that the router has announced to all.
  var price: Tokens = 0
  var highestCost: Tokens = 0
  var roundStart = Ticks.zero
  var nonce: UInt64 = 0
  /// Indexed by node ID.
  var workers: [WorkerHistory] = []
  var lanes: [LaneHistory] = []

  mutating func runDidStart(correct: NodeSet, _ base: inout FactBase) { self.correct = correct }

  var memory: MonitorMemoryUsage {
    MonitorMemoryUsage(
      window: workers.count * MemoryLayout<WorkerHistory>.stride
        + lanes.count * MemoryLayout<LaneHistory>.stride)
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool {
    writer.encode(self)
    return true
  }

  mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) {
    isStable = true
    base.insert(.stable, FactValues())
  }

  mutating func project(
    _ fact: MarketFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    if case .configured(let constants) = fact { configure(constants, &base) }
    if !isStable, moment.microseconds >= stableFrom.microseconds {
      networkDidStabilise(core: correct, within: 0, at: moment, &base)
    }
    let node = Int(moment.node)
    let now = moment.microseconds
    while workers.count <= node { workers.append(WorkerHistory()) }
    switch fact {
    case .configured: break
    case .router(let event): if !isRepeating { project(event, now: now, &base) }
    case .executing(let slot):
      isRepeating = slot <= lastSlot
      lastSlot = max(slot, lastSlot)
    case .executed(let slot, let state): base.insert(.executed, FactValues(slot, state.factValue))
    case .joined(let cost, let realms):
      workers[node].cost = cost
      workers[node].realms = realms
    case .proved: workers[node].hasProved = true
    case .beat: for lane in workers[node].watchedLanes { renewWatch(lane, now: now, &base) }
    case .started(let task, let epoch): checkStart(task, epoch: epoch, by: NodeID(node), &base)
    case .computed(let task, let value):
      guard let lane = currentLane(of: task) else { return }
      lanes[lane].results.append(.init(worker: NodeID(node), value: value))
    case .submitted(let task, let realm, let limit):
      lanes[lane(of: task)].order = .init(task: task, realm: realm, limit: limit)
      base.insert(.submitted, FactValues(task))
    case .accepted(let task, let outcome): checkReceipt(task, outcome, &base)
    case .abandoned(let task): base.insert(.ended, FactValues(task))
    case .session(let task, let peer, let other):
      guard correct.contains(peer) else { return }
      base.insert(.session, FactValues(task, peer.factValue, other.factValue))
    }
  }

  private mutating func configure(_ constants: MarketConstants, _ base: inout FactBase) {
    guard self.rules == nil else { return }
    let rules = constants.rules
    let roles = constants.rules.roles
    self.rules = rules
    stableFrom = constants.stableFrom
    ledger = TokenLedger(rules)
    minted = Tokens(roles.clientCount) * rules.funds + Tokens(roles.workerCount) * rules.stake
    total = minted
    price = rules.initialPrice
    highestCost = constants.highestCost
    workers += repeatElement(WorkerHistory(), count: roles.nodeCount - workers.count)
    lanes = Array(repeating: LaneHistory(), count: roles.laneCount)
    guard constants.hasTimeBounds else { return }
    base.set(
      parameter: MarketProposition.Bound.within.rawValue, to: constants.completion.microseconds)
    base.set(
      parameter: MarketProposition.Bound.failover.rawValue, to: constants.failover.microseconds)
  }

  private mutating func project(_ event: RouterEvent, now: UInt64, _ base: inout FactBase) {
    guard let rules else { return }
    switch event {
    case .heard(let worker, let time): workers[Int(worker.index)].heard = time
    case .challenged(let nonce, let time):
      self.nonce = nonce
      roundStart = time
    case .attested: break  // The properties do not trust this verdict.
    case .admitted(let task, let time): lanes[lane(of: task)].waitingSince = time
    case .overdue(let task, let time):
      lanes[lane(of: task)].isOverdue = time - lanes[lane(of: task)].waitingSince >= rules.maxWait
    case .priced(let price): self.price = price
    case .answered(let worker, let proof, let time):
      guard time - roundStart <= rules.proofDeadline,
        proof == Exchange.proof(of: worker, nonce: nonce)
      else { return }
      workers[Int(worker.index)].attestedUntil =
        roundStart + rules.attestEvery + rules.proofDeadline
    case .opened(let task, _, _): open(task, client: rules.roles.client(of: task))
    case .leased(let task, let epoch, let worker, let isAudit, _, let time):
      checkRoute(task, to: worker, at: time, rules, &base)
      checkGrant(task, .init(worker: worker, epoch: epoch, isAudit: isAudit), &base)
      if !isAudit { lanes[lane(of: task)].leaseEnd = time + rules.leaseTime }
      guard !isAudit, order(of: task) != nil else { return }
      watch(lane(of: task), heldBy: worker, now: now, &base)
    case .returned(let task, _): watch(lane(of: task), heldBy: nil, now: now, &base)
    case .expired(let task, let isRevoked, let time):
      countFailure(of: task, at: time, rules)
      lanes[lane(of: task)].waitingSince = time
      if isRevoked { lanes[lane(of: task)].holders = [] }
      base.insert(.expired, FactValues(task))
    case .paid(let task, _, let worker, let value, let price):
      checkTransfer(for: task, to: worker, price: price, rules.roles, &base)
      checkPayment(task, .init(worker: worker, value: value), price: price, &base)
    case .closed(let task, let outcome):
      watch(lane(of: task), heldBy: nil, now: now, &base)
      lanes[lane(of: task)].outcome = hasReason(outcome, for: task, rules) ? outcome : nil
      lanes[lane(of: task)].holders = []
      if let transfer = unreported.take() { checkBooks(stranded: transfer.amount, &base) }
      checkBooks(stranded: ledger?[.escrow(lane: lane(of: task))] ?? 0, &base)
    case .moved(let source, let left, let target, let reached):
      let amount = (ledger?[source] ?? 0) - left
      total += left - (ledger?[source] ?? 0) + reached - (ledger?[target] ?? 0)
      ledger?[source] = left
      ledger?[target] = reached
      let isAllowed = checkMove(amount, from: source, to: target, rules.roles, &base)
      checkBooks(overdrawn: min(left, reached, 0), stranded: isAllowed ? 0 : amount, &base)
    }
  }

  /// Returns whether tokens may take this way. The sum alone would not show a theft.
  private mutating func checkMove(
    _ amount: Tokens, from source: Account, to target: Account, _ roles: Roles,
    _ base: inout FactBase
  ) -> Bool {
    switch (source, target) {
    case (.stake(let worker), _):
      base.insert(.slashed, FactValues(worker.factValue, correct.contains(worker).factValue))
      return target == .burnt
    case (.balance(let client), .escrow(let lane)): return client == roles.client(of: TaskID(lane))
    case (_, .balance(let worker)) where roles.isWorker(worker):
      defer { unreported = Transfer(source: source, worker: worker, amount: amount) }
      return unreported == nil
    case (.escrow(let lane), .balance(let client)): return client == roles.client(of: TaskID(lane))
    default: return false
    }
  }

  /// Compares a payment that the router reports with the tokens that it has moved.
  private mutating func checkTransfer(
    for task: TaskID, to worker: NodeID, price: Tokens, _ roles: Roles, _ base: inout FactBase
  ) {
    guard let transfer = unreported.take() else { return checkBooks(stranded: price, &base) }
    let isOwn = [.escrow(lane: lane(of: task)), .balance(roles.client(of: task))]
      .contains(transfer.source)
    let error = transfer.amount - (isOwn && transfer.worker == worker ? price : 0)
    if error != 0 { checkBooks(stranded: error, &base) }
  }

  private func checkBooks(overdrawn: Tokens = 0, stranded: Tokens = 0, _ base: inout FactBase) {
    base.insert(
      .books,
      FactValues(
        UInt64(bitPattern: total), minted.magnitude, overdrawn.magnitude, stranded.magnitude))
  }

  private func checkRoute(
    _ task: TaskID, to worker: NodeID, at time: Ticks, _ rules: MarketRules, _ base: inout FactBase
  ) {
    let known = workers[Int(worker.index)]
    // In the published design, the fingerprint on a heartbeat is the attestation.
    let isAttested =
      (time < known.attestedUntil || rules.isPublished(.attestation) && known.heard != nil)
      && (known.hasProved || !correct.contains(worker))
      && ledger?[.stake(worker)] ?? 0 >= rules.penalty
    let hasRealm = order(of: task).flatMap { known.realms?.contains($0.realm) } ?? true
    let isFresh = known.heard.map { time - $0 < rules.suspectAfter } ?? false
    base.insert(
      .routed,
      FactValues(
        task, worker.factValue, isAttested.factValue, hasRealm.factValue, isFresh.factValue)
    )
  }
}
