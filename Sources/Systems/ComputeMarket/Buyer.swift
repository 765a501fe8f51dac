import NocturneKit

/// A client. It submits tasks, sends their input to the leased workers, and waits for receipts.
@Canonical
struct Buyer: LoadGenerator, Canonical {
  typealias S = Market

  /// A sequence of tasks. At most one of them is open at a time.
  @Canonical
  struct Lane: Canonical {
    var task: TaskID
    var realm = Realm.chat
    /// The load generator's ID for the open task; nil if the lane is idle.
    var request: UInt64?
  }

  let constants: MarketConstants
  /// The most that this client pays for a task.
  let limit: Tokens
  /// The weight of each realm.
  let mix: [Int]
  let laneLimit: Int
  var routers: RouterQuorum
  var load: ClientLoad
  var signer = CommandSigner()
  var lanes: [Lane] = []
  var idleLanes: [Int] = []

  var rules: MarketRules { constants.rules }

  mutating func step(_ input: Input<Market>, _ context: inout Context<Market>) {
    switch input {
    case .start:
      context.announce(constants, counters: MarketCounter.ofClients)
      startLoad(clientCount: rules.roles.clientCount, &context)
    case .received(.notice(let notice, let signed, _), _):
      guard case .receipt(let task, let outcome) = notice, let lane = openLane(of: task),
        routers.add(notice, signed, &context) != nil
      else { return }
      finish(lane, outcome, &context)
    case .received(.offer(let offer, let signature), let relay):
      answer(offer, signature, through: relay, &context)
    case .timerFired(.client(.due)): generateRequest(&context)
    case .timerFired(.client(.think)): handleThinkTimer(&context)
    case .timerFired(.client(.retry(let lane))): submit(Int(lane), &context)
    default: break
    }
  }

  var factsWhenStopped: [MarketFact] {
    lanes.filter { $0.request != nil }.map { .abandoned(task: $0.task) }
  }

  // MARK: Load

  var freeLane: Int? { idleLanes.last ?? (lanes.count < laneLimit ? lanes.count : nil) }

  func thinkTimer(after request: UInt64) -> MarketTimer { .client(.think(request: request)) }

  func recordRequestDue(_ request: UInt64, _ context: inout Context<Market>) {
    context.measure(.milestone(.offered(request: request)))
  }

  mutating func sendRequest(_ request: UInt64, lane: Int, _ context: inout Context<Market>) {
    if idleLanes.popLast() == nil {
      lanes.append(Lane(task: TaskID(Int(load.client) * rules.roles.lanesPerClient + lane)))
    }
    let kind = context.choose(weights: mix)
    context.measure(.kind(kind, ofRequest: request))
    lanes[lane].realm = Realm.allCases[kind]
    lanes[lane].request = request
    context.measure(.milestone(.admitted(request: request)))
    submit(lane, &context)
  }

  // MARK: Tasks

  private static func input(of task: TaskID) -> UInt64 { ~task }

  private func openLane(of task: TaskID) -> Int? {
    let lane = rules.roles.lane(of: task) % rules.roles.lanesPerClient
    return lane < lanes.count && lanes[lane].task == task && lanes[lane].request != nil ? lane : nil
  }

  private mutating func submit(_ lane: Int, _ context: inout Context<Market>) {
    let task = lanes[lane].task
    let realm = lanes[lane].realm
    context.emit(.submitted(task: task, realm: realm, limit: limit))
    let input = context.hash(Self.input(of: task), .input)
    let request = Request.submit(task: task, realm: realm, limit: limit, input: input)
    context.sendToRouters(signer.sign(request, &context), rules.roles)
    context.setTimer(.client(.retry(lane: UInt16(lane))), after: rules.retry)
  }

  private func answer(
    _ offer: Offer, _ signature: Signature?, through relay: NodeID, _ context: inout Context<Market>
  ) {
    let lease = offer.lease
    guard openLane(of: lease.task) != nil,
      routers.isCertified(.lease(lease), by: offer.certificate, &context)
        || rules.mutant(.skipsCertificate)
    else { return }
    let isSigned = !rules.isPublished(.handshake)
    if isSigned {
      guard let signature, context.verify(signature, of: offer, .offer, by: lease.workerKey)
      else { return }
    }
    context.work(.kem)
    context.emit(.session(task: lease.task, peer: lease.worker, sharedWith: offer.keyOwner))
    context.increment(.sessions)
    if offer.keyOwner != lease.worker { context.increment(.exposed) }
    let sealed = SealedInput(
      task: lease.task, epoch: lease.epoch, worker: lease.worker, keyOwner: offer.keyOwner,
      keyTime: offer.keyTime, sealer: context.me, input: Self.input(of: lease.task))
    context.send(.input(sealed, isSigned ? context.sign(sealed, .input) : nil), to: relay)
  }

  private mutating func finish(
    _ lane: Int, _ outcome: TaskOutcome, _ context: inout Context<Market>
  ) {
    guard let request = lanes[lane].request.take() else { return }
    let task = lanes[lane].task
    context.emit(.accepted(task: task, outcome))
    context.cancelTimer(.client(.retry(lane: UInt16(lane))))
    if case .done(_, let value, _) = outcome {
      context.measure(.milestone(.reached(request: request, stage: 0, completes: true)))
      // Only a measurement: a real client cannot recompute the result.
      if value != compute(Self.input(of: task)) { context.increment(.wrongResults) }
    } else {
      context.measure(.milestone(.rejected(request: request)))
      context.increment(
        outcome == .cancelled ? .cancelled : outcome == .busy ? .refused : .declined)
    }
    lanes[lane].task += TaskID(rules.roles.laneCount)
    idleLanes.append(lane)
    scheduleNextRequests(after: request, &context)
  }
}
