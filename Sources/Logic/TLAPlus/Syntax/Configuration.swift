public import Diagnostics

/// A model configuration in TLC's `.cfg` format.
///
/// The spans of its names refer to ``source``, and have the file index `file`.
public struct Configuration: Sendable {
  /// The file index of a configuration's spans.
  static let file = -1

  /// A line of the `CONSTANTS` section.
  struct Assignment: Sendable {
    /// The constant or definition. `A!B!id` is one name.
    var name: Name
    /// The `M` of `id <- [M] op` and `id = [M] value`.
    var module: Name?
    var replacement: Replacement
  }

  enum Replacement: Sendable {
    /// `id = value`.
    case value(TLAValue)
    /// `id <- op`.
    case definition(Name)
  }

  public let source: SourceText
  var assignments: [Assignment] = []
  var specification: Name?
  var initial: Name?
  var next: Name?
  var invariants: [Name] = []
  var properties: [Name] = []
  var constraints: [Name] = []
  var actionConstraints: [Name] = []
  var symmetry: Name?
  var view: Name?
  var alias: Name?
  var postconditions: [Name] = []
  public var checksDeadlock = true
  /// The model values and strings, in order of appearance.
  var words: [String] = []

  public var invariantNames: [String] { invariants.map(\.text) }
  public var propertyNames: [String] { properties.map(\.text) }

  /// Parses a configuration.
  public init(parsing source: SourceText) throws(SpecError) {
    self.source = source
    var parser = Parser(source: source, file: Self.file, tokens: try Lexer.tokens(in: source))
    try parser.sections(into: &self)
  }
}
