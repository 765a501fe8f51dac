import NocturneDeterminism

/// A named correctness property over the facts that a system emits.
///
/// An engine creates a monitor for each run, passes it every fact in order, and reads the result at
/// the end.
public struct Property<Fact: Sendable>: Sendable {
  /// The name that scenarios, reports and claims use, such as `Agreement`.
  public let name: String
  /// A one-sentence description.
  public let summary: String
  /// The corresponding TLA+ operator, such as `XavierPBFT!Agreement`.
  public let tla: String?
  /// A citation, if the formula is copied verbatim from a paper and may be wrong. Such a property
  /// is checked only on request.
  public var published: String?
  package let implementation: Implementation
  /// Makes the form of a hand-written monitor that a model check needs; nil if there is none.
  package var makeSearchMonitor: (@Sendable () -> any SearchMonitor<Fact>)?

  /// The formula; nil for a hand-written monitor.
  package var formula: FormulaProperty<Fact>? {
    if case .formula(let formula) = implementation { formula } else { nil }
  }

  /// The summary or else the formula, for reports. A likely mistake in the formula follows.
  package var meaning: String {
    guard let formula else { return summary }
    let pulse = AwaitedPulse(in: formula.text, formula.schema).map { " (Note: \($0.message).)" }
    return (summary.isEmpty ? formula.source : summary) + (pulse ?? "")
  }

  /// The way a property is checked.
  package enum Implementation: Sendable {
    /// A hand-written monitor, created for each run.
    case monitor(@Sendable () -> any Monitor<Fact>)
    /// A formula, checked together with the system's other formulas.
    case formula(FormulaProperty<Fact>)
  }

  package init(
    _ name: String, _ summary: String, tla: String? = nil,
    monitor: @escaping @Sendable () -> any Monitor<Fact>
  ) {
    self.name = name
    self.summary = summary
    self.tla = tla
    implementation = .monitor(monitor)
  }

  /// Creates a monitor for this property alone. It evaluates the property after every fact.
  package func makeMonitor() -> any Monitor<Fact> {
    switch implementation {
    case .monitor(let make): return make()
    case .formula(let formula):
      return SingleFormulaMonitor(monitor: formula.monitorFactory([formula.text]))
    }
  }

  init<Projection: FactProjection>(_ text: ParsedProperty, _ projection: Projection.Type)
  where Projection.Fact == Fact {
    name = text.name
    summary = text.summary
    tla = text.tla
    published = text.published
    implementation = .formula(
      FormulaProperty(text: text, schema: Projection.schema, isStateless: Projection.isStateless) {
        FormulaSetMonitor<Projection>($0)
      })
  }
}

/// A property given as a temporal formula over a system's propositions.
package struct FormulaProperty<Fact: Sendable>: Sendable {
  let text: ParsedProperty
  let schema: FactSchema
  /// See ``FactProjection/isStateless``.
  package let isStateless: Bool
  let monitorFactory: @Sendable ([ParsedProperty]) -> any FormulaSetMonitoring<Fact>

  /// The formula as it was written, on one line.
  package var source: String { text.text.singleLineText(in: text.range) }

  /// The propositions that the formula uses.
  package var propositions: [Proposition] { schema.propositions.filter { names($0.name) } }

  /// The values of facts that the formula cannot check.
  package var fieldConstraints: [FieldConstraint] { text.fieldConstraints }

  /// Whether the formula can have a pending obligation, such as an unfulfilled `F p`.
  package var isLiveness: Bool {
    guard let table = text.table else { return false }
    return (0..<table.stateCount).contains { table.verdict(UInt16($0)) == .presumablyFalse }
  }

  /// Returns whether the formula has a time bound that is not the named parameter.
  package func hasTimeBound(otherThan parameter: String) -> Bool {
    guard let span = text.bound?.span else { return false }
    return span != schema.parameters.firstIndex(of: parameter).map(TimeBoundDuration.parameter)
  }

  /// Returns whether the formula or its time bound uses the proposition with this name.
  package func names(_ proposition: String) -> Bool {
    let patterns = text.atoms.flatMap(\.allPatterns) + [text.bound?.after].compactMap(\.self)
    return patterns.contains { schema.propositions[$0.proposition].name == proposition }
  }

  /// Whether the formula compares something with a parameter of the run, such as the quorum.
  package var usesParameter: Bool { text.usesParameter }

  /// Whether the formula has a time bound.
  package var hasTimeBound: Bool { text.bound != nil }

  /// Whether the monitor finds every violation after finitely many steps.
  package var isSafety: Bool { text.store.isSafety(text.formula) }

  /// Whether the monitor can find any violation after finitely many steps.
  package var hasSafetyPart: Bool {
    guard let table = text.table else { return false }
    return (0..<table.stateCount).contains { table.verdict(UInt16($0)) == .false }
  }

  /// The formula of one instance, without time bounds. Its atoms are the bits of
  /// ``FormulaSetMonitoring/letter(of:for:)``.
  ///
  /// A binding without a fixed range counts only on the runs in which it occurs.
  package var instanceFormula: (formula: FormulaID, store: FormulaStore) {
    var store = text.store
    if text.hasFixedBindings { return (text.formula, store) }
    let occurs = store.make(.eventually, store.makeAtom("\u{1}occurs"))
    return (store.make(.implies, occurs, text.formula), store)
  }

  /// Creates one monitor for several properties of a system; nil if `properties` is empty.
  package static func makeMonitor(_ properties: [Self]) -> (any FormulaSetMonitoring<Fact>)? {
    properties.first.map { $0.monitorFactory(properties.map(\.text)) }
  }
}

/// Adapts a single formula to the ``Monitor`` protocol.
struct SingleFormulaMonitor<Fact: Sendable>: Monitor {
  var monitor: any FormulaSetMonitoring<Fact>

  mutating func runDidStart(correct: NodeSet) { monitor.runDidStart(correct: correct) }

  mutating func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition) -> Violation? {
    monitor.observe(fact, change, at: moment)
    monitor.evaluateStep()
    return monitor.popUnreportedViolation()?.violation
  }

  mutating func networkDidStabilise(core: NodeSet, within bound: UInt64, at moment: RunPosition) {
    monitor.networkDidStabilise(core: core, within: bound, at: moment)
  }

  func finalResult(end moment: RunPosition) -> MonitorResult {
    var monitor = monitor
    monitor.advance(to: moment)
    monitor.evaluateStep()
    return monitor.finalResult(0, end: moment)
  }

  var memory: MonitorMemoryUsage { monitor.memory }
}

/// Checks one property on one run, fact by fact.
package protocol Monitor<Fact> {
  associatedtype Fact

  /// Called before the first fact, with the set of correct nodes. Does nothing by default.
  mutating func runDidStart(correct: NodeSet)

  /// Processes a fact, and returns the violation that it causes. Reports only the first violation.
  mutating func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition) -> Violation?

  /// Called when the network stabilises (GST). Does nothing by default.
  ///
  /// - Parameters:
  ///   - core: The nodes that must make progress from now on.
  ///   - bound: The deadline in microseconds, from GST or from the request, whichever is later.
  ///   - moment: The time of GST.
  mutating func networkDidStabilise(core: NodeSet, within bound: UInt64, at moment: RunPosition)

  /// Returns the result at the end of the run. Not called after a violation.
  ///
  /// A safety property that was never exercised is vacuous.
  func finalResult(end moment: RunPosition) -> MonitorResult

  /// The monitor's memory use; zero by default.
  var memory: MonitorMemoryUsage { get }
}

extension Monitor {
  package mutating func runDidStart(correct: NodeSet) {}

  package var memory: MonitorMemoryUsage { MonitorMemoryUsage() }

  package mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition
  ) {}
}

/// A hand-written monitor for model checks. It is a value, and part of each state.
package protocol SearchMonitor<Fact> {
  associatedtype Fact

  /// Whether the fact can ever affect the property.
  func isRelevant(_ fact: Fact) -> Bool
  mutating func observe(_ fact: Fact, _ change: FactChange)
  var status: PropertyStatus { get }
  /// Encodes the state. Equal encodings must give equal verdicts for every continuation.
  func encodeState(into writer: inout CanonicalWriter)
}

/// The step, time and node of an event in a run.
public struct RunPosition: Equatable, Sendable {
  /// The number of the step, counted from 1; 0 before the first.
  public var step: UInt64
  /// Virtual time in microseconds.
  public var microseconds: UInt64
  /// The cluster index of the node that emitted the fact.
  public var node: UInt16

  package init(step: UInt64, microseconds: UInt64, node: UInt16) {
    self.step = step
    self.microseconds = microseconds
    self.node = node
  }
}
