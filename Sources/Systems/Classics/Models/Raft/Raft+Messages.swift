import ModelChecking

extension Raft {
  /// The messages that `sender` broadcast in `term`, and a receiver whose term is not higher.
  struct MessageDelivery {
    let sender: Int
    let term: UInt32
    let sent: RaftBroadcasts
    let receiver: Int
  }

  func appendRequestVoteSteps(
    of row: Span<UInt32>, _ delivery: MessageDelivery, _ buffer: inout SuccessorBuffer
  ) {
    let (own, sent) = (serverState(row, delivery.receiver), delivery.sent)
    let isNewer = delivery.term > own.term
    let isUpToDate =
      sent.lastTerm > own.log.lastTerm
      || sent.lastTerm == own.log.lastTerm && sent.lastIndex >= own.log.count
    let grants = (isNewer || own.votedFor == 0) && (isUpToDate || variant == .noLogCheck)
    guard sent.hasRequest, isNewer || grants else { return }
    emitSuccessor(.handleRequestVote, delivery.receiver, row, &buffer) {
      var next = isNewer ? own.asFollower(in: delivery.term) : own
      if grants { next.votedFor = UInt32(delivery.sender + 1) }
      $0[stateOffset(of: delivery.receiver)] = next.word
      if grants, serverState(row, delivery.sender).term == delivery.term {
        let position = stateOffset(ofRepliesTo: delivery.sender)
        var replies = RaftReplies($0[position])
        replies.addVote(delivery.receiver)
        $0[position] = replies.word
      }
    }
  }

  func appendAppendEntriesSteps(
    of row: Span<UInt32>, _ delivery: MessageDelivery, _ buffer: inout SuccessorBuffer
  ) {
    let (own, entries) = (serverState(row, delivery.receiver), delivery.sent.entries)
    let isNewer = delivery.term > own.term
    guard entries.count > 0, isNewer || own.role != RaftServer.leader else { return }
    let sender = serverState(row, delivery.sender)
    let isSenderStillLeader = sender.term == delivery.term && sender.role == RaftServer.leader
    let replies = repliesSent(row, to: delivery.sender)
    for index in 1...entries.count {
      let matches =
        variant == .noConsistencyCheck || own.log[index - 1] == entries[index - 1]
      let log = matches ? own.log.writingEntry(entries[index], at: index) : own.log
      let isNewAcknowledgement =
        matches && isSenderStillLeader
        && replies.serversThatAcked(index) >> UInt32(delivery.receiver) & 1 == 0
      guard isNewer || own.role == RaftServer.candidate || log != own.log || isNewAcknowledgement
      else {
        continue
      }
      emitSuccessor(.handleAppendEntries, delivery.receiver, row, &buffer) {
        var next = own.asFollower(in: delivery.term)
        next.log = log
        $0[stateOffset(of: delivery.receiver)] = next.word
        if isNewAcknowledgement {
          var replies = replies
          replies.acknowledge(index, by: delivery.receiver)
          $0[stateOffset(ofRepliesTo: delivery.sender)] = replies.word
        }
      }
    }
  }

  func appendHeartbeatSteps(
    of row: Span<UInt32>, _ delivery: MessageDelivery, _ buffer: inout SuccessorBuffer
  ) {
    let (own, sent) = (serverState(row, delivery.receiver), delivery.sent)
    let isNewer = delivery.term > own.term
    guard isNewer || own.role != RaftServer.leader else { return }
    for index in 1...entries where sent.hasHeartbeat(index) {
      let matches =
        index <= own.log.count
        && (own.log[index] == sent.entries[index] || variant == .noConsistencyCheck)
      let commitIndex = matches ? max(own.commitIndex, index) : own.commitIndex
      guard
        isNewer || own.role == RaftServer.candidate || commitIndex != own.commitIndex
      else { continue }
      emitSuccessor(.handleHeartbeat, delivery.receiver, row, &buffer) {
        var next = own.asFollower(in: delivery.term)
        next.commitIndex = commitIndex
        $0[stateOffset(of: delivery.receiver)] = next.word
      }
    }
  }
}
