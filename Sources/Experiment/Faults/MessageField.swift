import Cryptography
import Determinism
import Machine

/// A value inside a message, with its place in the message's canonical bytes.
///
/// Reflection can read a value but not write it. So a change replaces the value's bytes, and the
/// message is decoded again.
struct MessageField {
  let value: any Canonical
  /// The name of the property, or the label of the associated value.
  let name: String?
  let range: Range<Int>

  /// The whole of a message whose encoding has `count` bytes.
  init(_ message: any Canonical, count: Int) { self.init(message, name: nil, range: 0..<count) }

  private init(_ value: any Canonical, name: String?, range: Range<Int>) {
    (self.value, self.name, self.range) = (value, name, range)
  }

  var isNumber: Bool { type(of: value) is any BinaryInteger.Type || type(of: value) == Bool.self }

  var isList: Bool {
    !Self.isAtomic(value) && Mirror(reflecting: value).displayStyle == .collection
  }

  /// Returns the values directly inside this one, in order.
  ///
  /// A derived encoding ends with the encodings of the parts. If a hand-written one does not, the
  /// value has no parts.
  func parts(in bytes: [UInt8]) -> [MessageField] {
    var (parts, end) = ([MessageField](), range.upperBound)
    for (name, part) in Self.children(of: value).reversed() {
      let encoded = part.canonicalBytes
      let start = end - encoded.count
      // `@Flattened` encodes the inner message with another tag, which is its first byte.
      let tag =
        value is any Labelled && part is any Labelled && encoded.count == range.count ? 1 : 0
      guard start >= range.lowerBound,
        bytes[start..<end].dropFirst(tag).elementsEqual(encoded.dropFirst(tag))
      else { return [] }
      parts.append(MessageField(part, name: name ?? self.name, range: start..<end))
      end = start
    }
    return parts.reversed()
  }

  /// Returns this field and every value inside it, at any depth.
  func descendants(in bytes: [UInt8]) -> [MessageField] {
    [self] + parts(in: bytes).flatMap { $0.descendants(in: bytes) }
  }

  /// Returns the values anywhere in `other` that can take this field's place: those of its type
  /// and, for a number, also of its name.
  func substitutes(in other: any Canonical, named name: String? = nil) -> [any Canonical] {
    if type(of: other) == type(of: value) {
      return name == self.name || !isNumber ? [other] : []
    }
    return Self.children(of: other).flatMap { substitutes(in: $0.value, named: $0.name ?? name) }
  }

  private static func isAtomic(_ value: any Canonical) -> Bool {
    // A cast would also accept an optional, and any empty list.
    [Digest.self, Signature.self, PublicKey.self, [UInt8].self].contains { (atom: Any.Type) in
      atom == type(of: value)
    }
  }

  private static func children(of value: any Canonical) -> [(name: String?, value: any Canonical)] {
    if isAtomic(value) { return [] }
    let mirror = Mirror(reflecting: value)
    return mirror.children.flatMap { child in
      // Labelled or several associated values of an enum are one tuple.
      let inner =
        child.value is any Canonical ? [child] : Array(Mirror(reflecting: child.value).children)
      return inner.compactMap { part in
        let isNamed = mirror.displayStyle != .optional && part.label?.first != "."
        return (part.value as? any Canonical).map { (isNamed ? part.label : nil, $0) }
      }
    }
  }
}

extension Canonical {
  /// The value's encoding, with zeros in place of every signature.
  var bytesWithoutSignatures: [UInt8] {
    let bytes = canonicalBytes
    var masked = bytes
    for field in MessageField(self, count: bytes.count).descendants(in: bytes)
    where field.value is Signature {
      for index in field.range { masked[index] = 0 }
    }
    return masked
  }
}
