import NocturneDeterminism

/// Interns ascending lists of IDs, and remembers how they relate. ID 0 is the empty list.
final class IDSets {
  private var lists: [[UInt32]] = []
  private var ids = LookupTable<Fingerprint128, UInt32>()
  private var unions = LookupTable<UInt64, UInt32>()
  private var inclusions = LookupTable<UInt64, Bool>()
  private var memberCount = 0

  init() { _ = intern([]) }

  subscript(id: UInt32) -> [UInt32] { lists[Int(id)] }

  var memoryBytes: Int {
    memberCount * 4 + lists.count * 56 + ids.bytes + unions.bytes + inclusions.bytes
  }

  func intern(_ ascending: [UInt32]) -> UInt32 {
    let id = ids.getOrInsert(Fingerprint128(of: ascending), UInt32(lists.count))
    if id == lists.count {
      // A copy has no spare capacity.
      lists.append(ascending.map { $0 })
      memberCount += ascending.count
    }
    return id
  }

  func union(_ one: UInt32, _ other: UInt32) -> UInt32 {
    if other == 0 || other == one { return one }
    if let known = unions[pair(one, other)] { return known }
    let id = intern((self[one] + self[other]).ascendingWithoutRepeats)
    unions.insert(pair(one, other), id)
    return id
  }

  func isSubset(_ one: UInt32, of other: UInt32) -> Bool {
    if one == other { return true }
    let small = self[one]
    let large = self[other]
    if small.count >= large.count { return false }
    if let known = inclusions[pair(one, other)] { return known }
    var position = 0
    let result = small.allSatisfy { member in
      while position < large.count, large[position] < member { position += 1 }
      return position < large.count && large[position] == member
    }
    inclusions.insert(pair(one, other), result)
    return result
  }
}

/// Joins two IDs to the key of a table.
func pair(_ one: UInt32, _ other: UInt32) -> UInt64 { UInt64(one) << 32 | UInt64(other) }

extension Fingerprint128 {
  init(of ids: [UInt32]) {
    var accumulator = FingerprintAccumulator()
    for id in ids { accumulator.combine(UInt64(id)) }
    accumulator.combine(UInt64(ids.count))
    self = accumulator.value
  }
}

extension [UInt32] {
  var ascendingWithoutRepeats: Self {
    sorted().reduce(into: []) { if $0.last != $1 { $0.append($1) } }
  }
}

/// A set of small IDs, with one bit for each.
struct IDBits {
  private(set) var words: [UInt64] = []

  init(_ ids: [UInt32] = []) { for id in ids { insert(id) } }

  func contains(_ id: UInt32) -> Bool {
    id >> 6 < words.count && words[Int(id >> 6)] &>> UInt64(id) & 1 == 1
  }

  mutating func insert(_ id: UInt32) {
    while words.count <= id >> 6 { words.append(0) }
    words[Int(id >> 6)] |= 1 &<< UInt64(id)
  }

  func isSubset(of other: Self) -> Bool {
    words.count <= other.words.count
      && words.indices.allSatisfy { words[$0] & ~other.words[$0] == 0 }
  }
}
