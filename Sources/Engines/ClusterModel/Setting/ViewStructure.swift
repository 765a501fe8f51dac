public import Determinism
public import Machine

/// The views of a protocol, for ``ClusterBounds/views`` and ``ClusterSetting/stabilises``.
///
/// It is optional. Without it, the checker reads the `view` of each message and timer: it drops
/// messages of views beyond the bound, and does not fire timers of the last view.
public struct ViewStructure<N: Node>: Sendable {
  let view: @Sendable (N) -> UInt32?
  let livenessPremise: @Sendable (_ lastView: UInt32) -> LivenessPremise
  let resendTimers: [UInt8]

  /// - Parameters:
  ///   - view: The current view of a node; nil for a node without views, such as a client.
  ///   - livenessPremise: The condition for progress in the last view that the bound allows.
  ///   - resendTimers: The labels of the timers that only resend messages. After GST they fire
  ///     before other timers, and also in the last view.
  public init(
    view: @escaping @Sendable (N) -> UInt32?,
    livenessPremise: @escaping @Sendable (_ lastView: UInt32) -> LivenessPremise,
    resendTimers: [UInt8] = []
  ) {
    (self.view, self.livenessPremise, self.resendTimers) = (view, livenessPremise, resendTimers)
  }

  /// Adapts the structure to a node type that wraps `N`.
  public func adaptedToWrapper<Outer: Node>(_ inner: @escaping @Sendable (Outer) -> N)
    -> ViewStructure<Outer>
  {
    .init(
      view: { [view] in view(inner($0)) }, livenessPremise: livenessPremise,
      resendTimers: resendTimers)
  }
}

/// The steps that a search skipped. They weaken its verdicts.
public struct SkippedSteps: Sendable {
  /// Whether the view bound stopped a message or timer of a system without a ``ViewStructure``.
  public var laterViews = false
  /// Whether a node made a nondeterministic choice after GST, where only one outcome is explored.
  public var choicesAfterGST = false
  /// Whether a property depended on the facts of old steps, which its monitor had discarded.
  public var discardedFacts = false
}

extension ClusterCore {
  /// The number of views that a node may still enter; `.max` if unknown.
  func viewsLeft(for snapshot: NodeSnapshot<N>) -> UInt32 {
    guard let bound = bounds.views, let view = snapshot.node.flatMap({ views?.view($0) })
    else { return .max }
    return view < bound ? bound - view - 1 : 0
  }

  /// Whether the view bound excludes a message or timer. If so, sets `skipped.laterViews`.
  func exceedsViewBound(_ input: UInt32) -> Bool {
    guard let bound = bounds.views, views == nil else { return false }
    let isBeyond =
      switch inputs[input] {
      case .message(let message, _): message.view >= bound
      case .timer(let timer): timer.view >= bound - 1
      }
    if isBeyond { skipped.laterViews = true }
    return isBeyond
  }
}

/// The nodes that must be correct for a system to make progress within the view bound.
///
/// If any of them may be faulty, the bound may prevent progress, and the verdict is inconclusive.
public struct LivenessPremise: Sendable {
  let text: String
  let correctNodes: NodeSet

  /// `text` is the premise as a clause for reports, such as "the last leader is correct".
  public init(_ text: String, correctNodes: NodeSet) {
    (self.text, self.correctNodes) = (text, correctNodes)
  }
}

extension ClusterSetting {
  /// Compares the system's liveness premise with the faults that the search allows.
  func evaluateLivenessPremise() -> (holds: Bool, text: String)? {
    guard let count = bounds.views, let premise = views?.livenessPremise(count - 1) else {
      return nil
    }
    let faulty = premise.correctNodes.first { node in
      let mayBeDown =
        crashedInPrefix.contains(node)
        || bounds.crashes > 0 && bounds.crashing?.contains(node) ?? true
      let mayStayDown = mayBeDown && bounds.crashes + crashedInPrefix.count > bounds.restarts
      return mayStayDown || byzantineIndices.contains(node)
    }
    if let faulty {
      let name = nodeNames[Int(faulty.index)]
      return (false, "\(name) is not correct, but liveness assumes that \(premise.text)")
    }
    let names = premise.correctNodes.map { nodeNames[Int($0.index)] }
    return (true, ([premise.text] + names).joined(separator: ", "))
  }
}
