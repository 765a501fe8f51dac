import Determinism

/// The IDs of a node's snapshot and inbox.
struct LocalState {
  let seat: UInt32
  let inbox: UInt32
}

/// Interns values: maps the fingerprint of each value's canonical bytes to a dense ID.
///
/// Two different values collide with a probability of about 2⁻¹²⁸.
struct Interner<Thing> {
  private(set) var things: [Thing] = []
  private(set) var keys: [Fingerprint128] = []
  private var numbers = LookupTable<Fingerprint128, UInt32>()
  /// The total encoded size of the values.
  private(set) var canonicalBytes = 0

  var count: Int { things.count }

  subscript(number: UInt32) -> Thing { things[Int(number)] }

  func key(_ number: UInt32) -> Fingerprint128 { keys[Int(number)] }

  /// Returns the ID for a fingerprint. Calls `make` only if the fingerprint is new.
  mutating func number(_ key: Fingerprint128, make: () -> Thing) -> UInt32 {
    if let known = numbers[key] { return known }
    let number = UInt32(things.count)
    numbers.insert(key, number)
    things.append(make())
    keys.append(key)
    return number
  }

  /// Returns the ID for a canonical encoding. Calls `make` only if the encoding is new.
  mutating func number(of bytes: [UInt8], make: () -> Thing) -> UInt32 {
    let before = count
    let number = number(Fingerprint.hash128(bytes), make: make)
    if count > before { canonicalBytes += bytes.count }
    return number
  }
}
