/// The state of a Raft server, packed into a word.
struct RaftServer {
  static var follower: UInt32 { 0 }
  static var candidate: UInt32 { 1 }
  static var leader: UInt32 { 2 }

  private(set) var word: UInt32

  init(_ word: UInt32) { self.word = word }

  var term: UInt32 {
    get { word & 7 }
    set { word = word & ~7 | newValue }
  }
  var role: UInt32 {
    get { word >> 3 & 3 }
    set { word = word & ~(3 << 3) | newValue << 3 }
  }
  /// The candidate that got this server's vote in the current term, numbered from 1; 0 for none.
  var votedFor: UInt32 {
    get { word >> 5 & 7 }
    set { word = word & ~(7 << 5) | newValue << 5 }
  }
  var commitIndex: Int {
    get { Int(word >> 8 & 7) }
    set { word = word & ~(7 << 8) | UInt32(newValue) << 8 }
  }
  var log: RaftLog {
    get { RaftLog(word >> 11) }
    set { word = word & (1 << 11 - 1) | newValue.word << 11 }
  }

  /// Returns the state after stepping down in `term`, which is the current term or a later one.
  func asFollower(in term: UInt32) -> RaftServer {
    var next = self
    if term > self.term { next.votedFor = 0 }
    (next.term, next.role) = (term, Self.follower)
    return next
  }
}

/// The messages that a Raft server has broadcast in one term, packed into a word.
struct RaftBroadcasts {
  private(set) var word: UInt32

  init(_ word: UInt32) { self.word = word }

  /// Creates the RequestVote of a candidate with the given log.
  init(requestOf log: RaftLog) { word = 1 | log.lastTerm << 1 | UInt32(log.count) << 4 }

  var hasRequest: Bool { word & 1 == 1 }
  /// The `lastLogTerm` field of the RequestVote.
  var lastTerm: UInt32 { word >> 1 & 7 }
  var lastIndex: Int { Int(word >> 4 & 7) }

  /// The leader's log. Each entry stands for one AppendEntries message.
  var entries: RaftLog {
    get { RaftLog(word >> 7) }
    set { word = word & ~((1 << RaftLog.bits - 1) << 7) | newValue.word << 7 }
  }

  /// Whether a heartbeat has announced `index` as the commit index.
  func hasHeartbeat(_ index: Int) -> Bool { word >> UInt32(18 + index) & 1 == 1 }

  mutating func addHeartbeat(_ index: Int) { word |= 1 << UInt32(18 + index) }
}

/// The votes and acknowledgements sent to a Raft server in its current term, packed into a word.
struct RaftReplies {
  private(set) var word: UInt32

  init(_ word: UInt32) { self.word = word }

  /// The bit set of the servers that granted their vote.
  var votes: UInt32 { word & 31 }

  mutating func addVote(_ server: Int) { word |= 1 << UInt32(server) }

  /// The bit set of the servers that acknowledged the entry at `index`.
  func serversThatAcked(_ index: Int) -> UInt32 { word >> UInt32(5 * index) & 31 }

  mutating func acknowledge(_ index: Int, by server: Int) {
    word |= 1 << UInt32(5 * index + server)
  }

  /// Keeps the votes for a candidate, the acknowledgements for a leader, and nothing for a
  /// follower.
  func repliesRelevant(to role: UInt32) -> RaftReplies {
    switch role {
    case RaftServer.candidate: RaftReplies(votes)
    case RaftServer.leader: RaftReplies(word & ~31)
    default: RaftReplies(0)
    }
  }
}
