/// The type of a field's value: its syntax, and how to read, write, validate and edit it.
///
/// The generic functions opt out of specialisation, to keep the build fast.
struct FieldType<Value: Sendable>: Sendable {
  /// The accepted syntax, for hints, the JSON Schema and the reference guide.
  var shape: ValueSyntax
  /// Parses and validates a non-null YAML node. Returns nil after reporting an error.
  var read: @Sendable (YAMLNode, ParseContext) -> Value?
  var write: @Sendable (Value, ParseContext) -> YAMLNode
  /// Repeats the validation of `read` on an edited value; nil if there is nothing to validate.
  var validate: (@Sendable (Value, ParseContext) -> Void)?
  /// Does the work of ``set(_:at:to:_:)`` for a path that is not empty.
  var setPart: @Sendable (inout Value, ArraySlice<String>, YAMLNode, ParseContext) -> Bool = {
    _, _, _, _ in false
  }

  /// Replaces the part of `value` at `path`, or removes it if `node` is `off`.
  ///
  /// - Returns: False if the node is invalid, or if this type cannot edit that part.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func set(
    _ value: inout Value, at path: ArraySlice<String>, to node: YAMLNode, _ context: ParseContext
  ) -> Bool {
    guard path.isEmpty else { return setPart(&value, path, node, context) }
    guard let new = context.parseValue(self, node) else { return false }
    value = new
    return true
  }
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
    FieldType(shape: .scalar(noun: noun, example: example, pattern: pattern)) { node, context in
      guard let text = node.text else {
        return context.refuse(.wrongShape, node.location, "expected \(noun), found \(node.noun)")
      }
      do throws(ScalarParseError) {
        return try parse(text, context)
      } catch {
        return context.refuse(error.code, node.location, error.message, hint: error.hint)
      }
    } write: { value, _ in
      .scalar(write(value))
    }
  }

  /// Accepts a quantity, or a keyword such as `never` that stands for no limit, as `.inf` does.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func numberWithUnit(
    _ dimension: QuantityKind, or keyword: (text: String, value: Value)? = nil,
    make: @escaping @Sendable (Int64) -> Value, write: @escaping @Sendable (Value) -> String
  ) -> FieldType {
    scalar(
      keyword.map { "\(dimension.noun) or \($0.text)" } ?? dimension.noun,
      example: dimension.example,
      pattern: keyword.map { "(\(dimension.pattern))|^\($0.text)$" } ?? dimension.pattern,
      parse: { (text, _) throws(ScalarParseError) -> Value in
        if let keyword, text == keyword.text || YAMLNode.infinities.contains(text) {
          return keyword.value
        }
        return make(try dimension.parse(text))
      }, write: write)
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
      write: { value, _ in .scalar(spelled(value)) })
  }

  /// The same syntax for another type. `from` must undo `to`.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func converted<Other>(
    to: @escaping @Sendable (Value, ParseContext) -> Other,
    from: @escaping @Sendable (Other, ParseContext) -> Value
  ) -> FieldType<Other> {
    FieldType<Other>(
      shape: shape, read: { node, context in read(node, context).map { to($0, context) } },
      write: { write(from($0, $1), $1) },
      validate: validate.map { validate in { @Sendable in validate(from($0, $1), $1) } },
      setPart: { other, path, node, context in
        var value = from(other, context)
        defer { other = to(value, context) }
        return setPart(&value, path, node, context)
      })
  }

  /// This type with its values wrapped in `Optional`.
  var optional: FieldType<Value?> {
    @_semantics("optimize.sil.specialize.generic.never")
    @inline(never)
    get {
      FieldType<Value?>(
        shape: shape, read: { node, context in read(node, context).map { .some($0) } },
        write: { value, context in value.map { write($0, context) } ?? .scalar("off") },
        validate: validate.map { validate in
          { @Sendable in if let value = $0 { validate(value, $1) } }
        },
        setPart: { optional, path, node, context in
          guard var value = optional else { return false }
          defer { optional = value }
          return setPart(&value, path, node, context)
        })
    }
  }

  /// This mapping, or a scalar that stands for one. `shortening` returns nil if no scalar does.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func orShort<Short>(
    _ short: FieldType<Short>, _ expanding: @escaping @Sendable (Short) -> Value,
    shortening: @escaping @Sendable (Value) -> Short? = { _ in nil }
  ) -> FieldType {
    var type = self
    type.shape = .either([short.shape, shape])
    type.read = { node, context in
      if case .mapping = node.content { return read(node, context) }
      return short.read(node, context).map(expanding)
    }
    type.write = { value, context in
      shortening(value).map { short.write($0, context) } ?? write(value, context)
    }
    return type
  }

  /// This type with a further check of each value that is read or edited.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func checked(_ check: @escaping @Sendable (Value, YAMLNode, ParseContext) -> Void) -> FieldType {
    var type = self
    type.read = { node, context in
      let value = read(node, context)
      if let value { check(value, node, context) }
      return value
    }
    type.validate = { value, context in
      validate?(value, context)
      check(value, .mapping([]), context)
    }
    return type
  }

  /// Accepts a value that is written back as the file has it.
  ///
  /// - Parameter depth: The levels of mappings that a list of settings shows one by one.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func verbatim<Content>(
    _ shape: ValueSyntax, depth: Int = 0,
    read: @escaping @Sendable (YAMLNode, ParseContext) -> Content?
  ) -> FieldType where Value == Verbatim<Content> {
    FieldType(
      shape: shape, read: { node, context in read(node, context).map { Verbatim($0, node) } },
      write: { $1.asOneSetting($0.source, below: depth) })
  }
}

extension FieldType where Value == String {
  /// Parses one of the given keywords. Reports any other text with a suggestion.
  static func readKeyword(
    _ node: YAMLNode, _ context: ParseContext, words: [String], noun: String,
    code: ScenarioDiagnostic = .unknownWord
  ) -> String? {
    guard let text = node.text else {
      return context.refuse(
        .wrongShape, node.location, "expected the name of a \(noun), found \(node.noun)",
        hint: "one of: \(words.joined(separator: ", "))")
    }
    if let flag = node.boolean, words.contains("\(flag)") { return "\(flag)" }
    guard let word = words.first(where: { $0.utf8.elementsEqual(text.utf8) }) else {
      context.reportUnknownName(text, node.location, noun: noun, known: words, code: code)
      return nil
    }
    return word
  }
}

/// A value with the YAML that it was read from. An expression, for one, cannot be rebuilt.
struct Verbatim<Value: Sendable>: Equatable, Sendable {
  let value: Value
  let source: YAMLNode

  init(_ value: Value, _ source: YAMLNode = .mapping([])) {
    self.value = value
    self.source = source
  }

  static func == (left: Self, right: Self) -> Bool { left.source == right.source }
}

/// A name-value pair.
public struct Named<Value: Sendable>: Sendable {
  public let name: String
  public var value: Value

  public init(_ name: String, _ value: Value) {
    self.name = name
    self.value = value
  }
}

extension Named: Equatable where Value: Equatable {}
extension Named: Hashable where Value: Hashable {}
