import Determinism
import Machine

/// One run after GST: the network is timely, and Byzantine nodes are silent.
///
/// A run may become quiescent with a liveness obligation pending, because a node must ask again for
/// a message. Exploring every timing of that request takes too many states. So each quiescent state
/// is treated as GST: messages arrive in the order of sending, and timers fire in rounds.
///
/// - Source: the global stabilisation time of Dwork, Lynch and Stockmeyer, *Consensus in the
///   Presence of Partial Synchrony* (JACM 1988), §2.
struct PostGSTRun<N: Node> {
  private let core: ClusterCore<N>
  /// Resend timers that every node is assumed to have set. A reduced search does not track them.
  private var assumedTimers: [N.S.Timer] = []
  /// The nodes' states. They are not interned, since that could drop fields needed for resending.
  private var snapshots: [NodeSnapshot<N>]
  /// The timers that are set, oldest first.
  private var activeTimers: [(nodeIndex: Int, timer: N.S.Timer)] = []
  /// The undelivered inputs, oldest first.
  private var inputs: [(nodeIndex: Int, input: Input<N.S>)] = []
  /// The ID of the property monitors' state.
  private var monitorState: UInt32

  private static var maxRounds: Int { 24 }
  /// The maximum number of rounds between two timeouts. In between, nodes only resend.
  private static var roundsPerTimeout: Int { 6 }
  /// The limit that ends a round if the nodes never stop sending.
  private static var maxStepsPerRound: Int { 10_000 }

  init(
    of nodes: [(snapshot: UInt32, inputs: [UInt32])], _ monitorState: UInt32,
    in core: ClusterCore<N>
  ) {
    (self.core, self.monitorState) = (core, monitorState)
    snapshots = nodes.map { core.snapshots[$0.snapshot] }
    if core.hints != nil {
      for case .timer(let timer) in core.inputs.values where isResendTimer(timer) {
        assumedTimers.append(timer)
      }
    }
    for (nodeIndex, node) in nodes.enumerated() {
      for input in node.inputs {
        switch core.inputs[input] {
        case .message(let message, let sender): send(message, from: Int(sender), to: nodeIndex)
        case .timer(let timer): setTimer(timer, at: nodeIndex)
        }
      }
    }
  }

  /// Runs until no liveness obligation is pending, or for `maxRounds`.
  ///
  /// - Returns: The ID of the final monitor state.
  mutating func run() -> UInt32 {
    deliverQueuedInputs()
    for round in 1...Self.maxRounds where core.monitors.hasPendingObligation(monitorState) {
      for nodeIndex in snapshots.indices where !core.isByzantine(nodeIndex) {
        inputs += assumedTimers.map { (nodeIndex, .timerFired($0)) }
      }
      fireTimers(resends: true)
      let isResending = !assumedTimers.isEmpty || activeTimers.contains { isResendTimer($0.timer) }
      if !isResending && inputs.isEmpty || round.isMultiple(of: Self.roundsPerTimeout) {
        fireTimers(resends: false)
      }
      deliverQueuedInputs()
    }
    return monitorState
  }

  private func isResendTimer(_ timer: N.S.Timer) -> Bool {
    core.views?.resendTimers.contains(timer.label) ?? false
  }

  /// Fires the resend timers of correct nodes, or their other timers.
  private mutating func fireTimers(resends: Bool) {
    let due = activeTimers.filter {
      !core.isByzantine($0.nodeIndex) && isResendTimer($0.timer) == resends
        && (resends || core.viewsLeft(for: snapshots[$0.nodeIndex]) > 0)
    }
    // An earlier timer's step may cancel a later one.
    for (nodeIndex, timer) in due where activeTimers.contains(where: { $0 == (nodeIndex, timer) }) {
      cancelTimer(timer, at: nodeIndex)
      step(.timerFired(timer), at: nodeIndex)
    }
  }

  private mutating func setTimer(_ timer: N.S.Timer, at nodeIndex: Int) {
    cancelTimer(timer, at: nodeIndex)
    if !assumedTimers.contains(timer) { activeTimers.append((nodeIndex, timer)) }
  }

  private mutating func cancelTimer(_ timer: N.S.Timer, at nodeIndex: Int) {
    activeTimers.removeAll { $0.nodeIndex == nodeIndex && $0.timer == timer }
  }

  private mutating func deliverQueuedInputs() {
    var next = 0
    while next < min(inputs.count, Self.maxStepsPerRound) {
      step(inputs[next].input, at: inputs[next].nodeIndex)
      next += 1
    }
    inputs.removeFirst(next)
  }

  /// Queues a message, unless its sender or receiver is Byzantine.
  private mutating func send(_ message: N.S.Message, from sender: Int, to nodeIndex: Int) {
    if core.isByzantine(nodeIndex) || core.isByzantine(sender) { return }
    inputs.append((nodeIndex, .received(message, from: core.routes.nodeID(sender))))
  }

  /// Runs one step of a node and applies its effects. Every write succeeds.
  private mutating func step(_ input: Input<N.S>, at nodeIndex: Int) {
    if snapshots[nodeIndex].node == nil { return }
    let outcomes = core.runStep(of: input, at: snapshots[nodeIndex])
    guard let outcome = outcomes.first else { return }
    if outcomes.count > 1 { core.skipped.choicesAfterGST = true }
    snapshots[nodeIndex] = outcome.snapshot
    var facts: [(N.S.Fact, FactChange)] = []
    for effect in outcome.effects {
      switch effect {
      case .send(let message, let receiver): broadcast(message, to: [receiver], from: nodeIndex)
      case .broadcast(let message, let receivers):
        broadcast(message, to: receivers, from: nodeIndex)
      case .write(_, _, let ticket): inputs.append((nodeIndex, .stored(ticket)))
      case .observe(let fact, let latch): facts.append((fact, latch))
      case .setTimer(let timer, _): setTimer(timer, at: nodeIndex)
      case .cancelTimer(let timer): cancelTimer(timer, at: nodeIndex)
      case .deleteRecords, .byzantine, .measure: break
      }
    }
    monitorState = core.monitors.stateAfterFactBatch(
      core.monitors.intern(facts, at: nodeIndex), in: monitorState)
  }

  private mutating func broadcast(
    _ message: N.S.Message, to receivers: NodeSet, from nodeIndex: Int
  ) {
    for receiver in receivers {
      if let target = core.routes.receiverIndex(from: nodeIndex, to: receiver) {
        send(message, from: nodeIndex, to: target)
      }
    }
  }
}

extension ClusterCore {
  func runAfterGST(_ nodes: [(local: UInt32, inputs: [UInt32])], _ monitorState: UInt32) -> UInt32 {
    withLock {
      // This run samples only one schedule, so it must not affect the vacuity check.
      let exercised = self.monitors.exercised
      defer { self.monitors.exercised = exercised }
      let nodes = nodes.map { (snapshot: locals[Int($0.local)].snapshot, inputs: $0.inputs) }
      var postGSTRun = PostGSTRun(of: nodes, monitorState, in: self)
      return postGSTRun.run()
    }
  }
}
