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
    let items: [JSON] = field.value.parts
    guard let first = items.first else { return true }
    let name: String? = field.isMember ? field.name : nil
    let isPlural: Bool = name.map(Self.isPlural) ?? false
    // Such as `["get", "x"]`, whose first item decides the length.
    if first.isWord, !isPlural { return false }
    let areRecords: Bool = first.isBulky && items.dropFirst().contains { $0.hasForm(of: first) }
    let looksLikeOne: Bool =
      switch items.count {
      case 1: name != nil || first.isBulky && field.isMember && !earlier.contains(where: \.isTuple)
      case 2: isPlural && areRecords
      default: isPlural || areRecords
      }
    return looksLikeOne || field.isMember && Self.hadOtherLength(field, in: alike)
  }

  private var isTuple: Bool { json.isList && !json.isUniform }

  static func isPlural(_ name: String) -> Bool {
    name.hasSuffix("s") && !name.hasSuffix("ss") && !name.hasSuffix("us")
  }

  private static func hadOtherLength(_ field: Leaf, in bodies: [Payload]) -> Bool {
    let count: Int = field.value.parts.count
    return bodies.suffix(witnesses).contains { body in
      descendants(of: body.json).contains { other in
        other.name == field.name && other.isMember && other.value.isList
          && other.value.parts.count != count && other.value.hasForm(of: field.value)
      }
    }
  }
}
