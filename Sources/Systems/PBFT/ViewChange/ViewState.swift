import NocturneKit

/// A replica's current view, and the progress of a view change.
@Canonical
struct ViewState: Canonical {
  private(set) var current: UInt32 = 0
  /// False during a view change.
  var isActive = true
  /// The NEWVIEW of the last view that started here; nil in view 0.
  private(set) var lastNewView: NewView?
  /// The last slot that `lastNewView` determines. Fresh proposals come after it.
  private(set) var lastReproposed: UInt64 = 0
  /// A valid NEWVIEW for the current view that is being logged.
  private(set) var pendingNewView: NewView?
  /// This replica's VIEWCHANGE for the current view, until that has started.
  var ownViewChange: ViewChange?
  private(set) var isViewChangeSent = false
  /// The latest valid VIEWCHANGE of each replica, ascending by replica.
  private(set) var viewChanges: [ViewChange] = []
  var isViewChangeTimerSet = false
  /// The time at which the request timer started; nil if it is not running.
  var requestTimerStart: Ticks?
  /// The peers that may be sent `lastNewView` again. The resend timer refills this rate limit.
  var resendAllowance = NodeSet()
  /// The highest view in which each replica has voted; 0 unless that is above the current one.
  var peerViews: [UInt32]

  init(replicaCount: Int) { peerViews = Array(repeating: 0, count: replicaCount) }

  var currentViewChanges: [ViewChange] { viewChanges.filter { $0.body.newView == current } }

  /// The view of the last NEWVIEW that the replica has accepted.
  var latestNewView: UInt32 { pendingNewView?.body.newView ?? lastNewView?.body.newView ?? 0 }

  /// Whether the replica has entered this view, or has moved past it.
  func hasStarted(_ view: UInt32) -> Bool { view < current || view == current && isActive }

  func viewChange(of replica: UInt16) -> ViewChange? {
    viewChanges.first { $0.body.replica == replica }
  }

  mutating func recordViewChange(_ change: ViewChange) {
    let replica = change.body.replica
    viewChanges.removeAll { $0.body.replica == replica }
    viewChanges.insert(change, at: viewChanges.prefixCount { $0.body.replica < replica })
  }

  mutating func markViewChangeSent(_ change: ViewChange) {
    ownViewChange = change
    isViewChangeSent = true
    recordViewChange(change)
  }

  mutating func beginViewChange(to view: UInt32) {
    current = view
    isActive = false
    pendingNewView = nil
    ownViewChange = nil
    isViewChangeSent = false
    peerViews = peerViews.map { $0 > view ? $0 : 0 }
  }

  /// Keeps a valid NEWVIEW while it is logged. It replaces the VIEWCHANGEs up to its view.
  mutating func accept(_ newView: NewView) {
    pendingNewView = newView
    viewChanges.removeAll { $0.body.newView <= newView.body.newView }
  }

  mutating func enterView(_ newView: NewView) {
    let body = newView.body
    current = body.newView
    isActive = true
    lastNewView = newView
    pendingNewView = nil
    resendAllowance = NodeSet()
    ownViewChange = nil
    isViewChangeSent = false
    lastReproposed = max(
      body.viewChanges.highestCheckpoint?.slot ?? 0, body.proposals.last?.body.slot ?? 0)
    viewChanges.removeAll { $0.body.newView <= body.newView }
  }
}
