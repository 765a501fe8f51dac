import NocturneKit

/// One replica of PBFT, with the application that it replicates.
///
/// A node hosts it by forwarding inputs to ``step(_:_:)``. Each group of properties below has a
/// folder, with its types and its message handlers.
///
/// - Source: Castro and Liskov, *Practical Byzantine Fault Tolerance* (OSDI 1999), §4.
@Canonical
public struct PBFTReplica<Application: ReplicatedApplication>: Canonical {
  public typealias S = Application.S

  public let configuration: PBFTConfiguration
  public let id: UInt16
  public var application: Application

  // Ordering.
  var window: SlotWindow<S>
  var futureMessages: FutureMessageBuffer<S>
  /// Whether the host has suspended proposals, PREPAREs and timeouts.
  var isPaused = false

  // View change.
  var views: ViewState
  var backoff = TimeoutBackoff()

  // Execution and checkpoints.
  public internal(set) var log: ExecutionLog<S>
  var checkpoints = CheckpointTracker()
  var snapshots = SnapshotCache<S>()

  // State transfer.
  var peerProgress: PeerProgress
  var resendTimer = ResendTimer()
  var offers = ServedOffers()

  // Storage.
  var writes = PendingWrites()

  public init(_ configuration: PBFTConfiguration, id: UInt16, application: Application) {
    self.configuration = configuration
    self.id = id
    self.application = application
    window = SlotWindow(size: Int(configuration.window), lowMark: configuration.origin)
    futureMessages = FutureMessageBuffer(replicaCount: configuration.replicaCount)
    views = ViewState(replicaCount: configuration.replicaCount)
    log = ExecutionLog(configuration, replica: id)
    peerProgress = PeerProgress(replicaCount: configuration.replicaCount)
  }

  /// The current view. During a view change, the view that the replica waits for.
  public var view: UInt32 { views.current }

  public var status: ReplicaStatus {
    ReplicaStatus(
      isPrimary: isPrimary,
      relayTarget: isActiveBackup ? NodeID(Int(configuration.primary(of: view))) : nil)
  }

  /// Handles one input. The host's own messages, timers, records and tickets are ignored.
  public mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    let view = view
    let lowMark = window.lowMark
    let executed = log.lastExecuted
    switch input {
    case .start(let durable): start(from: durable, &context)
    case .received(let wrapped, let sender):
      guard let message = S.unwrap(message: wrapped) else { return }
      if message.slot > window.highMark {
        futureMessages.bufferMessage(message, from: sender, windowSize: window.slots.count)
      }
      receive(message, from: sender, &context)
    case .timerFired(let timer):
      switch S.unwrap(timer: timer) {
      case .resend: resendTimerFired(&context)
      case .request: requestTimerFired(&context)
      case .viewChange: viewChangeTimerFired(&context)
      case nil: return
      }
    case .stored(let ticket): writeCompleted(ticket, &context)
    case .storeFailed(let ticket): if writes.markFailed(ticket) { armResendTimer(&context) }
    }
    if window.lowMark > lowMark { replayFutureMessages(&context) }
    // These trap at the first wrong step, long before a fork would show it.
    guard configuration.plantedBug == nil else { return }
    precondition(self.view >= view, "the view has gone back")
    precondition(window.lowMark >= lowMark, "the window has gone back")
    precondition(log.lastExecuted >= executed, "the log has lost an executed slot")
    precondition(log.lastDurable <= log.lastExecuted, "a slot is durable, but not executed")
  }

  /// Continues execution, voting and proposing. Call it when the application has stopped waiting.
  package mutating func resume(_ context: inout Context<S>) {
    executeDecidedSlots(&context)
    acceptProposals(&context)
    propose(&context)
  }

  /// Lets the host use the application together with the log, for example to repeat a reply.
  package mutating func withApplication<Result>(
    _ body: (inout Application, inout ExecutionLog<S>) -> Result
  ) -> Result {
    body(&application, &log)
  }

  mutating func receive(_ message: PBFTMessage<S>, from sender: NodeID, _ context: inout Context<S>)
  {
    switch message {
    case .prePrepare(let proposal): receive(proposal: proposal, from: sender, &context)
    case .prepare(let ballot): receive(prepare: ballot, from: sender, &context)
    case .commit(let ballot): receive(commit: ballot, from: sender, &context)
    case .anchor(let anchor): receive(anchor: anchor, from: sender, &context)
    case .checkpoint(let vote): receive(checkpoint: vote, from: sender, &context)
    case .viewChange(let change): receive(viewChange: change, from: sender, &context)
    case .newView(let newView): receive(newView: newView, &context)
    case .fetchBatch(let batchID): receive(fetchBatch: batchID, from: sender, &context)
    case .batch(let batch): receive(batch: batch, &context)
    case .fetch(let range): receive(fetch: range, from: sender, &context)
    case .slots(let transfer): receive(slots: transfer, from: sender, &context)
    case .state(let snapshot): receive(snapshot: snapshot, &context)
    case .have(let offer): receive(have: offer, from: sender, &context)
    case .want(let offer): receive(want: offer, from: sender, &context)
    }
  }

  var epoch: UInt32 { configuration.epoch }
  var isPrimary: Bool { isPrimary(of: view) }
  var isActiveBackup: Bool { views.isActive && !isPrimary }

  /// The other members.
  package var peers: NodeSet {
    var peers = configuration.replicas
    peers.remove(NodeID(Int(id)))
    return peers
  }

  func isPrimary(of view: UInt32) -> Bool { configuration.primary(of: view) == id }
  func isPeer(_ replica: UInt16) -> Bool {
    replica != id && configuration.isMember(replica)
  }
  func mutant(_ bug: PBFTMutant) -> Bool { configuration.mutant(bug) }

  func broadcast(_ message: PBFTMessage<S>, _ context: inout Context<S>) {
    context.broadcast(pbft: message, to: peers)
  }

  mutating func emit(_ event: PBFTEvent, _ context: inout Context<S>) {
    application.observe(event, log, &context)
  }
}
