/// The type of a field's value: its syntax, parser and formatter.
///
/// On an error, `read` reports it and returns nil. The caller continues with the field's default,
/// so that one pass finds all errors.
///
/// The generic parsing functions opt out of specialisation, to keep the build fast.
struct FieldType<Value: Sendable>: Sendable {
  /// The accepted syntax, for hints, the JSON Schema and the reference guide.
  let shape: ValueSyntax
  /// Parses a non-null YAML node.
  let read: @Sendable (YAMLNode, ParseContext) -> Value?
  /// Formats a value for the list of settings; nil if `read` records the settings itself.
  let write: @Sendable (Value) -> String?
}

extension FieldType {
  /// Accepts a YAML scalar that `parse` can convert.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func scalar(
    _ noun: String, example: String, pattern: String? = nil,
    parse: @escaping @Sendable (String, ParseContext) throws(ScalarParseError) -> Value,
    write: @escaping @Sendable (Value) -> String
  ) -> FieldType {
    let shape = ValueSyntax.scalar(noun: noun, example: example, pattern: pattern)
    return FieldType(shape: shape, read: { Self.readScalar($0, $1, shape, parse) }, write: write)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func readScalar(
    _ node: YAMLNode, _ context: ParseContext, _ shape: ValueSyntax,
    _ parse: (String, ParseContext) throws(ScalarParseError) -> Value
  ) -> Value? {
    guard let text = node.text else {
      context.report(.wrongShape, node.location, "expected \(shape.noun), found \(node.noun)")
      return nil
    }
    do throws(ScalarParseError) {
      return try parse(text, context)
    } catch {
      context.report(error.code, node.location, error.message, hint: error.hint)
      return nil
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func numberWithUnit(
    _ dimension: QuantityKind, make: @escaping @Sendable (Int64) -> Value,
    write: @escaping @Sendable (Value) -> String
  ) -> FieldType {
    scalar(
      dimension.noun, example: dimension.example, pattern: dimension.pattern,
      parse: { (text, _) throws(ScalarParseError) -> Value in make(try dimension.parse(text)) },
      write: write)
  }

  /// This type with its values wrapped in `Optional`.
  var optional: FieldType<Value?> {
    FieldType<Value?>(
      shape: shape, read: { node, context in read(node, context).map { .some($0) } },
      write: { $0.flatMap(write) })
  }

  /// Accepts the raw value of one of an enum's cases.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func enumKeyword(_ noun: String) -> FieldType
  where Value: CaseIterable & RawRepresentable<String> {
    keyword(noun, spelled: \.rawValue)
  }

  /// Accepts the word that `spelled` gives for one of an enum's cases.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func keyword(_ noun: String, spelled: @escaping @Sendable (Value) -> String) -> FieldType
  where Value: CaseIterable {
    let words = Value.allCases.map(spelled)
    return FieldType(
      shape: .words(words),
      read: { node, context in
        let word = FieldType<String>.readKeyword(node, context, words: words, noun: noun)
        return Value.allCases.first { spelled($0) == word }
      },
      write: spelled)
  }
}

extension FieldType where Value == String {
  /// Parses one of the given keywords. Reports any other text with a suggestion.
  static func readKeyword(
    _ node: YAMLNode, _ context: ParseContext, words: [String], noun: String,
    code: ScenarioDiagnostic = .unknownWord
  ) -> String? {
    guard let text = node.text else {
      context.report(
        .wrongShape, node.location, "expected the name of a \(noun), found \(node.noun)",
        hint: "one of: \(words.joined(separator: ", "))")
      return nil
    }
    guard let word = words.first(where: { $0.utf8.elementsEqual(text.utf8) }) else {
      context.reportUnknownName(text, node.location, noun: noun, known: words, code: code)
      return nil
    }
    return word
  }
}

extension FieldType {
  /// Accepts a list. With `allowsSingle`, also accepts one item without brackets.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func list<StepOrEnding: Sendable>(
    of item: FieldType<StepOrEnding>, maxCount: Int = 10_000, allowsSingle: Bool = false
  ) -> FieldType where Value == [StepOrEnding] {
    let list = ValueSyntax.list(item.shape)
    return FieldType(
      shape: allowsSingle ? .either([item.shape, list]) : list,
      read: { node, context in
        guard case .sequence(let items) = node.content else {
          if allowsSingle { return context.parseValue(item, node).map { [$0] } }
          context.report(
            .wrongShape, node.location, "expected a list, found \(node.noun)",
            hint: "write each item on a line of its own after '- ', or all in [ ]")
          return nil
        }
        guard items.count <= maxCount else {
          context.report(
            .tooLarge, node.location, "\(items.count) items, more than \(maxCount)",
            hint: "at most \(maxCount) items are allowed here")
          return nil
        }
        return items.enumerated().compactMap { index, child in
          context.withPathComponent(String(index)) { context.parseValue(item, child) }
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
  ///   - validateKey: Validates a key, and reports an error if it is invalid.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func dictionary<StepOrEnding: Sendable>(
    from key: String, to item: FieldType<StepOrEnding>,
    validateKey: @escaping @Sendable (YAMLEntry, ParseContext) -> Bool = { $1.validateName($0) }
  ) -> FieldType where Value == [Named<StepOrEnding>] {
    FieldType(
      shape: .map(key: key, value: item.shape),
      read: { node, context in
        guard case .mapping(let entries) = node.content else {
          context.report(
            .wrongShape, node.location, "expected a mapping from \(key), found \(node.noun)",
            hint: "write each as 'name: value'")
          return nil
        }
        return entries.compactMap { entry in
          guard validateKey(entry, context) else { return nil }
          let value = context.withPathComponent(entry.key) { context.parseValue(item, entry.value) }
          return value.map { Named(entry.key, $0) }
        }
      },
      write: { $0.isEmpty ? "{}" : nil })
  }

  /// Accepts a mapping with the declared fields.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func mappingWithFields(
    _ name: String, _ fields: [any AnyField], make: @escaping @Sendable (MappingReader) -> Value
  ) -> FieldType {
    FieldType(
      shape: .object(name: name, fields: fields.map(\.summary)),
      read: { node, context in
        MappingReader(node, name: name, fields: fields, context: context).map { reader in
          let value = make(reader)
          reader.finishAndRecordSettings()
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
