import NocturneKit
import NocturnePBFT

/// The router's constant knowledge of the other nodes.
@Canonical
struct Registry: Canonical {
  /// The key of each node.
  let keys: [PublicKey]
  /// The workers, by ascending cost.
  let workers: [WorkerProfile]
  /// The indices of each region's workers, ascending. A worker's position here is its rank.
  let members: [[Int]]
  let ranks: [Int]
  let clientRegions: [Int]
  /// The predicted round trip between two regions.
  let roundTrips: [[Ticks]]
  /// The seed of nonces and audits. It stands for a random beacon that workers cannot predict.
  let secret: UInt64
}

/// The router's deterministic state machine. A single router and PBFT's replicas both run it.
///
/// It never reads a clock: its host passes the time in, and sends the notices of ``outbox``.
@Canonical
struct Exchange: Canonical {
  @Canonical
  struct Letter: Canonical {
    let notice: Notice
    let receiver: NodeID
  }

  let rules: MarketRules
  let registry: Registry
  var now = Ticks.zero
  var deadlines = DeadlineQueue()
  var outbox: [Letter] = []

  var ledger: TokenLedger
  /// The latest task of each lane. A new task replaces a closed one, so memory does not grow.
  var tasks: [TaskRecord]
  /// The market's price. Nil stands for NaN, which the published design gets from zero supply.
  var price: Tokens?
  /// The number of new tasks in this period whose limit is at least the posted price.
  var demand = 0

  var workers: [WorkerRecord]
  /// For each realm and region, the ranks of the workers that may have room for a task.
  var candidates: [NodeSet]
  var round: UInt64 = 0
  var roundStart = Ticks.zero

  init(_ rules: MarketRules, _ registry: Registry) {
    self.rules = rules
    self.registry = registry
    ledger = TokenLedger(rules)
    tasks = Array(repeating: TaskRecord(), count: rules.roles.laneCount)
    price = rules.initialPrice
    workers = Array(repeating: WorkerRecord(), count: rules.roles.workerCount)
    candidates = Array(repeating: NodeSet(), count: Realm.allCases.count * registry.members.count)
    deadlines.insert(.period, at: rules.period)
    if !rules.isPublished(.attestation) { deadlines.insert(.challenge, at: .zero) }
  }

  func mutant(_ bug: MarketMutant) -> Bool { rules.mutant(bug) }

  /// Whether the command's author has signed it, and has the role to make this request.
  func isAuthentic(_ command: SignedCommand, _ context: inout Context<Market>) -> Bool {
    let author = command.body.author
    let signature = command.signature
    guard author.index < registry.keys.count else { return false }
    let key = registry.keys[Int(author.index)]
    if case .submit(let task, _, _, _) = command.body.request {
      guard rules.roles.client(of: task) == author else { return false }
    } else if !rules.roles.isWorker(author) {
      return false
    } else if rules.isPublished(.attestation) {
      return context.verify(signature, of: author, .fingerprint, by: key)
    }
    return context.verify(signature, of: command.body, .command, by: key)
  }

  /// Advances to `time`, and executes authentic commands.
  mutating func execute(
    _ commands: some Collection<SignedCommand>, at time: Ticks, _ context: inout Context<Market>
  ) {
    now = max(now, time)
    // Heartbeats come first. After a view change, the workers would otherwise all seem silent.
    for command in commands where command.body.request == .heartbeat {
      hear(from: command.body.author, number: command.body.number, &context)
    }
    meetDeadlines(&context)
    for command in commands {
      let author = command.body.author
      switch command.body.request {
      case .heartbeat: break
      case .submit(let task, let realm, let limit, let input):
        admit(TaskRecord(id: task, realm: realm, limit: limit, input: input), &context)
      case .proof(let value): attest(author, proof: value, &context)
      case .result(let task, let epoch, let value):
        record(value, of: task, epoch: epoch, by: author, &context)
      }
    }
  }

  private mutating func meetDeadlines(_ context: inout Context<Market>) {
    while let next = nextDeadline(), next.time <= now {
      deadlines.removeFirst()
      switch next.event {
      case .silence(let worker): checkSilence(of: worker, &context)
      case .challenge: challengeAll(&context)
      case .period: endPeriod(&context)
      case .task(let lane): meetDeadline(ofTaskIn: lane, &context)
      }
    }
  }

  /// Drops obsolete task deadlines from the front of the queue, and returns the earliest deadline.
  mutating func nextDeadline() -> DeadlineQueue.Entry? {
    while let next = deadlines.first, case .task(let lane) = next.event,
      tasks[lane].due != next.time
    {
      deadlines.removeFirst()
    }
    return deadlines.first
  }

  mutating func move(
    _ amount: Tokens, from source: Account, to target: Account, _ context: inout Context<Market>
  ) {
    if amount == 0 { return }
    ledger[source] -= amount
    ledger[target] += amount
    if mutant(.burnsNothing) { ledger[.burnt] = 0 }
    context.emit(
      .router(.moved(from: source, left: ledger[source], to: target, reached: ledger[target])))
  }

  /// Signs a notice and sends it. A worker gets one copy through each of its tunnels.
  func send(_ letter: Letter, _ context: inout Context<Market>) {
    let message = context.signedNotice(letter.notice, to: letter.receiver)
    guard rules.roles.isWorker(letter.receiver), rules.roles.relayCount > 0 else {
      return context.send(message, to: letter.receiver)
    }
    for relay in registry.workers[rules.roles.index(ofWorker: letter.receiver)].relays {
      context.send(message, to: relay)
    }
  }
}
