import NocturneDeterminism
import NocturneTestScale
import Testing

/// Stands for a value of a library, which knows nothing of `Canonical`.
private struct Foreign: Codable, Equatable {
  enum Status: Codable, Hashable {
    case alive(incarnation: UInt64)
    case suspect(by: Set<String>)
    case dead
  }

  var statuses: [Int: Status]
  var groups: Set<Set<Int8>>
  var timeout: Duration?
  var weight: Float
  var wrapped: Wrapper<Wrapper<Set<Int>>>
  var wrappedMap: Wrapper<[Double: Int]>
  var wide: Int128
  var ascending = Ascending()
}

private struct Wrapper<Value: Codable & Equatable & Sendable>: Codable, Equatable {
  let value: Value

  init(_ value: Value) { self.value = value }
  init(from decoder: any Decoder) throws { value = try Value(from: decoder) }
  func encode(to encoder: any Encoder) throws { try value.encode(to: encoder) }
}

private struct Ascending: Codable, Equatable {
  var members: Set<Int> = [-1, 2, 9, 10]

  init() {}
  func encode(to encoder: any Encoder) throws { try members.sorted().encode(to: encoder) }

  init(from decoder: any Decoder) throws {
    let list = try [Int](from: decoder)
    guard list == list.sorted() else { throw CancellationError() }
    members = Set(list)
  }
}

private struct NotEquatable: Codable {
  var range: ClosedRange<Int>
}

@Canonical
private struct Ordinary: Canonical {
  var integers: [Int16]
  var wide: UInt128
  var members: Set<Int32>
  var names: [String: Set<NodeID>]
  var delay: Duration
  var load: Double
  var share: Float
  var foreign: Foreign
  var byNode: [NodeID: Foreign?]
  @Coded var limits: NotEquatable
}

@Suite("The encoding of ordinary values")
struct OrdinaryValuesTests {
  /// One content gives equal values. The history decides their capacities and orders of insertion.
  private func value(content seed: UInt64, history: UInt64) -> Ordinary {
    var content = RandomStream(seed: seed, name: "content", index: 0)
    var order = RandomStream(seed: history, name: "history", index: 0)
    func numbers() -> [Int] {
      (0..<content.randomBelow(6)).map { _ in Int(content.randomBelow(9)) - 4 }
    }
    func set<Member>(_ members: [Member]) -> Set<Member> {
      var members = members
      order.shuffle(&members)
      var result = Set<Member>(minimumCapacity: Int(order.randomBelow(100)))
      result.formUnion(members)
      return result
    }
    func map<Key, Value>(_ keys: [Key], _ value: (Key) -> Value) -> [Key: Value] {
      Dictionary(uniqueKeysWithValues: set(keys).map { ($0, value($0)) })
    }
    let zero = history % 2 == 0 ? 0.0 : -0.0
    let foreign = Foreign(
      statuses: map(numbers()) {
        $0 < 0
          ? .suspect(by: set(["a", "b", "\($0)"])) : $0 == 0 ? .dead : .alive(incarnation: .max)
      },
      groups: set(numbers().map { set([Int8($0), 7, 8]) }),
      timeout: numbers().first.map(Duration.seconds), weight: Float(zero),
      wrapped: Wrapper(Wrapper(set(numbers()))),
      wrappedMap: Wrapper(map(numbers().map(Double.init)) { Int($0) }),
      wide: Int128(numbers().first ?? 0) << 100)
    return Ordinary(
      integers: numbers().map(Int16.init), wide: .max - UInt128(numbers().count),
      members: set(numbers().map(Int32.init)),
      names: map(numbers().map(String.init)) { set([NodeID($0.count), NodeID(9)]) },
      delay: .nanoseconds(numbers().first ?? 0),
      load: numbers().first.map { Double($0) / 3 } ?? zero,
      share: Float(numbers().count) / 3, foreign: foreign,
      byNode: map(numbers().map { NodeID(abs($0)) }) { $0.index == 1 ? nil : foreign },
      limits: NotEquatable(range: 0...numbers().count))
  }

  @Test("Two values have equal bytes exactly if they are equal, and the bytes give the value back")
  func agreesWithEquality() throws {
    var seen: [[UInt8]: Ordinary] = [:]
    let count = TestScale.count(200, quick: 40)
    for seed in 0..<UInt64(count) {
      let first = value(content: seed, history: 0)
      let second = value(content: seed, history: seed + 1)
      #expect(first == second && first.canonicalBytes == second.canonicalBytes)
      #expect(try Ordinary(canonicalBytes: first.canonicalBytes) == first)
      #expect(seen.updateValue(first, forKey: first.canonicalBytes) ?? first == first)
    }
    #expect(seen.count == count)
  }

  @Test("Changed bytes are refused, or are canonical")
  func changedBytes() {
    var stream = RandomStream(seed: 5, name: "ordinary", index: 0)
    var accepted = 0
    let count = TestScale.count(1_000, quick: 200)
    for seed in 0..<UInt64(count) {
      let bytes = CanonicalFuzzTests.mutate(
        value(content: seed, history: 0).canonicalBytes, &stream)
      guard let decoded = try? Ordinary(canonicalBytes: bytes) else { continue }
      accepted += 1
      #expect(decoded.canonicalBytes == bytes)
    }
    #expect((1..<count).contains(accepted))
  }

  @Test("Numbers have a fixed layout")
  func layout() throws {
    #expect(Int16(-2).canonicalBytes == [255, 254])
    #expect((-2).canonicalBytes == Int64(-2).canonicalBytes)
    #expect(Duration.zero.canonicalBytes.count == 16)
    #expect((-Double.nan).canonicalBytes == Double.nan.canonicalBytes)
    #expect(try Float(canonicalBytes: Float.nan.canonicalBytes).isNaN)
    #expect(Set<UInt8>([2, 1]).canonicalBytes == [0, 0, 0, 2, 1, 2])
  }

  @Test("Keys out of order are refused", arguments: [[0, 0, 0, 2, 2, 1], [0, 0, 0, 2, 1, 1]])
  func order(bytes: [UInt8]) {
    #expect(throws: CanonicalError.self) { try Set<UInt8>(canonicalBytes: bytes) }
  }
}
