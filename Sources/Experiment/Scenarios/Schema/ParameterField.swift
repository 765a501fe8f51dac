import NocturneDeterminism

/// A parameter of a system, with the property of the system's settings that holds its value.
///
/// ```swift
/// static let fields: [ParameterField<Settings>] = [
///   .init("timeout", \.timeout, .duration, "1 s", about: "the length of a view")
/// ]
/// schema.parameters = fields.map(\.declaration)
/// let settings = fields.read(scenario.parameters, into: Settings())
/// ```
public struct ParameterField<Settings>: Sendable {
  public let declaration: SystemSchema.Parameter
  fileprivate let set: @Sendable (inout Settings, ParameterValue) -> Void

  /// Declares a parameter. Its default is in YAML syntax.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  public init<Value>(
    _ name: String, _ property: any WritableKeyPath<Settings, Value> & Sendable,
    _ type: ParameterType<Value>, _ defaultValue: String, about: String
  ) {
    declaration = SystemSchema.Parameter(name, type.kind, defaultValue, about: about)
    set = { if let value = type.convert($1.content) { $0[keyPath: property] = value } }
  }

  /// Declares a parameter that no single property holds. Read it from ``Parameters`` by its name.
  public init(_ name: String, _ kind: ParameterKind, _ defaultValue: String, about: String) {
    declaration = SystemSchema.Parameter(name, kind, defaultValue, about: about)
    set = { _, _ in }
  }
}

extension Array {
  /// Returns `initial` with the values that a scenario gives to these parameters.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  public func read<Settings>(_ given: Parameters, into initial: Settings) -> Settings
  where Element == ParameterField<Settings> {
    reduce(into: initial) { settings, field in
      if let value = given[field.declaration.name] { field.set(&settings, value) }
    }
  }
}

/// The syntax of a parameter, and the type of the property that holds it.
public struct ParameterType<Value>: Sendable {
  fileprivate let kind: ParameterKind
  fileprivate var convert: @Sendable (Any) -> Value? = { $0 as? Value }

  /// The same syntax for a property of another type.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  public func map<Other>(_ transform: @escaping @Sendable (Value) -> Other) -> ParameterType<Other>
  {
    ParameterType<Other>(kind: kind) { convert($0).map(transform) }
  }

  /// One of some words. `value` gives the meaning of each.
  public static func word(_ words: [String], _ value: @escaping @Sendable (String) -> Value) -> Self
  {
    ParameterType<String>(kind: .word(words)).map(value)
  }
}

extension ParameterType where Value: BinaryInteger & SendableMetatype {
  /// An integer within a range.
  public static func count(_ range: ClosedRange<Int>) -> Self {
    ParameterType<Int>(kind: .count(range)).map { Value($0) }
  }
}

extension ParameterType<Int> {
  /// A size in bytes.
  public static var size: Self { Self(kind: .size) }
}

extension ParameterType<Ticks> {
  public static var duration: Self { Self(kind: .duration) }
}

extension ParameterType<Probability> {
  public static var probability: Self { Self(kind: .probability) }
}

extension ParameterType<NodeSet> {
  public static var nodes: Self { Self(kind: .nodes) }
}

extension ParameterType<Bool> {
  public static var boolean: Self { Self(kind: .boolean) }

  /// One of two words. The property is true for `word`.
  public static func word(_ words: [String], trueFor word: String) -> Self {
    .word(words) { $0 == word }
  }
}
