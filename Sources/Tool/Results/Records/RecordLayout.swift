import NocturneKit
import NocturneReporting

/// The names and the order of the fields in one format of `record.bin`.
///
/// Canonical bytes have no names. A layout gives them back, so that a record can be read by the
/// layout of its own format, and be written by today's. A format only has to gain fields for that.
struct RecordLayout {
  /// A value that is independent of the order of fields.
  indirect enum Value: Equatable {
    /// The canonical bytes of a type without named parts.
    case bytes([UInt8])
    /// The elements of a list, or the one or none of an optional.
    case list([Value])
    case fields([String: Value])
    case choice(String, [Value])
  }

  /// Changes the fields of a structure, given its name.
  typealias Upgrade = (_ type: Substring, _ fields: inout [String: Value]) -> Void

  private struct Definition {
    let isEnumeration: Bool
    /// The fields with their types, or the cases with the types of their values.
    var members: [(name: String, types: [Substring])] = []
  }

  private var definitions: [Substring: Definition] = [:]

  /// The types without named parts, each with the value that a new field of this type gets.
  static let plainTypes: [Substring: any Canonical] = [
    "Bool": false, "Int": 0, "Int64": Int64(0), "UInt8": UInt8(0), "UInt16": UInt16(0),
    "UInt32": UInt32(0), "UInt64": UInt64(0), "String": "", "[UInt8]": [UInt8](),
    "Histogram": Histogram(), "Verdict": Verdict.inconclusive,
    "HuntReport.Coverage": HuntReport(scenario: "").coverage,
  ]

  /// Reads definitions such as `struct Part number:Int` and `enum Content shard:Shard`. A later one
  /// replaces an earlier one of the same name.
  init(_ text: String) {
    var words = text.split(whereSeparator: \.isWhitespace)[...]
    var current: Substring = ""
    while let word = words.popFirst() {
      if word == "struct" || word == "enum", let name = words.popFirst() {
        current = name
        definitions[name] = Definition(isEnumeration: word == "enum")
      } else {
        let name = word.prefix { $0 != ":" }
        let types = word.dropFirst(name.count + 1).split(separator: ",")
        definitions[current]?.members.append((String(name), types))
      }
    }
  }

  /// The type in a list or an optional; nil for any other type.
  private static func element(of type: Substring) -> Substring? {
    type.last == "?" ? type.dropLast() : type.last == "]" ? type.dropFirst().dropLast() : nil
  }

  func read(_ type: Substring, from reader: inout CanonicalReader, upgrade: Upgrade)
    throws(CanonicalError) -> Value
  {
    func read(_ types: some Sequence<Substring>, _ reader: inout CanonicalReader)
      throws(CanonicalError) -> [Value]
    {
      var values: [Value] = []
      for type in types { values.append(try self.read(type, from: &reader, upgrade: upgrade)) }
      return values
    }
    if let plain = Self.plainTypes[type] {
      return .bytes(try Swift.type(of: plain).init(decoding: &reader).canonicalBytes)
    }
    if let element = Self.element(of: type) {
      let count =
        if type.last == "?" { try Bool(decoding: &reader) ? 1 : 0 } else {
          try reader.readElementCount()
        }
      return .list(try read(repeatElement(element, count: count), &reader))
    }
    let members = definition(of: type).members
    if definition(of: type).isEnumeration {
      let tag = Int(try reader.take(UInt8.self))
      guard tag < members.count else { throw .unknownTag(UInt64(tag), at: reader.offset - 1) }
      return .choice(members[tag].name, try read(members[tag].types, &reader))
    }
    let values = try read(members.map { $0.types[0] }, &reader)
    var fields = Dictionary(uniqueKeysWithValues: zip(members.map(\.name), values))
    upgrade(type, &fields)
    return .fields(fields)
  }

  /// Writes a value of any layout. A field that it lacks is empty, zero or the first case.
  func write(_ value: Value?, as type: Substring, into writer: inout CanonicalWriter) {
    if let plain = Self.plainTypes[type] {
      if case .bytes(let bytes)? = value { return writer.put(raw: bytes) }
      return plain.encode(into: &writer)
    }
    if let element = Self.element(of: type) {
      let elements = value?.elements ?? []
      type.last == "?" ? writer.encode(!elements.isEmpty) : writer.put(UInt32(elements.count))
      for each in elements { write(each, as: element, into: &writer) }
      return
    }
    let members = definition(of: type).members
    guard definition(of: type).isEnumeration else {
      for member in members { write(value?[member.name], as: member.types[0], into: &writer) }
      return
    }
    var tag = 0
    if case .choice(let name, _)? = value {
      guard let index = members.firstIndex(where: { $0.name == name }) else {
        preconditionFailure("\(type) has lost its case '\(name)', and no upgrade replaces it")
      }
      tag = index
    }
    writer.put(UInt8(tag))
    for (index, type) in members[tag].types.enumerated() {
      write(value?.elements.dropFirst(index).first, as: type, into: &writer)
    }
  }

  private func definition(of type: Substring) -> Definition {
    guard let definition = definitions[type] else { preconditionFailure("no layout of \(type)") }
    return definition
  }
}

extension RecordLayout.Value {
  init(_ plain: some Canonical) { self = .bytes(plain.canonicalBytes) }

  /// The elements of a list or an optional, or the values of a case.
  var elements: [Self] {
    switch self {
    case .list(let elements), .choice(_, let elements): elements
    case .bytes, .fields: []
    }
  }

  /// A field of a structure.
  subscript(name: String) -> Self? {
    get { if case .fields(let fields) = self { fields[name] } else { nil } }
    set {
      guard case .fields(var fields) = self else { return }
      fields[name] = newValue
      self = .fields(fields)
    }
  }
}
