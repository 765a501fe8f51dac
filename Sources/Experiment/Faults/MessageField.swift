import NocturneCryptography
import NocturneDeterminism
import NocturneMachine

/// A value inside a message, with its place in the message's canonical bytes.
///
/// Reflection can read a value but not write it. So a change replaces the value's bytes, and the
/// message is decoded again.
struct MessageField {
  let value: any Canonical
  /// The type of `value`. Comparing it is far cheaper than a cast.
  let kind: ObjectIdentifier
  /// The name of the property, or the label of the associated value.
  let name: String?
  let range: Range<Int>

  /// The whole of a message whose encoding has `count` bytes.
  init(_ message: any Canonical, count: Int) { self.init(message, name: nil, range: 0..<count) }

  private init(_ value: any Canonical, name: String?, range: Range<Int>) {
    self.value = value
    kind = ObjectIdentifier(type(of: value))
    self.name = name
    self.range = range
  }

  var isNumber: Bool { type(of: value) is any BinaryInteger.Type || type(of: value) == Bool.self }

  var isList: Bool {
    !Self.isAtomic(value)
      && (Mirror(reflecting: value).displayStyle == .collection || Self.isCollection(value))
  }

  /// Returns the values directly inside this one, in order.
  ///
  /// A derived encoding ends with the encodings of the parts. If a hand-written one does not, the
  /// value has no parts.
  func parts(in bytes: [UInt8]) -> [MessageField] {
    var parts = [MessageField]()
    var end = range.upperBound
    for (name, part) in Self.children(of: value).reversed() {
      let encoded = part.canonicalBytes
      let start = end - encoded.count
      // `@Flattened` encodes the inner message with another tag, which is its first byte.
      let tag =
        encoded.count == range.count && value is any Labelled && part is any Labelled ? 1 : 0
      guard start >= range.lowerBound,
        bytes[start..<end].dropFirst(tag).elementsEqual(encoded.dropFirst(tag))
      else { return [] }
      parts.append(MessageField(part, name: name ?? self.name, range: start..<end))
      end = start
    }
    return parts.reversed()
  }

  /// Returns this field and the values inside it, at any depth.
  ///
  /// - Parameter onlyEnds: Whether to leave out the middle of each list.
  func descendants(in bytes: [UInt8], onlyEnds: Bool = false) -> [MessageField] {
    var found = [MessageField]()
    func visit(_ field: MessageField) {
      found.append(field)
      var parts = field.parts(in: bytes)
      if onlyEnds, parts.count > 2, field.isList { parts.removeSubrange(1..<parts.count - 1) }
      for part in parts { visit(part) }
    }
    visit(self)
    return found
  }

  private static let atoms =
    ([
      UInt64.self, UInt32.self, UInt16.self, UInt8.self, Bool.self, Digest.self, Signature.self,
      PublicKey.self, [UInt8].self,
    ] as [Any.Type]).map(ObjectIdentifier.init)

  private static func isAtomic(_ value: any Canonical) -> Bool {
    // A cast would also accept an optional, and any empty list.
    atoms.contains(ObjectIdentifier(type(of: value)))
  }

  private static func isCollection(_ value: any Canonical) -> Bool {
    type(of: value) is any EncodedCollection.Type
  }

  private static func children(of value: any Canonical) -> [(name: String?, value: any Canonical)] {
    if isAtomic(value) { return [] }
    if isCollection(value), let collection = value as? any EncodedCollection {
      return collection.encodedItems.map { (nil, $0) }
    }
    let mirror = Mirror(reflecting: value)
    let style = mirror.displayStyle
    var found: [(name: String?, value: any Canonical)] = []
    func add(_ part: Mirror.Child) -> Bool {
      guard let value = part.value as? any Canonical ?? (part.value as? any Encodable)?.codedTree
      else { return false }
      let isNamed = style != .optional && part.label?.utf8.first != UInt8(ascii: ".")
      found.append((isNamed ? part.label : nil, value))
      return true
    }
    // Labelled or several associated values of an enum are one tuple.
    for child in mirror.children where !add(child) {
      for part in Mirror(reflecting: child.value).children { _ = add(part) }
    }
    return found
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
