public import NocturneKit

/// A replica of the ledger: the paper's pipeline of operators.
///
/// ```text
/// request → Nightcrawler → Magneto  → Xavier → Nightcrawler → Phoenix → outcome
///           batches        validates  orders   binds events   publishes what is durable
/// ```
///
/// Xavier is PBFT. It drives the other three operators, which `Pipeline` connects.
@Canonical
public struct Replica: Canonical {
  private(set) var xavier: Xavier

  mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    switch input {
    case .received(.client(let message), let sender):
      guard case .request(let request) = message else { return }
      receive(request, from: sender, &context)
    case .received(.consensus(.have(let offer)), let sender) where offer.isForRequest:
      receive(have: offer, from: sender, &context)
    case .received(.consensus(.want(let offer)), let sender) where offer.isForRequest:
      xavier.application.nightcrawler.sendOfferedRequest(offer, to: sender, &context)
    case .timerFired(.fanOut(let slot, let level)):
      xavier.withApplication { $0.phoenix.publishOutcomes(slot, level, &$1, &context) }
    case .timerFired(.summary):
      xavier.application.magneto.writeRejectionSummary(epoch: xavier.configuration.epoch, &context)
    case .start(let durable):
      xavier.application.magneto.restoreSummaryInterval(from: durable)
      xavier.step(input, &context)
    case .received(.consensus, _), .timerFired, .stored, .storeFailed:
      xavier.step(input, &context)
    }
  }

  private mutating func receive(
    _ request: SignedCommand, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    let status = xavier.status
    let intake = xavier.withApplication { $0.receive(request, from: sender, status, &$1, &context) }
    if intake != .finished { xavier.updateRequestTimer(&context) }
    if intake == .queued { xavier.propose(&context) }
  }

  /// Handles a request's hash: asks for the request if it is unknown, or else treats it as a retry.
  private mutating func receive(
    have offer: DataOffer, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    guard case .request(let lane, let hash) = offer.subject else { return }
    let status = xavier.status
    let intake = xavier.withApplication {
      $0.handleDuplicateRequest(hash, of: lane, from: sender, status, &$1, &context)
    }
    if intake == nil { context.send(.consensus(.want(offer)), to: sender) }
    if intake == .retried { xavier.updateRequestTimer(&context) }
  }
}

extension Replica {
  init(setup: LedgerSetup, index: UInt16, state: LedgerState) {
    let pipeline = Pipeline(
      nightcrawler: Nightcrawler(setup: setup, state: state),
      magneto: Magneto(setup: setup, replica: index), phoenix: Phoenix(setup: setup))
    self.init(xavier: Xavier(setup.consensus, id: index, application: pipeline))
  }
}
