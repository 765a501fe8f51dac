/// The type of a field's value: its syntax, parser and formatter.
///
/// On an error, `read` reports it and returns nil. The caller continues with the field's default,
/// so that one pass finds all errors.
///
/// The generic parsing functions opt out of specialisation, to keep the build fast.
struct Kind<Value: Sendable>: Sendable {
  /// The accepted syntax, for hints, the JSON Schema and the reference guide.
  let shape: Shape
  /// Parses a non-null YAML node.
  let read: @Sendable (YAMLNode, Reading) -> Value?
  /// Formats a value for the list of settings; nil if `read` records the settings itself.
  let write: @Sendable (Value) -> String?
}

extension Kind {
  /// Accepts a YAML scalar that `parse` can convert.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func scalar(
    _ noun: String, example: String, pattern: String? = nil,
    parse: @escaping @Sendable (String, Reading) throws(ValueError) -> Value,
    write: @escaping @Sendable (Value) -> String
  ) -> Kind {
    let shape = Shape.scalar(noun: noun, example: example, pattern: pattern)
    return Kind(shape: shape, read: { Self.readScalar($0, $1, shape, parse) }, write: write)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func readScalar(
    _ node: YAMLNode, _ reading: Reading, _ shape: Shape,
    _ parse: (String, Reading) throws(ValueError) -> Value
  ) -> Value? {
    guard let text = node.text else {
      reading.report(.wrongShape, node.place, "expected \(shape.noun), found \(node.noun)")
      return nil
    }
    do throws(ValueError) {
      return try parse(text, reading)
    } catch {
      reading.report(error.code, node.place, error.message, hint: error.hint)
      return nil
    }
  }

  /// Accepts a number with a unit.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func quantity(
    _ dimension: Dimension, make: @escaping @Sendable (Int64) -> Value,
    write: @escaping @Sendable (Value) -> String
  ) -> Kind {
    scalar(
      dimension.noun, example: dimension.example, pattern: dimension.pattern,
      parse: { (text, _) throws(ValueError) -> Value in make(try dimension.parse(text)) },
      write: write)
  }

  /// This type with its values wrapped in `Optional`.
  var optional: Kind<Value?> {
    Kind<Value?>(
      shape: shape, read: { node, reading in read(node, reading).map { .some($0) } },
      write: { $0.flatMap(write) })
  }

  /// Accepts the raw value of one of an enum's cases.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func keyword(_ noun: String) -> Kind
  where Value: CaseIterable & RawRepresentable<String> {
    let words = Value.allCases.map(\.rawValue)
    return Kind(
      shape: .words(words),
      read: { node, reading in
        Kind<String>.readKeyword(node, reading, words: words, noun: noun).flatMap(Value.init)
      },
      write: \.rawValue)
  }
}

extension Kind where Value == String {
  /// Parses one of the given keywords. Reports any other text with a suggestion.
  static func readKeyword(
    _ node: YAMLNode, _ reading: Reading, words: [String], noun: String,
    code: ScenarioDiagnostic = .unknownWord
  ) -> String? {
    guard let text = node.text else {
      reading.report(
        .wrongShape, node.place, "expected the name of a \(noun), found \(node.noun)",
        hint: "one of: \(words.joined(separator: ", "))")
      return nil
    }
    guard let word = words.first(where: { $0.utf8.elementsEqual(text.utf8) }) else {
      reading.reportUnknown(text, node.place, noun: noun, known: words, code: code)
      return nil
    }
    return word
  }
}

extension Kind {
  /// Accepts a list. With `allowsSingle`, also accepts one item without brackets.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func list<Item: Sendable>(
    of item: Kind<Item>, maxCount: Int = 10_000, allowsSingle: Bool = false
  ) -> Kind where Value == [Item] {
    let list = Shape.list(item.shape)
    return Kind(
      shape: allowsSingle ? .either([item.shape, list]) : list,
      read: { node, reading in
        guard case .sequence(let items) = node.content else {
          if allowsSingle { return reading.read(item, node).map { [$0] } }
          reading.report(
            .wrongShape, node.place, "expected a list, found \(node.noun)",
            hint: "write each item on a line of its own after '- ', or all in [ ]")
          return nil
        }
        guard items.count <= maxCount else {
          reading.report(
            .tooLarge, node.place, "\(items.count) items, more than \(maxCount)",
            hint: "at most \(maxCount) items are allowed here")
          return nil
        }
        return items.enumerated().compactMap { index, child in
          reading.withPathComponent(String(index)) { reading.read(item, child) }
        }
      },
      write: { items in
        let texts = items.map(item.write)
        guard texts.allSatisfy({ $0 != nil }) else { return nil }
        return "[\(texts.compactMap { $0 }.joined(separator: ", "))]"
      })
  }

  /// Accepts a mapping with user-defined keys, and preserves their order.
  ///
  /// - Parameters:
  ///   - key: Describes the keys in messages, in the plural.
  ///   - check: Validates a key, and reports an error if it is invalid.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func map<Item: Sendable>(
    from key: String, to item: Kind<Item>,
    check: @escaping @Sendable (YAMLEntry, Reading) -> Bool = { $1.checkName($0) }
  ) -> Kind where Value == [Named<Item>] {
    Kind(
      shape: .map(key: key, value: item.shape),
      read: { node, reading in
        guard case .mapping(let entries) = node.content else {
          reading.report(
            .wrongShape, node.place, "expected a mapping from \(key), found \(node.noun)",
            hint: "write each as 'name: value'")
          return nil
        }
        return entries.compactMap { entry in
          guard check(entry, reading) else { return nil }
          let value = reading.withPathComponent(entry.key) { reading.read(item, entry.value) }
          return value.map { Named(entry.key, $0) }
        }
      },
      write: { $0.isEmpty ? "{}" : nil })
  }

  /// Accepts a mapping with the declared fields.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func object(
    _ name: String, _ fields: [any AnyField],
    make: @escaping @Sendable (ObjectReader) -> Value
  ) -> Kind {
    Kind(
      shape: .object(name: name, fields: fields.map(\.summary)),
      read: { node, reading in
        ObjectReader(node, name: name, fields: fields, reading: reading).map { reader in
          let value = make(reader)
          reader.finish()
          return value
        }
      },
      write: { _ in nil })
  }
}

/// A name-value pair.
public struct Named<Value: Sendable>: Sendable {
  public let name: String
  public let value: Value

  public init(_ name: String, _ value: Value) {
    self.name = name
    self.value = value
  }
}

extension Named: Equatable where Value: Equatable {}
extension Named: Hashable where Value: Hashable {}
