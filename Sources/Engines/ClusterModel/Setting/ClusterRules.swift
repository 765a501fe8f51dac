import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The part of a ``ClusterSetting`` that does not depend on the node type.
final class ClusterRules: Sendable {
  let bounds: ClusterBounds
  let routes: TwinsRouting
  let actionTable: ActionTable
  let byzantineNodes: NodeSet
  let isFair: Bool
  let stabilises: Bool
  let messageLabels: [String]
  let timerLabels: [String]
  /// The labels of the timers that only resend; nil if the system has no ``ViewStructure``.
  let resendTimers: [UInt8]?
  /// Nil if all links carry datagrams.
  let connectionLabels: ConnectionLabels?
  let connectedNodes: NodeSet
  /// The labels of the timers that bring an operator's requests.
  let requestTimers: [UInt8]

  @_semantics("optimize.sil.specialize.generic.never")
  init<N>(_ setting: ClusterSetting<N>) {
    bounds = setting.bounds
    actionTable = setting.actionTable
    isFair = setting.isFair
    stabilises = setting.isFair && setting.stabilises
    routes = TwinsRouting(originalCount: setting.cluster.members.count, twins: setting.twins)
    messageLabels = N.S.Message.labels
    timerLabels = N.S.Timer.labels
    byzantineNodes = setting.byzantineIndices
    resendTimers = setting.views?.resendTimers
    requestTimers = setting.operatorRequests.compactMap { N.S.timer(for: $0)?.label }
    connectionLabels = ConnectionLabels(of: N.S.self)
    connectedNodes = connectionLabels == nil ? [] : setting.connectedNodes
  }

  /// The indices of the cluster's nodes, followed by those of the second copies of Twins nodes.
  var nodeIndices: Range<Int> { actionTable.nodeNames.indices }
  var correctNodes: NodeSet { NodeSet(nodeIndices).subtracting(byzantineNodes) }
  var lastTick: UInt32 { UInt32(bounds.clock?.lastTick ?? 0) }

  /// A delay in ticks of the clock. It is rounded up, so that a timer never fires early.
  func ticks(in delay: Ticks) -> UInt32 {
    guard let step = bounds.clock?.step.microseconds else { return 0 }
    let (whole, rest) = delay.microseconds.quotientAndRemainder(dividingBy: step)
    return UInt32(min(whole, UInt64(lastTick) + 1)) + (rest == 0 ? 0 : 1)
  }

  func isByzantine(_ nodeIndex: Int) -> Bool { byzantineNodes.contains(NodeID(nodeIndex)) }

  func isAdversary(_ nodeIndex: UInt16) -> Bool {
    bounds.adversary.nodes.contains(NodeID(Int(nodeIndex)))
  }

  /// The crash or restart that formulas see. They do not know the second copy of a Twins node.
  func change(by event: Event, at nodeIndex: Int) -> NodeChange? {
    guard nodeIndex < routes.originalCount else { return nil }
    return event.kind == .crash ? .crash : event.cost.covers(.restart) ? .restart : nil
  }

  /// Whether the link between two nodes is a connection.
  func isConnection(_ one: Int, _ other: Int) -> Bool {
    one != other && connectedNodes.contains(NodeID(one)) && connectedNodes.contains(NodeID(other))
  }

  /// Whether an input of a node comes over a connection.
  func isOnConnection(_ input: InputSummary, to nodeIndex: Int) -> Bool {
    input.isMessage && isConnection(Int(input.sender), nodeIndex)
  }

  func isResendTimer(_ input: InputSummary) -> Bool {
    !input.isMessage && resendTimers?.contains(input.label) == true
  }

  /// The limit that keeps a message from its receiver, if there is one.
  func limit(onMessage input: InputSummary) -> ReachedLimit? {
    if bounds.undelivered.contains(input.label) {
      return ReachedLimit(.undelivered, messageLabels[Int(input.label)])
    }
    return exceedsViewBound(input, isInLastView: false) ? ReachedLimit(.views) : nil
  }

  /// Whether the view bound stops a message, or a timer that would lead to the next view.
  func exceedsViewBound(_ input: InputSummary, isInLastView: Bool) -> Bool {
    guard let bound = bounds.views, input.isMessage || !requestTimers.contains(input.label) else {
      return false
    }
    if resendTimers != nil { return !input.isMessage && isInLastView }
    return input.view >= (input.isMessage ? bound : bound - 1)
  }
}

/// Records the limits that a search reaches, and whether its time has run out.
final class SearchMeter {
  var record = SearchRecord()
  /// The number of events whose results are missing, because the time has run out.
  var interruptions = 0
  var obstacle: SetObstacle?
  var size = StateGrowth.Size(states: 0)
  /// Called often during a search, with the tables locked and consistent.
  var onWork: (() -> Void)?
  private let shouldStop: @Sendable () -> Bool
  private var pollsAfterStop: Int

  init(shouldStop: @escaping @Sendable () -> Bool, pollsAfterStop: Int) {
    self.shouldStop = shouldStop
    self.pollsAfterStop = pollsAfterStop
  }

  var isStopped: Bool { record.isStopped }

  func reach(_ limit: ReachedLimit) { record.reached.insert(limit) }

  /// Whether the time has run out. No further moves are computed then.
  func mustStop() -> Bool {
    if !record.isStopped, shouldStop() {
      record.isStopped = pollsAfterStop == 0
      pollsAfterStop -= 1
    }
    return record.isStopped
  }
}
