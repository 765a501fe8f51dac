import NocturneKit

// The first half of a view change: timeouts and VIEWCHANGE (Castro and Liskov, §4.4 and §4.5.2).
extension PBFTReplica {
  /// Starts or stops the request timer. Call it when the application's backlog has grown.
  ///
  /// One timer covers all commands that wait when it starts. Once they are executed, it restarts
  /// for the rest. So a command gets between one and two timeouts, whatever the wall clock does.
  public mutating func updateRequestTimer(_ context: inout Context<S>) {
    let backlog = application.backlog
    guard backlog != .empty, isActiveBackup, !isPaused else { return stopRequestTimer(&context) }
    if views.requestTimerStart != nil, backlog == .timed { return }
    views.requestTimerStart = context.now
    application.didStartRequestTimer()
    context.setTimer(pbft: .request, after: backoff.requestTimeout(configuration.timeouts))
  }

  mutating func requestTimerFired(_ context: inout Context<S>) {
    views.requestTimerStart = nil
    if isActiveBackup, application.backlog != .empty { suspectPrimary(&context) }
  }

  mutating func viewChangeTimerFired(_ context: inout Context<S>) {
    views.isViewChangeTimerSet = false
    if !views.isActive, views.pendingNewView == nil { suspectPrimary(&context) }
  }

  mutating func suspectPrimary(_ context: inout Context<S>) {
    if view < .max { startViewChange(to: view + 1, &context) }
  }

  private mutating func startViewChange(to newView: UInt32, _ context: inout Context<S>) {
    if mutant(.neverViewChange) { return }
    guard configuration.replicaCount > 1 else { return }
    leaveView(for: newView, &context)
    var prepared = (window.lowMark + 1...window.highMark).compactMap { window[$0]?.prepared }
    if mutant(.hidesPrepared) { prepared = [] }
    let body = ViewChangeBody(
      epoch: epoch, newView: newView, checkpoint: checkpoints.stable, prepared: prepared,
      replica: id)
    views.ownViewChange = context.signed(body, .viewChange)
    restartResendTimer(&context)
    logViewChange(&context)
  }

  /// Stops voting in all views below `newView`. Their COMMITs count until a NEWVIEW comes.
  mutating func leaveView(for newView: UInt32, _ context: inout Context<S>) {
    backoff.doubleTimeouts(views: newView - view, at: context.now)
    if mutant(.noTimeoutDoubling) { backoff = TimeoutBackoff() }
    views.beginViewChange(to: newView)
    stopRequestTimer(&context)
    stopViewChangeTimer(&context)
    if mutant(.votesInOldView) { return }
    window.leaveView()
    window.forgetPrepares(below: newView)
  }

  mutating func logViewChange(_ context: inout Context<S>) {
    guard let change = views.ownViewChange else { return }
    if mutant(.skipWAL) { return didLogViewChange(to: view, &context) }
    writeRecord(.viewChange(change), &context)
    if mutant(.changeBeforeLog) { didLogViewChange(to: view, &context) }
  }

  mutating func didLogViewChange(to newView: UInt32, _ context: inout Context<S>) {
    guard newView == view, !views.isActive, let change = views.ownViewChange else { return }
    views.markViewChangeSent(change)
    emit(.view(newView), &context)
    context.measure(.saturated("window", false))
    broadcast(.viewChange(change), &context)
    advanceViewChange(&context)
  }

  mutating func receive(
    viewChange change: ViewChange, from sender: NodeID, _ context: inout Context<S>
  ) {
    let body = change.body
    guard body.epoch == epoch, isPeer(body.replica) else { return }
    if views.hasStarted(body.newView) {
      if mutant(.lateChangeStopsView), body.newView == view { views.isActive = false }
      return resendNewView(to: sender, &context)
    }
    guard body.newView > views.latestNewView,
      body.newView > views.viewChange(of: body.replica)?.body.newView ?? 0,
      configuration.isValid(change, &context)
    else { return }
    views.recordViewChange(change)
    advanceViewChange(&context)
  }

  mutating func advanceViewChange(_ context: inout Context<S>) {
    if let laterView = viewToJoin { return startViewChange(to: laterView, &context) }
    guard !views.isActive else { return }
    startViewChangeTimerOnQuorum(&context)
    createNewViewOnQuorum(&context)
  }

  /// The lowest later view that a peer asks for, once f + 1 peers ask for later views.
  private var viewToJoin: UInt32? {
    if mutant(.noJoin) { return nil }
    let later = views.viewChanges.map { $0.body.newView }.filter { $0 > view }
    return later.count > configuration.faults ? later.min() : nil
  }

  /// The timer needs a quorum of VIEWCHANGEs, so that an isolated replica does not run ahead.
  private mutating func startViewChangeTimerOnQuorum(_ context: inout Context<S>) {
    if mutant(.noViewTimer) { return }
    let count = views.viewChanges.count { $0.body.newView >= view }
    guard !views.isViewChangeTimerSet, !isPaused, count >= configuration.quorum else { return }
    views.isViewChangeTimerSet = true
    context.setTimer(pbft: .viewChange, after: backoff.viewChangeTimeout(configuration.timeouts))
  }

  mutating func stopViewChangeTimer(_ context: inout Context<S>) {
    if views.isViewChangeTimerSet { context.cancelTimer(pbft: .viewChange) }
    views.isViewChangeTimerSet = false
  }

  private mutating func stopRequestTimer(_ context: inout Context<S>) {
    if views.requestTimerStart != nil { context.cancelTimer(pbft: .request) }
    views.requestTimerStart = nil
  }
}
