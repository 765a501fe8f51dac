import Determinism
import Machine
import Outcomes
import TemporalLogic

/// The runtime monitors that check a run's properties, and the violations found so far.
struct PropertyMonitors<Fact: Sendable> {
  let properties: [Property<Fact>]
  /// The hand-written monitors. `monitorProperties` holds the property index of each. An array
  /// of tuples would copy a monitor on every mutation.
  var monitors: [any Monitor<Fact>] = []
  var monitorProperties: [Int] = []
  /// The property index of each temporal formula in `formulas`.
  private var formulaProperties: [Int] = []
  /// The property index of each obligation. In `formulas`, these follow the properties themselves.
  private var obligationProperties: [Int] = []
  var formulas: (any FormulaSetMonitoring<Fact>)?
  var violations: [Violation?]
  /// Whether facts were emitted since the formulas were last evaluated.
  var needsEvaluation = false
  private var hasCorrectNode = true
  private var lastStepWithFacts: UInt64?

  init(_ properties: [Property<Fact>]) {
    self.properties = properties
    violations = properties.map { _ in nil }
    var formulas: [FormulaProperty<Fact>] = []
    for (number, property) in properties.enumerated() {
      switch property.implementation {
      case .monitor(let make):
        monitors.append(make())
        monitorProperties.append(number)
      case .formula(let formula):
        formulas.append(formula)
        formulaProperties.append(number)
      }
    }
    for (number, formula) in zip(formulaProperties, formulas) {
      let obligations = formula.obligations
      formulas += obligations
      obligationProperties += obligations.map { _ in number }
    }
    self.formulas = FormulaProperty.makeMonitor(formulas)
  }

  /// Passes the set of correct nodes to every monitor, at the start of the run.
  mutating func beginRun(correct: NodeSet) {
    for index in monitors.indices { monitors[index].runDidStart(correct: correct) }
    formulas?.runDidStart(correct: correct)
    hasCorrectNode = !correct.isEmpty
    collectViolations()
  }

  var memory: MonitorMemoryUsage {
    monitors.reduce(into: formulas?.memory ?? MonitorMemoryUsage()) { sum, monitor in
      let part = monitor.memory
      sum.window += part.window
      sum.history += part.history
    }
  }

  var hasViolation: Bool { violations.contains { $0 != nil } }

  /// Passes a fact to every monitor whose property is not yet violated.
  mutating func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition) {
    for index in monitors.indices where violations[monitorProperties[index]] == nil {
      violations[monitorProperties[index]] = monitors[index].observe(fact, change, at: moment)
    }
    if formulas != nil {
      formulas?.observe(fact, change, at: moment)
      (needsEvaluation, lastStepWithFacts) = (true, moment.step)
    }
  }

  /// Evaluates the formulas on the facts of the current step.
  @inline(never)
  mutating func evaluateFormulas() {
    needsEvaluation = false
    formulas?.evaluateStep()
    collectViolations()
  }

  private mutating func collectViolations() {
    while let (number, violation) = formulas?.popUnreportedViolation() {
      if number < formulaProperties.count { violations[formulaProperties[number]] = violation }
    }
  }

  mutating func beginLivenessPhase(core: NodeSet, within bound: UInt64, at moment: RunPosition) {
    for index in monitors.indices where violations[monitorProperties[index]] == nil {
      monitors[index].networkDidStabilise(core: core, within: bound, at: moment)
    }
    formulas?.networkDidStabilise(core: core, within: bound, at: moment)
    collectViolations()
  }

  /// Returns the final verdicts. If a limit ended the run, unviolated properties are inconclusive.
  mutating func verdicts(end: RunPosition, _ ending: RunRecord.EndReason) -> [PropertyRunResult] {
    guard ending == .duration, lastStepWithFacts == end.step, formulas?.hasPulses == true else {
      return verdictsAfterAdvancing(to: end, ending)
    }
    // Advancing adds a step without the last pulses, which the run may never have if it goes on.
    evaluateFormulas()
    var copy = self
    var results = copy.verdictsAfterAdvancing(to: end, ending)
    for index in results.indices where hasCorrectNode && formula(index)?.canStallLater == true {
      results[index].result = finalVerdict(index, end, ending)
    }
    return results
  }

  private mutating func verdictsAfterAdvancing(to end: RunPosition, _ ending: RunRecord.EndReason)
    -> [PropertyRunResult]
  {
    formulas?.advance(to: end)
    // Such a run stays in its last state for ever, but a pulse lasts only one step.
    if ending == .quiet || ending == .schedule { formulas?.endLastStep() }
    evaluateFormulas()
    return properties.indices.map { index in
      let result: MonitorResult
      if let violation = violations[index] {
        result = MonitorResult(.violated, violation: violation)
      } else if ending.reachedLimit {
        result = MonitorResult(.inconclusive)
      } else {
        result = hasCorrectNode ? finalVerdict(index, end, ending) : MonitorResult(.vacuous)
      }
      return PropertyRunResult(
        name: properties[index].name, tla: properties[index].tla, result: result)
    }
  }

  /// Whether a property is like `G F p`, by its form or by the facts that are true now.
  func isEndless(_ property: Int) -> Bool {
    guard let number = formulaProperties.firstIndex(of: property), let formulas else {
      return false
    }
    let parts = obligationNumbers(of: property)
    return properties[property].formula?.hasFiniteWitnesses == false
      || (parts.isEmpty ? [number] : parts).contains(where: formulas.hasStandingDemand)
  }

  func stageCount(_ property: Int) -> Int { formula(property)?.stageCount ?? 1 }

  /// Returns nil for a hand-written monitor, and for a module, whose index follows the properties.
  func formula(_ property: Int) -> FormulaProperty<Fact>? {
    property < properties.count ? properties[property].formula : nil
  }

  /// The positions of a property's obligations in `formulas`.
  private func obligationNumbers(of property: Int) -> [Int] {
    obligationProperties.indices.filter { obligationProperties[$0] == property }
      .map { formulaProperties.count + $0 }
  }

  private func finalVerdict(_ property: Int, _ end: RunPosition, _ ending: RunRecord.EndReason)
    -> MonitorResult
  {
    if let number = formulaProperties.firstIndex(of: property), var formulas {
      var result = formulas.finalResult(number, end: end)
      if ending == .duration, result.verdict == .holds, result.repetition == nil, formulas.hasPulses
      {
        // A pulse in the very last step does not show that `G F p` holds.
        formulas.endLastStep()
        let later = formulas.finalResult(number, end: end)
        if later.verdict == .presumablyViolated { result = later }
      }
      // An instance that flaps may be met just now, while an open one is only new.
      let unsettled = ending == .duration ? result.unsettledBindings : nil
      if let unsettled {
        result.verdict = .presumablyViolated
        result.obligation =
          unsettled + "it has not settled: it fails if the run's second half repeats for ever"
      }
      guard let since = result.pendingSince else { return result }
      if unsettled == nil, result.repetition == .fails, since > end.microseconds / 2 {
        result.obligation?.append("; it does not settle")
      }
      let parts = obligationNumbers(of: property).map { formulas.finalResult($0, end: end) }
      let open = parts.filter { ![.holds, .vacuous].contains($0.verdict) }
      let oldest = open.map { $0.pendingSince ?? 0 }.min() ?? since
      // The next stage of a nested eventuality is no new obligation, so it keeps the age.
      if stageCount(property) > 1 {
        result.stageSince = max(since, oldest)
      } else {
        result.pendingSince = max(since, oldest)
      }
      return result
    }
    let own = monitorProperties.firstIndex(of: property)
    return own.map { monitors[$0].finalResult(end: end) } ?? MonitorResult(.inconclusive)
  }
}
