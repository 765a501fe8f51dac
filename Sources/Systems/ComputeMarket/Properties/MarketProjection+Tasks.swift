import NocturneKit

/// The history of the latest task in one lane.
@Canonical
struct LaneHistory: Canonical {
  @Canonical
  struct Order: Canonical {
    let task: TaskID
    let realm: Realm
    let limit: Tokens
  }

  @Canonical
  struct Grant: Canonical {
    let worker: NodeID
    let epoch: UInt16
    let isAudit: Bool
  }

  @Canonical
  struct Result: Canonical {
    let worker: NodeID
    let value: UInt64
  }

  /// The client's own latest order. It can be one task ahead of the router.
  var order: Order?
  var task: TaskID?
  /// The client's balance when the router opened the task.
  var funds: Tokens = 0
  var grants: [Grant] = []
  /// The workers whose lease is valid.
  var holders: [NodeID] = []
  /// The results that correct workers have computed.
  var results: [Result] = []
  var leaseEnd = Ticks.never
  var waitingSince = Ticks.zero
  var isOverdue = false
  /// The number of leases that have ended for a reason.
  var failures = 0
  /// The receipts that the task's payments would justify.
  var payments: [TaskOutcome] = []
  /// The router's outcome; nil if it has given none, or one without a reason.
  var outcome: TaskOutcome?
  /// The highest task that was paid. Tasks grow within a lane, so this finds any second payment.
  var lastPaid: TaskID?
  var watchedWorker: NodeID?
  var watchedSince: UInt64?
}

extension MarketProjection {
  func lane(of task: TaskID) -> Int { Int(task % UInt64(lanes.count)) }

  func currentLane(of task: TaskID) -> Int? {
    !lanes.isEmpty && lanes[lane(of: task)].task == task ? lane(of: task) : nil
  }

  /// The order of a correct client; nil if the client is Byzantine or has moved on.
  func order(of task: TaskID) -> LaneHistory.Order? {
    lanes[lane(of: task)].order.flatMap { $0.task == task ? $0 : nil }
  }

  mutating func open(_ task: TaskID, client: NodeID) {
    let old = lanes[lane(of: task)]
    lanes[lane(of: task)] = LaneHistory(
      order: old.order, task: task, funds: ledger?[.balance(client)] ?? 0, lastPaid: old.lastPaid,
      watchedWorker: old.watchedWorker, watchedSince: old.watchedSince)
  }

  // MARK: Leases

  /// Records a new lease. An earlier one with the same epoch is not fenced, so it counts as valid.
  mutating func checkGrant(_ task: TaskID, _ grant: LaneHistory.Grant, _ base: inout FactBase) {
    let lane = lane(of: task)
    let twins = lanes[lane].grants.count { $0.epoch == grant.epoch }
    lanes[lane].grants.append(grant)
    if !grant.isAudit { lanes[lane].holders.append(grant.worker) }
    base.insert(.leases, FactValues(task, UInt64(lanes[lane].holders.count + twins)))
  }

  /// A worker that starts on a lease which no correct router has granted is a second holder.
  func checkStart(_ task: TaskID, epoch: UInt16, by worker: NodeID, _ base: inout FactBase) {
    base.insert(.started, FactValues(task))
    guard let lane = currentLane(of: task),
      !lanes[lane].grants.contains(where: { $0.worker == worker && $0.epoch == epoch })
    else { return }
    base.insert(.leases, FactValues(task, UInt64(lanes[lane].holders.count + 1)))
  }

  /// Counts a lease as failed if its time is over, its holder is silent, or it was audited.
  mutating func countFailure(of task: TaskID, at time: Ticks, _ rules: MarketRules) {
    let lane = lane(of: task)
    guard let last = lanes[lane].grants.last else { return }
    let isSilent = time - (workers[Int(last.worker.index)].heard ?? .zero) >= rules.suspectAfter
    if last.isAudit || isSilent || time >= lanes[lane].leaseEnd { lanes[lane].failures += 1 }
  }

  /// Starts R4's time bound for a new lease holder, or ends it if `worker` is nil.
  ///
  /// No node reports its own crash, so each heartbeat of the holder restarts the time bound.
  mutating func watch(_ lane: Int, heldBy worker: NodeID?, now: UInt64, _ base: inout FactBase) {
    guard base.isUsedByFormula(MarketProposition.watched.rawValue) else { return }
    if let old = lanes[lane].watchedWorker.take() {
      workers[Int(old.index)].watchedLanes.removeAll { $0 == lane }
    }
    if let worker, correct.contains(worker) {
      lanes[lane].watchedWorker = worker
      workers[Int(worker.index)].watchedLanes.append(lane)
    }
    renewWatch(lane, now: now, &base)
  }

  mutating func renewWatch(_ lane: Int, now: UInt64, _ base: inout FactBase) {
    let since = isStable && lanes[lane].watchedWorker != nil ? now : nil
    guard let task = lanes[lane].task, since != lanes[lane].watchedSince else { return }
    if let old = lanes[lane].watchedSince {
      base.revoke(MarketProposition.watched.rawValue, FactValues(task, old))
    }
    lanes[lane].watchedSince = since
    if let since { base.insert(.watched, FactValues(task, since)) }
  }

  // MARK: Payments and receipts

  mutating func checkPayment(
    _ task: TaskID, _ result: LaneHistory.Result, price: Tokens, _ base: inout FactBase
  ) {
    let lane = lane(of: task)
    let worker = result.worker
    let times: UInt64 = lanes[lane].lastPaid.map { $0 >= task } == true ? 2 : 1
    lanes[lane].lastPaid = max(task, lanes[lane].lastPaid ?? 0)
    lanes[lane].payments.append(.done(worker: worker, value: result.value, price: price))
    let holder = currentLane(of: task).flatMap { lanes[$0].holders.last }
    base.insert(.paid, FactValues(task, worker.factValue, holder?.factValue ?? 0, times))
    let isGenuine = !correct.contains(worker) || lanes[lane].results.contains(result)
    base.insert(.credited, FactValues(task, worker.factValue, isGenuine.factValue))
    let limit = order(of: task)?.limit ?? price
    let cost = workers[Int(worker.index)].cost
    base.insert(
      .traded, FactValues(task, UInt64(clamping: price), UInt64(clamping: limit), cost.magnitude))
  }

  /// A refusal ends a task only with a reason. Otherwise, refusing everything would be progress.
  func hasReason(_ outcome: TaskOutcome, for task: TaskID, _ rules: MarketRules) -> Bool {
    let history = lanes[lane(of: task)]
    switch outcome {
    case .done: return history.payments.contains(outcome)
    case .declined(let asked):
      guard let limit = order(of: task)?.limit else { return false }
      return limit < asked && (asked == price || asked <= highestCost) || history.funds < limit
    case .cancelled: return history.failures >= rules.attempts
    case .busy:
      guard history.isOverdue, let realm = order(of: task)?.realm else { return false }
      return lanes.lazy.filter { !$0.holders.isEmpty }.flatMap(\.grants).contains {
        workers[Int($0.worker.index)].realms?.contains(realm) ?? true
      }
    }
  }

  func checkReceipt(_ task: TaskID, _ outcome: TaskOutcome, _ base: inout FactBase) {
    let isValid = currentLane(of: task).map { lanes[$0].outcome == outcome } ?? false
    if case .done(let worker, _, _) = outcome {
      base.insert(.credited, FactValues(task, worker.factValue, isValid.factValue))
      base.insert(.served, FactValues(task))
    }
    if isValid { base.insert(.ended, FactValues(task)) }
  }
}
