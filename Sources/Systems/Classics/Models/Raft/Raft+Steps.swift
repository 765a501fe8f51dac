public import ModelChecking

extension Raft {
  func stateOffset(of server: Int) -> Int { 1 + server }
  func stateOffset(ofRepliesTo server: Int) -> Int { 1 + servers + server }
  func stateOffset(ofBroadcastsBy server: Int, in term: UInt32) -> Int {
    1 + 2 * servers + server * terms + Int(term) - 1
  }

  func serverState(_ row: Span<UInt32>, _ server: Int) -> RaftServer { RaftServer(row[1 + server]) }
  func repliesSent(_ row: Span<UInt32>, to server: Int) -> RaftReplies {
    RaftReplies(row[1 + servers + server])
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for server in 0..<servers {
      appendElectionSteps(of: row, server, &buffer)
      appendLeaderSteps(of: row, server, &buffer)
      appendRestartStep(of: row, server, &buffer)
      for term in 1...UInt32(terms) {
        let sent = RaftBroadcasts(row[stateOffset(ofBroadcastsBy: server, in: term)])
        if sent.word == 0 { continue }
        for other in 0..<servers
        where other != server && self.serverState(row, other).term <= term {
          let delivery = MessageDelivery(sender: server, term: term, sent: sent, receiver: other)
          appendRequestVoteSteps(of: row, delivery, &buffer)
          appendAppendEntriesSteps(of: row, delivery, &buffer)
          appendHeartbeatSteps(of: row, delivery, &buffer)
        }
      }
    }
  }

  /// Emits a successor state, without the messages that have become obsolete.
  func emitSuccessor(
    _ kind: ActionKind, _ server: Int, _ row: Span<UInt32>, _ buffer: inout SuccessorBuffer,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    buffer.emit(actionID(kind, server), copying: row) { draft in
      change(&draft)
      for server in 0..<servers {
        let role = RaftServer(draft[stateOffset(of: server)]).role
        let position = stateOffset(ofRepliesTo: server)
        draft[position] = RaftReplies(draft[position]).repliesRelevant(to: role).word
        var minTerm = UInt32(terms) + 1
        for other in 0..<servers where other != server {
          minTerm = min(minTerm, RaftServer(draft[self.stateOffset(of: other)]).term)
        }
        for term in 1..<max(minTerm, 1) {
          draft[self.stateOffset(ofBroadcastsBy: server, in: term)] = 0
        }
      }
    }
  }

  // MARK: Actions that need no incoming message

  private func isQuorum(_ servers: UInt32) -> Bool { 2 * servers.nonzeroBitCount > self.servers }

  private func appendElectionSteps(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = self.serverState(row, server)
    if own.role != RaftServer.leader, row[0] < timeouts {
      emitSuccessor(.timeout, server, row, &buffer) {
        var next = own.asFollower(in: own.term + 1)
        (next.role, next.votedFor) = (RaftServer.candidate, UInt32(server + 1))
        $0[0] += 1
        $0[stateOffset(of: server)] = next.word
        $0[stateOffset(ofRepliesTo: server)] = 0
        $0[stateOffset(ofBroadcastsBy: server, in: next.term)] =
          RaftBroadcasts(requestOf: own.log).word
      }
    }
    if own.role == RaftServer.candidate,
      isQuorum(repliesSent(row, to: server).votes | 1 << UInt32(server))
    {
      emitSuccessor(.becomeLeader, server, row, &buffer) {
        var next = own
        next.role = RaftServer.leader
        $0[stateOffset(of: server)] = next.word
        broadcastEntries(own.log, by: server, in: own.term, &$0)
      }
    }
  }

  private func broadcastEntries(
    _ log: RaftLog, by server: Int, in term: UInt32, _ draft: inout MutableSpan<UInt32>
  ) {
    let position = stateOffset(ofBroadcastsBy: server, in: term)
    var sent = RaftBroadcasts(draft[position])
    sent.entries = log
    draft[position] = sent.word
  }

  private func appendLeaderSteps(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = self.serverState(row, server)
    guard own.role == RaftServer.leader else { return }
    if own.log.count < entries {
      emitSuccessor(.clientRequest, server, row, &buffer) {
        var next = own
        next.log = own.log.appending(own.term)
        $0[stateOffset(of: server)] = next.word
        broadcastEntries(next.log, by: server, in: own.term, &$0)
      }
    }
    guard own.commitIndex < own.log.count else { return }
    let replies = repliesSent(row, to: server)
    for index in own.commitIndex + 1...own.log.count {
      guard own.log[index] == own.term || variant == .commitsOldTerms else { continue }
      var holders: UInt32 = 1 << UInt32(server)
      for later in index...own.log.count { holders |= replies.serversThatAcked(later) }
      guard isQuorum(holders) else { continue }
      emitSuccessor(.advanceCommitIndex, server, row, &buffer) {
        var next = own
        next.commitIndex = index
        $0[stateOffset(of: server)] = next.word
        let position = stateOffset(ofBroadcastsBy: server, in: own.term)
        var sent = RaftBroadcasts($0[position])
        sent.addHeartbeat(index)
        $0[position] = sent.word
      }
    }
  }

  private func appendRestartStep(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = self.serverState(row, server)
    var next = own
    next.role = RaftServer.follower
    if variant == .volatileVote { next.votedFor = 0 }
    if next.word == own.word { return }
    emitSuccessor(.restart, server, row, &buffer) { $0[stateOffset(of: server)] = next.word }
  }
}
