extension EDNReader {
  /// The text of a string or a word.
  func text(of datum: Datum) -> String {
    datum.isDecoded ? decoded[datum.content.lowerBound] : text(in: datum.content)
  }

  func text(in range: Range<Int>) -> String {
    // Safe: the string copies the bytes.
    unsafe bytes.span.extracting(range).withUnsafeBufferPointer {
      unsafe String(decoding: $0, as: UTF8.self)
    }
  }

  /// The text of a keyword. JSON has strings in their place.
  func name(of datum: Datum) -> String? {
    guard datum.hasName else { return nil }
    let name: String = text(of: datum)
    let hasColon: Bool = datum.kind == .word && name.utf8.first == UInt8(ascii: ":")
    return hasColon ? String(name.dropFirst()) : name
  }

  /// The two items of a list, or of a datum of another kind.
  func pair(_ datum: Datum, of kind: Datum.Kind = .list) -> (Datum, Datum)? {
    guard datum.kind == kind, datum.content.count == 2 else { return nil }
    return (items[datum.content.lowerBound], items[datum.content.lowerBound + 1])
  }

  /// The datum in one spelling for all values that EDN calls equal.
  func value(of datum: Datum) throws(HistoryError) -> RegisterModel.Value {
    switch datum.kind {
    case .null: return .empty
    case .integer: return .integer(datum.number)
    case .string: return .text(text(of: datum))
    case .tagged:
      let tag: Int = datum.content.lowerBound
      return .other("\(text(of: items[tag])) \(try spelling(of: items[tag + 1]))")
    case .list: return .other("[\(try items[datum.content].map(spelling).joined(separator: " "))]")
    case .set:
      let members: [Datum] = Array(items[datum.content])
      let texts: [String] = try members.map(spelling)
      return .other("#{\(try Self.order(texts, members).map { texts[$0] }.joined(separator: " "))}")
    case .map:
      let keys: [Datum] = everyOtherItem(in: datum.content)
      let texts: [String] = try keys.map(spelling)
      let values: [String] = try everyOtherItem(in: datum.content.dropFirst()).map(spelling)
      let pairs: [String] = try Self.order(texts, keys).map { "\(texts[$0]) \(values[$0])" }
      return .other("{\(pairs.joined(separator: ", "))}")
    case .word:
      let word: String = text(of: datum)
      guard let number = Numeral(word) else {
        if word.first?.isNumber != true || word.contains("/") { return .other(word) }
        throw HistoryError(
          code: .syntax, range: datum.range, message: "this is not a number",
          hint: "write a number such as 12 or 1.5e3, or put a text in quotes")
      }
      return Int64(number.description).map { .integer($0) } ?? .other(number.description)
    }
  }

  func spelling(of datum: Datum) throws(HistoryError) -> String { try value(of: datum).description }

  /// Throws if two keys of the map have the same name or spelling.
  func checkNames(of map: Datum) throws(HistoryError) {
    if map.content.count <= 64, hasDistinctCodes(map) { return }
    let keys: [Datum] = everyOtherItem(in: map.content)
    let names: [String] = try keys.map { key throws(HistoryError) in
      if let name = name(of: key) { name } else { try spelling(of: key) }
    }
    _ = try Self.order(names, keys)
  }

  private func hasDistinctCodes(_ map: Datum) -> Bool {
    let first: Int = map.content.lowerBound
    for index in stride(from: first, to: map.content.upperBound, by: 2) {
      guard items[index].hasName else { return false }
      for earlier in stride(from: first, to: index, by: 2)
      where items[earlier].number == items[index].number {
        return false
      }
    }
    return true
  }

  private func everyOtherItem(in range: Range<Int>) -> [Datum] {
    stride(from: range.lowerBound, to: range.upperBound, by: 2).map { items[$0] }
  }

  /// The indices of the keys in the order of their texts. Throws if a text stands twice.
  private static func order(_ texts: [String], _ keys: [Datum]) throws(HistoryError) -> [Int] {
    let order = texts.indices.sorted { texts[$0].utf8.lexicographicallyPrecedes(texts[$1].utf8) }
    for (one, next) in zip(order, order.dropFirst())
    where texts[one].utf8.elementsEqual(texts[next].utf8) {
      throw HistoryError(
        code: .syntax, range: keys[next].range, message: "this key stands twice",
        hint: "the keys of a map or set must differ")
    }
    return order
  }
}

extension RegisterModel.Value {
  /// Reads one value of EDN or JSON; nil if the text is anything else.
  package init?(edn text: String) { self.init(text, isJSON: false) }

  init?(_ text: String, isJSON: Bool) {
    var reader = EDNReader(Array(text.utf8))
    reader.isJSON = isJSON
    guard let datum = try? reader.read(depth: 1), let value = try? reader.value(of: datum),
      (try? reader.peek() == nil) == true
    else { return nil }
    self = value
  }
}
