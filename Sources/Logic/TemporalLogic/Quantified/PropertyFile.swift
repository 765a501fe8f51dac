import NocturneDeterminism
import NocturneDiagnostics

/// Maps a system's facts to the propositions that its formulas use.
///
/// Each run has its own instance, which may keep state.
public protocol FactProjection<Fact>: Sendable {
  associatedtype Fact: Sendable

  static var schema: FactSchema { get }
  /// Whether each fact prints as its proposition does. If not, which is the default, traces show
  /// the propositions in place of the facts.
  static var keepsNames: Bool { get }
  /// Whether each fact changes the same tuples, whatever came before it. False by default.
  ///
  /// The order of latched facts then cannot matter to an invariant, which makes `check` faster.
  static var isStateless: Bool { get }
  /// The propositions of events that a node may handle in batches; none by default. For a formula
  /// that uses only these, each fact is a step of its own, so batching cannot change its verdict.
  static var eventPropositions: Range<Int> { get }

  init()

  /// Called before the first fact, with the set of correct nodes. Does nothing by default.
  mutating func runDidStart(correct: NodeSet, _ base: inout FactBase)

  /// The projection's memory use; zero by default.
  var memory: MonitorMemoryUsage { get }

  /// Inserts or revokes the tuples that correspond to a fact.
  mutating func project(
    _ fact: Fact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase)

  /// Called when the network stabilises (GST). `bound` is the progress deadline in microseconds.
  /// Does nothing by default.
  mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase)

  /// Whether the fact can ever affect a proposition that a formula uses. True by default.
  func isRelevant(_ fact: Fact, _ base: FactBase) -> Bool

  /// Encodes the projection's state for the model checker, which tests a sample of the states that
  /// it has merged.
  ///
  /// - Returns: Whether the encoding is complete. The default encodes nothing and returns false.
  func encodeState(into writer: inout CanonicalWriter) -> Bool
}

extension FactProjection {
  public static var keepsNames: Bool { false }

  public static var isStateless: Bool { false }

  public static var eventPropositions: Range<Int> { 0..<0 }

  public var memory: MonitorMemoryUsage { MonitorMemoryUsage(window: 0) }

  public func isRelevant(_ fact: Fact, _ base: FactBase) -> Bool { true }

  public func encodeState(into writer: inout CanonicalWriter) -> Bool { false }

  public mutating func runDidStart(correct: NodeSet, _ base: inout FactBase) {}

  public mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) {}
}

/// The parsed contents of a `.properties` file.
///
/// A property is compiled when it is first used, because every start of the program reads the files
/// of all systems. Test that `diagnostics` is empty: using an invalid property traps.
public struct PropertyFile<Projection: FactProjection>: Sendable {
  private let properties: [ParsedProperty]
  private let syntaxErrors: [Diagnostic]

  public init(_ text: SourceText) {
    (properties, syntaxErrors) = PropertyParser.read(text, Projection.schema)
  }

  /// All errors in the file. Compiles every property.
  package var diagnostics: [Diagnostic] {
    var layout = FactTableLayout(Projection.schema)
    return syntaxErrors + properties.flatMap { PropertyPlanner.makePlan($0, &layout).diagnostics }
  }

  /// The names of the properties that have no syntax error, in the order of the file.
  package var names: [String] { properties.map(\.name) }

  /// - Precondition: ``names`` contains the name.
  package func property(_ name: String) -> Property<Projection.Fact> {
    guard let text = properties.first(where: { $0.name == name }) else {
      preconditionFailure("there is no property '\(name)'; \(syntaxErrors.rendered)")
    }
    return Property(text, Projection.self)
  }

  /// - Precondition: The file has no syntax error, so no property is left out.
  public var all: [Property<Projection.Fact>] {
    precondition(!syntaxErrors.contains { $0.severity == .error }, syntaxErrors.rendered)
    return properties.map { Property($0, Projection.self) }
  }
}
