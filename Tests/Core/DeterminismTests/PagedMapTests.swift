import NocturneDeterminism
import Testing

@Suite("Paged map")
struct PagedMapTests {
  @Test("Agrees with an ordered map as it grows and empties", arguments: 0..<4 as Range<UInt64>)
  func differential(seed: UInt64) throws {
    var stream = RandomStream(seed: seed, name: "map", index: 0)
    var map = PagedMap<UInt16, UInt64>()
    var oracle = OrderedMap<UInt16, UInt64>()
    for step in 0..<8_000 as Range<UInt64> {
      let key = UInt16(stream.randomBelow(700))
      let keeps = step % 4_000 < 1_000 ? 90 : 1 as UInt64
      let value = stream.randomBelow(100) < keeps ? step : nil
      map[key] = value
      oracle[key] = value
      let other = UInt16(stream.randomBelow(700))
      #expect(map[key] == value && map[other] == oracle[other])
      guard step.isMultiple(of: 250) else { continue }
      #expect(map.ordered == oracle && map.canonicalBytes == oracle.canonicalBytes)
      #expect(try PagedMap(canonicalBytes: oracle.canonicalBytes) == map)
    }
  }
}
