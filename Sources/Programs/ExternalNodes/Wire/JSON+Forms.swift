import NocturneKit

// What a value shows of its type.
extension JSON {
  /// The items of a list, or the values of an object.
  var values: [JSON] { isList ? parts : members.map(\.value) }

  /// Whether this is an object whose keys are numbers, such as signatures by replica.
  var isMap: Bool {
    isObject && members.allSatisfy { $0.key.bytes.dropFirst().dropLast().allSatisfy(\.isDigit) }
  }

  /// Whether this is a string without digits or spaces, such as the case of an enumeration.
  var isWord: Bool {
    isString && bytes.count > 2
      && bytes.dropFirst().dropLast().allSatisfy {
        (0x61...0x7A).contains($0 | 0x20) || "_-".utf8.contains($0)
      }
  }

  /// Whether this is a record, or a string as long as a hash or a signature.
  var isBulky: Bool { isList || isObject || isString && bytes.count >= 16 }

  /// Whether the items of a list could have one type.
  var isUniform: Bool {
    let items: [JSON] = parts
    return items.allSatisfy { $0.isObject && items[0].isObject || $0.hasForm(of: items[0]) }
  }

  /// Whether the items of a tuple can change places.
  var hasInterchangeableItems: Bool {
    let items: [JSON] = parts
    return isList && items.allSatisfy { $0.fits(items[0]) && !$0.isWord }
  }

  /// Whether the two could have one type. It does not look into objects.
  func hasForm(of other: JSON) -> Bool {
    if isObject, other.isObject {
      return isMap && other.isMap || members.map(\.key.bytes) == other.members.map(\.key.bytes)
    }
    if isList, other.isList {
      return zip(parts, other.parts).allSatisfy { $0.hasForm(of: $1) }
        && (parts.count == other.parts.count || isUniform && other.isUniform)
    }
    return (isList, isObject, isString, isNull, boolean == nil, Payload.isSignature(self))
      == (
        other.isList, other.isObject, other.isString, other.isNull, other.boolean == nil,
        Payload.isSignature(other)
      )
  }

  /// Whether the two have one form at every depth, apart from a null inside.
  ///
  /// - Parameter mayResize: Whether an array is known to be no tuple.
  func fits(_ other: JSON, mayResize: Bool = false) -> Bool {
    guard hasForm(of: other) else { return false }
    if isString {
      let inner: [JSON] = [self, other].compactMap { Payload.embedded(in: $0)?.json }
      return inner.isEmpty || inner.count == 2 && inner[0].fits(inner[1])
    }
    let (own, others): ([JSON], [JSON]) = (values, other.values)
    let plurals: [Bool] = isList ? [] : members.map { Payload.isPlural($0.key.stringValue ?? "") }
    let partsFit: Bool = zip(own, others).enumerated().allSatisfy { index, pair in
      pair.0.isNull || pair.1.isNull || pair.0.fits(pair.1, mayResize: !isList && plurals[index])
    }
    return partsFit
      && (own.count == others.count || isObject || mayResize
        || [own, others].allSatisfy { $0.first?.isBulky ?? true })
  }
}
