import NocturneKit

/// A task at the router.
@Canonical
struct TaskRecord: Canonical {
  @Canonical
  enum Stage: Canonical {
    case unused
    /// The task waits for the next auction.
    case bidding
    /// The task waits for a worker.
    case queued
    case leased
    /// Other workers repeat the task, until this time at most.
    case audited(until: Ticks)
    case closed(TaskOutcome)
  }

  /// One worker's run of the task.
  @Canonical
  struct Run: Canonical {
    let worker: NodeID
    let epoch: UInt16
    let isAudit: Bool
    let price: Tokens
    var isRevoked = false
    var value: UInt64?

    var isRunning: Bool { !isRevoked && value == nil }
  }

  var id: TaskID = 0
  var realm = Realm.chat
  var limit: Tokens = 0
  var input = Digest.zero
  var price: Tokens = 0
  var stage = Stage.unused
  var runs: [Run] = []
  /// The task's only deadline: the next attempt to find a worker, or the end of a lease or audit.
  var due = Ticks.never
  /// The time since which the task waits for a worker.
  var waitingSince = Ticks.zero

  /// The index in ``runs`` of the latest lease. The runs after it are its audits.
  var holder: Int? { runs.lastIndex { !$0.isAudit } }
}

// The life of a task: queued, leased, perhaps audited, and closed. A lease that ends without an
// accepted result puts the task back into the queue.
extension Exchange {
  mutating func admit(_ task: TaskRecord, _ context: inout Context<Market>) {
    let lane = rules.roles.lane(of: task.id)
    let client = rules.roles.client(of: task.id)
    switch tasks[lane].stage {
    case .closed(let outcome) where tasks[lane].id == task.id:
      return outbox.append(Letter(notice: .receipt(task: task.id, outcome), receiver: client))
    case .closed where tasks[lane].id < task.id, .unused: break
    default: return
    }
    tasks[lane] = task
    context.emit(.router(.opened(task: task.id, realm: task.realm, limit: task.limit)))
    guard task.limit > 0, task.limit <= ledger[.balance(client)] else {
      return close(lane, .declined(price: 0), &context)
    }
    if !rules.isPublished(.escrow) {
      move(task.limit, from: .balance(client), to: .escrow(lane: lane), &context)
    }
    tasks[lane].waitingSince = now
    context.emit(.router(.admitted(task: task.id, at: now)))
    if rules.isCallMarket { return tasks[lane].stage = .bidding }
    if let price, task.limit >= price { demand += 1 }
    dispatch(lane, &context)
  }

  /// Leases the task to a worker, or tries again later.
  mutating func dispatch(_ lane: Int, _ context: inout Context<Market>) {
    tasks[lane].stage = .queued
    if !rules.isCallMarket {
      // A nil price stands for NaN. Every comparison with it is false, so the task stays queued.
      guard let price else { return }
      if tasks[lane].limit < price, !mutant(.ignoresLimit) {
        return close(lane, .declined(price: price), &context)
      }
      if mutant(.inventsPrice) { return close(lane, .declined(price: .max), &context) }
      tasks[lane].price = price
    }
    let limit = tasks[lane].limit
    let runs = tasks[lane].runs
    func affordable(_ index: Int?) -> Int? {
      index.flatMap { registry.workers[$0].cost <= limit ? $0 : nil }
    }
    // A worker that has already failed at this task comes last.
    let untried = chooseWorker(for: lane) { worker in !runs.contains { $0.worker == worker } }
    guard let index = affordable(untried) ?? affordable(chooseWorker(for: lane) { _ in true })
    else {
      // The workers of other realms can keep the price low, so this task would wait for ever.
      if untried != nil, let cost = leastCost(for: lane), cost > limit {
        return close(lane, .declined(price: cost), &context)
      }
      if untried == nil, leastCost(for: lane) != nil {
        context.measure(.saturated("workers", true))
      }
      if refuseIfOverdue(lane, &context) { return }
      return setDeadline(of: lane, to: now + rules.reroute)
    }
    context.measure(.saturated("workers", false))
    // If the workers at the market's price are busy, the task pays the cost of the next one.
    if !mutant(.ignoresCost) {
      tasks[lane].price = max(tasks[lane].price, registry.workers[index].cost)
    }
    context.increment(.leases)
    let purpose = tasks[lane].holder.map { Lease.Purpose.takeover(from: runs[$0].worker) }
    grant(lane, to: index, purpose ?? .first, &context)
    tasks[lane].stage = .leased
    setDeadline(of: lane, to: now + rules.leaseTime)
    if mutant(.endsLeasesEarly) { setDeadline(of: lane, to: now + rules.reroute) }
  }

  /// Admission control: refuses a task that has waited too long, unless its workers are idle.
  ///
  /// The queue is in no order, so only a limit on the wait bounds a task's latency under overload.
  @discardableResult
  mutating func refuseIfOverdue(_ lane: Int, _ context: inout Context<Market>) -> Bool {
    guard now - tasks[lane].waitingSince >= rules.maxWait || mutant(.refusesEarly),
      !mutant(.queuesWithoutLimit), isServing(tasks[lane].realm)
    else { return false }
    context.emit(.router(.overdue(task: tasks[lane].id, at: now)))
    close(lane, .busy, &context)
    return true
  }

  private func isServing(_ realm: Realm) -> Bool {
    zip(workers, registry.workers).contains { !$0.lanes.isEmpty && $1.realms.contains(realm) }
  }

  mutating func grant(
    _ lane: Int, to index: Int, _ purpose: Lease.Purpose, _ context: inout Context<Market>
  ) {
    let task = tasks[lane].id
    let worker = rules.roles.worker(index)
    var epoch = UInt16(clamping: tasks[lane].runs.count + 1)
    if mutant(.reusesEpoch) { epoch = 1 }
    tasks[lane].runs.append(
      .init(worker: worker, epoch: epoch, isAudit: purpose == .audit, price: tasks[lane].price))
    workers[index].lanes.append(lane)
    updateCandidates(index)
    context.emit(
      .router(
        .leased(
          task: task, epoch: epoch, worker: worker, isAudit: purpose == .audit,
          price: tasks[lane].price, at: now)))
    let lease = Lease(
      task: task, epoch: epoch, purpose: purpose, input: tasks[lane].input, worker: worker,
      workerKey: registry.keys[Int(worker.index)],
      clientKey: registry.keys[Int(rules.roles.client(of: task).index)])
    outbox.append(Letter(notice: .lease(lease), receiver: worker))
  }

  mutating func setDeadline(of lane: Int, to time: Ticks) {
    if tasks[lane].due != time { deadlines.insert(.task(lane: lane), at: time) }
    tasks[lane].due = time
  }

  mutating func meetDeadline(ofTaskIn lane: Int, _ context: inout Context<Market>) {
    tasks[lane].due = .never
    switch tasks[lane].stage {
    case .queued: dispatch(lane, &context)
    case .leased: endLease(lane, &context)
    case .audited: continueAudit(lane, &context)
    case .unused, .bidding, .closed: break
    }
  }

  // MARK: Results

  mutating func record(
    _ value: UInt64, of task: TaskID, epoch: UInt16, by worker: NodeID,
    _ context: inout Context<Market>
  ) {
    let lane = rules.roles.lane(of: task)
    guard tasks[lane].id == task,
      let run = tasks[lane].runs.lastIndex(where: { $0.worker == worker && $0.epoch == epoch })
    else { return }
    let old = tasks[lane].runs[run]
    let hasOldClaim = rules.isPublished(.leases) && old.isRevoked && old.value == nil
    if !old.isAudit, hasOldClaim || mutant(.paysDuplicates) && old.value != nil {
      tasks[lane].runs[run].value = value
      return pay(run, of: lane, from: .balance(rules.roles.client(of: task)), &context)
    }
    guard old.isRunning else { return }
    tasks[lane].runs[run].value = value
    release(worker, from: lane)
    if old.isAudit { return continueAudit(lane, &context) }
    context.emit(.router(.returned(task: task, epoch: epoch)))
    if isAudited(task, epoch: epoch) {
      context.increment(.audits)
      tasks[lane].stage = .audited(until: now + rules.leaseTime)
      return continueAudit(lane, &context)
    }
    settle(run, of: lane, &context)
  }

  /// Pays the lease holder, and closes the task.
  mutating func settle(_ run: Int, of lane: Int, _ context: inout Context<Market>) {
    let client = rules.roles.client(of: tasks[lane].id)
    let holder = tasks[lane].runs[run]
    let price = tasks[lane].price
    pay(
      run, of: lane, from: rules.isPublished(.escrow) ? .balance(client) : .escrow(lane: lane),
      &context)
    var value = holder.value ?? 0
    if mutant(.altersReceipt) { value ^= 1 }
    close(lane, .done(worker: holder.worker, value: value, price: price), &context)
  }

  private mutating func pay(
    _ run: Int, of lane: Int, from source: Account, _ context: inout Context<Market>
  ) {
    let payee = tasks[lane].runs[run]
    let price = tasks[lane].runs[run].price
    let amount = mutant(.paysWholeEscrow) ? tasks[lane].limit : price
    move(amount, from: source, to: .balance(payee.worker), &context)
    context.increment(.payments)
    context.emit(
      .router(
        .paid(
          task: tasks[lane].id, epoch: payee.epoch, worker: payee.worker, value: payee.value ?? 0,
          price: price)))
  }

  /// Refunds the rest of the escrow, and sends the receipt.
  mutating func close(_ lane: Int, _ outcome: TaskOutcome, _ context: inout Context<Market>) {
    let task = tasks[lane].id
    let client = rules.roles.client(of: tasks[lane].id)
    var refund = ledger[.escrow(lane: lane)]
    if mutant(.refundsInFull) { refund = tasks[lane].limit }
    if mutant(.keepsChange) { refund = 0 }
    let owner = mutant(.refundsFirstClient) ? NodeID(rules.roles.firstClient) : client
    move(refund, from: .escrow(lane: lane), to: .balance(owner), &context)
    tasks[lane].stage = .closed(outcome)
    tasks[lane].due = .never
    context.emit(.router(.closed(task: task, outcome)))
    outbox.append(Letter(notice: .receipt(task: task, outcome), receiver: client))
  }

  // MARK: Failover

  /// Takes a task away from a worker whose heartbeats have stopped.
  mutating func withdraw(_ worker: NodeID, from lane: Int, _ context: inout Context<Market>) {
    if tasks[lane].stage == .leased { return endLease(lane, &context) }
    revokeRuns(of: lane) { $0.worker == worker }
    continueAudit(lane, &context)
  }

  /// Ends the lease without pay. The escrow stays for the next lease, if there is one.
  mutating func endLease(_ lane: Int, _ context: inout Context<Market>) {
    revokeRuns(of: lane) { _ in true }
    context.emit(
      .router(.expired(task: tasks[lane].id, isRevoked: !rules.isPublished(.leases), at: now)))
    if tasks[lane].runs.count(where: { !$0.isAudit }) >= rules.attempts || mutant(.cancelsEarly) {
      return close(lane, .cancelled, &context)
    }
    tasks[lane].stage = .queued
    tasks[lane].waitingSince = now
    setDeadline(of: lane, to: now + rules.reroute)
    if mutant(.forgetsExpiredTask) { tasks[lane].due = .never }
  }

  mutating func revokeRuns(of lane: Int, where isChosen: (TaskRecord.Run) -> Bool) {
    for (index, run) in tasks[lane].runs.enumerated() where run.isRunning && isChosen(run) {
      tasks[lane].runs[index].isRevoked = true
      release(run.worker, from: lane)
    }
  }

  private mutating func release(_ worker: NodeID, from lane: Int) {
    let index = rules.roles.index(ofWorker: worker)
    workers[index].lanes.removeAll { $0 == lane }
    updateCandidates(index)
  }
}
