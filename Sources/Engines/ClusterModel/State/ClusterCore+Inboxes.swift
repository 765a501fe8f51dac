import Faults

extension ClusterCore {
  /// Inserts a message or timer into an inbox, preserving the canonical order.
  func insert(_ input: UInt32, into inbox: inout [UInt32]) {
    let isMessage = isMessage(input)
    let staysInInbox = !isMessage || bounds.network == .set || isAdversary(senderOfInput(input))
    if staysInInbox, inbox.contains(input) { return }
    if isMessage, bounds.network == .fifo {
      let sender = senderOfInput(input)
      let position =
        inbox.firstIndex { !self.isMessage($0) || self.senderOfInput($0) > sender } ?? inbox.count
      return inbox.insert(input, at: position)
    }
    let bytes = inputEncodings[Int(input)]
    let position =
      inbox.firstIndex { !inputEncodings[Int($0)].lexicographicallyPrecedes(bytes) } ?? inbox.count
    inbox.insert(input, at: position)
  }

  func isMessage(_ input: UInt32) -> Bool { inputSummaries[Int(input)].isMessage }

  func senderOfInput(_ input: UInt32) -> UInt16 { inputSummaries[Int(input)].sender }

  /// Whether an input is a timer that the bounds allow to fire.
  func canTimerFire(_ input: UInt32, at snapshot: UInt32) -> Bool {
    let (summary, snapshot) = (inputSummaries[Int(input)], snapshotSummaries[Int(snapshot)])
    return !summary.isMessage && !snapshot.isInLastView
      && bounds.canTimerFire(summary.timerLabel, with: snapshot.timerBudgets)
      && !exceedsViewBound(input)
  }

  func addInputToInbox(_ input: UInt32, to local: UInt32) -> UInt32 {
    withLock {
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

  func replaceInbox(of local: UInt32, with inbox: [UInt32]) -> UInt32 {
    let snapshot = locals[Int(local)].snapshot
    return internLocalState(
      snapshot: snapshot, inbox: internInbox(inbox, at: snapshotSummaries[Int(snapshot)].nodeIndex))
  }
}
