import NocturneKit

/// A hash table keyed by the first 128 bits of a digest.
struct DigestTable<Value: Sendable>: Sendable {
  private var table = LookupTable<Fingerprint128, Value>()

  subscript(digest: Digest) -> Value? {
    get { self[Self.fingerprint(digest)] }
    set { self[Self.fingerprint(digest)] = newValue }
  }

  subscript(key: Fingerprint128) -> Value? {
    get { table[key] }
    set {
      if let newValue {
        table.insert(key, newValue)
      } else {
        table.remove(key)
      }
    }
  }

  var bytes: Int { table.bytes }

  static func fingerprint(_ digest: Digest) -> Fingerprint128 {
    Fingerprint128(high: digest.raw.word0, low: digest.raw.word1)
  }
}
