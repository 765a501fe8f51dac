import NocturneDeterminism
import NocturneDiagnostics

/// Monitors several formulas on one run, over a shared ``FactBase``.
package struct FormulaSetMonitor<Projection: FactProjection>: FormulaSetMonitoring {
  var projection = Projection()
  var base: FactBase
  var monitors: [ParametricMonitor]
  /// For each table, the monitors to notify when it changes.
  private let reevaluationRules: [[(monitor: Int, rule: ReevaluationRule)]]
  /// The monitors of `F[<= t after p]` formulas, each with the table that stores p.
  private let clockStarters: [(projectionID: Int, monitor: Int)]
  private let timedMonitors: [Int]
  /// See ``FactProjection/eventPropositions``.
  private let eventMonitors: [Int]
  private(set) var moment = RunPosition(step: 0, microseconds: 0, node: 0)
  private var horizon: UInt64 = 0
  private var reported: [Bool]

  /// - Precondition: `PropertyPlanner` accepts each property.
  init(_ properties: [ParsedProperty]) {
    var layout = FactTableLayout(Projection.schema)
    let plans = properties.map { property in
      let (plan, errors) = PropertyPlanner.makePlan(property, &layout)
      guard let plan else { preconditionFailure(errors.rendered) }
      return plan
    }
    base = FactBase(Projection.schema, projections: layout.projections)
    base.summed = SummedFacts(properties, Projection.schema, ofEvents: Projection.eventPropositions)
    monitors = plans.map { ParametricMonitor($0) }
    var reevaluationRules = [[(monitor: Int, rule: ReevaluationRule)]](
      repeating: [], count: layout.projections.count)
    var clockStarters: [(projectionID: Int, monitor: Int)] = []
    for (number, plan) in plans.enumerated() {
      for rule in plan.reevaluationRules {
        reevaluationRules[rule.pattern.projectionID].append((number, rule))
      }
      if let after = plan.after { clockStarters.append((after.projectionID, number)) }
    }
    self.reevaluationRules = reevaluationRules
    self.clockStarters = clockStarters
    timedMonitors = plans.indices.filter { plans[$0].span != nil }
    let ofEvents = Projection.eventPropositions
    eventMonitors = plans.indices.filter {
      !ofEvents.isEmpty && plans[$0].propositions.allSatisfy(ofEvents.contains)
    }
    reported = plans.map { _ in false }
    for text in properties.flatMap(\.strings) { _ = base.internName(text) }
  }

  package mutating func runWillStart(byzantine: NodeSet) {
    guard let proposition = base.schema.byzantine else { return }
    for node in byzantine { base.insert(proposition, FactValues(UInt64(node.index))) }
  }

  package mutating func runDidStart(correct: NodeSet) {
    projection.runDidStart(correct: correct, &base)
    for monitor in monitors.indices {
      monitors[monitor].instantiateForAllBindings(base, at: moment)
    }
    evaluateStep()
  }

  package mutating func observe(
    _ fact: Projection.Fact, _ change: FactChange, at moment: RunPosition
  ) {
    advance(to: moment)
    let earlier = base.changes.count
    projection.project(fact, change, at: moment, &base)
    if !eventMonitors.isEmpty { evaluateEvent(base.changes[earlier...]) }
    if base.loggedFact != nil { insertLoggedFact() }
  }

  /// A step can log many lines, and a pulse lasts only for its own.
  @inline(never)
  private mutating func insertLoggedFact() {
    guard let fact = base.loggedFact.take() else { return }
    if fact.beginsLine, base.hasSingleStepFacts {
      evaluateStep()
      base.expireSingleStepFacts()
    }
    base.insert(fact.proposition, fact.values)
    for monitor in monitors.indices { monitors[monitor].note(fact, base, at: moment) }
  }

  /// The end of the step evaluates these changes again, which only repeats a letter.
  private mutating func evaluateEvent(_ changes: ArraySlice<FactBase.TupleChange>) {
    let work = changes.flatMap { change in
      reevaluationRules[change.projectionID].filter { eventMonitors.contains($0.monitor) }.map {
        ($0.monitor, $0.rule, change)
      }
    }
    for (monitor, rule, change) in work {
      monitors[monitor].checkDeadline(base, at: moment)
      if rule.sequence >= 0 { monitors[monitor].updateMonotonicityChecker(change, rule, moment) }
    }
    for (monitor, rule, change) in work {
      monitors[monitor].reevaluateAffectedBindings(change, rule, base, moment)
    }
  }

  package mutating func observe(_ change: NodeChange, at moment: RunPosition) {
    guard isAffected(by: change) else { return }
    advance(to: moment)
    base.apply(change, of: NodeID(Int(moment.node)))
  }

  package mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition
  ) {
    advance(to: moment)
    projection.networkDidStabilise(core: core, within: bound, at: moment, &base)
    evaluateStep()
  }

  package mutating func advance(to next: RunPosition) {
    if next.step != moment.step || next.microseconds > moment.microseconds {
      evaluateStep()
      if base.hasSingleStepFacts { endPulses(before: next) }
    }
    moment = next
    base.beginStep(next)
  }

  private mutating func endPulses(before next: RunPosition) {
    base.expireSingleStepFacts()
    if next.step != moment.step + 1 {
      // Treat the steps without facts as one step, in which the expired facts are false.
      moment.step += 1
      reevaluateChangedFacts()
    } else if next.microseconds > moment.microseconds {
      // There is no step between the two, but a pulse must not last for the time between them.
      for change in base.changes {
        for (monitor, rule) in reevaluationRules[change.projectionID] {
          if timedMonitors.contains(monitor) {
            monitors[monitor].reevaluateAffectedBindings(change, rule, base, moment)
          } else if monitors[monitor].history != nil {
            monitors[monitor].recordEndOfPulse(change, rule, base, moment)
          }
        }
      }
    }
  }

  package mutating func endLastStep() {
    evaluateStep()
    base.expireSingleStepFacts()
    evaluateStep()
  }

  package mutating func evaluateStep() {
    if base.isDirty { return reevaluateChangedFacts() }
    for monitor in timedMonitors { monitors[monitor].checkDeadline(base, at: moment) }
  }

  private mutating func reevaluateChangedFacts() {
    for monitor in timedMonitors { monitors[monitor].checkDeadline(base, at: moment) }
    let changes = base.drainPendingChanges()
    for change in changes {
      let list = reevaluationRules[change.projectionID]
      for index in list.indices where list[index].rule.sequence >= 0 {
        monitors[list[index].monitor].updateMonotonicityChecker(change, list[index].rule, moment)
      }
      for starter in clockStarters where starter.projectionID == change.projectionID {
        monitors[starter.monitor].startDeadlineClock(at: moment)
      }
    }
    if base.testAndClearParameterChanged() {
      for monitor in monitors.indices { monitors[monitor].reevaluateAllBindings(base, moment) }
    }
    for change in changes {
      let list = reevaluationRules[change.projectionID]
      for index in list.indices {
        monitors[list[index].monitor].reevaluateAffectedBindings(
          change, list[index].rule, base, moment)
      }
    }
    base.reuseChangeBuffer(changes)
    if base.horizon > horizon {
      horizon = base.horizon
      for monitor in monitors.indices { monitors[monitor].collectGarbage(upTo: horizon - 1) }
    }
  }

  package mutating func popUnreportedViolation() -> (property: Int, violation: Violation)? {
    for monitor in monitors.indices where !reported[monitor] {
      if let violation = monitors[monitor].violation {
        reported[monitor] = true
        return (monitor, violation)
      }
    }
    return nil
  }

  package func finalResult(_ property: Int, end moment: RunPosition) -> MonitorResult {
    monitors[property].finalResult(base, at: moment)
  }

  package func steadyResult(_ property: Int, end moment: RunPosition) -> MonitorResult {
    monitors[property].steadyResult(base, at: moment)
  }

  package mutating func startOfOldestWait(_ property: Int) -> UInt64? {
    monitors[property].startOfOldestWait(base)
  }

  package var memory: MonitorMemoryUsage {
    monitors.map(\.memory).reduce(into: base.memory + projection.memory) { $0 = $0 + $1 }
  }
}

/// The interface through which engines check several formulas on one run.
package protocol FormulaSetMonitoring<Fact>: Sendable {
  associatedtype Fact

  /// Makes `byzantine` true of these nodes. Call it before ``runDidStart(correct:)``.
  mutating func runWillStart(byzantine: NodeSet)
  /// Called before the first fact, with the set of correct nodes.
  mutating func runDidStart(correct: NodeSet)
  mutating func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition)
  /// Called after the last facts of a node that crashes, and before the first of its restart.
  mutating func observe(_ change: NodeChange, at moment: RunPosition)
  /// Whether such a change of a node can affect any property, in any state.
  func isAffected(by change: NodeChange) -> Bool
  /// Called when the network stabilises (GST). `bound` is the progress deadline in microseconds.
  mutating func networkDidStabilise(core: NodeSet, within bound: UInt64, at moment: RunPosition)
  /// Moves to `moment`. In a new step, the single-step facts of the previous step become false.
  mutating func advance(to moment: RunPosition)
  /// Makes the single-step facts of the current step false, because no step follows.
  mutating func endLastStep()
  /// Evaluates the formulas on the new facts, and checks deadlines. Call after each step with
  /// facts.
  mutating func evaluateStep()
  /// Returns the next unreported violation, with the index of its property.
  mutating func popUnreportedViolation() -> (property: Int, violation: Violation)?
  /// The result at the end of the run, for a property with no reported violation.
  func finalResult(_ property: Int, end moment: RunPosition) -> MonitorResult
  /// The result if the run's second half repeats for ever. Only for a formula that
  /// ``FormulaProperty/isAboutSteadyState``.
  func steadyResult(_ property: Int, end moment: RunPosition) -> MonitorResult

  /// The start of the property's oldest open obligation, in microseconds; nil if none is open.
  mutating func startOfOldestWait(_ property: Int) -> UInt64?
  var memory: MonitorMemoryUsage { get }

  /// Stores full tuples instead of fingerprints, as state encoding requires. Call before any fact.
  ///
  /// - Parameter keepsAllFacts: Whether to turn off garbage collection.
  /// - Parameter hasCrashes: Whether the state must say which nodes hold each revocable fact.
  mutating func prepareForSearch(keepsAllFacts: Bool, hasCrashes: Bool)
  /// Whether the fact can affect any property, in any state.
  func isRelevant(_ fact: Fact) -> Bool
  /// Whether a fact holds that the next step will end.
  var hasPulses: Bool { get }
  /// Ends the pulses, unless a step without facts would change any formula's state.
  ///
  /// - Returns: Whether no pulse is left.
  mutating func endPulsesIfIrrelevant() -> Bool
  /// The values of a property's `forall` variables: all in their ranges, or those of current facts.
  func bindings(of property: Int) -> [FactValues]
  /// The current values of the atoms of ``FormulaProperty/instanceFormula``, for one binding.
  func letter(of property: Int, for binding: FactValues) -> UInt64
  /// The property's current status, ignoring time bounds.
  func status(_ property: Int) -> PropertyStatus
  /// Encodes the state that determines future verdicts, ignoring time.
  ///
  /// - Returns: Whether the encoding is complete.
  func encodeState(into writer: inout CanonicalWriter) -> Bool
  /// Encodes that state without the projection's part.
  func encodeFactsAndMonitors(into writer: inout CanonicalWriter)
}
