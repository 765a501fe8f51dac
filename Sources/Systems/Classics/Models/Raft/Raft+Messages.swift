import ModelChecking

extension Raft {
  /// The messages that `sender` broadcast in `term`, and a receiver whose term is not higher.
  struct Delivery {
    let sender: Int
    let term: UInt32
    let sent: RaftBroadcasts
    let receiver: Int
  }

  func appendRequestVoteSteps(
    of row: Span<UInt32>, _ delivery: Delivery, _ buffer: inout SuccessorBuffer
  ) {
    let (own, sent) = (server(row, delivery.receiver), delivery.sent)
    let isNewer = delivery.term > own.term
    let isUpToDate =
      sent.lastTerm > own.log.lastTerm
      || sent.lastTerm == own.log.lastTerm && sent.lastIndex >= own.log.count
    let grants = (isNewer || own.votedFor == 0) && (isUpToDate || variant == .noLogCheck)
    guard sent.hasRequest, isNewer || grants else { return }
    emit(.handleRequestVote, delivery.receiver, row, &buffer) {
      var next = isNewer ? own.asFollower(in: delivery.term) : own
      if grants { next.votedFor = UInt32(delivery.sender + 1) }
      $0[wordIndex(of: delivery.receiver)] = next.word
      if grants, server(row, delivery.sender).term == delivery.term {
        let position = wordIndex(ofRepliesTo: delivery.sender)
        var replies = RaftReplies($0[position])
        replies.addVote(delivery.receiver)
        $0[position] = replies.word
      }
    }
  }

  func appendAppendEntriesSteps(
    of row: Span<UInt32>, _ delivery: Delivery, _ buffer: inout SuccessorBuffer
  ) {
    let (own, entries) = (server(row, delivery.receiver), delivery.sent.entries)
    let isNewer = delivery.term > own.term
    guard entries.count > 0, isNewer || own.role != RaftServer.leader else { return }
    let sender = server(row, delivery.sender)
    let isSenderStillLeader = sender.term == delivery.term && sender.role == RaftServer.leader
    let replies = replies(row, to: delivery.sender)
    for index in 1...entries.count {
      let matches =
        variant == .noConsistencyCheck || own.log[index - 1] == entries[index - 1]
      let log = matches ? own.log.writingEntry(entries[index], at: index) : own.log
      let isNewAcknowledgement =
        matches && isSenderStillLeader
        && replies.acknowledgers(index) >> UInt32(delivery.receiver) & 1 == 0
      guard isNewer || own.role == RaftServer.candidate || log != own.log || isNewAcknowledgement
      else {
        continue
      }
      emit(.handleAppendEntries, delivery.receiver, row, &buffer) {
        var next = own.asFollower(in: delivery.term)
        next.log = log
        $0[wordIndex(of: delivery.receiver)] = next.word
        if isNewAcknowledgement {
          var replies = replies
          replies.acknowledge(index, by: delivery.receiver)
          $0[wordIndex(ofRepliesTo: delivery.sender)] = replies.word
        }
      }
    }
  }

  func appendHeartbeatSteps(
    of row: Span<UInt32>, _ delivery: Delivery, _ buffer: inout SuccessorBuffer
  ) {
    let (own, sent) = (server(row, delivery.receiver), delivery.sent)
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
      emit(.handleHeartbeat, delivery.receiver, row, &buffer) {
        var next = own.asFollower(in: delivery.term)
        next.commitIndex = commitIndex
        $0[wordIndex(of: delivery.receiver)] = next.word
      }
    }
  }
}
