import NocturneModelChecking
import NocturneOutcomes
import NocturneTLAPlus
import NocturneTemporalLogic

extension ExampleTrace {
  /// Describes a run of a specification. With an `ALIAS`, its fields stand for the variables.
  init(states: [[UInt32]], _ evaluator: StateEvaluator) {
    let values = states.indices.map { index in
      let alias = evaluator.describeAlias(
        states[index], next: states[min(index + 1, states.count - 1)])
      return (alias ?? evaluator.describe(states[index])).map { Variable($0.name, $0.value) }
    }
    self.init()
    initial = values[0]
    steps = states.indices.dropFirst().map { index in
      let before = states[index - 1]
      let after = states[index]
      let changes = evaluator.changes(from: before, to: after).map { Variable($0.name, $0.after) }
      return Step(
        action: evaluator.describeStep(from: before, to: after), changes: changes,
        state: values[index])
    }
  }

  init(_ run: StatePath, _ evaluator: StateEvaluator) {
    self.init(states: run.states, evaluator)
    for index in steps.indices where steps[index].changes.isEmpty { steps[index].action = nil }
    stem = run.stem
    fairness = run.fairness
  }

  /// The run as TLC prints it: without stuttering steps, and with each state of a loop once.
  ///
  /// `backTo` is the state to which a loop returns, counted from 1; nil without such a loop.
  package var tlcForm: (states: [Step], backTo: Int?) {
    let first = Step(action: "Init", changes: [], state: initial)
    let start = [first] + steps.prefix(stem ?? steps.count).filter { $0.action != nil }
    let loop = steps.dropFirst(stem ?? steps.count).filter { $0.action != nil }
    return (start + loop.dropLast(), loop.isEmpty ? nil : start.count)
  }
}

extension ModelCheckResult.StateSpaceCounts {
  package init(_ counts: ExplorationCounts) {
    self.init()
    distinct = counts.distinct
    generated = counts.generated
    depth = counts.depth
    initial = counts.initial
    deadlocks = counts.deadlocks
    actions = counts.actions.map {
      ModelCheckResult.ActionCoverage(name: $0.name, taken: $0.taken, distinct: $0.distinct)
    }
    tableBytes = counts.tableBytes + counts.linkBytes
    frontierBytes = counts.frontierBytes
    spilledBytes = counts.spilledBytes
  }
}
