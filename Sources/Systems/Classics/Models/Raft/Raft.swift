public import ModelChecking
import TemporalLogic

/// Raft's leader election and log replication, with a fixed set of servers.
///
/// A port of `Raft.tla`, whose header lists the abstractions. The network is a set of messages,
/// which covers loss, duplication and reordering. A log entry is represented by its term.
///
/// - Source: Ongaro and Ousterhout, *In search of an understandable consensus algorithm* (USENIX
///   ATC 2014), whose figure 3 has the properties; Ongaro, *Consensus: bridging theory and
///   practice* (2014), chapter 3.
public struct Raft: CompiledModel {
  /// The correct protocol, or a version with one planted bug.
  public enum Variant: String, CaseIterable, Sendable {
    case raft
    /// A leader commits entries of earlier terms by counting replicas (§5.4.2).
    case commitsOldTerms
    /// A server loses `votedFor` when it restarts.
    case volatileVote
    /// A voter does not check that the candidate's log is up to date (§5.4.1).
    case noLogCheck
    /// A follower does not check the preceding entry in AppendEntries (§5.3).
    case noConsistencyCheck
  }

  /// The initial state.
  public enum InitialState: String, CaseIterable, Sendable {
    /// All servers are followers with empty logs.
    case nothing
    /// Figure 8 (a) of the paper: server 1 leads term 1 and has appended one entry.
    case figure8
  }

  /// The number of servers, from 2 to 5.
  public let servers: Int
  /// The maximum total number of election timeouts, from 1 to 6.
  public let timeouts: Int
  /// The maximum log length, from 1 to 4.
  public let entries: Int
  public let variant: Variant
  public let start: InitialState
  /// The highest reachable term.
  let terms: Int

  public init(
    servers: Int = 3, timeouts: Int, entries: Int, variant: Variant = .raft,
    start: InitialState = .nothing
  ) {
    precondition((2...5).contains(servers), "\(servers) servers")
    precondition((1...6).contains(timeouts) && (1...4).contains(entries), "\(timeouts), \(entries)")
    (self.servers, self.timeouts, self.entries) = (servers, timeouts, entries)
    (self.variant, self.start) = (variant, start)
    terms = timeouts + (start == .figure8 ? 1 : 0)
  }

  /// The kinds of action. The model has one action per kind and server.
  enum ActionKind: Int, CaseIterable {
    case timeout, becomeLeader, clientRequest, advanceCommitIndex, restart
    case handleRequestVote, handleAppendEntries, handleHeartbeat

    /// The action's name in `Raft.tla`.
    var name: String { "\(self)".prefix(1).uppercased() + "\(self)".dropFirst() }
  }

  func actionID(_ kind: ActionKind, _ server: Int) -> Int { kind.rawValue * servers + server }

  // State layout: the number of timeouts so far, one `RaftServer` per server, one `RaftReplies` per
  // server, and one `RaftBroadcasts` per server and term.
  public var width: Int { 1 + servers * (2 + terms) }
  public var actions: [String] {
    ActionKind.allCases.flatMap { kind in (1...servers).map { "\(kind.name) \($0)" } }
  }
  public var mayTerminate: Bool { true }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(0, copying: Array(repeating: 0, count: width).span) {
      guard start == .figure8 else { return }
      let log = RaftLog().appending(1)
      for server in 0..<servers {
        var own = RaftServer(0)
        (own.term, own.votedFor) = (1, 1)
        if server == 0 { (own.role, own.log) = (RaftServer.leader, log) }
        $0[stateOffset(of: server)] = own.word
      }
      var sent = RaftBroadcasts(0)
      sent.entries = log
      $0[stateOffset(ofBroadcastsBy: 0, in: 1)] = sent.word
    }
  }
}
