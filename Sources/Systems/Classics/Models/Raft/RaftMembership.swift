public import ModelChecking
import TemporalLogic

/// Raft's single-server membership changes, with the bug that was reported in 2015.
///
/// As published, leaders of two terms can change the same configuration in different ways, and the
/// new majorities need not intersect.
///
/// A port of `RaftMembership.tla`. There are no messages: an election is one atomic step, and so is
/// the replication of an entry to one server.
///
/// - Source: Ongaro, *Consensus: bridging theory and practice* (2014), section 4.1, and *Bug in
///   single-server membership changes* (raft-dev, 2015), for the flaw and the repair; Schultz,
///   Dardik and Tripakis, *Design and analysis of a logless dynamic reconfiguration protocol*
///   (OPODIS 2021), for elections and replication in a step.
public struct RaftMembership: CompiledModel {
  /// The condition for starting a membership change.
  public enum Variant: String, CaseIterable, Sendable {
    /// The previous change is committed.
    case published
    /// The previous change is committed, and so is an entry of the leader's own term.
    case repaired
  }

  /// The size of the initial configuration. With three servers, the bug needs an extra change.
  static let servers = 4
  /// The highest term, from 1 to 5.
  public let terms: Int
  /// The maximum log length, from 1 to 3.
  public let entries: Int
  public let variant: Variant

  public init(terms: Int, entries: Int, variant: Variant) {
    precondition((1...5).contains(terms) && (1...3).contains(entries), "\(terms), \(entries)")
    (self.terms, self.entries, self.variant) = (terms, entries, variant)
  }

  enum ActionKind {
    static let names = [
      "BecomeLeader", "ClientRequest", "ChangeMembers", "AppendEntry", "AdvanceCommitIndex",
    ]
    static let (becomeLeader, clientRequest, changeMembers) = (0, 1, 2)
    static let (appendEntry, advanceCommitIndex) = (3, 4)
  }

  public var width: Int { Self.servers }
  public var actions: [String] {
    ActionKind.names.flatMap { name in (1...Self.servers).map { "\(name) \($0)" } }
  }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, Array(repeating: 0, count: width))
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    for server in 0..<Self.servers {
      appendElectionSteps(of: row, server, &buffer)
      let own = RaftMembershipServer(row[server])
      if own.isLeader {
        appendNewLogEntrySteps(own, of: row, server, &buffer)
        appendReplicationSteps(own, of: row, server, &buffer)
        appendCommitSteps(own, of: row, server, &buffer)
      }
    }
  }

  private func emitSuccessor(
    _ kind: Int, _ server: Int, _ row: Span<UInt32>, _ buffer: inout SuccessorBuffer,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    buffer.emit(kind * Self.servers + server, copying: row, change)
  }

  private func isQuorum(_ voters: UInt32, of configuration: UInt32) -> Bool {
    2 * (voters & configuration).nonzeroBitCount > configuration.nonzeroBitCount
  }

  /// A majority of the server's configuration elects it, in a term that is new to all voters.
  private func appendElectionSteps(
    of row: Span<UInt32>, _ server: Int, _ buffer: inout SuccessorBuffer
  ) {
    let own = RaftMembershipServer(row[server])
    guard own.term < terms else { return }
    for term in own.term + 1...UInt32(terms) {
      let willing = (0..<Self.servers).reduce(0 as UInt32) { bits, other in
        let voter = RaftMembershipServer(row[other])
        return voter.term < term && own.isUpToDate(for: voter) ? bits | 1 << UInt32(other) : bits
      }
      for voters in 1...RaftMembershipServer.all
      where voters & ~(willing & own.configuration) == 0 && isQuorum(voters, of: own.configuration)
      {
        emitSuccessor(ActionKind.becomeLeader, server, row, &buffer) {
          for other in 0..<Self.servers
          where (voters | 1 << UInt32(server)) >> UInt32(other) & 1 == 1 {
            var next = RaftMembershipServer(row[other])
            (next.term, next.isLeader) = (term, other == server)
            $0[other] = next.word
          }
        }
      }
    }
  }

  /// The leader appends a client's entry, or an entry that adds or removes one server.
  private func appendNewLogEntrySteps(
    _ own: RaftMembershipServer, of row: Span<UInt32>, _ server: Int,
    _ buffer: inout SuccessorBuffer
  ) {
    guard own.count < entries else { return }
    emitSuccessor(ActionKind.clientRequest, server, row, &buffer) {
      $0[server] = own.appendingEntry(own.configuration).word
    }
    let isCommitted = own.configuration(at: own.commitIndex) == own.configuration
    let hasOwn = own.commitIndex > 0 && own.term(at: own.commitIndex) == own.term
    guard isCommitted, hasOwn || variant == .published else { return }
    for other in 0..<UInt32(Self.servers) where own.configuration ^ 1 << other != 0 {
      emitSuccessor(ActionKind.changeMembers, server, row, &buffer) {
        $0[server] = own.appendingEntry(own.configuration ^ 1 << other).word
      }
    }
  }

  /// The leader sends a follower the first entry that the follower lacks.
  private func appendReplicationSteps(
    _ own: RaftMembershipServer, of row: Span<UInt32>, _ server: Int,
    _ buffer: inout SuccessorBuffer
  ) {
    for other in 0..<Self.servers
    where other != server && own.configuration >> UInt32(other) & 1 == 1 {
      let follower = RaftMembershipServer(row[other])
      guard follower.term < own.term || follower.term == own.term && !follower.isLeader else {
        continue
      }
      var next = follower
      (next.term, next.isLeader) = (own.term, false)
      let first = (1...entries).first { follower.logEntry($0) != own.logEntry($0) }
      if let first, first <= own.count {
        next.log = follower.logPrefix(first - 1) | own.logPrefix(first) & ~own.logPrefix(first - 1)
      }
      if next.word != follower.word {
        emitSuccessor(ActionKind.appendEntry, other, row, &buffer) { $0[other] = next.word }
      }
    }
  }

  /// The leader commits an entry of its term that a majority of its configuration has stored.
  private func appendCommitSteps(
    _ own: RaftMembershipServer, of row: Span<UInt32>, _ server: Int,
    _ buffer: inout SuccessorBuffer
  ) {
    guard own.commitIndex < own.count else { return }
    for index in own.commitIndex + 1...own.count where own.term(at: index) == own.term {
      let holders = (0..<Self.servers).reduce(0 as UInt32) { bits, other in
        let peer = RaftMembershipServer(row[other])
        return peer.term == own.term && peer.logPrefix(index) == own.logPrefix(index)
          ? bits | 1 << UInt32(other) : bits
      }
      guard isQuorum(holders, of: own.configuration) else { continue }
      emitSuccessor(ActionKind.advanceCommitIndex, server, row, &buffer) {
        var next = own
        next.commitIndex = index
        $0[server] = next.word
      }
    }
  }
}
