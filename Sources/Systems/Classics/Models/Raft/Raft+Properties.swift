public import ModelChecking
import TemporalLogic

/// Raft's four safety invariants, with their proposition bits.
enum RaftInvariant {
  static let electionSafety: UInt64 = 1 << 0
  static let logMatching: UInt64 = 1 << 1
  static let leaderCompleteness: UInt64 = 1 << 2
  static let stateMachineSafety: UInt64 = 1 << 3

  static func properties(tlaModule: String) -> [ModelProperty] {
    [
      ModelProperty(
        "ElectionSafety", .always, "oneLeader", about: "a term has one leader at most",
        tla: "\(tlaModule)!ElectionSafety"),
      ModelProperty(
        "LogMatching", .always, "logsMatch",
        about: "logs that have an entry in common are the same up to it",
        tla: "\(tlaModule)!LogMatching"),
      ModelProperty(
        "LeaderCompleteness", .always, "leadersComplete",
        about: "a committed entry is in the log of every leader of a later term",
        tla: "\(tlaModule)!LeaderCompleteness"),
      ModelProperty(
        "StateMachineSafety", .always, "committedAgree",
        about: "no two servers commit different entries at an index",
        tla: "\(tlaModule)!StateMachineSafety"),
    ]
  }
}

extension Raft {
  public var propositions: [String] {
    [
      "oneLeader", "logsMatch", "leadersComplete", "committedAgree", "elected", "committed",
      "committedAcrossTerms",
    ]
  }

  public var properties: [ModelProperty] {
    RaftInvariant.properties(tlaModule: "Raft") + [
      ModelProperty(
        "Elected", .sometimes, "elected", about: "a leader can be elected",
        tla: "Raft!NeverElected"),
      ModelProperty(
        "Committed", .sometimes, "committed", about: "an entry can be committed",
        tla: "Raft!NeverCommitted"),
      ModelProperty(
        "CommittedAcrossTerms", .sometimes, "committedAcrossTerms",
        about: "entries of two terms can be committed, one after the other",
        tla: "Raft!NeverCommittedAcrossTerms"),
    ]
  }

  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    var bits: UInt64 = 0b1111
    for first in 0..<servers {
      let own = serverState(row, first)
      if own.role == RaftServer.leader { bits |= 1 << 4 }
      if own.commitIndex > 0 { bits |= 1 << 5 }
      if own.commitIndex > 1, own.log[1] != own.log[own.commitIndex] { bits |= 1 << 6 }
      for second in 0..<servers where second != first {
        bits &= ~violatedInvariants(own, serverState(row, second))
      }
    }
    return bits
  }

  private func violatedInvariants(_ own: RaftServer, _ other: RaftServer) -> UInt64 {
    var bits: UInt64 = 0
    if own.role == RaftServer.leader {
      if other.role == RaftServer.leader, own.term == other.term {
        bits |= RaftInvariant.electionSafety
      }
      let index = other.commitIndex
      if own.term >= other.term, own.log.prefix(index) != other.log.prefix(index) {
        bits |= RaftInvariant.leaderCompleteness
      }
    }
    for index in 1...entries where own.log[index] != 0 && own.log[index] == other.log[index] {
      if own.log.prefix(index) != other.log.prefix(index) { bits |= RaftInvariant.logMatching }
    }
    let index = min(own.commitIndex, other.commitIndex)
    if own.log.prefix(index) != other.log.prefix(index) { bits |= RaftInvariant.stateMachineSafety }
    return bits
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    (0..<servers).flatMap { number in
      let own = serverState(row, number)
      let role = ["follower", "candidate", "leader"][Int(own.role)]
      let vote = own.votedFor == 0 ? "no vote" : "vote for \(own.votedFor)"
      return [
        ModelVariable(
          "server \(number + 1)",
          "\(role) in term \(own.term), \(vote), log \(describe(own.log)), commit index "
            + "\(own.commitIndex)"),
        ModelVariable("replies to \(number + 1)", describe(repliesSent(row, to: number))),
        ModelVariable("sent by \(number + 1)", describeBroadcasts(row, by: number)),
      ]
    }
  }

  private func describe(_ log: RaftLog) -> String {
    "<" + (0..<log.count).map { String(log[$0 + 1]) }.joined(separator: ", ") + ">"
  }

  private func describe(_ replies: RaftReplies) -> String {
    let votes = replies.votes == 0 ? [] : ["votes of \(formatBitSet(replies.votes, from: 1))"]
    let entries = (1...entries).filter { replies.serversThatAcked($0) != 0 }
      .map { "entry \($0) at \(formatBitSet(replies.serversThatAcked($0), from: 1))" }
    return votes.isEmpty && entries.isEmpty
      ? "nothing" : (votes + entries).joined(separator: ", ")
  }

  private func describeBroadcasts(_ row: Span<UInt32>, by server: Int) -> String {
    let parts = (1...terms).compactMap { term -> String? in
      let sent = RaftBroadcasts(row[stateOffset(ofBroadcastsBy: server, in: UInt32(term))])
      if sent.word == 0 { return nil }
      var parts: [String] = []
      if sent.hasRequest { parts.append("RequestVote(\(sent.lastTerm), \(sent.lastIndex))") }
      if sent.entries.count > 0 { parts.append("AppendEntries \(describe(sent.entries))") }
      parts += (1...entries).filter { sent.hasHeartbeat($0) }.map { "Heartbeat \($0)" }
      return "in term \(term) " + parts.joined(separator: ", ")
    }
    return parts.isEmpty ? "nothing" : parts.joined(separator: "; ")
  }
}
