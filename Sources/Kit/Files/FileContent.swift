import NocturneDeterminism

/// The bytes of a file. Zeros take no memory, so a large sparse file is cheap.
@Canonical
struct FileContent: Canonical {
  /// The unit that a disk writes whole or not at all.
  static var sectorSize: Int { 512 }
  static var maxLength: Int { 1 << 44 }

  private(set) var length = 0
  /// The sectors without their last zeros. None is empty.
  private var sectors = OrderedMap<Int, [UInt8]>()

  /// Splits a range of bytes at the borders of the sectors.
  static func pieces(of range: Range<Int>) -> [(sector: Int, range: Range<Int>)] {
    if range.isEmpty { return [] }
    return (range.lowerBound / sectorSize...(range.upperBound - 1) / sectorSize).map {
      ($0, Self.range(ofSector: $0).clamped(to: range))
    }
  }

  static func range(ofSector sector: Int) -> Range<Int> {
    sector * sectorSize..<(sector + 1) * sectorSize
  }

  /// Returns the bytes of a range, as far as the file has them.
  func read(_ range: Range<Int>) -> [UInt8] {
    var bytes: [UInt8] = []
    for (sector, piece) in Self.pieces(of: range.clamped(to: 0..<length)) {
      bytes += padded(sector).dropFirst(piece.lowerBound % Self.sectorSize).prefix(piece.count)
    }
    return bytes
  }

  mutating func write(_ bytes: [UInt8], at offset: Int) {
    for (sector, piece) in Self.pieces(of: offset..<offset + bytes.count) {
      var whole = padded(sector)
      let start = piece.lowerBound % Self.sectorSize
      whole[start..<start + piece.count] =
        bytes[piece.lowerBound - offset..<piece.upperBound - offset]
      store(whole[...], as: sector)
      length = max(length, piece.upperBound)
    }
  }

  mutating func resize(to new: Int) {
    if new < length {
      let (last, rest) = new.quotientAndRemainder(dividingBy: Self.sectorSize)
      sectors.removeAll { $0.key > last }
      store(padded(last).prefix(rest), as: last)
    }
    length = new
  }

  private func padded(_ sector: Int) -> [UInt8] {
    let bytes = sectors[sector] ?? []
    return bytes + [UInt8](repeating: 0, count: Self.sectorSize - bytes.count)
  }

  private mutating func store(_ bytes: ArraySlice<UInt8>, as sector: Int) {
    sectors[sector] = bytes.lastIndex { $0 != 0 }.map { Array(bytes[...$0]) }
  }
}
