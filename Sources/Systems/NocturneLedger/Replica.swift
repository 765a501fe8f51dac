import NocturneKit

/// A replica of the ledger: the paper's pipeline of operators.
///
/// ```text
/// request → Nightcrawler → Magneto  → Xavier → Nightcrawler → Phoenix → outcome
///           batches        validates  orders   binds events   publishes what is durable
/// ```
///
/// Xavier is PBFT. It drives these operators, which `Pipeline` connects. ``OperatorSettings`` turns
/// on the optional features: coherence checks, modes, the halt on a fork, and observers.
@Canonical
package struct Replica: Canonical {
  var xavier: Xavier
  var coherence: Coherence?
  var modes: ModeController?
  /// Nil unless the replica is in DEGRADED_HARD.
  var halt: Halt?
  var epochs: Epochs
  /// Nil if no client subscribes by SUBSCRIBE or reads.
  var readSide: ReadSide?

  var setup: LedgerSetup { epochs.setup }
  var epoch: UInt32 { xavier.configuration.epoch }
  /// `halt != nil` would copy the value to compare it.
  var isHalted: Bool { if case .some = halt { true } else { false } }

  mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    guard setup.hasOptionalDuties else { return serve(input, &context) }
    if case .received(_, let sender) = input, setup.isObserver(sender) {
      return ignoreObserver(input, &context)
    }
    let mark = context.count
    let status = setup.operators.observers > 0 ? observedStatus : nil
    supervise(input, &context)
    if setup.hasModes { observeServices(since: mark, &context) }
    if let status, case let new = observedStatus, new != status {
      context.broadcast(operators: new.message, to: setup.observers)
    }
  }

  /// Dispatches an input. Then, unless the replica is halted, checks coherence and health.
  mutating func supervise(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    let view = xavier.view
    switch input {
    case .start(let durable): start(from: durable, &context)
    case .received(.operators(let message), let sender): receive(message, from: sender, &context)
    case _ where isHalted: stepHalted(input, &context)
    case .timerFired(.tick): tick(&context)
    case .received(.consensus(.anchor(let anchor)), let sender):
      if anchor.body.epoch > epoch { context.send(operators: .askEpoch(epoch), to: sender) }
      coherence?.receive(anchor, from: sender, xavier)
      serve(input, &context)
    case .received(.consensus(.slots(let transfer)), let sender) where !transfer.headers.isEmpty:
      serve(input, &context)
      // A state transfer hides a fork from the comparison of ANCHORs.
      if let slot = xavier.slotBeforeUnclosedGap { compare(through: slot, with: sender, &context) }
    default: serve(input, &context)
    }
    if isHalted { return }
    checkCoherence(&context)
    recordHealth(after: input, view: view, at: context.now)
  }

  private mutating func receive(
    _ message: OperatorMessage, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    switch message {
    case .modeVote(let vote, let stable):
      if !isHalted { receive(vote, stable: stable, from: sender, &context) }
    case .compare(let certificates, let viewChanges):
      guard !isHalted,
        let proof = xavier.findFork(in: certificates, viewChanges: viewChanges, &context)
      else { return }
      halt(on: proof, &context)
    case .haltProof(let proof):
      sendEpoch(after: proof.first.epoch, to: sender, &context)
      halt(on: proof, &context)
    case .resume(let resumption): receive(resumption, &context)
    case .askEpoch(let known): sendEpoch(after: known, to: sender, &context)
    case .report, .draft, .endorse, .newEpoch, .status: break  // For other roles.
    }
  }

  /// Passes an input to the pipeline, and then to the read side.
  mutating func serve(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    stepPipeline(input, &context)
    readSide?.step(input, &xavier, &context)
  }

  private mutating func stepPipeline(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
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
    case .received, .timerFired, .stored, .storeFailed:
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
    let operators = setup.operators
    self.init(
      xavier: Xavier(setup.consensus, id: index, application: pipeline),
      coherence: operators.checksCoherence || operators.reportsModes ? Coherence() : nil,
      modes: operators.modes.map(ModeController.init), halt: nil, epochs: Epochs(setup: setup),
      readSide: ReadSide(setup: setup, genesis: state))
  }

  /// A replica in the state of the genesis.
  init(setup: LedgerSetup, index: UInt16, _ context: inout Context<Ledger>) {
    self.init(setup: setup, index: index, state: LedgerState(setup: setup, crypto: &context))
  }
}
