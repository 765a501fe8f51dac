import NocturneKit
import NocturnePBFT

/// The system `compute-market`: clients buy GPU time from workers, and a router keeps the ledger.
///
/// - Source: *RTAIOS MTOR*, §3 to §5. The paper names the parts; the protocol is ours.
enum Market: PBFTSystem {
  typealias Message = MarketMessage
  typealias Timer = MarketTimer
  typealias Record = PBFTRecord<Self>
  typealias Fact = MarketFact
  typealias Command = SignedCommand
  typealias State = ReplicatedState

  static var stages: [String] { ["reply"] }

  static func wrap(message: PBFTMessage<Self>) -> Message { .consensus(message) }
  static func wrap(timer: PBFTTimer) -> Timer { .consensus(timer) }

  static func unwrap(message: Message) -> PBFTMessage<Self>? {
    if case .consensus(let message) = message { message } else { nil }
  }

  static func unwrap(timer: Timer) -> PBFTTimer? {
    if case .consensus(let timer) = timer { timer } else { nil }
  }
}

@Flattened
enum MarketTimer: Labelled {
  case client(ClientTimer)
  case worker(WorkerTimer)
  case router(RouterTimer)
  case consensus(PBFTTimer)
}

@Canonical
enum MarketNode: Node {
  case single(SingleRouter)
  /// One element. A step moves the node, and an inline replica would make every node 2.4 KB large.
  case replica([PBFTReplica<ReplicatedRouter>])
  case relay(Relay)
  case worker(Worker)
  case client(Buyer)

  typealias S = Market

  mutating func step(_ input: Input<Market>, _ context: inout Context<Market>) {
    // Consuming the node avoids a copy of its arrays.
    switch consume self {
    case .single(var router):
      router.step(input, &context)
      self = .single(router)
    case .replica(var replica):
      replica[0].route(input, &context)
      self = .replica(replica)
    case .relay(var relay):
      relay.step(input, &context)
      self = .relay(relay)
    case .worker(var worker):
      worker.step(input, &context)
      self = .worker(worker)
    case .client(var client):
      client.step(input, &context)
      self = .client(client)
    }
  }

  var factsWhenStopped: [MarketFact] {
    if case .client(let client) = self { client.factsWhenStopped } else { [] }
  }
}

extension Tag {
  static let notice = Tag("notice")
  static let offer = Tag("offer")
  static let input = Tag("input")
  static let fingerprint = Tag("gpu")
  static let marketState = Tag("state")
  // The ideal operations. They only cost time.
  static let proof = Tag("proof")
  static let kem = Tag("kem")
  static let enclave = Tag("enclave")
}

extension Context where S == Market {
  mutating func emit(_ fact: MarketFact) { observe(fact, .pulse) }

  /// Gives the properties their constants, and creates the counters with the value 0.
  mutating func announce(_ constants: MarketConstants, counters: [MarketCounter]) {
    emit(.configured(constants))
    for counter in counters { increment(counter, by: 0) }
  }

  mutating func increment(_ counter: MarketCounter, by amount: UInt32 = 1) {
    measure(.count(counter.rawValue, by: amount))
  }
}

/// The counters that scenarios can bound. Each correct router counts the router's events.
enum MarketCounter: String, CaseIterable {
  case beatsDue = "beats due"
  case beatsHeard = "beats heard"
  case attestations
  case leases
  case payments
  case audits
  case slashes
  case workersCaught = "workers caught"
  case declined
  case cancelled
  case refused = "refused as busy"
  case wrongResults = "wrong results"
  case sessions
  case exposed
  case busy = "busy ms"
  case capacity = "capacity ms"

  static let ofRouters: [Self] = [
    .beatsHeard, .attestations, .leases, .payments, .audits, .slashes, .workersCaught,
  ]
  static let ofClients: [Self] = [
    .declined, .cancelled, .refused, .wrongResults, .sessions, .exposed,
  ]
}
