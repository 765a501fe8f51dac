import NocturneKit

@Canonical @Labelled
enum WorkerTimer: Labelled {
  case heartbeat
  /// The GPU has finished a task.
  case computed(task: TaskID, epoch: UInt16)
  /// The tunnel for a takeover has started. Only a worker without a standby tunnel needs one.
  case coldStart(task: TaskID, epoch: UInt16)
  case rotate(tunnel: Int)
  case tunnelOpen(tunnel: Int)
}

/// A worker's entry in the registry.
@Canonical
struct WorkerProfile: Canonical {
  /// The least that the worker accepts for a task.
  let cost: Tokens
  let realms: [Realm]
  let region: Int
  /// The relays of the active tunnel and the standby tunnel; none in a cluster without relays.
  let relays: [NodeID]
}

/// The owner of a GPU. It keeps nothing on disk: after a crash, its leases expire.
@Canonical
struct Worker: Canonical {
  @Canonical
  struct JobID: Comparable, Canonical {
    let task: TaskID
    let epoch: UInt16

    static func < (left: Self, right: Self) -> Bool {
      (left.task, left.epoch) < (right.task, right.epoch)
    }
  }

  @Canonical
  struct Job: Canonical {
    let purpose: Lease.Purpose
    let received: Ticks
    /// The result; nil until the input has arrived.
    var value: UInt64?
  }

  let rules: MarketRules
  let profile: WorkerProfile
  /// The times of permanent crashes. They serve only to measure the latency `recovery`.
  let crashTimes: OrderedMap<NodeID, Ticks>
  var routers: RouterQuorum
  var signer = CommandSigner()
  /// The relays whose tunnel is being replaced.
  var closed = NodeSet()
  /// The recent leases. A finished one stays, so that a copy of it does not start the task again.
  var jobs = OrderedMap<JobID, Job>()
  /// The offers of the jobs that wait for their input.
  var offers = OrderedMap<JobID, Offer>()
  var lastRound: UInt64 = 0

  mutating func step(_ input: Input<Market>, _ context: inout Context<Market>) {
    switch input {
    case .start: start(&context)
    case .received(_, let sender) where closed.contains(sender): break
    case .received(.notice(let notice, let signed, _), _):
      guard let certificate = routers.add(notice, signed, &context) else { return }
      switch notice {
      case .lease(let lease): accept(lease, certificate, &context)
      case .challenge(let round, let nonce): prove(round: round, nonce: nonce, &context)
      case .receipt: break
      }
    case .received(.input(let sealed, let signature), _): run(sealed, signature, &context)
    case .timerFired(.worker(let timer)): handle(timer, &context)
    default: break
    }
  }

  private mutating func start(_ context: inout Context<Market>) {
    context.emit(.joined(cost: profile.cost, realms: profile.realms))
    if rules.isPublished(.attestation) { context.emit(.proved) }
    if rules.rotation > .zero {
      // The tunnels rotate in turn. One is always open if a start takes at most half a rotation.
      handle(.rotate(tunnel: 0), &context)
      let half = Ticks(rules.rotation.microseconds / 2)
      if profile.relays.count > 1 { context.setTimer(.worker(.rotate(tunnel: 1)), after: half) }
    }
    // The workers' heartbeats are spread over one period.
    let place = UInt64(rules.roles.index(ofWorker: context.me) + 1)
    let phase = (rules.heartbeat * place).microseconds / UInt64(rules.roles.workerCount)
    sendHeartbeat(next: Ticks(phase), &context)
  }

  private mutating func handle(_ timer: WorkerTimer, _ context: inout Context<Market>) {
    switch timer {
    case .heartbeat:
      let oldest = context.now - rules.leaseTime
      jobs.removeAll { $0.value.received < oldest }
      offers.removeAll { [jobs] in jobs[$0.key] == nil }
      let capacity = (rules.heartbeat * UInt64(rules.capacity)).microseconds / 1_000
      context.increment(.capacity, by: UInt32(clamping: capacity))
      sendHeartbeat(next: rules.heartbeat, &context)
    case .computed(let task, let epoch): sendResult(JobID(task: task, epoch: epoch), &context)
    case .coldStart(let task, let epoch):
      if let offer = offers[JobID(task: task, epoch: epoch)] { sendOffer(offer, &context) }
    case .rotate(let tunnel):
      closed.insert(profile.relays[tunnel])
      context.send(.tunnel(.open(address: context.now.microseconds)), to: profile.relays[tunnel])
      context.setTimer(.worker(.tunnelOpen(tunnel: tunnel)), after: rules.tunnelStart)
      context.setTimer(.worker(timer), after: rules.rotation)
    case .tunnelOpen(let tunnel): closed.remove(profile.relays[tunnel])
    }
  }

  private mutating func sendHeartbeat(next: Ticks, _ context: inout Context<Market>) {
    context.emit(.beat)
    context.increment(.beatsDue)
    submit(.heartbeat, &context)
    context.setTimer(.worker(.heartbeat), after: next)
  }

  private mutating func prove(round: UInt64, nonce: UInt64, _ context: inout Context<Market>) {
    guard round > lastRound else { return }
    lastRound = round
    context.work(.proof)
    context.emit(.proved)
    submit(.proof(value: Exchange.proof(of: context.me, nonce: nonce)), &context)
  }

  // MARK: Tasks

  private mutating func accept(
    _ lease: Lease, _ certificate: [RouterSignature], _ context: inout Context<Market>
  ) {
    let id = JobID(task: lease.task, epoch: lease.epoch)
    guard lease.worker == context.me, jobs[id] == nil else { return }
    let offer = Offer(
      lease: lease, certificate: certificate, keyOwner: context.me, keyTime: context.now)
    jobs[id] = Job(purpose: lease.purpose, received: context.now)
    offers[id] = offer
    if rules.isPublished(.tunnels), case .takeover = lease.purpose {
      let timer = WorkerTimer.coldStart(task: lease.task, epoch: lease.epoch)
      return context.setTimer(.worker(timer), after: rules.tunnelStart)
    }
    sendOffer(offer, &context)
  }

  private func sendOffer(_ offer: Offer, _ context: inout Context<Market>) {
    context.emit(.started(task: offer.lease.task, epoch: offer.lease.epoch))
    if case .takeover(let failed) = offer.lease.purpose, let crash = crashTimes[failed],
      crash <= context.now
    {
      let recovery = context.now - crash
      context.measure(.latency("recovery", recovery))
    }
    context.work(.kem)
    let signature = rules.isPublished(.handshake) ? nil : context.sign(offer, .offer)
    let message = MarketMessage.offer(offer, signature)
    if profile.relays.isEmpty {
      context.send(message, to: rules.roles.client(of: offer.lease.task))
    }
    sendThroughTunnels(message, &context)
  }

  private mutating func run(
    _ sealed: SealedInput, _ signature: Signature?, _ context: inout Context<Market>
  ) {
    let id = JobID(task: sealed.task, epoch: sealed.epoch)
    // A relay can replay a forgotten lease. The old input then does not fit the new key.
    guard sealed.keyOwner == context.me, let offer = offers[id], sealed.keyTime == offer.keyTime
    else { return }
    let lease = offer.lease
    if !rules.isPublished(.handshake) {
      guard let signature, context.verify(signature, of: sealed, .input, by: lease.clientKey)
      else { return }
    }
    context.work(.kem)
    context.emit(
      .session(task: id.task, peer: rules.roles.client(of: id.task), sharedWith: sealed.sealer))
    // Otherwise a client could send the auditors another input, and have this worker slashed.
    guard context.hash(sealed.input, .input) == lease.input || rules.mutant(.skipsInputCheck)
    else { return }
    context.work(.enclave)
    offers[id] = nil
    jobs[id]?.value = compute(sealed.input)
    if rules.service == .zero { return sendResult(id, &context) }
    context.setTimer(.worker(.computed(task: id.task, epoch: id.epoch)), after: rules.service)
  }

  private mutating func sendResult(_ id: JobID, _ context: inout Context<Market>) {
    guard let value = jobs[id]?.value else { return }
    context.emit(.computed(task: id.task, value: value))
    context.increment(.busy, by: UInt32(clamping: rules.service.microseconds / 1_000))
    submit(.result(task: id.task, epoch: id.epoch, value: value), &context)
  }

  // MARK: Tunnels

  private mutating func submit(_ request: Request, _ context: inout Context<Market>) {
    let message = signer.sign(request, usesFingerprint: rules.isPublished(.attestation), &context)
    if profile.relays.isEmpty { context.sendToRouters(message, rules.roles) }
    sendThroughTunnels(message, &context)
  }

  /// The standby tunnel carries a copy of everything, so one faulty relay cannot isolate a worker.
  private func sendThroughTunnels(_ message: MarketMessage, _ context: inout Context<Market>) {
    for relay in profile.relays where !closed.contains(relay) { context.send(message, to: relay) }
  }
}
