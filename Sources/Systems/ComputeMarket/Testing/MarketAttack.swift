import NocturneKit
import NocturnePBFT

/// The attacks of Byzantine nodes. `MarketBehaviours.swift` describes each one.
@Canonical
enum MarketAttack: Forger {
  // Routers.
  case consensus(PBFTAttack<MarketNode>)
  case forgeNotices
  // Relays.
  case interceptHandshake
  /// Holds the last credential that it has seen of each worker.
  case impersonateWorkers(OrderedMap<NodeID, Signature>)
  // Workers.
  case forgeResults(remaining: Int, inAudits: Bool, together: Bool)
  case hoardLeases
  case claimAllEpochs
  case delayProofs(by: Ticks, perColluder: Ticks)
  case guessProofs
  case forgeLeases
  // Clients.
  case equivocateInput
  case overspend
  case floodTunnels(discovery: Ticks)

  typealias N = MarketNode
  typealias Effects = InterceptedEffects<Market>

  mutating func filterInput(
    _ input: Input<Market>, at node: MarketNode, _ context: inout Context<Market>
  ) -> Bool {
    switch (self, input) {
    case (.consensus(var attack), _):
      defer { self = .consensus(attack) }
      return attack.filterInput(input, at: node, &context)
    case (.impersonateWorkers(var seen), .received(.command(let command), _)):
      seen[command.body.author] = command.signature
      self = .impersonateWorkers(seen)
    default: break
    }
    return true
  }

  mutating func rewriteEffects(
    _ effects: inout Effects, after input: Input<Market>, at node: MarketNode,
    among colluders: NodeSet, _ context: inout Context<Market>
  ) {
    switch (self, node) {
    case (.consensus(var attack), _):
      attack.rewriteEffects(&effects, after: input, at: node, among: colluders, &context)
      self = .consensus(attack)
    case (.forgeNotices, _): Self.forgeNotices(&effects, &context)
    case (.interceptHandshake, _): Self.interceptHandshake(&effects, as: context.me)
    case (.impersonateWorkers(let seen), .relay(let relay)):
      Self.answerLease(in: input, with: seen, relay.roles, &effects)
    case (.forgeLeases, .worker(let worker)):
      Self.forgeLeases(worker.rules.roles, among: colluders, &effects, &context)
    case (_, .worker(let worker)): attack(as: worker, among: colluders, &effects, &context)
    case (.floodTunnels(let discovery), .client(let client)):
      Self.flood(after: input, discovery: discovery, client.rules.roles, &effects)
    case (_, .client): attackAsClient(&effects, &context)
    default: break
    }
  }

  // MARK: Routers and relays

  private static func forgeNotices(_ effects: inout Effects, _ context: inout Context<Market>) {
    effects.rewriteMessages { outgoing, effects in
      guard case .notice(var notice, _, let receiver) = outgoing.message else { return [outgoing] }
      switch notice {
      case .lease(var lease):
        lease.epoch &+= 1
        notice = .lease(lease)
      case .receipt(let task, .done(let worker, let value, let price)):
        notice = .receipt(task: task, .done(worker: worker, value: value ^ 1, price: price))
      case .receipt(let task, _): notice = .receipt(task: task, .declined(price: .max))
      case .challenge(let round, let nonce): notice = .challenge(round: round + 1, nonce: ~nonce)
      }
      return [effects.forge(outgoing, context.signedNotice(notice, to: receiver))]
    }
  }

  /// Runs one KEM with each side. It cannot sign for them, so it passes their signatures on.
  private static func interceptHandshake(_ effects: inout Effects, as me: NodeID) {
    effects.rewriteMessages { outgoing, effects in
      switch outgoing.message {
      case .offer(var offer, let signature):
        offer.keyOwner = me
        return [effects.forge(outgoing, .offer(offer, signature))]
      case .input(var sealed, let signature) where sealed.keyOwner == me:
        sealed.keyOwner = sealed.worker
        sealed.sealer = me
        return [effects.forge(outgoing, .input(sealed, signature))]
      default: return [outgoing]
      }
    }
  }

  private static func answerLease(
    in input: Input<Market>, with credentials: OrderedMap<NodeID, Signature>, _ roles: Roles,
    _ effects: inout Effects
  ) {
    guard case .received(.notice(.lease(let lease), _, _), _) = input,
      let credential = credentials[lease.worker]
    else { return }
    let body = SignedCommand.Body(
      author: lease.worker, number: lease.task &+ 1,
      request: .result(task: lease.task, epoch: lease.epoch, value: 0))
    let command = SignedCommand(body: body, signature: credential)
    effects.send(.command(command), to: NodeSet(0..<roles.routerCount))
  }

  // MARK: Workers

  private mutating func attack(
    as worker: Worker, among colluders: NodeSet, _ effects: inout Effects,
    _ context: inout Context<Market>
  ) {
    let attack = self
    let me = context.me
    func signed(_ command: SignedCommand, _ request: Request, later: UInt64 = 0) -> MarketMessage {
      var forged = command
      forged.body.request = request
      forged.body.number = command.body.number + later
      if !worker.rules.isPublished(.attestation) {
        forged.signature = context.sign(forged.body, .command)
      }
      return .command(forged)
    }
    effects.rewriteMessages { outgoing, effects in
      guard case .command(let command) = outgoing.message else { return [outgoing] }
      switch (attack, command.body.request) {
      case (
        .forgeResults(let remaining, let inAudits, let together),
        .result(let task, let epoch, let value)
      ):
        let isAudit = worker.jobs[.init(task: task, epoch: epoch)]?.purpose == .audit
        guard remaining > 0, inAudits || !isAudit else { return [outgoing] }
        self = .forgeResults(remaining: remaining - 1, inAudits: inAudits, together: together)
        let wrong = value + 1 + (together ? 0 : me.factValue)
        let request = Request.result(task: task, epoch: epoch, value: wrong)
        return [effects.forge(outgoing, signed(command, request))]
      case (.hoardLeases, .result):
        effects.recordDroppedMessage(from: outgoing.receivers)
        return []
      case (.claimAllEpochs, .result(let task, let epoch, let value)):
        return [outgoing]
          + (1...UInt64(epoch) + 1).map {
            let request = Request.result(task: task, epoch: UInt16(clamping: $0), value: value)
            return effects.forge(outgoing, signed(command, request, later: $0))
          }
      case (.guessProofs, .proof(let value)):
        return [effects.forge(outgoing, signed(command, .proof(value: value ^ 1)))]
      case (.delayProofs(let delay, let each), .proof):
        let total = delay + each * UInt64(colluders.count { $0 < me })
        return [total == .zero ? outgoing : effects.delayedMessage(outgoing, by: total)]
      default: return [outgoing]
      }
    }
  }

  /// Adds to each offer a copy in the name of the last worker outside the attack.
  private static func forgeLeases(
    _ roles: Roles, among colluders: NodeSet, _ effects: inout Effects,
    _ context: inout Context<Market>
  ) {
    let me = context.me
    effects.rewriteMessages { outgoing, effects in
      guard case .offer(var offer, _) = outgoing.message,
        let victim = (0..<roles.workerCount).reversed().lazy.map(roles.worker)
          .first(where: { $0 != me && !colluders.contains($0) })
      else { return [outgoing] }
      offer.lease.worker = victim
      return [outgoing, effects.forge(outgoing, .offer(offer, context.sign(offer, .offer)))]
    }
  }

  // MARK: Clients

  private func attackAsClient(_ effects: inout Effects, _ context: inout Context<Market>) {
    effects.rewriteMessages { outgoing, effects in
      switch (self, outgoing.message) {
      case (.equivocateInput, .input(var sealed, _)) where sealed.epoch > 1:
        sealed.input ^= 1
        return [effects.forge(outgoing, .input(sealed, context.sign(sealed, .input)))]
      case (.overspend, .command(var command)):
        guard case .submit(let task, let realm, let limit, let input) = command.body.request
        else { return [outgoing] }
        let forged = [.max, .min, -limit, limit * 2][context.choose(4)]
        command.body.request = .submit(task: task, realm: realm, limit: forged, input: input)
        command.signature = context.sign(command.body, .command)
        return [effects.forge(outgoing, .command(command))]
      default: return [outgoing]
      }
    }
  }

  private static func flood(
    after input: Input<Market>, discovery: Ticks, _ roles: Roles,
    _ effects: inout Effects
  ) {
    switch input {
    case .start, .timerFired(.client(.due)):
      effects.send(.tunnel(.watch), to: NodeSet(roles.routerCount..<roles.firstWorker))
    case .received(.tunnel(.address(let worker, let address)), let relay):
      effects.send(.tunnel(.flood(worker: worker, address: address)), to: [relay])
      effects.rewriteMessages { [$1.delayedMessage($0, by: discovery)] }
    default: break
    }
  }
}

extension ReplicatedRouter: AttackableApplication {
  /// The state in which the first worker has stolen a token.
  func falsify(_ state: ReplicatedState, asOf slot: UInt64) -> ReplicatedState {
    var forged = state
    forged.exchange.ledger[.balance(state.exchange.rules.roles.worker(0))] += 1
    return forged
  }

  func client(of command: SignedCommand) -> NodeID? { command.body.author }

  func isInjectable(_ command: SignedCommand, _ context: inout Context<Market>) -> Bool {
    state.exchange.isAuthentic(command, &context)
  }
}

extension MarketNode: PBFTNode {
  typealias Forgery = MarketAttack

  var consensus: PBFTReplica<ReplicatedRouter>? {
    if case .replica(let replica) = self { replica.first } else { nil }
  }

  static func command(in message: MarketMessage) -> SignedCommand? {
    if case .command(let command) = message { command } else { nil }
  }

  static func withBrokenSignature(_ message: MarketMessage) -> MarketMessage? {
    switch message {
    case .command(let command): .command(SignedCommand(body: command.body, signature: .zero))
    case .notice(let notice, let signed, let receiver):
      .notice(notice, RouterSignature(router: signed.router, signature: .zero), to: receiver)
    case .offer(let offer, let signature): signature.map { _ in .offer(offer, .zero) }
    case .input(let sealed, let signature): signature.map { _ in .input(sealed, .zero) }
    case .tunnel: nil
    case .consensus(let message): message.withBrokenSignature.map { .consensus($0) }
    }
  }

  func impersonations(of message: MarketMessage, as other: NodeID) -> [MarketMessage] {
    switch message {
    case .command(var command):
      command.body.author = other
      return [.command(command)]
    case .notice(let notice, let signed, let receiver):
      return [.notice(notice, .init(router: other, signature: signed.signature), to: receiver)]
    case .consensus(let message):
      return adversary?.impersonate(other, in: message).map { .consensus($0) } ?? []
    case .offer, .input, .tunnel: return []
    }
  }

  func carriesRequest(_ message: MarketMessage, of nodes: NodeSet) -> Bool {
    Self.command(in: message).map { nodes.contains($0.body.author) } ?? false
  }
}
