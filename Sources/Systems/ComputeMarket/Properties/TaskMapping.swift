import NocturneKit
import NocturnePBFT

/// The refinement mapping from the router's events to `specs/market/RtaTask`.
///
/// Replicated routers are one state machine. The mapping follows the first correct router that
/// executes each slot. The property Agreement compares the other routers with it.
@Canonical
struct TaskMapping: SpecMapping {
  /// The times at which a worker leaves the sets `attested` and `fresh`; nil if it is not in the
  /// set.
  @Canonical
  struct Standing: Canonical {
    var attested: Ticks?
    var fresh: Ticks?
  }

  /// The transfers and the payment that wait for a task's event, which determines their action.
  private struct Pending {
    var updates: [SpecUpdate] = []
    var paidTask: TaskID?
  }

  typealias N = MarketNode

  /// A client's maximum initial balance in the module, whose integers have 32 bits.
  private static var mostFunds: Tokens { 2_000_000_000 }

  private let roles: Roles
  private let suspectAfter: Ticks
  /// The part of each client's balance that the module does not see.
  private let hiddenFunds: Tokens
  /// The highest slot that any correct router has executed.
  private var lastSlot: UInt64 = 0
  /// The latest task of each lane.
  private var orders = OrderedMap<Int, LaneHistory.Order>()
  private var standings: [Standing]

  static func model(of cluster: MappedCluster<N>) throws(SpecRefusal) -> SpecModel {
    let rules = cluster.exchange.rules
    let profiles = cluster.exchange.registry.workers
    guard max(rules.stake, rules.penalty) <= Int32.max else {
      throw SpecRefusal("'stake' or 'penalty' does not fit the module's integers of 32 bits")
    }
    func perWorker(_ value: (WorkerProfile) -> TLAValue) -> TLAValue {
      .perNode(rules.roles.workers) { value(profiles[rules.roles.index(ofWorker: $0)]) }
    }
    // R1 adds up all tokens, and the sum must fit as well.
    let total =
      Int64(min(rules.funds, mostFunds)) * Int64(rules.roles.clients.count)
      + Int64(rules.stake) * Int64(rules.roles.workerCount)
    let checksTotal = total <= Int32.max
    return SpecModel(
      constants: [
        "Clients": .nodes(rules.roles.clients), "Workers": .nodes(rules.roles.workers),
        "Reliable": .set([]), "Realms": perWorker { .set($0.realms.map { .string($0.labelText) }) },
        "Ask": perWorker { .clamping($0.cost) }, "Funds": firstBalances(rules),
        "Stake": .clamping(rules.stake), "Penalty": .clamping(rules.penalty),
        "MaxLeases": .int(rules.attempts), "MaxAudits": .clamping(UInt16.max),
        "Variant": "repaired",
      ],
      configuration: "INIT Init NEXT Next CONSTANTS Tasks <- AnyTask Costs <- AnyCost "
        + "INVARIANTS R2 R3 R10" + (checksTotal ? " R1" : ""),
      omissions: [
        "the steps of clients, relays and workers", "the reasons for attesting and slashing",
      ]
        + (rules.roles.routerCount > 1 ? ["PBFT's phases", "agreement between the routers"] : [])
        + (checksTotal ? [] : ["R1, because the sum of all tokens exceeds 32 bits"]))
  }

  private static func firstBalances(_ rules: MarketRules) -> TLAValue {
    .perNode(rules.roles.workers.union(rules.roles.clients)) {
      rules.roles.isWorker($0) ? 0 : .clamping(min(rules.funds, mostFunds))
    }
  }

  init(_ cluster: MappedCluster<N>, _ spec: inout SpecSteps) {
    let rules = cluster.exchange.rules
    roles = rules.roles
    suspectAfter = rules.suspectAfter
    hiddenFunds = max(0, rules.funds - Self.mostFunds)
    standings = Array(repeating: Standing(), count: rules.roles.workerCount)
    let none = TLAValue.function([])
    let nobody = TLAValue.set([])
    spec.begin([
      "phase": none, "leases": none, "result": none, "payments": none, "escrow": none,
      "balance": Self.firstBalances(rules), "burnt": 0, "attested": nobody, "fresh": nobody,
      "stake": .perNode(rules.roles.workers) { _ in .clamping(rules.stake) },
    ])
  }

  mutating func observe(_ step: NodeStep<N>, _ spec: inout SpecSteps) {
    guard !step.isByzantine, step.node.index < roles.routerCount else { return }
    var isRepeating = false
    var pending = Pending()
    for fact in step.facts {
      if case .executing(let slot) = fact {
        isRepeating = slot <= lastSlot
        lastSlot = max(slot, lastSlot)
      }
      if case .router(let event) = fact, !isRepeating { translate(event, &pending, &spec) }
    }
    flush(&pending, &spec)
  }

  private mutating func translate(
    _ event: RouterEvent, _ pending: inout Pending, _ spec: inout SpecSteps
  ) {
    switch event {
    case .moved(let source, let left, let target, let reached):
      pending.updates += [update(source, to: left, &spec), update(target, to: reached, &spec)]
      guard case .stake(let worker) = source else { return }
      spec.step("Slash", witnesses: ["w": .node(worker)], pending.updates)
      pending = Pending()
    case .paid(let id, let epoch, _, _, _):
      pending.updates.append(.append("payments", at: [task(id)], .clamping(epoch)))
      pending.paidTask = id
    case .admitted(let id, _):
      step("Admit", id, to: "queued", pending.updates, &spec)
      pending = Pending()
    case .closed(let id, .done):
      step("Pay", id, to: "paid", pending.updates + [.assign("result", at: [task(id)], 0)], &spec)
      pending = Pending()
    case .closed(let id, _):
      step("Cancel", id, to: "cancelled", pending.updates, &spec)
      pending = Pending()
    default:
      flush(&pending, &spec)
      translate(withoutTokens: event, &spec)
    }
  }

  /// Reports the transfers that neither admit nor close a task.
  private func flush(_ pending: inout Pending, _ spec: inout SpecSteps) {
    if pending.updates.isEmpty { return }
    defer { pending = Pending() }
    guard let id = pending.paidTask else { return spec.fail("the router moves tokens for no task") }
    spec.step("Pay", witnesses: ["t": task(id)], pending.updates)
  }

  private mutating func translate(withoutTokens event: RouterEvent, _ spec: inout SpecSteps) {
    switch event {
    case .heard(let worker, let time):
      advance(worker, to: time, &spec)
      standings[roles.index(ofWorker: worker)].fresh = time + suspectAfter
      spec.step("Beat", witnesses: ["w": .node(worker)], [.insert("fresh", .node(worker))])
    case .attested(let worker, let end, let time):
      advance(worker, to: time, &spec)
      standings[roles.index(ofWorker: worker)].attested = end
      spec.step("Attest", witnesses: ["w": .node(worker)], [.insert("attested", .node(worker))])
    case .opened(let id, let realm, let limit):
      orders[roles.lane(of: id)] = .init(task: id, realm: realm, limit: limit)
      let key = [task(id)]
      step(
        "Submit", id, to: "new",
        ["leases", "payments"].map { .assign($0, at: key, .tuple([])) }
          + ["result", "escrow"].map { .assign($0, at: key, 0) }, &spec)
    case .leased(let id, let epoch, let worker, let isAudit, let price, let time):
      advance(worker, to: time, &spec)
      let task = task(id)
      let worker = TLAValue.node(worker)
      let cost = TLAValue.clamping(price)
      let lease = TLAValue.record([
        "worker": worker, "cost": isAudit ? 0 : cost, "audit": .bool(isAudit),
      ])
      let update = SpecUpdate.assign("leases", at: [task, .clamping(epoch)], lease)
      if isAudit { return spec.step("Audit", witnesses: ["t": task, "w": worker], [update]) }
      spec.step(
        "Assign", witnesses: ["t": task, "w": worker, "cost": cost],
        [update, .assign("phase", at: [task], "leased")])
    case .returned(let id, let epoch):
      step("Finish", id, to: "done", [.assign("result", at: [task(id)], .clamping(epoch))], &spec)
    case .expired(let id, _, _):
      step("Expire", id, to: "queued", [.assign("result", at: [task(id)], 0)], &spec)
    default: break
    }
  }

  /// Removes a worker from `attested` and `fresh` if its time there has expired. The module has no
  /// clock, so this happens only when an event names the worker.
  private mutating func advance(_ worker: NodeID, to time: Ticks, _ spec: inout SpecSteps) {
    let index = roles.index(ofWorker: worker)
    let node = TLAValue.node(worker)
    if standings[index].attested ?? .never <= time {
      standings[index].attested = nil
      spec.step("Lapse", witnesses: ["w": node], [.remove("attested", node)])
    }
    if standings[index].fresh ?? .never <= time {
      standings[index].fresh = nil
      spec.step("Suspect", witnesses: ["w": node], [.remove("fresh", node)])
    }
  }

  private func step(
    _ action: String, _ id: TaskID, to phase: TLAValue, _ updates: [SpecUpdate],
    _ spec: inout SpecSteps
  ) {
    let task = task(id)
    spec.step(action, witnesses: ["t": task], updates + [.assign("phase", at: [task], phase)])
  }

  /// The module's record of a task. A task that the router has not opened gets the limit 0.
  private func task(_ id: TaskID) -> TLAValue {
    let order = orders[roles.lane(of: id)].flatMap { $0.task == id ? $0 : nil }
    return .record([
      "id": .clamping(id), "client": .node(roles.client(of: id)),
      "realm": .string((order?.realm ?? .chat).labelText), "limit": .clamping(order?.limit ?? 0),
    ])
  }

  private func update(_ account: Account, to amount: Tokens, _ spec: inout SpecSteps) -> SpecUpdate
  {
    var seen = amount
    if case .balance(let node) = account, !roles.isWorker(node) { seen -= hiddenFunds }
    if seen > Int32.max || seen < 0 && amount >= 0 {
      spec.fail("\(account) has changed by more than the module's integers of 32 bits can hold")
    }
    return switch account {
    case .balance(let node): .assign("balance", at: [.node(node)], .clamping(seen))
    case .stake(let node): .assign("stake", at: [.node(node)], .clamping(seen))
    case .escrow(let lane):
      .assign("escrow", at: [task(orders[lane]?.task ?? TaskID(lane))], .clamping(seen))
    case .burnt: .assign("burnt", .clamping(seen))
    }
  }
}

extension MappedCluster<MarketNode> {
  /// The first router's initial state.
  fileprivate var exchange: Exchange {
    switch members[0].node {
    case .single(let router): router.exchange
    case .replica(let replica): replica[0].application.state.exchange
    default: preconditionFailure("node 0 is no router")
    }
  }
}

extension Roles {
  fileprivate var workers: NodeSet { NodeSet(firstWorker..<firstClient) }
  fileprivate var clients: NodeSet { NodeSet(firstClient..<nodeCount) }
}
