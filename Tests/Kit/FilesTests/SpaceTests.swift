import NocturneDeterminism
import Testing

@testable import NocturneFiles

@Suite("The space that files take")
struct SpaceTests {
  @Test("Extents agree with a plain list of bytes", arguments: 0..<UInt64(10))
  func extents(seed: UInt64) {
    var random = RandomStream(seed: seed, name: "extents", index: 0)
    let unit = Extents.blockSize / 4
    var extents = Extents()
    var isTaken = [Bool](repeating: false, count: 41)
    var blocks: Int { Set(isTaken.indices.filter { isTaken[$0] }.map { $0 / 4 }).count }
    for _ in 0..<40 {
      let first = Int(random.randomBelow(34))
      let end = first + Int(random.randomBelow(7))
      if random.randomBelow(8) == 0 {
        extents.truncate(to: end * unit)
        for index in end..<isTaken.count { isTaken[index] = false }
      } else {
        let predicted = blocks + extents.newBlocks(for: first * unit..<end * unit)
        extents.add(first * unit..<end * unit)
        for index in first..<end { isTaken[index] = true }
        #expect(predicted == blocks)
      }
      #expect(extents.blockCount == blocks)
      #expect(
        extents.firstGap(from: first * unit) / unit == isTaken[first...].firstIndex(of: false))
    }
  }
}
