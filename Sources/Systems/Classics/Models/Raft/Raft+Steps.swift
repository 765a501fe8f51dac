public import ModelChecking

extension Raft {
  func wordIndex(of server: Int) -> Int { 1 + server }
  func wordIndex(ofRepliesTo server: Int) -> Int { 1 + servers + server }
  func wordIndex(ofBroadcastsBy server: Int, in term: UInt32) -> Int {
    1 + 2 * servers + server * terms + Int(term) - 1
  }

  func server(_ row: Span<UInt32>, _ server: Int) -> RaftServer { RaftServer(row[1 + server]) }
  func replies(_ row: Span<UInt32>, to server: Int) -> RaftReplies {
    RaftReplies(row[1 + servers + server])
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for server in 0..<servers {
      appendElection(of: row, server, &buffer)
      appendLeaderSteps(of: row, server, &buffer)
      appendRestart(of: row, server, &buffer)
      for term in 1...UInt32(terms) {
        let sent = RaftBroadcasts(row[wordIndex(ofBroadcastsBy: server, in: term)])
        if sent.word == 0 { continue }
        for other in 0..<servers
        where other != server && self.server(row, other).term <= term {
          let delivery = Delivery(sender: server, term: term, sent: sent, receiver: other)
          appendRequestVoteSteps(of: row, delivery, &buffer)
          appendAppendEntriesSteps(of: row, delivery, &buffer)
          appendHeartbeatSteps(of: row, delivery, &buffer)
        }
      }
    }
  }

  /// Emits a successor state, without the messages that have become obsolete.
  func emit(
    _ kind: ActionKind, _ server: Int, _ row: Span<UInt32>, _ buffer: inout SuccessorBuffer,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    buffer.emit(action(kind, server), copying: row) { draft in
      change(&draft)
      for server in 0..<servers {
        let role = RaftServer(draft[wordIndex(of: server)]).role
        let position = wordIndex(ofRepliesTo: server)
        draft[position] = RaftReplies(draft[position]).keepingRelevant(to: role).word
        var minTerm = UInt32(terms) + 1
        for other in 0..<servers where other != server {
          minTerm = min(minTerm, RaftServer(draft[self.wordIndex(of: other)]).term)
        }
        for term in 1..<max(minTerm, 1) {
          draft[self.wordIndex(ofBroadcastsBy: server, in: term)] = 0
        }
      }
    }
  }

  // MARK: Actions that need no incoming message

  private func isQuorum(_ servers: UInt32) -> Bool { 2 * servers.nonzeroBitCount > self.servers }

  private func appendElection(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = self.server(row, server)
    if own.role != RaftServer.leader, row[0] < timeouts {
      emit(.timeout, server, row, &buffer) {
        var next = own.asFollower(in: own.term + 1)
        (next.role, next.votedFor) = (RaftServer.candidate, UInt32(server + 1))
        $0[0] += 1
        $0[wordIndex(of: server)] = next.word
        $0[wordIndex(ofRepliesTo: server)] = 0
        $0[wordIndex(ofBroadcastsBy: server, in: next.term)] =
          RaftBroadcasts(requestOf: own.log).word
      }
    }
    if own.role == RaftServer.candidate,
      isQuorum(replies(row, to: server).votes | 1 << UInt32(server))
    {
      emit(.becomeLeader, server, row, &buffer) {
        var next = own
        next.role = RaftServer.leader
        $0[wordIndex(of: server)] = next.word
        broadcastEntries(own.log, by: server, in: own.term, &$0)
      }
    }
  }

  private func broadcastEntries(
    _ log: RaftLog, by server: Int, in term: UInt32, _ draft: inout MutableSpan<UInt32>
  ) {
    let position = wordIndex(ofBroadcastsBy: server, in: term)
    var sent = RaftBroadcasts(draft[position])
    sent.entries = log
    draft[position] = sent.word
  }

  private func appendLeaderSteps(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = self.server(row, server)
    guard own.role == RaftServer.leader else { return }
    if own.log.count < entries {
      emit(.clientRequest, server, row, &buffer) {
        var next = own
        next.log = own.log.appending(own.term)
        $0[wordIndex(of: server)] = next.word
        broadcastEntries(next.log, by: server, in: own.term, &$0)
      }
    }
    guard own.commitIndex < own.log.count else { return }
    let replies = replies(row, to: server)
    for index in own.commitIndex + 1...own.log.count {
      guard own.log[index] == own.term || variant == .commitsOldTerms else { continue }
      var holders: UInt32 = 1 << UInt32(server)
      for later in index...own.log.count { holders |= replies.acknowledgers(later) }
      guard isQuorum(holders) else { continue }
      emit(.advanceCommitIndex, server, row, &buffer) {
        var next = own
        next.commitIndex = index
        $0[wordIndex(of: server)] = next.word
        let position = wordIndex(ofBroadcastsBy: server, in: own.term)
        var sent = RaftBroadcasts($0[position])
        sent.addHeartbeat(index)
        $0[position] = sent.word
      }
    }
  }

  private func appendRestart(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = self.server(row, server)
    var next = own
    next.role = RaftServer.follower
    if variant == .volatileVote { next.votedFor = 0 }
    if next.word == own.word { return }
    emit(.restart, server, row, &buffer) { $0[wordIndex(of: server)] = next.word }
  }
}
