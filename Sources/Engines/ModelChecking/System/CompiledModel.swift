import NocturneDiagnostics
import NocturneTemporalLogic

/// A transition system written in Swift, with its properties and with descriptions for traces.
public protocol CompiledModel: TransitionSystem {
  var properties: [ModelProperty] { get }
  /// Whether runs may end, so that a deadlock is expected. False by default.
  var mayTerminate: Bool { get }

  /// The network semantics for reports: `set`, `bag` or `fifo`. Nil by default.
  var networkName: String? { get }

  /// Describes a state. Every state must list the same variables in the same order.
  func describeVariables(of row: Span<UInt32>) -> [ModelVariable]

  /// Describes the changes between two states. By default, lists the variables that differ.
  func changedVariables(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable]

  /// Describes a step. By default, returns the action's name.
  mutating func describeStep(action: Int, from row: Span<UInt32>, to next: Span<UInt32>) -> String
}

/// A variable's name and value, as shown in a trace.
public struct ModelVariable: Hashable, Sendable {
  public let name: String
  public let value: String

  package init(_ name: String, _ value: String) {
    self.name = name
    self.value = value
  }
}

/// A property of a model, as a formula over its propositions.
public struct ModelProperty: Hashable, Sendable {
  /// The interpretation of a property's formula.
  package enum Kind: Hashable, Sendable {
    /// An invariant. It has no temporal operators.
    case always
    /// Reachable; guards against vacuity. It has no temporal operators.
    case sometimes
    /// An LTL formula that must hold on every fair run.
    case temporal
  }

  public let name: String
  package let kind: Kind
  /// The formula, in the syntax of `Dialect.nocturne`.
  public let formula: String
  /// A one-sentence summary, without a full stop.
  public let about: String
  /// The equivalent TLA+ operator, such as `Teleport!Fresh`; nil if there is none.
  public let tla: String?

  package init(_ name: String, _ kind: Kind, _ formula: String, about: String, tla: String? = nil) {
    self.name = name
    self.kind = kind
    self.formula = formula
    self.about = about
    self.tla = tla
  }

  /// Compiles an invariant or reachability property. Returns nil for a temporal property.
  ///
  /// - Parameter propositions: The proposition names, in bit order.
  package func asStateProperty(_ propositions: [String]) -> StateProperty? {
    if kind == .temporal { return nil }
    let (formula, store) = parseFormula()
    guard let condition = PropositionalFormula(formula, in: store, propositions: propositions)
    else {
      preconditionFailure("\(name) has a temporal operator or an unknown proposition")
    }
    return StateProperty(name, kind == .always ? .always : .sometimes, condition)
  }

  /// The parsed temporal property; nil for an invariant or reachability property.
  package var asTemporalProperty: TemporalProperty? {
    guard kind == .temporal else { return nil }
    let (formula, store) = parseFormula()
    return TemporalProperty(name, formula, in: store)
  }

  private func parseFormula() -> (FormulaID, FormulaStore) {
    var store = FormulaStore()
    let source = SourceText(name: name, text: formula)
    guard let formula = FormulaParser.read(source, keepsNames: true, into: &store).formula else {
      preconditionFailure("the formula of \(name) does not parse")
    }
    return (formula, store)
  }
}

extension CompiledModel {
  public var mayTerminate: Bool { false }

  public var networkName: String? { nil }

  public func changedVariables(from row: Span<UInt32>, to next: Span<UInt32>) -> [ModelVariable] {
    zip(describeVariables(of: row), describeVariables(of: next)).filter { $0 != $1 }.map(\.1)
  }

  public mutating func describeStep(
    action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> String { actions[action] }

  /// The invariants and reachability properties.
  package var stateProperties: [StateProperty] {
    properties.compactMap { $0.asStateProperty(propositions) }
  }
}
