public import Determinism
public import Machine

/// The views of a protocol, for ``ClusterBounds/views`` and ``ClusterSetting/heals``.
///
/// It is optional. Without it, the checker reads the `view` of each message and timer: it drops
/// messages of views beyond the bound, and does not fire timers of the last view.
public struct ViewStructure<N: Node>: Sendable {
  let view: @Sendable (N) -> UInt32?
  let primary: @Sendable (UInt32) -> NodeID
  let resendTimers: [UInt8]

  /// Describes a protocol's views.
  ///
  /// - Parameters:
  ///   - view: The current view of a node; nil for a node without views, such as a client.
  ///   - primary: The leader of a view.
  ///   - resendTimers: The labels of the timers that only resend messages. After GST they fire
  ///     before other timers, and also in the last view.
  public init(
    view: @escaping @Sendable (N) -> UInt32?, primary: @escaping @Sendable (UInt32) -> NodeID,
    resendTimers: [UInt8] = []
  ) {
    (self.view, self.primary, self.resendTimers) = (view, primary, resendTimers)
  }

  /// Adapts the structure to a node type that wraps `N`.
  public func inside<Outer: Node>(_ inner: @escaping @Sendable (Outer) -> N) -> ViewStructure<Outer>
  {
    .init(view: { [view] in view(inner($0)) }, primary: primary, resendTimers: resendTimers)
  }
}

/// The steps that a search skipped. They weaken its verdicts.
public struct SkippedSteps: Sendable {
  /// Whether the view bound stopped a message or timer of a system without a ``ViewStructure``.
  public var laterViews = false
  /// Whether a node had a choice after GST, where only the first answer is explored.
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

/// The primary of the last view that the bounds allow.
///
/// No node leaves that view, so liveness can be required only if this primary is correct. Otherwise
/// the bound, not the protocol, may have prevented progress.
public struct LastPrimary: Hashable, Sendable {
  public let name: String
  /// Whether the primary is not Byzantine, and can restart after every crash.
  public let isCorrect: Bool

  /// - Returns: Nil if views are unbounded, or the system has no `ViewStructure`.
  init?<N: Node>(_ setting: ClusterSetting<N>) {
    guard let views = setting.bounds.views, let primary = setting.views?.primary(views - 1)
    else { return nil }
    name = setting.nodeNames[Int(primary.index)]
    let mayStayDown =
      setting.bounds.crashes > setting.bounds.restarts
      && setting.bounds.crashing?.contains(primary) ?? true
    isCorrect = !mayStayDown && !setting.byzantineIndices.contains(primary)
  }
}
