package import ModelChecking
public import Outcomes
import TLAPlus
import TemporalLogic

extension ModelCheckResult.ExampleTrace {
  /// Describes a run of a specification. With an `ALIAS`, its fields stand for the variables.
  init(states: [[UInt32]], _ evaluator: StateEvaluator) {
    let values = states.indices.map { index in
      let alias = evaluator.describeAlias(
        states[index], next: states[min(index + 1, states.count - 1)])
      return (alias ?? evaluator.describe(states[index])).map { Variable($0.name, $0.value) }
    }
    let steps = states.indices.dropFirst().map { index in
      let (before, after) = (states[index - 1], states[index])
      let changes = evaluator.changes(from: before, to: after).map { Variable($0.name, $0.after) }
      var step = Step(action: evaluator.describeStep(from: before, to: after), changes: changes)
      step.state = values[index]
      return step
    }
    self.init(initial: values[0], steps: steps)
  }

  init(_ run: FairLasso, _ evaluator: StateEvaluator) {
    self.init(states: [run.initial] + (run.stem + run.cycle).map(\.row), evaluator)
    for index in steps.indices where steps[index].changes.isEmpty { steps[index].action = nil }
    addLoop(of: run)
  }

  /// The run as TLC prints it: without stuttering steps, and with each state of a loop once.
  ///
  /// `backTo` is the state to which a loop returns, counted from 1; nil without such a loop.
  public var tlcForm: (states: [Step], backTo: Int?) {
    var first = Step(action: "Init", changes: [])
    first.state = initial
    let start = [first] + steps.prefix(stem ?? steps.count).filter { $0.action != nil }
    let loop = steps.dropFirst(stem ?? steps.count).filter { $0.action != nil }
    return (start + loop.dropLast(), loop.isEmpty ? nil : start.count)
  }
}

extension ModelCheckResult.ExampleTrace {
  /// Marks where the cycle of a lasso starts, and why it is fair.
  package mutating func addLoop(of run: FairLasso) {
    let stem = prefixLength + run.stem.count
    self.stem = stem
    fairness = run.fairness.map { reason in
      let met: ModelCheckResult.FairnessEvidence.Reason =
        switch reason.kind {
        case .taken(let step): .taken(step: stem + step + 1)
        case .disabled(let step): .disabled(step: stem + step + 1)
        case .neverEnabled: .neverEnabled
        }
      return ModelCheckResult.FairnessEvidence(demand: reason.condition.name, reason: met)
    }
  }
}

extension ModelCheckResult.StateSpaceCounts {
  package init(_ counts: ExplorationCounts) {
    self.init()
    (distinct, generated, depth) = (counts.distinct, counts.generated, counts.depth)
    (initial, deadlocks) = (counts.initial, counts.deadlocks)
    actions = counts.actions.map {
      ModelCheckResult.ActionCoverage(name: $0.name, taken: $0.taken, distinct: $0.distinct)
    }
    tableBytes = counts.tableBytes + counts.linkBytes
    frontierBytes = counts.frontierBytes
    spilledBytes = counts.spilledBytes
  }
}
