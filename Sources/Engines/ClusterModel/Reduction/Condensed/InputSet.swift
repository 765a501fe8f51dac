import Determinism

/// A bit set of indices into a node's `InputTable`.
struct InputSet: LookupKey {
  static let capacity = 512

  private var low = BitSet256()
  private var high = BitSet256()

  init() {}

  init(_ bit: Int) {
    if bit < 256 { low = BitSet256(bit) } else { high = BitSet256(bit - 256) }
  }

  private init(_ low: BitSet256, _ high: BitSet256) { (self.low, self.high) = (low, high) }

  static var emptySentinel: Self { Self() }

  var stableHash: UInt64 { (low.mixedHash ^ high.mixedHash &* 0xD134_2543_DE82_EF95).stableHash }

  var isEmpty: Bool { low.isEmpty && high.isEmpty }
  var count: Int { low.count + high.count }

  func contains(_ bit: Int) -> Bool { !(self & Self(bit)).isEmpty }

  func isSubset(of other: Self) -> Bool { (self - other).isEmpty }

  static func == (left: Self, right: Self) -> Bool {
    left.low == right.low && left.high == right.high
  }

  static func & (left: Self, right: Self) -> Self {
    Self(left.low & right.low, left.high & right.high)
  }

  static func | (left: Self, right: Self) -> Self {
    Self(left.low | right.low, left.high | right.high)
  }

  static func - (left: Self, right: Self) -> Self {
    Self(left.low - right.low, left.high - right.high)
  }

  mutating func popFirst() -> Int? { low.popFirst() ?? high.popFirst().map { 256 + $0 } }
}

private struct BitSet256: Equatable {
  private var words: (UInt64, UInt64, UInt64, UInt64) = (0, 0, 0, 0)

  init() {}

  init(_ bit: Int) {
    let mask: UInt64 = 1 << UInt64(bit & 63)
    switch bit >> 6 {
    case 0: words.0 = mask
    case 1: words.1 = mask
    case 2: words.2 = mask
    default: words.3 = mask
    }
  }

  private init(_ a: UInt64, _ b: UInt64, _ c: UInt64, _ d: UInt64) { words = (a, b, c, d) }

  var isEmpty: Bool { words.0 | words.1 | words.2 | words.3 == 0 }

  var mixedHash: UInt64 {
    (((words.0.stableHash ^ words.1).stableHash ^ words.2).stableHash ^ words.3).stableHash
  }

  var count: Int {
    words.0.nonzeroBitCount + words.1.nonzeroBitCount + words.2.nonzeroBitCount
      + words.3.nonzeroBitCount
  }

  static func == (left: Self, right: Self) -> Bool {
    (left.words.0 ^ right.words.0) | (left.words.1 ^ right.words.1)
      | (left.words.2 ^ right.words.2) | (left.words.3 ^ right.words.3) == 0
  }

  static func & (left: Self, right: Self) -> Self {
    Self(
      left.words.0 & right.words.0, left.words.1 & right.words.1, left.words.2 & right.words.2,
      left.words.3 & right.words.3)
  }

  static func | (left: Self, right: Self) -> Self {
    Self(
      left.words.0 | right.words.0, left.words.1 | right.words.1, left.words.2 | right.words.2,
      left.words.3 | right.words.3)
  }

  static func - (left: Self, right: Self) -> Self {
    Self(
      left.words.0 & ~right.words.0, left.words.1 & ~right.words.1, left.words.2 & ~right.words.2,
      left.words.3 & ~right.words.3)
  }

  mutating func popFirst() -> Int? {
    if words.0 != 0 { return Self.popLowestSetBit(&words.0) }
    if words.1 != 0 { return 64 + Self.popLowestSetBit(&words.1) }
    if words.2 != 0 { return 128 + Self.popLowestSetBit(&words.2) }
    if words.3 != 0 { return 192 + Self.popLowestSetBit(&words.3) }
    return nil
  }

  private static func popLowestSetBit(_ word: inout UInt64) -> Int {
    defer { word &= word &- 1 }
    return word.trailingZeroBitCount
  }
}
