import NocturneKit

extension Property<LedgerFact> {
  /// Whether the order of the events decides it, whatever else the replicas do.
  var isAboutEvents: Bool { usesOnlyEvents && formula?.hasTimeBound != true }

  /// Whether it names no fact and no parameter of the ledger itself.
  var usesOnlyEvents: Bool {
    guard let formula else { return name == Panic.property }
    return !formula.usesParameter
      && formula.propositions.allSatisfy {
        LedgerProjection.schema.propositionIndex(of: $0.name) == nil
      }
  }
}

/// Checks an application's properties on a sequence of events. Event number n is step n.
struct EventMonitors {
  private let formulaNames: [String]
  private var formulas: (any FormulaSetMonitoring<LedgerFact>)?
  private var panic: Violation?
  private var position = RunPosition(step: 0, microseconds: 0, node: 0)

  /// - Precondition: Each property `isAboutEvents`.
  init(_ properties: [Property<LedgerFact>]) {
    formulaNames = properties.filter { $0.formula != nil }.map(\.name)
    formulas = FormulaProperty.makeMonitor(properties.compactMap(\.formula))
    formulas?.prepareForSearch(keepsAllFacts: true, hasCrashes: false)
    formulas?.runDidStart(correct: NodeSet(0..<1))
  }

  var bytes: Int { formulas.map { $0.memory.window + $0.memory.history } ?? 0 }

  mutating func observe(_ folded: FoldedEvent) {
    position.step += 1
    position.microseconds = folded.event.time
    for fact in folded.facts {
      panic = panic ?? PanicMonitor().observe(fact, .latch, at: position)
      formulas?.observe(fact, .latch, at: position)
    }
    formulas?.evaluateStep()
  }

  var verdicts: [Verdict] {
    (formulaNames + [Panic.property]).map { result(of: $0).verdict }
  }

  /// The result if no further event comes.
  func result(of name: String) -> MonitorResult {
    guard let index = formulaNames.firstIndex(of: name),
      var result = formulas?.finalResult(index, end: position)
    else {
      return MonitorResult(panic == nil ? .holds : .violated, violation: panic)
    }
    // All replicas emit the same facts, so it does not matter which was first.
    result.violation?.explanation.replace(") at node 0", with: ")")
    result.obligation?.replace(" since step ", with: " since event ")
    return result
  }

  func encodeState(into writer: inout CanonicalWriter) {
    writer.encode(panic != nil)
    let isComplete = formulas?.encodeState(into: &writer) ?? true
    precondition(isComplete, "the monitors have kept all facts, so they can encode their state")
  }
}
