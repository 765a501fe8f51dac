import NocturneKit

// Small changes to JSON, like those that `MessageMutator` makes to Swift values.
extension Payload {
  /// The integers of a program that declares none. A correct node may repeat one as a round or in a
  /// fact, so they stay within the wire protocol's limits for those.
  static let safeIntegers: ClosedRange<Int128> = 0...1 << 30

  private static func drawExtreme(in integers: ClosedRange<Int128>, _ random: inout RandomStream)
    -> Int128
  {
    let limits = [integers.lowerBound, -1, 0, 1 << 16, 1 << 30, integers.upperBound]
    let limit = random.pick(Set(limits.filter(integers.contains)).sorted()) ?? 0
    // The remainder often decides who leads.
    return limit <= 0 ? limit : max(limit - Int128(random.randomBelow(4)), integers.lowerBound)
  }

  /// Makes one small change that keeps the body well-formed; nil if this attempt fails.
  ///
  /// - Parameters:
  ///   - number: The only field to change, counted in a circle; nil for any.
  ///   - integers: The numbers that the receiver can decode.
  ///   - earlier: The bodies of earlier messages.
  ///   - alike: Those of them that have this message's type.
  ///   - forgeries: The bodies that the node can sign.
  func mutated(
    field number: Int? = nil, integers: ClosedRange<Int128> = safeIntegers,
    using earlier: [Payload], alike: [Payload], forgeries: () -> [Payload] = { [] },
    _ random: inout RandomStream
  ) -> (
    payload: Payload, field: String?, how: String
  )? {
    let all = Self.descendants(of: json).dropFirst(json.isObject ? 1 : 0)
    // The name comes first, so that a large certificate is not chosen more often than a round.
    // A list has more ways to be wrong, so its name counts three times.
    let lists: [String?] = Self.names(of: all.filter { $0.value.isList || $0.value.isMap })
    let names = Self.names(of: all) + lists + lists
    guard let drawn = random.pick(Array(names.indices)) else { return nil }
    let name = names[(number ?? drawn) % names.count]
    // A list is as likely as all its items together.
    let named = all.filter { $0.name == name }
    let prefersWhole = random.randomBelow(2) == 0
    guard
      let field = random.pick(named.filter { $0.isMember == prefersWhole }) ?? random.pick(named)
    else { return nil }
    let isText: Bool = field.value.isString && Self.embedded(in: field.value) == nil
    let prefersOwn = random.randomBelow(4) < (Self.isSignature(field.value) ? 2 : isText ? 1 : 3)
    let areAlike = field.value.isNull || random.randomBelow(2) == 0
    let mayResize: Bool = field.value.isMap || isCollection(field, among: earlier, alike: alike)
    if mayResize, let padded = paddedForgery(at: field, among: forgeries, &random) {
      return (padded, name, "repeats the signatures of a forgery")
    }
    let change =
      forgery(for: field, among: forgeries, &random)
      ?? (prefersOwn ? Self.changed(field, mayResize: mayResize, within: integers, &random) : nil)
      ?? Self.earlierValue(
        for: field, mayResize: mayResize, in: areAlike ? alike : earlier, areAlike: areAlike,
        &random)
    guard let (text, how) = change, text != field.value.text else { return nil }
    var changed = bytes
    changed.replaceSubrange(field.value.bytes.indices, with: text.utf8)
    return (Payload(trusting: changed), name, how)
  }

  /// Each name once, in a fixed order. The set spares the sort the many repeats of a long list.
  private static func names(of fields: some Sequence<Leaf>) -> [String?] {
    Array(Set(fields.map(\.name))).distinct()
  }

  typealias Change = (text: String, how: String)

  private static func changed(
    _ field: Leaf, mayResize: Bool, within integers: ClosedRange<Int128>,
    _ random: inout RandomStream
  ) -> Change? {
    let value = field.value
    if let number = Int128(value.text), number.magnitude < UInt64.max {
      if random.randomBelow(3) == 0 {
        let extreme = drawExtreme(in: integers, &random)
        return ("\(extreme)", "becomes \(extreme)")
      }
      let isLess =
        number == integers.upperBound || number > integers.lowerBound && random.randomBelow(2) == 0
      return isLess ? ("\(number - 1)", "is one less") : ("\(number + 1)", "is one more")
    }
    if value.text.contains(where: ".eE".contains), Double(value.text) != nil {
      let extreme: String =
        random.randomBelow(4) == 0 && integers.contains(0) && integers.contains(1)
        ? "1e-300" : "\(drawExtreme(in: integers, &random)).0"
      return (extreme, "becomes \(extreme)")
    }
    if let flag = value.boolean { return ("\(!flag)", "is inverted") }
    if value.isString { return changed(string: value, within: integers, &random) }
    var items =
      value.isMap ? value.members.map { "\($0.text):\($1.text)" } : value.parts.map(\.text)
    guard mayResize || value.hasInterchangeableItems, let index = random.pick(Array(items.indices))
    else { return nil }
    let item = items[index]
    let brackets = value.isMap ? ("{", "}") : ("[", "]")
    if mayResize, random.randomBelow(4) == 0,
      let (hostile, how) = hostileItems(
        items, at: index, isMap: value.isMap, within: integers, &random)
    {
      return (brackets.0 + hostile.joined(separator: ",") + brackets.1, how)
    }
    let kind = mayResize ? random.randomBelow(value.isMap ? 3 : 8) : 4 + random.randomBelow(4)
    switch kind {
    case 0, 1: items.remove(at: index)
    case 2: items = []
    case 3: items.insert(item, at: index)
    case 4: items[(index + 1) % items.count] = item
    case 5: items = items.map { _ in item }
    default: items.swapAt(index, (index + 1) % items.count)
    }
    return (
      brackets.0 + items.joined(separator: ",") + brackets.1,
      kind < 2
        ? "lacks an item"
        : kind == 2 ? "is empty" : kind < 6 ? "repeats an item" : "has another order"
    )
  }

  private static func changed(
    string: JSON, within integers: ClosedRange<Int128>, _ random: inout RandomStream
  ) -> Change? {
    if let inner = embedded(in: string) {
      let change = inner.mutated(integers: integers, using: [], alike: [], &random)
      return change.map {
        (JSON($0.payload.json.text).text, "has '\($0.field ?? "a value")', which \($0.how)")
      }
    }
    if let signature = spoiledSignature(string) { return (signature, "is spoiled") }
    let spoilt: String? = spoiled(Array(string.bytes))
    if !isSignature(string), random.randomBelow(spoilt == nil ? 2 : 4) == 0 {
      return hostileString(isWord: spoilt == nil, &random)
    }
    return spoilt.map { ($0, "is spoiled") }
  }

  /// Changes one character of a string with its quotes. Hexadecimal and Base64 stay valid.
  ///
  /// - Returns: Nil for a single word, which is probably the case of an enumeration.
  private static func spoiled(_ string: [UInt8]) -> String? {
    var text = string
    var content = string.dropFirst().dropLast()
    // The characters of an escape must stay.
    content = content.prefix { $0 != UInt8(ascii: "\\") }
    let isHexadecimal = content.count >= 8 && content.allSatisfy("abcdef".utf8.contains)
    if let digit = content.firstIndex(where: \.isDigit) {
      text[digit] ^= 1
    } else if isHexadecimal || content.count >= 24 || content.contains(where: " =:".utf8.contains),
      let letter = content.firstIndex(where: { (0x61...0x7A).contains($0 | 0x20) })
    {
      text[letter] = UInt8(ascii: text[letter] == UInt8(ascii: "a") ? "b" : "a")
    }
    return text == string ? nil : String(decoding: text, as: UTF8.self)
  }

  /// - Parameter areAlike: Whether the bodies have the message's type. Then null may come or go.
  private static func earlierValue(
    for field: Leaf, mayResize: Bool, in bodies: [Payload], areAlike: Bool,
    _ random: inout RandomStream
  ) -> Change? {
    var bodies = bodies
    random.shuffle(&bodies)
    let value: JSON = field.value
    for body in bodies.prefix(8) {
      var others = descendants(of: body.json).filter { other in
        guard other.name == field.name, other.value.bytes != value.bytes,
          other.isMember == field.isMember || !other.value.isList
        else { return false }
        let isSameField = areAlike && field.isMember && other.isMember
        if isSameField, other.value.isNull || value.isNull { return true }
        return isSameField && (mayResize || !value.isList)
          ? other.value.hasForm(of: value)
          : other.value.fits(value, mayResize: mayResize)
            && (mayResize || !value.isList || other.value.parts.count == value.parts.count)
      }
      // A word may be the tag that says which values stand beside it. Those can be long, so only
      // some are compared.
      if value.isWord { others = others.prefix(16).filter { $0.parent.fits(field.parent) } }
      if let other = random.pick(others) {
        return (other.value.text, "comes from an earlier message")
      }
    }
    return nil
  }

  /// Whether some value could be a signature: a long string, a long number, or a list of bytes.
  var mayBeSigned: Bool {
    Self.descendants(of: json).contains { field in
      let value = field.value
      if value.isList || value.isObject { return value.isList && value.parts.count >= 16 }
      return value.bytes.count >= 10 && value.bytes.contains(where: \.isDigit)
    }
  }

  /// Counts the values in which a forgery differs from this changed body, such as its signatures.
  ///
  /// - Returns: Nil if the forgery lacks the change to `original`.
  func distance(to forgery: Payload, keepingChangeTo original: Payload) -> Int? {
    let values = [self, forgery, original].map { $0.leaves.map(\.value.bytes) }
    guard values[0].count == values[1].count else { return nil }
    let differing = values[0].indices.filter { values[0][$0] != values[1][$0] }
    let keepsChange =
      values[0].count != values[2].count || differing.allSatisfy { values[0][$0] == values[2][$0] }
    return keepsChange ? differing.count : nil
  }
}
