import NocturneDeterminism
import Testing

@Suite("Fingerprint set")
struct FingerprintSetTests {
  /// Generates fingerprints that often collide, also in the last slot, and that include 0.
  static func fingerprint(_ stream: inout RandomStream) -> UInt64 {
    switch stream.randomBelow(4) {
    case 0: stream.randomBelow(8)
    case 1: .max - stream.randomBelow(40)
    case 2: stream.randomBelow(4) << 62 | stream.randomBelow(60)
    default: mix64(stream.randomBelow(3_000))
    }
  }

  @Test("Agrees with Set under random operations", arguments: 0..<UInt64(8))
  func differential(seed: UInt64) {
    var stream = RandomStream(seed: seed, name: "fingerprints", index: 0)
    var members = FingerprintSet()
    var oracle = Set<UInt64>()
    for step in 0..<4_000 {
      let fingerprint = Self.fingerprint(&stream)
      if stream.randomBelow(2) == 0 {
        #expect(members.insert(fingerprint) == oracle.insert(fingerprint).inserted, "step \(step)")
      } else {
        #expect(members.contains(fingerprint) == oracle.contains(fingerprint), "step \(step)")
      }
      #expect(members.count == oracle.count)
    }
    for member in oracle { #expect(members.contains(member)) }
  }

  @Test("Takes 9 to 11.5 bytes per element")
  func bytes() {
    var members = FingerprintSet()
    #expect(members.bytes == 0)
    for number in 1...100_000 as ClosedRange<UInt64> {
      members.insert(mix64(number))
      if number > 1_000 {
        #expect(members.bytes >= Int(number) * 9 && members.bytes <= Int(number) * 115 / 10)
      }
    }
  }
}
