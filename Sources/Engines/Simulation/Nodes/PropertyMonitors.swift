import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The way in which a property demands progress.
enum ProgressKind: Equatable {
  case none
  /// Like `G (p -> F q)`, which has one stage.
  case waits(stages: Int)
  /// Like `G F p` and `F G p`.
  case steadyState
}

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
  private let known: [Symptom]
  /// The first known panic. Its monitor goes on, because another panic may follow.
  private var knownPanic: (property: Int, violation: Violation)?
  /// Whether facts were emitted since the formulas were last evaluated.
  var needsEvaluation = false
  private var hasCorrectNode = true

  init(_ properties: [Property<Fact>], known: [Symptom]) {
    self.properties = properties
    self.known = known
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
    for (number, formula) in zip(formulaProperties, formulas) where !formula.isAboutSteadyState {
      let obligations = formula.obligations
      formulas += obligations
      obligationProperties += obligations.map { _ in number }
    }
    self.formulas = FormulaProperty.makeMonitor(formulas)
  }

  /// Passes the correct and the Byzantine nodes to every monitor, at the start of the run.
  mutating func beginRun(nodeCount: Int, byzantine: NodeSet) {
    let correct = NodeSet(0..<nodeCount).subtracting(byzantine)
    for index in monitors.indices { monitors[index].runDidStart(correct: correct) }
    formulas?.runWillStart(byzantine: byzantine)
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

  var hasUnknownViolation: Bool {
    violations.indices.contains { index in
      violations[index].map { !isKnown($0, of: index) } == true
    }
  }

  private func isKnown(_ violation: Violation, of property: Int) -> Bool {
    known.contains(Symptom(property: properties[property].name, signature: violation.signature))
  }

  /// Passes a fact to every monitor whose property is not yet violated.
  mutating func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition) {
    for index in monitors.indices where violations[monitorProperties[index]] == nil {
      if let violation = monitors[index].observe(fact, change, at: moment) {
        record(violation, of: monitorProperties[index])
      }
    }
    if formulas != nil {
      formulas?.observe(fact, change, at: moment)
      needsEvaluation = true
    }
  }

  @inline(never)
  private mutating func record(_ violation: Violation, of property: Int) {
    if violation.signature != nil, isKnown(violation, of: property) {
      knownPanic = knownPanic ?? (property, violation)
    } else {
      violations[property] = violation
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
    formulas?.advance(to: end)
    // Such a run stays in its last state for ever, but a pulse lasts only one step.
    if ending == .quiet || ending == .schedule { formulas?.endLastStep() }
    evaluateFormulas()
    return properties.indices.map { index in
      let result: MonitorResult
      if let violation = violations[index] {
        result = MonitorResult(.violated, violation: violation)
      } else if let knownPanic, knownPanic.property == index {
        result = MonitorResult(.violated, violation: knownPanic.violation)
      } else if ending.reachedLimit {
        result = MonitorResult(.inconclusive)
      } else {
        result = hasCorrectNode ? finalResult(of: index, at: end) : MonitorResult(.vacuous)
      }
      return PropertyRunResult(
        name: properties[index].name, tla: properties[index].tla, result: result)
    }
  }

  private func finalResult(of property: Int, at end: RunPosition) -> MonitorResult {
    if let number = formulaProperties.firstIndex(of: property), let formulas {
      return formulas.finalResult(number, end: end)
    }
    let own = monitorProperties.firstIndex(of: property)
    return own.map { monitors[$0].finalResult(end: end) } ?? MonitorResult(.inconclusive)
  }

  // MARK: Progress

  /// It is `none` for a hand-written monitor, and for a module, whose index follows the properties.
  func progressKind(of property: Int) -> ProgressKind {
    guard hasCorrectNode, property < properties.count, let formula = properties[property].formula
    else { return .none }
    if formula.isAboutSteadyState { return .steadyState }
    return formula.isLiveness ? .waits(stages: formula.stageCount) : .none
  }

  /// Lets the next evaluation end the pulses of earlier steps, and check the deadlines.
  mutating func advance(to moment: RunPosition) {
    formulas?.advance(to: moment)
    needsEvaluation = true
  }

  /// The start of a property's oldest open obligation, and that of the oldest among its parts, in
  /// microseconds. Returns nil if none is open, or if the property is violated.
  mutating func oldestWait(of property: Int, at moment: RunPosition) -> (
    whole: UInt64, stage: UInt64
  )? {
    guard violations[property] == nil else { return nil }
    guard let number = formulaProperties.firstIndex(of: property) else {
      let result = finalResult(of: property, at: moment)
      let since = result.pendingSince ?? 0
      return result.verdict == .presumablyViolated ? (since, since) : nil
    }
    guard let whole = formulas?.startOfOldestWait(number) else { return nil }
    var oldestPart: UInt64?
    for (part, owner) in obligationProperties.enumerated() where owner == property {
      guard let since = formulas?.startOfOldestWait(formulaProperties.count + part) else {
        continue
      }
      oldestPart = min(since, oldestPart ?? .max)
    }
    return (whole, oldestPart ?? whole)
  }

  /// The result of a formula like `G F p`, if the run's second half repeats for ever.
  func steadyResult(of property: Int, at end: RunPosition) -> MonitorResult {
    formulaProperties.firstIndex(of: property).flatMap { formulas?.steadyResult($0, end: end) }
      ?? MonitorResult(.inconclusive)
  }
}
