/// The declaration of a YAML field: its name, the property that holds it, its type and its meaning.
///
/// Reading, writing, random draws, the JSON Schema and the reference guide all follow from it.
/// Unless the declaration says otherwise, the default is the property's initial value.
struct Field<Root: Sendable>: Sendable {
  typealias Property<Value> = any WritableKeyPath<Root, Value> & Sendable

  /// The meaning of an omitted field.
  enum Absence: Sendable {
    /// The property keeps its initial value.
    case initial
    /// The same, but the value has no notation. The text describes it in the reference guide.
    case described(String)
    /// The default in YAML syntax. It may depend on the scenario, as `all` does.
    case text(String)
    /// An error. The initial value lets reading continue.
    case required
  }

  let name: String
  let shape: ValueSyntax
  let absence: Absence
  private(set) var meaning = ""
  let property: any PartialKeyPath<Root> & Sendable
  /// Reads the field's value, or the part of it at a path. Returns false if that fails.
  let set: @Sendable (inout Root, ArraySlice<String>, YAMLNode, ParseContext) -> Bool
  /// Gives the field its default. The second argument has the initial values.
  let reset: @Sendable (inout Root, Root, ParseContext) -> Void
  let isDefault: @Sendable (Root, Root, ParseContext) -> Bool
  let write: @Sendable (Root, ParseContext) -> YAMLNode
  let validate: (@Sendable (Root, ParseContext) -> Void)?

  /// - Parameter computed: Makes a default that depends on the system.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  init<Value: Equatable>(
    _ name: String, _ property: Property<Value>, _ type: FieldType<Value>,
    _ absence: Absence = .initial,
    computed: (@Sendable (ParseContext) -> Value)? = nil
  ) {
    self.name = name
    self.shape = type.shape
    self.absence = absence
    self.property = property
    let makeDefault: @Sendable (Root, ParseContext) -> Value = { blank, context in
      if let computed { return computed(context) }
      guard case .text(let text) = absence else { return blank[keyPath: property] }
      return context.parseDefaultValue(type, text)
    }
    set = { type.set(&$0[keyPath: property], at: $1, to: $2, $3) }
    reset = { $0[keyPath: property] = makeDefault($1, $2) }
    isDefault = { $0[keyPath: property] == makeDefault($1, $2) }
    write = { type.write($0[keyPath: property], $1) }
    validate = type.validate.map { validate in { @Sendable in validate($0[keyPath: property], $1) }
    }
  }

  /// Declares a field that is nil when omitted. `absence` describes the effect of that.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  init<Value: Equatable>(
    _ name: String, _ property: Property<Value?>, _ type: FieldType<Value>, ifNil absence: String
  ) {
    self.init(name, property, type.optional, .described(absence))
  }

  /// Adds the field's meaning, for hints and the reference guide. The parts are joined by spaces.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func about(_ parts: String...) -> Self {
    var field = self
    field.meaning = parts.joined(separator: " ")
    return field
  }
}

/// Collects fields, and lists of fields that several mappings share.
@resultBuilder
enum FieldList<Root: Sendable> {
  static func buildExpression(_ field: Field<Root>) -> [Field<Root>] { [field] }
  static func buildExpression(_ fields: [Field<Root>]) -> [Field<Root>] { fields }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  static func buildBlock(_ parts: [Field<Root>]...) -> [Field<Root>] { parts.flatMap { $0 } }
}
