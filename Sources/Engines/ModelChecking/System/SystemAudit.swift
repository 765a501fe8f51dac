import Determinism

/// Tests a small ``TransitionSystem`` for determinism, and verifies its declared fairness, symmetry
/// and ``Independence``. The independence test is quadratic in the number of a state's steps.
public struct SystemAudit: Sendable {
  /// Descriptions of up to ten violations; empty if the audit passed.
  public private(set) var violations: [String] = []
  public private(set) var states = 0

  private struct Step: Equatable {
    var action: Int
    var row: [UInt32]
    var pulses: UInt64
  }

  /// Audits up to `limit` reachable states.
  public init<System: TransitionSystem>(_ system: System, limit: Int = 10_000) {
    var system = system
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    var waiting = (0..<buffer.count).map { buffer.successorState($0) }
    let independence = system.independence
    let seen = ExactStateTable(width: system.width)
    while let row = waiting.popLast(), states < limit, violations.count < 10 {
      guard seen.insert(system.fingerprint(of: row.span), row.span) else { continue }
      states += 1
      let steps = Self.outgoingSteps(of: row, &system)
      waiting += steps.map(\.row)
      checkState(row, steps, &system)
      checkFairness(row, steps, &system)
      if system.hasSymmetry { checkSymmetry(row, steps, &system) }
      if let independence { checkIndependence(row, steps, independence, &system) }
    }
  }

  private static func outgoingSteps<System: TransitionSystem>(
    of row: [UInt32], _ system: inout System
  ) -> [Step] {
    var buffer = SuccessorBuffer(width: system.width)
    system.appendSuccessors(of: row.span, to: &buffer)
    return (0..<buffer.count).map {
      Step(
        action: buffer.actionIndex($0), row: buffer.successorState($0),
        pulses: buffer.stepPropositions($0))
    }
  }

  private mutating func checkState<System: TransitionSystem>(
    _ row: [UInt32], _ steps: [Step], _ system: inout System
  ) {
    let letter = system.truePropositions(in: row.span)
    let known: UInt64 =
      system.propositions.count >= 64 ? ~0 : 1 << UInt64(system.propositions.count) - 1
    recordViolationUnless(
      Self.outgoingSteps(of: row, &system) == steps, "the successors are not deterministic", row,
      &system)
    recordViolationUnless(
      letter & system.pulses == 0, "a state sets a step proposition", row, &system)
    recordViolationUnless(
      letter & ~known == 0, "a state sets an undeclared proposition", row, &system)
    recordViolationUnless(
      steps.allSatisfy { $0.pulses & ~(system.pulses & known) == 0 },
      "a step sets an undeclared step proposition", row, &system)
    recordViolationUnless(
      steps.allSatisfy { system.actions.indices.contains($0.action) },
      "a step has an undeclared action", row, &system)
  }

  private mutating func checkFairness<System: TransitionSystem>(
    _ row: [UInt32], _ steps: [Step], _ system: inout System
  ) {
    if system.fairness.isEmpty { return }
    var taken: UInt64 = 0
    for step in steps {
      taken |= system.fairActions(takenBy: step.action, from: row.span, to: step.row.span)
    }
    let enabled = system.fairActions(enabledIn: row.span, taken: taken)
    recordViolationUnless(
      taken & ~enabled == 0, "a step takes a disabled fair action", row, &system)
    let known: UInt64 = system.fairness.count >= 64 ? ~0 : 1 << UInt64(system.fairness.count) - 1
    recordViolationUnless(
      enabled & ~known == 0, "an undeclared fair action is enabled", row, &system)
  }

  private mutating func checkIndependence<System: TransitionSystem>(
    _ row: [UInt32], _ steps: [Step], _ independence: Independence, _ system: inout System
  ) {
    let letter = system.truePropositions(in: row.span)
    for first in steps {
      let name = system.actions[first.action]
      let changed = letter ^ system.truePropositions(in: first.row.span) | first.pulses
      let unlisted = changed & ~independence.changes[first.action]
      recordViolationUnless(unlisted == 0, "\(name) changes an unlisted proposition", row, &system)
      let after = Self.outgoingSteps(of: first.row, &system)
      for later in after
      where !steps.contains(where: { $0.action == later.action })
        && !independence.enablers[later.action].contains(first.action)
      {
        recordViolationUnless(
          false, "\(name) enables \(system.actions[later.action])", row, &system)
      }
      for other in system.actions.indices
      where !independence.dependent[first.action].contains(other)
        && steps.contains(where: { $0.action == other })
      {
        let ends = after.filter { $0.action == other }.map(\.row)
        recordViolationUnless(
          !ends.isEmpty, "\(name) disables \(system.actions[other])", row, &system)
        // Independent actions must reach the same states in the opposite order.
        let others = steps.filter { $0.action == other }.flatMap { second in
          Self.outgoingSteps(of: second.row, &system).filter { $0.action == first.action }.map(
            \.row)
        }
        let commute = ends.allSatisfy(others.contains)
        recordViolationUnless(
          commute, "\(name) and \(system.actions[other]) do not commute", row, &system)
      }
    }
  }

  /// Checks that a state and its canonical form have the same propositions and successors.
  private mutating func checkSymmetry<System: TransitionSystem>(
    _ row: [UInt32], _ steps: [Step], _ system: inout System
  ) {
    let canonical = system.canonicalised(row)
    recordViolationUnless(
      system.canonicalised(canonical) == canonical, "canonicalise is not idempotent", row, &system)
    recordViolationUnless(
      system.truePropositions(in: canonical.span) == system.truePropositions(in: row.span),
      "canonicalise changes the propositions", row, &system)
    let others = Self.outgoingSteps(of: canonical, &system)
    func canonicalTargets(_ steps: [Step]) -> [(row: [UInt32], pulses: UInt64)] {
      steps.map { (system.canonicalised($0.row), $0.pulses) }
    }
    let (mine, theirs) = (canonicalTargets(steps), canonicalTargets(others))
    let isSame =
      mine.count == theirs.count
      && mine.allSatisfy { step in
        mine.count { $0 == step } == theirs.count { $0 == step }
      }
    recordViolationUnless(isSame, "canonicalise changes the successors", row, &system)
  }

  private mutating func recordViolationUnless<System: TransitionSystem>(
    _ condition: Bool, _ text: String, _ row: [UInt32], _ system: inout System
  ) {
    if !condition, violations.count < 10 {
      violations.append("\(text) in \(system.describe(row.span))")
    }
  }
}
