/// A state graph with fairness constraints, on which LTL formulas are checked.
///
/// The graph numbers its states, and may generate them on demand. Propositions label steps, not
/// states. Repeated calls must return the same results in the same order.
package protocol FairGraph {
  /// The proposition names, indexed by their bit in ``GraphStep/letter``. At most 64.
  var propositions: [String] { get }
  /// The fairness constraints, indexed by their bit in ``GraphStep/taken``. At most 64.
  var fairness: [Fairness] { get }
  var initialStates: [Int] { get }

  /// Appends the outgoing steps, except the stuttering step. State numbers are never negative.
  mutating func appendSteps(of state: Int, to steps: inout [GraphStep])

  /// The bit set of fair actions enabled in a state. Its steps may take only these actions.
  mutating func enabledActions(in state: Int) -> UInt64

  /// Returns the propositions true while the state stutters, as a bit set; nil if it cannot
  /// stutter.
  mutating func propositionsWhileStuttering(in state: Int) -> UInt64?

  /// Whether a fair run must also take every input that would otherwise stay pending for ever. This
  /// is weak fairness for any number of inputs. False by default.
  var hasPendingInputs: Bool { get }

  /// The inputs that are pending in a state, and that its step does not take. A state that can
  /// stutter must have none.
  mutating func inputsLeftWaiting(by step: GraphStep, from state: Int) -> [UInt64]

  /// Whether chance decides between some steps. False by default. Such a graph has pending inputs,
  /// and no ``fairness``.
  var hasRandomChoices: Bool { get }

  /// The random choice of which a step is one outcome; nil if chance has no part in the step.
  mutating func randomChoice(of step: GraphStep, from state: Int) -> RandomChoice?
}

/// Several steps of one state, between which chance decides. They have different ordinals.
///
/// A fair run that makes the choice infinitely often takes each outcome infinitely often.
package struct RandomChoice: Sendable {
  /// The least ordinal among the outcomes.
  let first: Int
  let outcomeCount: Int

  package init(first: Int, outcomeCount: Int) {
    self.first = first
    self.outcomeCount = outcomeCount
  }
}

extension FairGraph {
  package var hasPendingInputs: Bool { false }
  package var hasRandomChoices: Bool { false }

  package mutating func randomChoice(of step: GraphStep, from state: Int) -> RandomChoice? { nil }

  package mutating func inputsLeftWaiting(by step: GraphStep, from state: Int) -> [UInt64] { [] }
}

/// A transition of a ``FairGraph``.
package struct GraphStep: Hashable, Sendable {
  package var target: Int
  /// The propositions that hold on this step, as a bit set over ``FairGraph/propositions``.
  package var letter: UInt64
  /// The fair actions that this step takes, as a bit set over ``FairGraph/fairness``.
  package var taken: UInt64
  /// A number of the graph's choice, to distinguish steps that are otherwise equal.
  package var ordinal: Int

  package init(to target: Int, letter: UInt64 = 0, taken: UInt64 = 0, ordinal: Int = 0) {
    self.target = target
    self.letter = letter
    self.taken = taken
    self.ordinal = ordinal
  }
}

/// A fairness constraint on an action, like `WF` and `SF` in TLA+.
///
/// - Source: Lamport, *The temporal logic of actions* (TOPLAS 16, 1994), §5.3 and §5.4.
package struct Fairness: Hashable, Sendable {
  /// Weak or strong fairness.
  package enum Strength: Hashable, Sendable {
    /// The action is taken infinitely often, or disabled infinitely often.
    case weak
    /// The action is taken infinitely often, or eventually always disabled.
    case strong
  }

  /// The name that reports use, such as `WF deliver 0->1`.
  package var name: String
  package var strength: Strength

  package static func weak(_ name: String) -> Fairness { Fairness(name, .weak) }
  package static func strong(_ name: String) -> Fairness { Fairness(name, .strong) }

  package init(_ name: String, _ strength: Strength) {
    self.name = name
    self.strength = strength
  }
}

/// The states in which a run may take stuttering steps.
public enum StutteringPolicy: Hashable, Sendable {
  /// No state stutters, and a deadlock is an error.
  case never
  /// Only deadlocked states stutter.
  case inDeadlocks
  /// Every state may stutter, as in TLA+.
  case everywhere
}
