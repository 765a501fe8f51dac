/// The state of a server in ``RaftMembership``, packed into a word.
struct RaftMembershipServer {
  /// The bit set of all servers.
  static var all: UInt32 { 1 << UInt32(RaftMembership.servers) - 1 }

  private(set) var word: UInt32

  init(_ word: UInt32) { self.word = word }

  var term: UInt32 {
    get { word & 7 }
    set { word = word & ~7 | newValue }
  }
  var isLeader: Bool {
    get { word >> 3 & 1 == 1 }
    set { word = word & ~(1 << 3) | (newValue ? 1 << 3 : 0) }
  }
  var commitIndex: Int {
    get { Int(word >> 4 & 3) }
    set { word = word & ~(3 << 4) | UInt32(newValue) << 4 }
  }
  /// Eight bits per entry, first entry lowest: the term (3 bits), then the non-empty configuration.
  var log: UInt32 {
    get { word >> 8 }
    set { word = word & 0xFF | newValue << 8 }
  }

  /// The length of the log.
  var count: Int { (39 - log.leadingZeroBitCount) / 8 }

  /// The packed entry at `index`, or 0 if there is none.
  func logEntry(_ index: Int) -> UInt32 { index == 0 ? 0 : log >> UInt32(8 * (index - 1)) & 0xFF }
  /// The packed log, truncated to `count` entries.
  func logPrefix(_ count: Int) -> UInt32 { log & (1 << UInt32(8 * count) - 1) }
  /// The term of the entry at `index`, or 0 if there is none.
  func term(at index: Int) -> UInt32 { logEntry(index) & 7 }
  /// The bit set of the servers in the configuration at log position `index`.
  func configuration(at index: Int) -> UInt32 { index == 0 ? Self.all : logEntry(index) >> 3 }
  /// The latest configuration in the log, committed or not.
  var configuration: UInt32 { configuration(at: count) }

  /// Returns the state with a new log entry of the current term.
  func appendingEntry(_ configuration: UInt32) -> RaftMembershipServer {
    var next = self
    next.log |= (term | configuration << 3) << UInt32(8 * count)
    return next
  }

  /// Whether this server's log is at least as up to date as the voter's.
  func isUpToDate(for voter: RaftMembershipServer) -> Bool {
    let (own, other) = (term(at: count), voter.term(at: voter.count))
    return own > other || own == other && count >= voter.count
  }
}
