import NocturneDeterminism
import NocturneTestScale
import Testing

/// A decoder must reject its input, or produce a value that encodes to exactly that input.
@Suite("Fuzzing the canonical encoding")
struct CanonicalFuzzTests {
  static func random(_ stream: inout RandomStream) -> AllFieldKinds {
    let nodes = (0..<stream.randomBelow(6)).map { _ in NodeID(Int(stream.randomBelow(256))) }
    let lists = (0..<stream.randomBelow(5)).map { _ in
      (0..<stream.randomBelow(5)).map { _ in UInt16(stream.randomBelow(65_536)) }
    }
    return AllFieldKinds(
      number: stream.next() >> stream.randomBelow(64), small: UInt8(stream.randomBelow(256)),
      flag: stream.randomBelow(2) == 0,
      maybe: stream.randomBelow(2) == 0 ? nil : UInt32(stream.randomBelow(1 << 32)),
      nodes: NodeSet(nodes), lists: lists,
      bytes: (0..<stream.randomBelow(40)).map { _ in UInt8(stream.randomBelow(256)) },
      suit: stream.randomBelow(2) == 0 ? .hearts : .spades)
  }

  /// Changes, removes, repeats or adds bytes.
  static func mutate(_ bytes: [UInt8], _ stream: inout RandomStream) -> [UInt8] {
    var bytes = bytes
    for _ in 0...stream.randomBelow(3) {
      let offset = bytes.isEmpty ? 0 : Int(stream.randomBelow(UInt64(bytes.count)))
      switch stream.randomBelow(5) {
      case 0 where !bytes.isEmpty: bytes[offset] ^= 1 << UInt8(stream.randomBelow(8))
      case 1 where !bytes.isEmpty: bytes[offset] = UInt8(stream.randomBelow(256))
      case 2 where !bytes.isEmpty: bytes.remove(at: offset)
      case 3: bytes.insert(UInt8(stream.randomBelow(3)), at: offset)
      default: bytes = Array(bytes.prefix(offset)) + Array(bytes.suffix(bytes.count - offset / 2))
      }
    }
    return bytes
  }

  @Test("Encoding round-trips and is injective")
  func roundTrip() throws {
    var stream = RandomStream(seed: 3, name: "canonical", index: 0)
    var seen: [[UInt8]: AllFieldKinds] = [:]
    for _ in 0..<2_000 {
      let value = Self.random(&stream)
      let bytes = value.canonicalBytes
      #expect(try AllFieldKinds(canonicalBytes: bytes) == value)
      #expect(seen.updateValue(value, forKey: bytes).map { $0 == value } ?? true)
    }
  }

  @Test("Mutated bytes are refused, or are canonical")
  func mutated() {
    var stream = RandomStream(seed: 4, name: "canonical", index: 1)
    var accepted = 0
    var refused = 0
    let count = TestScale.count(20_000, quick: 4_000)
    for _ in 0..<count {
      let bytes = Self.mutate(Self.random(&stream).canonicalBytes, &stream)
      if let value = try? AllFieldKinds(canonicalBytes: bytes) {
        accepted += 1
        if value.canonicalBytes != bytes {
          Issue.record("\(bytes) was read, but would be written otherwise")
        }
      } else {
        refused += 1
      }
    }
    #expect(min(accepted, refused) > count / 20, "both happen: \(accepted), \(refused)")
  }

  @Test("Random bytes of every type are refused, or are canonical")
  func noise() {
    func check<C: Canonical>(_ type: C.Type, _ bytes: [UInt8]) {
      guard let value = try? type.init(canonicalBytes: bytes) else { return }
      if value.canonicalBytes != bytes { Issue.record("\(bytes) as \(type)") }
    }
    var stream = RandomStream(seed: 5, name: "canonical", index: 2)
    for _ in 0..<TestScale.count(20_000, quick: 4_000) {
      // Favour small bytes, so that some length prefixes are valid.
      let bytes = (0..<stream.randomBelow(16)).map { _ in
        UInt8(stream.randomBelow(stream.randomBelow(2) == 0 ? 4 : 256))
      }
      check(NodeSet.self, bytes)
      check([[UInt8]].self, bytes)
      check([Bool?].self, bytes)
      check([NodeID].self, [0, 0, 0] + bytes)
      check(CanonicalTests.Suit?.self, bytes)
    }
  }

  @Test("Growing or reusing a writer does not change its output")
  func writer() {
    var stream = RandomStream(seed: 6, name: "canonical", index: 3)
    var reused = CanonicalWriter(capacity: 0)
    for _ in 0..<300 {
      let values = (0..<stream.randomBelow(20)).map { _ in Self.random(&stream) }
      reused.reset()
      for value in values { reused.encode(value) }
      let whole = values.flatMap(\.canonicalBytes)
      let bytes = reused.bytes
      let count = reused.count
      let fingerprint = reused.fingerprint
      #expect(bytes == whole && count == whole.count)
      #expect(fingerprint == Fingerprint.hash64(whole))
    }
  }
}
