import NocturneKit

/// The attacks on the published design's own messages.
@Canonical
enum PublishedAttack: Forger {
  /// A client equivocates: the other gateways get a different event with the same sequence number.
  case doubleSubmit
  /// A client sends unauthenticated requests. Those due up to `sentUntil` are already sent.
  case spamRequests(every: Ticks, sentUntil: Ticks)
  /// A client gives its events the timestamp 0.
  case backdate
  case falseHalt(hasSent: Bool)
  /// A gateway sends a receipt for each event that it commits.
  case forgeReceipt
  /// A gateway reports the counters that a peer has reported, or NaN.
  case forgeReport(isNaN: Bool, copied: [UInt32]?)
  /// A gateway offers Xavier an empty state whose utility is the greatest, or NaN.
  case forgeUtility(isNaN: Bool)

  /// A gateway that forges reports must not compare them. It would detect its own drift and halt.
  mutating func filterInput(
    _ input: Input<Published>, at node: PublishedNode, _ context: inout Context<Published>
  ) -> Bool {
    guard case (.forgeReport(let isNaN, _), .received(.report(let counters), _)) = (self, input)
    else { return true }
    self = .forgeReport(isNaN: isNaN, copied: counters)
    return false
  }

  mutating func rewriteEffects(
    _ effects: inout InterceptedEffects<Published>, after input: Input<Published>,
    at node: PublishedNode, among colluders: NodeSet, _ context: inout Context<Published>
  ) {
    switch (self, node) {
    case (.falseHalt(hasSent: false), .gateway(let gateway)):
      effects.send(.halt, to: gateway.interpretation.gateways.subtracting([context.me]))
      self = .falseHalt(hasSent: true)
    case (.spamRequests(let every, let sentUntil), .client(let client)):
      let interval = max(every, Ticks(1))
      let due = (context.now - sentUntil).microseconds / interval.microseconds
      for number in 0..<min(due, 1_000) {
        let event = client.nextEvent(payload: .max - number, &context)
        effects.send(
          .request(SignedEvent(body: event, signature: .zero)), to: client.interpretation.gateways)
      }
      self = .spamRequests(every: every, sentUntil: sentUntil + interval * due)
    default:
      effects.rewriteMessages { [self] outgoing, effects in
        rewrite(outgoing, at: node, effects, &context)
      }
    }
  }

  private func rewrite(
    _ outgoing: OutgoingMessage<Published>, at node: PublishedNode,
    _ effects: InterceptedEffects<Published>, _ context: inout Context<Published>
  ) -> [OutgoingMessage<Published>] {
    switch (self, outgoing.message, node) {
    case (.doubleSubmit, .request(let event), .client(let client)):
      var other = event.body
      other.payload = ~other.payload
      let others = client.interpretation.gateways.subtracting([client.gateway])
      let forged = effects.forge(outgoing, .request(other.signed(&context)))
      return [outgoing, others.isEmpty ? forged : forged.withReceivers(others)]
    case (.backdate, .request(let event), _):
      var early = event.body
      early.time = .zero
      return [effects.forge(outgoing, .request(early.signed(&context)))]
    case (.forgeReceipt, .final(let event, _), _):
      let receipt = DiscardReceipt(event: event, reason: .signatureInvalid)
      return [
        effects.forge(outgoing, .receipt(receipt, context.sign(receipt, .receipt))), outgoing,
      ]
    case (.forgeReport(let isNaN, let copied), .report(let own), _):
      return [effects.forge(outgoing, .report(counters: isNaN ? nil : copied ?? own))]
    case (.forgeUtility(let isNaN), .state, _):
      return [effects.forge(outgoing, .state([], utility: isNaN ? nil : .max))]
    default: return [outgoing]
    }
  }
}

extension PublishedNode: Forging {
  typealias Forgery = PublishedAttack

  /// For a client: two events with the same sequence number. For a gateway: what it can send its
  /// peers without a client's signature.
  func signableMessages(
    given _: [Published.Message], _ context: inout Context<Published>
  ) -> [Published.Message] {
    switch self {
    case .client(let client):
      return [0, 1].map { .request(client.nextEvent(payload: $0, &context).signed(&context)) }
    case .gateway(let gateway):
      let counters = Array(repeating: UInt32.max, count: gateway.interpretation.sessions)
      return [
        .halt, .state([], utility: .max), .state([], utility: nil), .report(counters: counters),
        .report(counters: nil),
      ]
    case .observer: return [.observe]
    }
  }

  func carriesRequest(_ message: Published.Message, of nodes: NodeSet) -> Bool {
    switch message {
    case .request(let event), .event(let event, _): nodes.contains(event.body.client)
    default: false
    }
  }
}

extension BehaviourDefinition where N == PublishedNode {
  private static let notANumber = SystemSchema.Parameter(
    "nan", .boolean, "false", about: "whether it sends NaN instead")

  static let published: [Self] =
    all.filter { $0.behaviour.name != "badSignature" } + [
      equivocate,
      attack("doubleSubmit", "client", "sends two events for one sequence number") { _ in
        .doubleSubmit
      },
      attack(
        "spamRequests", "client", "sends unauthenticated requests",
        [.init("every", .duration, "1 ms", about: "how often")]
      ) { .spamRequests(every: $0.duration("every") ?? .zero, sentUntil: .zero) },
      attack("backdate", "client", "gives its events the timestamp 0") { _ in .backdate },
      attack("falseHalt", "replica", "sends a HALT without cause") { _ in
        .falseHalt(hasSent: false)
      },
      attack("forgeReceipt", "replica", "sends receipts for events that it finalises") { _ in
        .forgeReceipt
      },
      attack("forgeReport", "replica", "reports a peer's counters as its own", [notANumber]) {
        .forgeReport(isNaN: $0.boolean("nan") == true, copied: nil)
      },
      attack("forgeUtility", "replica", "rates an empty state highest", [notANumber]) {
        .forgeUtility(isNaN: $0.boolean("nan") == true)
      },
    ]

  private static func attack(
    _ name: String, _ group: String, _ about: String, _ options: [SystemSchema.Parameter] = [],
    make: @escaping @Sendable (Parameters) -> PublishedAttack
  ) -> Self {
    Self(.init(name, about: about, options: options, groups: [group])) { .forge(make($0)) }
  }
}
