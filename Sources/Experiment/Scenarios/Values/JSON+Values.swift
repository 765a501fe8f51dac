import NocturneDeterminism

// The part of `JSON` that a ledger's application uses.
extension JSON {
  public init(_ number: Int) { self.init(trusting: ArraySlice("\(number)".utf8)) }
  public init(_ flag: Bool) { self.init(trusting: ArraySlice("\(flag)".utf8)) }

  public init(_ text: String) {
    self.init(trusting: ArraySlice(JSONString.quoted(text, usesLetters: false).utf8))
  }

  public init(list: [JSON]) { self.init("[", list.map(\.bytes), "]") }

  /// Creates an object, whose keys keep this order.
  public init(object: [(String, JSON)]) {
    self.init("{", object.map { JSON($0).bytes + ":".utf8 + $1.bytes }, "}")
  }

  private init(_ opening: String, _ parts: [ArraySlice<UInt8>], _ closing: String) {
    var bytes = Array(opening.utf8)
    // `joined` would copy byte by byte.
    for (index, part) in parts.enumerated() {
      if index > 0 { bytes.append(UInt8(ascii: ",")) }
      bytes += part
    }
    bytes += closing.utf8
    self.init(trusting: bytes[...])
  }

  /// The value of an object's field; nil if it has none, or if this is no object.
  public subscript(key: String) -> JSON? { members.last { $0.key.stringValue == key }?.value }

  public var stringValue: String? { try? string("") }
  /// Nil unless the value is an integer that fits into 64 bits.
  public var intValue: Int? { Int(text) }
}

/// Values are equal if they are written in the same way.
extension JSON: Canonical, CustomStringConvertible {
  public var description: String { text }

  public static var untrustedType: Any.Type? { nil }

  // Written by hand, because decoding must check the syntax.
  public func encode(into writer: inout CanonicalWriter) { writer.encode(Array(bytes)) }

  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    let bytes = try reader.decode([UInt8].self)
    guard let json = try? JSON(parsing: bytes), json.bytes.count == bytes.count else {
      throw .notCanonical("a text that is not JSON", at: start)
    }
    self = json
  }
}
