import NocturneKit

// The values that a JSON type allows, and that a receiver may not expect.
extension Payload {
  /// The number of a node that no usual cluster has.
  private static let stranger: Int128 = 1_000

  /// Each of these is valid as hexadecimal and as Base64, which a string may hold.
  ///
  /// - Parameter isWord: Whether the string is a single word, such as a name.
  static func hostileString(isWord: Bool, _ random: inout RandomStream) -> Change? {
    let zeros: String = String(repeating: "0", count: LongValue.count(ofItemsWith: 1))
    let long: Change = ("\"\(zeros)\"", "is very long")
    let unknown: Change = ("\"deadbeef\"", "is an unknown name")
    return random.pick([("\"\"", "is empty"), long] + (isWord ? [unknown, unknown] : []))
  }

  /// Returns the items of a list or a map after one of them has been multiplied, or claimed for a
  /// node that does not exist.
  static func hostileItems(
    _ items: [String], at index: Int, isMap: Bool, within integers: ClosedRange<Int128>,
    _ random: inout RandomStream
  ) -> (items: [String], how: String)? {
    let item: String = items[index]
    if !isMap, random.randomBelow(2) == 0 {
      let count: Int = LongValue.count(ofItemsWith: item.utf8.count)
      return (items + repeatElement(item, count: count), "is very long")
    }
    // The first number of an item, or its key, is often a node.
    let leaf: Leaf? =
      isMap ? nil : Payload(trusting: Array(item.utf8)).leaves.first { $0.value.number != nil }
    let digits: Range<Int>? =
      isMap
      ? 1..<1 + item.utf8.dropFirst().prefix(while: \.isDigit).count : leaf?.value.bytes.indices
    guard let digits else { return nil }
    let node: Int128 = min(max(stranger, integers.lowerBound), integers.upperBound)
    var bytes: [UInt8] = Array(item.utf8)
    bytes.replaceSubrange(digits, with: "\(node)".utf8)
    let named: String = String(decoding: bytes, as: UTF8.self)
    let text: String =
      random.randomBelow(2) == 0 ? named : spoilingSignatures(in: named, isMap: isMap)
    if items.contains(text) { return nil }
    // It takes a genuine item's place, or adds to their number.
    var changed: [String] = items
    if random.randomBelow(2) == 0 { changed.remove(at: index) }
    return (changed + [text], "has an item of the node \(node)")
  }

  /// The object or list that a string holds as JSON text, if any.
  static func embedded(in string: JSON) -> Payload? {
    guard "{[".utf8.contains(string.bytes.dropFirst().first ?? 0), let text = string.stringValue,
      let json = try? JSON(parsing: Array(text.utf8))
    else { return nil }
    return Payload(json)
  }
}
