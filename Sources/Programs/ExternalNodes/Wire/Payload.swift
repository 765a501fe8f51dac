import NocturneKit

/// A JSON value that belongs to the child, such as a message's body. It is compared as text.
struct Payload: Canonical, Hashable, CustomStringConvertible {
  let bytes: [UInt8]

  static let null = Payload(trusting: Array("null".utf8))
  /// The start of an ideal signature.
  static let signaturePrefix = Array("\"sig:".utf8)

  init(_ json: JSON) { bytes = Array(json.bytes) }

  /// - Precondition: The bytes are a valid value.
  init(trusting bytes: [UInt8]) { self.bytes = bytes }

  var json: JSON { JSON(trusting: bytes[...]) }

  /// The text for traces, shortened.
  var description: String { Self.shortened(bytes) }

  /// An object's fields without signatures, as traces show a Swift message: `value 1 round 2`.
  var fieldsText: String {
    let fields = json.members.filter { !Self.isSignature($0.value) }
    if fields.isEmpty { return description }
    let words = fields.flatMap { [$0.bytes.dropFirst().dropLast(), $1.bytes] }
    return Self.shortened(Array(words.joined(separator: [0x20])))
  }

  static func shortened(_ text: [UInt8]) -> String {
    // The cut must not fall between the bytes of a character.
    let end = text.indices.dropFirst(200).first { text[$0] & 0xC0 != 0x80 } ?? text.count
    return String(decoding: text[..<end], as: UTF8.self) + (end < text.count ? "…" : "")
  }

  /// A value inside the payload, with the nearest key above it and the list or object that holds
  /// it. A member is in no list. The whole payload is its own parent.
  typealias Leaf = (name: String?, value: JSON, isMember: Bool, parent: JSON)

  var leaves: [Leaf] {
    Self.descendants(of: json).filter { !$0.value.isList && !$0.value.isObject }
  }

  static func descendants(of value: JSON) -> [Leaf] {
    var all: [Leaf] = []
    func visit(_ field: Leaf) {
      all.append(field)
      let parent: JSON = field.value
      if parent.isList {
        for item in parent.parts { visit((field.name, item, false, parent)) }
      } else if parent.isObject {
        for (key, item) in parent.members { visit((try? key.string("a key"), item, true, parent)) }
      }
    }
    visit((nil, value, true, value))
    return all
  }

  static func isSignature(_ value: JSON) -> Bool {
    value.bytes.starts(with: signaturePrefix)
  }

  /// The text without its ideal signatures.
  var unsignedBytes: [UInt8] {
    var text = bytes
    for leaf in leaves.reversed() where Self.isSignature(leaf.value) {
      text.removeSubrange(leaf.value.bytes.indices)
    }
    return text
  }

  /// A hash of the structure and the keys. It ignores the values of digits and of strings.
  ///
  /// It is part of the encoding. So a flipped bit can change a value but not a key or a type, as in
  /// a Swift message.
  private var shape: UInt64 {
    var shape = [UInt8]()
    var afterQuote = nil as Int?
    var isEscaped = false
    shape.reserveCapacity(bytes.count)
    for (index, byte) in bytes.enumerated() {
      guard let start = afterQuote else {
        if byte == 0x22 { afterQuote = index + 1 }
        shape.append(byte.isDigit ? 0x30 : byte)
        continue
      }
      if byte == 0x22, !isEscaped {
        let isKey = bytes[(index + 1)...].first { $0 > 0x20 } == UInt8(ascii: ":")
        if isKey { shape += bytes[start..<index] }
        afterQuote = nil
      }
      isEscaped = byte == 0x5C && !isEscaped
    }
    return Fingerprint.hash64(shape)
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(bytes: bytes)
    writer.put(shape)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    bytes = try reader.readLengthPrefixedBytes()
    guard try reader.take(UInt64.self) == shape, (try? JSON(parsing: bytes)) != nil else {
      throw .notCanonical("damaged JSON", at: start)
    }
  }
}
