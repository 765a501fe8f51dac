import NocturneDiagnostics
import NocturneScenarios
import NocturneTemporalLogic

/// The rules of a ledger: the function `fold` of the Nocturne paper, section 4.2.
///
/// Every replica and the auditor call it, so its result must depend only on its arguments.
public protocol LedgerApplication: SendableMetatype {
  /// What a scenario's `system:` says.
  static var name: String { get }
  /// The facts that ``fold(_:into:)`` may emit; none by default. Each must be latched.
  static var facts: [Proposition] { get }
  /// The formulas that every scenario checks; none by default.
  static var properties: [ApplicationProperty] { get }
  /// The planted bugs; none by default. See ``ApplicationState/mutant``.
  static var mutants: [SystemSchema.Mutant] { get }

  /// Applies one event.
  ///
  /// - Throws: ``Discard``, to give the client a receipt. Then the event's changes and facts are
  ///   dropped. Any other error violates the property `NoPanic`.
  static func fold(_ event: ApplicationEvent, into state: inout ApplicationState) throws

  /// The answers that `nocturne ledger` prints after the events; none by default.
  static func views(of state: ApplicationState) throws -> [Named<JSON>]
}

extension LedgerApplication {
  public static var facts: [Proposition] { [] }
  public static var properties: [ApplicationProperty] { [] }
  public static var mutants: [SystemSchema.Mutant] { [] }
  public static func views(of state: ApplicationState) -> [Named<JSON>] { [] }
}

/// An application that repeats each new call by itself, and answers a known one from a cache.
package protocol SelfRepeatingApplication: LedgerApplication {}

/// An event in the order that the replicas have agreed on.
@Canonical
public struct ApplicationEvent: Canonical {
  /// The ledger's time in microseconds. Each event has a greater time than the one before it.
  public let time: UInt64
  /// The client whose signature the event has: its name, or its index in decimal.
  public let client: String
  public let session: String
  public let type: String
  public let payload: JSON

  public init(time: UInt64, client: String, session: String, type: String, payload: JSON) {
    self.time = time
    self.client = client
    self.session = session
    self.type = type
    self.payload = payload
  }
}

/// An application's refusal of an event.
public struct Discard: Error {
  /// The text of the receipt.
  public let reason: String

  public init(_ reason: String) { self.reason = reason }
}

/// A formula over the facts of an application and of the ledger.
public struct ApplicationProperty: Sendable {
  public let name: String
  public let formula: String
  /// One sentence.
  public let about: String

  public init(_ name: String, _ formula: String, about: String = "") {
    self.name = name
    self.formula = formula
    self.about = about
  }

  package func compile<Projection: FactProjection>(_ projection: Projection.Type)
    throws(ApplicationError) -> Property<Projection.Fact>
  {
    let alone = PropertyFormula.read(
      name: name, SourceText(name: name, text: formula), Projection.schema)
    // Only a file of properties gives each a summary.
    let summary = about.split(whereSeparator: \.isNewline).joined(separator: " ")
    let file = PropertyFile<Projection>(
      SourceText(name: name, text: "/// \(summary)\nproperty \(name) = \(formula)\n"))
    let errors = (alone.diagnostics + file.diagnostics).filter { $0.severity == .error }
    guard errors.isEmpty, file.names == [name] else {
      throw ApplicationError(
        "in the property \(name), \(errors.first?.message ?? "this is not a formula")",
        hint: errors.first?.hint)
    }
    return file.property(name)
  }
}

/// A mistake in an application or in its declarations.
public struct ApplicationError: Error, CustomStringConvertible {
  package let panic: Panic
  public let hint: String?

  public var description: String { panic.text }

  package init(_ description: String, hint: String? = nil) {
    self.init(Panic(description), hint: hint)
  }

  package init(_ panic: Panic, hint: String? = nil) {
    self.panic = panic
    self.hint = hint
  }
}
