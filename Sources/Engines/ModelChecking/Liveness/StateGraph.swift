import NocturneDeterminism
import NocturneTemporalLogic

/// A system's state graph, stored as compact adjacency arrays.
///
/// A `FairGraph` labels steps, not states, so each step carries the propositions of its target.
/// State 0 is an artificial root with a step to each initial state. Real states start at 1.
struct StateGraph: FairGraph, Sendable {
  let propositions: [String]
  let fairness: [Fairness]
  let initialStates = [0]
  /// The propositions true in each state, as bit sets.
  private(set) var letters: [UInt64] = [0]
  private(set) var enabled: [UInt64] = [0]
  /// The offset of each state's steps in `targets`, followed by the end offset.
  private(set) var starts: [Int] = [0]
  private(set) var targets: [UInt32] = []
  /// The propositions true of each step; empty if the system has no step propositions.
  private(set) var pulses: [UInt64] = []
  private(set) var taken: [UInt64] = []
  private let hasPulses: Bool

  init<System: TransitionSystem>(of system: System) {
    propositions = system.propositions
    fairness = system.fairness.map(\.condition)
    hasPulses = system.pulses != 0
  }

  /// The number of states, without the artificial root.
  var count: Int { letters.count - 1 }

  var bytes: Int {
    letters.count * 16 + starts.count * 8
      + targets.count * 4 + (pulses.count + taken.count) * 8
  }

  mutating func addState(letter: UInt64) {
    letters.append(letter)
    enabled.append(0)
  }

  /// Adds an outgoing step to the state being expanded.
  mutating func addStep(to target: Int, pulses: UInt64, taken: UInt64) {
    targets.append(UInt32(target))
    if hasPulses { self.pulses.append(pulses) }
    if !fairness.isEmpty { self.taken.append(taken) }
  }

  /// Completes a state's list of steps. States must be completed in ID order.
  ///
  /// - Parameter enabled: The fairness conditions whose action is enabled in the state.
  mutating func finishOutgoingSteps(of state: Int, enabled: UInt64) {
    precondition(starts.count == state + 1, "steps of state \(state)")
    starts.append(targets.count)
    self.enabled[state] = enabled
  }

  // MARK: FairGraph

  func stepAtIndex(_ index: Int) -> GraphStep {
    let target = Int(targets[index])
    return GraphStep(
      to: target, letter: letters[target] | (hasPulses ? pulses[index] : 0),
      taken: fairness.isEmpty ? 0 : taken[index])
  }

  mutating func appendSteps(of state: Int, to steps: inout [GraphStep]) {
    for index in starts[state]..<starts[state + 1] { steps.append(stepAtIndex(index)) }
  }

  mutating func enabledActions(in state: Int) -> UInt64 { enabled[state] }

  mutating func propositionsWhileStuttering(in state: Int) -> UInt64? {
    state == 0 ? nil : letters[state]
  }

  /// Returns the successor index of each step; nil for a stuttering step.
  ///
  /// - Throws: ``ExplorationError/notRepeatable`` if a step is not in the graph.
  func successorIndices(along lasso: LassoPath) throws(ExplorationError) -> [Int?] {
    try (lasso.stem + lasso.cycle).map { taken throws(ExplorationError) in
      if taken.isStutter { return nil }
      let range = starts[taken.source]..<starts[taken.source + 1]
      guard let index = range.first(where: { stepAtIndex($0) == taken.step }) else {
        throw .notRepeatable
      }
      return index - range.lowerBound
    }
  }
}
