import NocturneDeterminism

/// Monitors one quantified property by trace slicing: one monitor instance per variable binding.
///
/// An instance takes a step when a fact that matches its binding changes. Instances in the idle
/// state are not stored.
///
/// - Source: Roșu and Chen, *Semantics and algorithms for parametric monitoring* (LMCS 8, 2012),
///   for slices of a run.
struct ParametricMonitor: Sendable {
  let plan: PropertyPlan
  private(set) var instances = MonitorInstanceTable()
  private(set) var sequences: [MonotonicityChecker]
  private(set) var violation: Violation?
  /// Whether the run has triggered the property, so that it does not hold vacuously.
  private(set) var isExercised = false
  /// The first step whose evaluation depended on garbage-collected facts.
  private(set) var firstUncertainStep: UInt64?
  /// The time in microseconds at which p first held, for `F[<= t after p]`; 0 without `after`.
  private(set) var deadlineClockStart: UInt64?
  /// Nil unless a simulation checks a formula like `G F p` or `F G p`.
  var history: LetterHistory?
  private var isBetweenSteps = false
  /// Nil until a log has given a fact.
  private var repeats: RepeatedPremises?

  init(_ plan: PropertyPlan) {
    if plan.property.isAboutSteadyState { history = LetterHistory() }
    self.plan = plan
    isExercised = plan.isProhibition
    sequences = plan.sequences.map {
      MonotonicityChecker(
        $0.pattern, $0.first, $0.second, kinds: plan.property.variables.map(\.kind))
    }
    if plan.after == nil { deadlineClockStart = 0 }
  }

  var memory: MonitorMemoryUsage {
    MonitorMemoryUsage(
      window: instances.bytes + sequences.reduce(0) { $0 + $1.bytes }, history: history?.bytes ?? 0)
  }

  // MARK: Processing facts

  /// Creates all instances before the first fact, if the bindings are known in advance.
  mutating func instantiateForAllBindings(_ base: FactBase, at moment: RunPosition) {
    guard plan.property.hasFixedBindings else { return }
    for bindings in plan.currentBindings(base) { advanceInstance(for: bindings, base, moment) }
  }

  /// Adds a new tuple to its `increasing` constraint. Must be called before atoms are evaluated.
  mutating func updateMonotonicityChecker(
    _ change: FactBase.TupleChange, _ rule: ReevaluationRule, _ moment: RunPosition
  ) {
    guard rule.sequence >= 0, change.kind == .inserted else { return }
    if sequences[rule.sequence].insertAndCheckOrder(change.tuple, slot: change.slot, moment.step) {
      isExercised = true
    }
    if sequences[rule.sequence].dependsOnCollectedFacts {
      firstUncertainStep = firstUncertainStep ?? moment.step
    }
  }

  /// Re-evaluates the formula for every variable binding that the changed fact can affect.
  mutating func reevaluateAffectedBindings(
    _ change: FactBase.TupleChange, _ rule: ReevaluationRule, _ base: FactBase,
    _ moment: RunPosition
  ) {
    var bindings = VariableBindings()
    guard plan.unify(rule.pattern, with: change.tuple, &bindings) else { return }
    if change.kind == .released {
      guard rule.bindsAllVariables else { return }
      guard plan.isMixed else { return removeInstance(bindings) }
      for whole in plan.completions(of: bindings, replacesRanged: false) { removeInstance(whole) }
      return
    }
    if rule.bindsAllVariables {
      let isInRange = plan.isInRange(bindings)
      if isInRange, plan.premise == nil, plan.sequences.isEmpty { isExercised = true }
      if plan.isMixed { return advanceInstances(completing: bindings, base, moment) }
      if isInRange { advanceInstance(for: bindings, base, moment) }
      return
    }
    advanceInstances(matching: bindings, base, moment)
    for (pattern, index) in rule.generators {
      let columns = base.projections[pattern.projectionID].table.keyColumns(of: index)
      var key = FactValues(count: columns.count)
      for (number, offset) in columns.enumerated() {
        key[number] = bindings.evaluateArgument(pattern.arguments[offset])
      }
      var row = base.projections[pattern.projectionID].table.firstMatchingRow(index, key)
      while row >= 0 {
        var found = bindings
        if plan.unify(
          pattern, with: base.projections[pattern.projectionID].table.valuesOfRow(row), &found)
        {
          if plan.isMixed {
            advanceInstances(completing: found, base, moment)
          } else {
            advanceInstance(for: found, base, moment)
          }
        }
        row = base.projections[pattern.projectionID].table.nextMatchingRow(index, key, after: row)
      }
    }
  }

  mutating func note(_ fact: LoggedFact, _ base: FactBase, at moment: RunPosition) {
    var own = repeats.take() ?? RepeatedPremises(plan.property)
    let deadline = plan.span.flatMap { boundInMicroseconds($0, base) }
    own.note(fact, at: moment, deadline: deadline, plan, base)
    repeats = own
  }

  /// Adds the time between two steps to the history. No instance moves, because that is no step.
  mutating func recordEndOfPulse(
    _ change: FactBase.TupleChange, _ rule: ReevaluationRule, _ base: FactBase,
    _ moment: RunPosition
  ) {
    isBetweenSteps = true
    reevaluateAffectedBindings(change, rule, base, moment)
    isBetweenSteps = false
  }

  /// Re-evaluates the formula for every stored binding that extends a partial binding.
  private mutating func advanceInstances(
    matching some: VariableBindings, _ base: FactBase, _ moment: RunPosition
  ) {
    if instances.count == 0 { return }
    for instance in instances.instances where instance.isLive {
      let isLike = (0..<plan.property.quantifiedCount).allSatisfy {
        !some.isBound($0) || some[$0] == instance.values[$0]
      }
      if isLike { advanceInstance(for: plan.makeBindings(instance.values), base, moment) }
    }
  }

  /// Re-evaluates all bindings after a parameter changed.
  mutating func reevaluateAllBindings(_ base: FactBase, _ moment: RunPosition) {
    advanceInstances(matching: VariableBindings(), base, moment)
    if plan.property.hasFixedBindings { return }
    for bindings in plan.currentBindings(base) { advanceInstance(for: bindings, base, moment) }
  }

  /// Removes the instance of a binding that no later fact will mention.
  private mutating func removeInstance(_ bindings: VariableBindings) {
    let values = plan.valuesOfForallVariables(bindings)
    let offset = instances.indexOfInstance(values)
    if offset >= 0 { instances.remove(offset) }
  }

  /// Re-evaluates a binding of the open variables, with each value of those that have a range.
  private mutating func advanceInstances(
    completing bindings: VariableBindings, _ base: FactBase, _ moment: RunPosition
  ) {
    // As in `forall k, r in 0..3: F done(k, r)`, a binding that no fact names can be pending too.
    let needsAll = history != nil || plan.table.verdict(plan.idleState) == .presumablyFalse
    if needsAll, plan.premise == nil { isExercised = true }
    for whole in plan.completions(of: bindings, replacesRanged: needsAll) {
      advanceInstance(for: whole, base, moment)
    }
  }

  private mutating func advanceInstance(
    for bindings: VariableBindings, _ base: FactBase, _ moment: RunPosition
  ) {
    if violation != nil || base.summed != nil && base.lostFact(of: plan.property) != nil { return }
    let values = plan.valuesOfForallVariables(bindings)
    let offset = instances.indexOfInstance(values)
    let before = offset < 0 ? plan.idleState : instances.instances[Int(offset)].state
    var letter: UInt64 = 0
    var evaluated = 0
    var isSettled = false
    while evaluated < plan.atoms.count, !isSettled || history != nil {
      if base.holds(plan.atoms[evaluated], bindings, sequences) { letter |= 1 << UInt64(evaluated) }
      evaluated += 1
      isSettled =
        plan.shortCircuit?.canSkipRemainingAtoms(before, letter: letter, of: evaluated) ?? false
    }
    if base.horizon > 0,
      plan.atoms[..<evaluated].contains(where: { base.dependsOnPrunedFacts($0, bindings) })
    {
      firstUncertainStep = firstUncertainStep ?? moment.step
      return
    }
    if let goal = plan.boundedAlways {
      return advanceTimeBoundedAlways(bindings, letter, goal, base, moment)
    }
    let after = plan.table.successor(before, letter)
    history?.append(letter, state: after, for: values, at: moment.microseconds)
    if isBetweenSteps { return }
    if let premise = plan.premise, !isExercised, premise[Int(letter)] {
      isExercised = plan.after == nil || deadlineClockStart != nil
    }
    let verdict = plan.table.verdict(after)
    if verdict == .false {
      let formatter = ViolationFormatter(plan: plan, base: base, sequences: sequences)
      violation = formatter.makeSafetyViolation(bindings, letter, at: moment)
    } else if after != plan.idleState || verdict == .presumablyFalse
      || plan.property.hasFixedBindings || history != nil
    {
      instances.insertOrUpdate(
        values, at: offset, state: after, isPending: verdict == .presumablyFalse, moment)
    } else if offset >= 0 {
      instances.remove(offset)
    }
  }

  /// Advances the monitor of `G (p -> G[<=t] q)`. It is in state 1 while p holds, in state 2 for
  /// time t afterwards, and otherwise in state 0.
  private mutating func advanceTimeBoundedAlways(
    _ bindings: VariableBindings, _ letter: UInt64, _ goal: [Bool], _ base: FactBase,
    _ moment: RunPosition
  ) {
    let values = plan.valuesOfForallVariables(bindings)
    let offset = instances.indexOfInstance(values)
    let before = offset < 0 ? 0 : instances.instances[Int(offset)].state
    let after: UInt16 = plan.premise?[Int(letter)] == true ? 1 : before == 0 ? 0 : 2
    isExercised = isExercised || after > 0
    if after > 0, !goal[Int(letter)] {
      violation = ViolationFormatter(plan: plan, base: base, sequences: sequences)
        .makeSafetyViolation(bindings, letter, at: moment)
    } else if after > 0 || plan.property.hasFixedBindings {
      instances.insertOrUpdate(values, at: offset, state: after, isPending: after == 2, moment)
    }
  }

  /// Garbage-collects the state up to and including `slot`.
  mutating func collectGarbage(upTo slot: UInt64) {
    for number in sequences.indices { sequences[number].collectGarbage(upTo: slot) }
  }

  // MARK: Time bounds

  /// Starts the time bound. Called when the pattern of the `after` clause holds.
  mutating func startDeadlineClock(at moment: RunPosition) {
    if deadlineClockStart != nil { return }
    deadlineClockStart = moment.microseconds
    if instances.oldestPendingInstance() != nil { isExercised = true }
  }

  /// Records a violation if the oldest obligation has missed its deadline. Call before applying new
  /// facts, so that a late fact does not fulfil the obligation.
  mutating func checkDeadline(_ base: FactBase, at moment: RunPosition) {
    if plan.boundedAlways != nil { return removeExpiredInstances(base, moment) }
    guard violation == nil, let span = plan.span, let deadlineClockStart,
      let limit = boundInMicroseconds(span, base),
      let oldest = instances.oldestPendingInstance(), let since = oldest.openSince,
      moment.microseconds > max(since.microseconds, deadlineClockStart) + limit
    else { return }
    let formatter = ViolationFormatter(plan: plan, base: base, sequences: sequences)
    let pending = formatter.describePendingEventuality(
      plan.makeBindings(oldest.values), since: since)
    let age = Ticks(moment.microseconds) - Ticks(since.microseconds)
    violation = Violation(
      at: moment, "\(pending), for \(age); the bound is \(Ticks(limit))", against: since.step)
  }

  /// Resets the instances of `G[<=t]` whose time bound has passed.
  private mutating func removeExpiredInstances(_ base: FactBase, _ moment: RunPosition) {
    guard let span = plan.span, let limit = boundInMicroseconds(span, base) else { return }
    while let oldest = instances.oldestPendingInstance(), let since = oldest.openSince,
      moment.microseconds > since.microseconds + limit
    {
      let offset = instances.indexOfInstance(oldest.values)
      // A fact that does not name the binding reaches only the instances that exist.
      if plan.property.hasFixedBindings {
        instances.insertOrUpdate(oldest.values, at: offset, state: 0, isPending: false, moment)
      } else {
        instances.remove(offset)
      }
    }
  }

  private func boundInMicroseconds(_ span: TimeBoundDuration, _ base: FactBase) -> UInt64? {
    switch span {
    case .microseconds(let value): value
    case .parameter(let parameter): base.parameters[parameter]
    }
  }

  // MARK: Result

  /// The property's result at the end of a run.
  func finalResult(_ base: FactBase, at moment: RunPosition) -> MonitorResult {
    var end = self
    end.checkDeadline(base, at: moment)
    if let violation = end.violation { return MonitorResult(.violated, violation: violation) }
    if let doubt = doubtAboutSum(base) { return MonitorResult(doubt: doubt) }
    if let firstUncertainStep {
      return MonitorResult(
        .inconclusive, obligation: "step \(firstUncertainStep) depends on garbage-collected facts")
    }
    if let late = base.lateFacts.first(where: { plan.propositions.contains($0.proposition) }) {
      return MonitorResult(
        .inconclusive,
        obligation: "step \(late.step) refers to slot \(late.slot), which was garbage-collected")
    }
    if plan.after != nil, deadlineClockStart == nil { return MonitorResult(.vacuous) }
    var result = MonitorResult(isExercised ? .holds : .vacuous)
    if plan.boundedAlways == nil, let oldest = end.instances.oldestPendingInstance(),
      let since = oldest.openSince
    {
      let formatter = ViolationFormatter(plan: plan, base: base, sequences: sequences)
      result = MonitorResult(
        .presumablyViolated,
        obligation: formatter.describePendingEventuality(
          plan.makeBindings(oldest.values), since: since))
      result.pendingSince = since.microseconds
    } else if let open = repeats?.late ?? repeats?.oldest(plan, base) {
      let name = base.schema.propositions[open.premise].name
      let time = Ticks(open.since.microseconds)
      let cause =
        open.isGoal
        ? "a log has '\(name)' last at \(time), and only that line keeps \(plan.property.name) true"
        : "a log repeats '\(name)' at \(time), and only an earlier line meets that wait of "
          + plan.property.name
      result = MonitorResult(
        doubt: cause + "; give each of its patterns 'lifetime: pulsed' if each line counts, or "
          + "'lifetime: latched' if once is enough")
      if repeats?.late == nil { result.pendingSince = open.since.microseconds }
    }
    return result
  }

  /// Says why its `sum` is wrong; nil if no fact is lost.
  func doubtAboutSum(_ base: FactBase) -> String? {
    base.lostFact(of: plan.property).map {
      "two facts '\(base.schema.propositions[$0].name)' are equal, and the 'sum' of "
        + "\(plan.property.name) counts them once; give that fact a field with an ID of its own"
        + (base.summed?.replayed.contains($0) == true
          ? "" : ", or the lifetime 'durable' if a repeat means the same")
    }
  }

  /// The result if the second half of the run repeats for ever.
  func steadyResult(_ base: FactBase, at moment: RunPosition) -> MonitorResult {
    var last = finalResult(base, at: moment)
    if last.doubt != nil, last.pendingSince ?? 0 > moment.microseconds / 2 {
      last = MonitorResult(.presumablyHolds)
    }
    if [.violated, .inconclusive].contains(last.verdict) { return last }
    guard let failing = history?.failingBinding(end: moment.microseconds, plan) else {
      return last.verdict == .presumablyViolated ? MonitorResult(.presumablyHolds) : last
    }
    let formatter = ViolationFormatter(plan: plan, base: base, sequences: sequences)
    let bindings = plan.makeBindings(failing)
    let index = instances.indexOfInstance(failing)
    let since = index < 0 ? nil : instances.instances[Int(index)].openSince
    var result = MonitorResult(.presumablyViolated)
    if let since, since.microseconds <= moment.microseconds / 2 {
      result.obligation = formatter.describePendingEventuality(bindings, since: since)
      result.pendingSince = since.microseconds
    } else {
      result.obligation = formatter.describeBindings(bindings) + plan.property.bodyText
    }
    return result
  }

  /// The start of the oldest open obligation, in microseconds; nil if none is open. It is 0 after
  /// a violation, because the formula can then never be met.
  mutating func startOfOldestWait(_ base: FactBase) -> UInt64? {
    if violation != nil { return 0 }
    let own = instances.oldestPendingInstance()?.openSince?.microseconds
    guard let repeated = repeats?.oldest(plan, base) else { return own }
    return min(own ?? .max, repeated.since.microseconds)
  }
}
