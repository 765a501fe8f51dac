import NocturneKit

// JSON writes a list and a tuple alike. Another length is a hostile value for the first, and a
// malformed message for the second.
extension Payload {
  /// The number of earlier bodies in which it looks for another length.
  private static let witnesses: Int = 16

  /// Whether an array of this body may have any length. In doubt, it is a tuple.
  ///
  /// - Parameters:
  ///   - field: The array.
  ///   - earlier: The bodies of earlier messages.
  ///   - alike: Those of them that have this message's type.
  func isCollection(_ field: Leaf, among earlier: [Payload], alike: [Payload]) -> Bool {
    guard field.value.isList, field.value.isUniform else { return false }
    return looksLikeCollection(field, among: earlier)
      || hadOtherLength(field, in: field.name == nil ? alike : earlier)
  }

  private func looksLikeCollection(_ field: Leaf, among earlier: [Payload]) -> Bool {
    let items: [JSON] = field.value.parts
    guard let first = items.first else { return true }
    let name: String? = field.isMember ? field.name : nil
    if items.count == 1 {
      // A program that writes its bodies as tuples may have one with a single value.
      return name != nil
        || first.isBulky && field.value.bytes.count == bytes.count
          && !earlier.contains { $0.json.isList && !$0.json.isUniform }
    }
    if first.isBulky { return items.dropFirst().contains { $0.hasForm(of: first) } }
    return items.count > 2 && name?.hasSuffix("s") == true
  }

  private func hadOtherLength(_ field: Leaf, in bodies: [Payload]) -> Bool {
    let count: Int = field.value.parts.count
    return ([self] + bodies.suffix(Self.witnesses)).contains { body in
      Self.descendants(of: body.json).contains { other in
        other.name == field.name && other.isMember == field.isMember && other.value.isList
          && other.value.parts.count != count && other.value.hasForm(of: field.value)
      }
    }
  }
}

extension JSON {
  /// Whether this is an object whose keys are numbers, such as signatures by replica.
  var isMap: Bool {
    isObject && members.allSatisfy { $0.key.bytes.dropFirst().dropLast().allSatisfy(\.isDigit) }
  }

  /// Whether this is a record, or a string as long as a hash or a signature.
  fileprivate var isBulky: Bool { isList || isObject || isString && bytes.count >= 16 }

  /// Whether the items of a list could have one type.
  fileprivate var isUniform: Bool {
    let items: [JSON] = parts
    return items.allSatisfy { $0.isObject && items[0].isObject || $0.hasForm(of: items[0]) }
  }

  /// Whether the items of a tuple can change places.
  var hasInterchangeableItems: Bool {
    let items: [JSON] = parts
    return isList && items.allSatisfy { $0.fits(items[0]) }
  }

  /// Whether this value can take the place of one that may be a tuple.
  func fits(_ other: JSON) -> Bool {
    hasForm(of: other) && (!isList || parts.count == other.parts.count)
  }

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
}
