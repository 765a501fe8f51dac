import NocturneFormatting

/// The short names that the hashes and the clients of one run have been given.
package struct KnownNames: Sendable {
  /// By the first 12 characters, because a fact has only those of a digest.
  private var hashes: [Substring: [(hash: String, name: String)]] = [:]
  /// Such as `c1`, by the number of the client's node; empty unless messages have those numbers.
  package var clients: [String: String] = [:]

  /// Each hash with its name.
  var all: [(hash: String, name: String)] { hashes.values.joined().sorted { $0.hash < $1.hash } }

  func name(of hash: String) -> String? {
    let digits: Substring = Self.digits(of: hash)
    return hashes[digits.prefix(12)]?.first {
      $0.hash.utf8.starts(with: digits.utf8) || digits.utf8.starts(with: $0.hash.utf8)
    }?.name
  }

  mutating func add(_ hash: String, as name: String) {
    let digits: Substring = Self.digits(of: hash)
    hashes[digits.prefix(12), default: []].append((String(digits), name))
  }

  private static func digits(of hash: String) -> Substring {
    hash.utf8.starts(with: "0x".utf8) ? hash.dropFirst(2) : hash[...]
  }

  /// Names the client in a fact such as `answered(client: 5)`.
  func namingClients(in text: String) -> String {
    clients.reduce(text) { text, client in
      [",", ")"].reduce(text) {
        $0.replacing("client: \(client.key)\($1)", with: "client: \(client.value)\($1)")
      }
    }
  }
}

extension String {
  /// The sentence with the names of a story, if one follows. Other hashes are only cut short.
  package func naming(_ names: KnownNames?) -> String {
    guard let names else { return Text.abbreviatingHashes(self) }
    return Text.abbreviatingHashes(
      names.namingClients(in: replacingLongWords { names.name(of: $0) }))
  }

  /// Replaces the runs of at least 8 ASCII letters and digits for which `new` returns a text.
  func replacingLongWords(with new: (String) -> String?) -> String {
    var result: String = ""
    var copied: Index = startIndex
    var start: Index = startIndex
    var length: Int = 0
    func endWord(at end: Index) {
      guard length >= 8, let text = new(String(Substring(utf8[start..<end]))) else { return }
      result += Substring(utf8[copied..<start]) + text
      copied = end
    }
    for index in utf8.indices {
      if utf8[index].isAlphanumeric {
        if length == 0 { start = index }
        length += 1
      } else {
        endWord(at: index)
        length = 0
      }
    }
    endWord(at: endIndex)
    return copied == startIndex ? self : result + Substring(utf8[copied...])
  }
}
