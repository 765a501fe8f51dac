/// A Raft log packed into a word: the term of each entry, first entry lowest. Indices start at 1.
struct RaftLog: Equatable {
  /// The width of a full log of four entries.
  static var bits: UInt32 { 12 }

  /// Three bits per entry; 0 means no entry.
  private(set) var word: UInt32 = 0

  init() {}

  init(_ word: UInt32) { self.word = word & (1 << Self.bits - 1) }

  var count: Int { (34 - word.leadingZeroBitCount) / 3 }
  /// The term of the last entry, or 0.
  var lastTerm: UInt32 { self[count] }

  /// The term of the entry at `index`, or 0 if there is none.
  subscript(index: Int) -> UInt32 { index == 0 ? 0 : word >> UInt32(3 * (index - 1)) & 7 }

  func prefix(_ count: Int) -> RaftLog { RaftLog(word & (1 << UInt32(3 * count) - 1)) }

  func appending(_ term: UInt32) -> RaftLog { RaftLog(word | term << UInt32(3 * count)) }

  /// Returns the log with an entry written at `index`. A conflicting entry is deleted, together
  /// with all later entries.
  func writingEntry(_ term: UInt32, at index: Int) -> RaftLog {
    self[index] == term ? self : prefix(index - 1).appending(term)
  }
}
