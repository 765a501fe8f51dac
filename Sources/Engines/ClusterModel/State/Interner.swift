import NocturneDeterminism

/// Interns values: maps the fingerprint of each value's canonical bytes to a dense ID.
///
/// Two different values collide with a probability of about 2⁻¹²⁸.
struct Interner<Value> {
  private(set) var values: [Value] = []
  private(set) var keys: [Fingerprint128] = []
  private var ids = LookupTable<Fingerprint128, UInt32>()
  private(set) var canonicalBytes = 0

  var count: Int { values.count }

  subscript(id: UInt32) -> Value { values[Int(id)] }

  func fingerprintOfValue(_ id: UInt32) -> Fingerprint128 { keys[Int(id)] }

  /// Returns the ID for a canonical encoding. Calls `make` only if the encoding is new.
  mutating func intern(bytes: [UInt8], make: () -> Value) -> UInt32 {
    let key = Fingerprint.hash128(bytes)
    if let known = ids[key] { return known }
    let id = UInt32(values.count)
    ids.insert(key, id)
    values.append(make())
    keys.append(key)
    canonicalBytes += bytes.count
    return id
  }

  func contains(bytes: [UInt8]) -> Bool { ids[Fingerprint.hash128(bytes)] != nil }
}
