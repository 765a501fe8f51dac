/// Prepares what a program has logged for people to read.
enum LogText {
  /// So many lines are shown from each end of a long output.
  private static let linesAtEachEnd: Int = 500
  private static let maxLineBytes: Int = 16_384

  /// Splits an output into lines. If there are many, a note replaces those in the middle.
  static func shownLines(of log: [UInt8]) -> [[UInt8]] {
    let lines: [ArraySlice<UInt8>] = log.split(separator: 0x0A)
    let excess: Int = lines.count - 2 * linesAtEachEnd
    let note: ArraySlice<UInt8> = ArraySlice("… \(excess) lines are left out …".utf8)
    let kept: [ArraySlice<UInt8>] =
      excess > 1 ? lines.prefix(linesAtEachEnd) + [note] + lines.suffix(linesAtEachEnd) : lines
    return kept.map { $0.prefix(maxLineBytes) + ($0.count > maxLineBytes ? Array("…".utf8) : []) }
  }

  /// Removes the control sequences of a terminal, such as `ESC [ 3 1 m` (ECMA-48, 5.4) and the
  /// `ESC ( B` of `tput sgr0`.
  static func withoutColours(_ log: [UInt8]) -> [UInt8] {
    guard log.contains(0x1B) else { return log }
    let pieces: [ArraySlice<UInt8>] = log.split(separator: 0x1B, omittingEmptySubsequences: false)
    return pieces[0]
      + pieces.dropFirst().flatMap { piece in
        let rest: ArraySlice<UInt8> = piece.dropFirst().drop { (0x20...0x3F).contains($0) }
        let isSequence: Bool =
          "[(".utf8.contains(piece.first ?? 0) && (0x40...0x7E).contains(rest.first ?? 0)
        return isSequence ? rest.dropFirst() : [0x1B] + piece
      }
  }
}
