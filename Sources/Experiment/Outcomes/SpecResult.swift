import NocturneDeterminism
import NocturneMachine

/// Checks each event of a run against one specification. Both engines use it.
///
/// It is a value: a copy continues from the same point of the run.
public protocol StepMonitor<N> {
  associatedtype N: Node

  /// The coverage before the first event.
  var initialResult: SpecResult { get }
  /// The first mismatch. After it, the monitor ignores all events.
  var mismatch: SpecMismatch? { get }

  /// Checks an event, and counts it in `result`.
  mutating func observe(_ event: NodeEvent<N>, _ result: inout SpecResult)
  /// Encodes the state by value, so that the bytes do not depend on earlier runs.
  func encode(into writer: inout CanonicalWriter)
}

/// The result of step checking against one TLA+ module, over some runs or a search.
@Canonical
public struct SpecResult: Canonical {
  /// An action of the module, and the number of steps that matched it.
  @Canonical
  package struct Action: Canonical {
    package var name: String
    package var matched: UInt64 = 0

    package init(_ name: String) { self.name = name }
  }

  /// The name of the module.
  public var name: String
  /// The paths of the user's own files, and `built-in` if any module was a shipped one.
  public var texts: [String] = []
  /// The number of runs or searches that were checked.
  public var runs: UInt64 = 0
  /// The number of node steps and crashes that the mapping translated.
  public var nodeSteps: UInt64 = 0
  /// The number of steps of the module that were checked. Stutters do not count.
  public var steps: UInt64 = 0
  package var actions: [Action] = []
  /// The invariants that were evaluated after each step.
  public var invariants: [String] = []
  /// The mismatch of the lowest seed.
  public var firstMismatch: SpecMismatch?
  /// The parts that the mapping does not cover.
  public var omissions: [String] = []
  /// The reasons why runs were not checked.
  public var refusals: [String] = []
  /// The number of distinct states of a model check; nil for simulations.
  public var states: UInt64?

  package init(_ name: String, refusal: String? = nil) {
    self.name = name
    refusals = refusal.map { [$0] } ?? []
  }

  /// The name of the property that a mismatch violates.
  package var property: String { Self.propertyPrefix + name }
  /// The number of steps that matched an action.
  package var matched: UInt64 { actions.reduce(0) { $0 &+ $1.matched } }
  /// The actions that no step matched.
  package var uncoveredActions: [String] { actions.filter { $0.matched == 0 }.map(\.name) }

  /// The start of the name of every property that step checking decides.
  package static let propertyPrefix = "Spec:"

  /// Whether the mapping refused some runs.
  package var isRefused: Bool { !refusals.isEmpty }
  /// Whether the first mismatch is an error in the module. That meets no expectation.
  package var hasError: Bool {
    firstMismatch.map { $0.nearest == nil && !$0.place.isEmpty } ?? false
  }

  /// The actions that steps have matched since an earlier result, each with the module's name.
  package func actions(since earlier: Self) -> [String] {
    zip(actions, earlier.actions).compactMap {
      $0.matched > $1.matched ? "\(name)!\($0.name)" : nil
    }
  }

  /// Adds up the results of several cases, by module.
  package static func totals(of cases: [[SpecResult]]) -> [SpecResult] {
    cases.reduce(into: []) { $0.merge($1, by: \.name) { $0.merge($1) } }
  }

  /// Adds other runs; the order does not matter.
  mutating func merge(_ other: Self) {
    runs &+= other.runs
    nodeSteps &+= other.nodeSteps
    steps &+= other.steps
    if let more = other.states { states = (states ?? 0) &+ more }
    if invariants.isEmpty { invariants = other.invariants }
    actions.merge(other.actions, by: \.name) { $0.matched &+= $1.matched }
    firstMismatch = [firstMismatch, other.firstMismatch].compactMap(\.self).min {
      $0.seed ?? 0 < $1.seed ?? 0
    }
    texts = (texts + other.texts.filter { !texts.contains($0) }).sorted()
    omissions = (omissions + other.omissions.filter { !omissions.contains($0) }).sorted()
    refusals = (refusals + other.refusals.filter { !refusals.contains($0) }).sorted()
  }
}

/// A step that the specification does not allow, or that could not be checked.
@Canonical
public struct SpecMismatch: Canonical {
  /// The run's seed; nil in a model check.
  public var seed: UInt64?
  /// The number of the event in the run.
  public var step: UInt64 = 0
  /// The node's step, such as `replica 1 receives VOTE from replica 2`.
  public var action = ""
  /// The problem, as a clause without a full stop.
  public var reason: String
  /// The key of the module's instance.
  public var instance = 0
  /// The action that came closest, with its arguments; nil if the step could not be checked.
  public var nearest: String?
  /// The text of that action's first false conjunct.
  public var conjunct: String?
  /// The place of the conjunct or the error, as lines of text with a caret.
  public var place: [String] = []
  /// The variables and bound names that the conjunct reads, in TLA+ syntax.
  package var values: [ScenarioFieldValue] = []
  /// The parts of the module's state that the step changed.
  public var changes: [StateChange] = []

  package init(_ reason: String) { self.reason = reason }

  /// The step and the reason, without a full stop.
  package var explanation: String { "when \(action), \(reason)" }
}
