import NocturneDeterminism

/// The bytes of a file that have space on the disk, because they were written or reserved.
@Canonical
struct Extents: Canonical {
  static var blockSize: Int { 4_096 }

  /// The start of each range, by its end. No two of them touch.
  private var starts: OrderedMap<Int, Int> = OrderedMap()
  private(set) var blockCount: Int = 0

  /// The first byte from an offset on that has no space.
  func firstGap(from offset: Int) -> Int {
    ranges(touching: offset..<offset).first?.upperBound ?? offset
  }

  /// The number of blocks that a range would add.
  func newBlocks(for range: Range<Int>) -> Int {
    if range.isEmpty { return 0 }
    var open: Range<Int> = Self.blocks(of: range)
    var count: Int = open.count
    let whole: Range<Int> = open.lowerBound * Self.blockSize..<open.upperBound * Self.blockSize
    for other in ranges(touching: whole) where other.overlaps(whole) {
      let covered: Range<Int> = Self.blocks(of: other).clamped(to: open)
      count -= covered.count
      open = covered.upperBound..<open.upperBound
    }
    return count
  }

  mutating func add(_ range: Range<Int>) {
    guard firstGap(from: range.lowerBound) < range.upperBound else { return }
    blockCount += newBlocks(for: range)
    let joined: [Range<Int>] = ranges(touching: range)
    for other in joined { starts[other.upperBound] = nil }
    let end: Int = max(range.upperBound, joined.last?.upperBound ?? 0)
    starts[end] = min(range.lowerBound, joined.first?.lowerBound ?? .max)
  }

  /// Frees the space from a length on.
  mutating func truncate(to length: Int) {
    guard starts.last?.key ?? 0 > length else { return }
    let kept: [Range<Int>] = ranges(touching: 0..<length)
    self = Self()
    for range in kept { add(range.clamped(to: 0..<length)) }
  }

  private func ranges(touching range: Range<Int>) -> [Range<Int>] {
    starts.elements[starts.lowerBoundIndex(of: range.lowerBound)...]
      .prefix { $0.value <= range.upperBound }.map { $0.value..<$0.key }
  }

  private static func blocks(of range: Range<Int>) -> Range<Int> {
    range.lowerBound / blockSize..<(range.upperBound + blockSize - 1) / blockSize
  }
}
