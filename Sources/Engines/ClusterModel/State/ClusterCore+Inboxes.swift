import Determinism
import Faults
import Machine

extension ClusterCore {
  /// Inserts a message or timer into an inbox, preserving the canonical order.
  func insert(_ input: UInt32, into inbox: inout [UInt32]) {
    let isMessage = isMessage(input)
    if isMessage, bounds.network == .set, inbox.contains(input) { return }
    if isMessage, bounds.network == .fifo {
      let sender = senderOfInput(input)
      let position =
        inbox.firstIndex { !self.isMessage($0) || self.senderOfInput($0) > sender } ?? inbox.count
      return inbox.insert(input, at: position)
    }
    inbox.insert(input, at: inbox.firstIndex { !precedes($0, input) } ?? inbox.count)
  }

  /// Compares two inputs by their canonical bytes, since IDs depend on the order of discovery.
  func precedes(_ input: UInt32, _ other: UInt32) -> Bool {
    inputEncodings[Int(input)].lexicographicallyPrecedes(inputEncodings[Int(other)])
  }

  func isMessage(_ input: UInt32) -> Bool { inputSummaries[Int(input)].isMessage }

  func senderOfInput(_ input: UInt32) -> UInt16 { inputSummaries[Int(input)].sender }

  /// Applies a change that a node makes to its own inbox at a tick.
  func apply(_ edit: InboxEdit, to inbox: inout [UInt32], atTick tick: UInt32) {
    if case .send(let input) = edit { return insert(input, into: &inbox) }
    inbox.removeAll { inputSummaries[Int($0)].identity == edit.input }
    guard case .setTimer(let timer, let delay) = edit else { return }
    insert(
      delay == 0 ? timer : timerInput(timer, due: min(tick + delay, lastTick + 1)), into: &inbox)
  }

  /// Returns the ID of a timer with another due time.
  func timerInput(_ input: UInt32, due: UInt32) -> UInt32 {
    guard case .timer(let timer, _) = inputs[input] else { preconditionFailure("not a timer") }
    return intern(.timer(timer, due: due))
  }

  /// Whether the view bound stops a message, or a timer that would lead to the next view.
  func exceedsViewBound(_ input: UInt32, at snapshot: UInt32) -> Bool {
    guard let bound = bounds.views else { return false }
    let summary = inputSummaries[Int(input)]
    if views != nil { return !summary.isMessage && snapshotSummaries[Int(snapshot)].isInLastView }
    return summary.view >= (summary.isMessage ? bound : bound - 1)
  }

  func isResendTimer(_ input: UInt32) -> Bool {
    !isMessage(input) && views?.resendTimers.contains(inputSummaries[Int(input)].label) == true
  }

  func addInputToInbox(_ input: UInt32, to local: UInt32) -> UInt32 {
    withLock {
      let receiver = snapshotSummaries[Int(locals[Int(local)].snapshot)]
      guard receiver.isUp || receiver.mayStart else { return local }
      var inbox = inbox(of: local)
      insert(input, into: &inbox)
      return replaceInbox(of: local, with: inbox)
    }
  }

  func mergeInbox(of local: UInt32, into other: UInt32) -> UInt32 {
    withLock {
      var inbox = inbox(of: local)
      for input in self.inbox(of: other) { insert(input, into: &inbox) }
      return replaceInbox(of: other, with: inbox)
    }
  }

  func releasingTimers(of local: UInt32, onlyResends: Bool) -> UInt32 {
    withLock {
      let snapshot = locals[Int(local)].snapshot
      if isByzantine(snapshotSummaries[Int(snapshot)].nodeIndex) { return local }
      // Timers are sorted by name before due time, so they keep their order.
      let inbox = inbox(of: local).map { input in
        let isTimeout = !isMessage(input) && !exceedsViewBound(input, at: snapshot)
        return isResendTimer(input) || isTimeout && !onlyResends
          ? timerInput(input, due: PendingInput<N.S>.releasedAfterGST) : input
      }
      return replaceInbox(of: local, with: inbox)
    }
  }

  func replaceInbox(of local: UInt32, with inbox: [UInt32]) -> UInt32 {
    let snapshot = locals[Int(local)].snapshot
    return internLocalState(
      snapshot: snapshot, inbox: internInbox(inbox, at: snapshotSummaries[Int(snapshot)].nodeIndex))
  }
}
