public import Diagnostics
public import ModelChecking
import Synchronization
public import TLAPlus
import TemporalLogic

/// The result of model checking a specification. As in TLC, the first violation ends the search.
public struct SpecCheck: Sendable {
  /// The kind of violation or error.
  public enum Kind: String, Sendable {
    case invariant, action, temporal, assume, assert, deadlock, evaluation
  }

  /// A state of a counterexample.
  public struct State: Sendable {
    /// The action that led here, with its arguments; `Init` for the first state.
    public var action: String
    /// Each variable, or each field of the `ALIAS`, with its value in TLA+ syntax.
    public var values: [(name: String, value: String)]
    /// The parts that the step changed, such as `view[2]`.
    public var changes: [(name: String, before: String, after: String)]
  }

  /// Nil if no violation was found. If ``limit`` is set, nil proves nothing.
  public internal(set) var kind: Kind?
  /// The name of the violated invariant or property.
  public internal(set) var violated: String?
  /// The place of an error or of a false conjunct, and any warnings.
  public internal(set) var diagnostics: [Diagnostic] = []
  /// The limit that ended the search.
  public internal(set) var limit: SearchLimits.Reason?
  /// Nil if there was no search, because the module has only assumptions or one is false.
  public internal(set) var counts: ExplorationCounts?
  public internal(set) var trace: [State] = []
  /// For a lasso, the state to which the last state returns. States count from 1.
  public internal(set) var backTo: Int?
  /// Whether a counterexample stutters forever in its last state.
  public internal(set) var isStuttering = false
  /// The counterexample to a temporal property, with its stuttering steps and its fairness.
  public internal(set) var lasso: FairLasso?
  /// An upper bound on the probability that a fingerprint collision hid a state, such as `1.2e-9`.
  public internal(set) var collisionProbability = "0"
  /// The output of `Print` and `PrintT` in the assumptions.
  public internal(set) var printed: [String] = []

  /// Checks the assumptions, then safety, then liveness.
  ///
  /// - Throws: If the specification uses something unsupported.
  public init(_ specification: Specification, _ options: SearchOptions) throws(SpecError) {
    diagnostics = specification.warnings
    let evaluator = StateEvaluator(specification)
    do {
      if let place = try evaluator.checkAssumptions(printing: &printed) {
        (kind, diagnostics) = (.assume, diagnostics + [place])
      }
    } catch { try report(error) }
    guard kind == nil, specification.hasBehaviour else { return }
    var options = options
    (options.checksDeadlock, options.stopsAtViolation) = (specification.checksDeadlock, true)
    var system = TLASystem(specification)
    let result = try Self.search(evaluator) { () throws(ExplorationError) in
      try ModelChecker(system).explore(system.stateProperties, options)
    }
    if let (state, error) = system.firstFailure.value.withLock({ $0 }), state.isEmpty {
      try report(error)
      return
    }
    guard let result else { preconditionFailure("a system failed without an error") }
    (counts, limit) = (result.counts, result.limit)
    collisionProbability = result.collisionProbability
    try reportFirstViolation(result, &system, checksDeadlock: options.checksDeadlock)
    if kind != nil { limit = nil }
    if kind == nil && limit == nil { try checkLiveness(system, options, evaluator) }
    if kind == nil && result.counts.distinct == 0 {
      let message = "there is no initial state, so every property holds vacuously"
      diagnostics.append(evaluator.diagnostic(message, at: nil, .falseFormula, .warning))
    }
  }

  /// Runs a search, and turns the model checker's refusal into a diagnostic.
  ///
  /// - Returns: Nil if the system failed, and the search has no path to the failure.
  private static func search<Result>(
    _ evaluator: StateEvaluator, _ body: () throws(ExplorationError) -> Result
  ) throws(SpecError) -> Result? {
    do { return try body() } catch {
      if error == .failed { return nil }
      let reason =
        switch error {
        case .tooMany(let what, _): "it has more than 64 \(what)"
        case .notRepeatable: "a counterexample does not replay; the VIEW may hide too much"
        case .graph(.formulaTooLarge): "a conjunct of a temporal property is too large to translate"
        case .unsound(let reason): reason
        default: "\(error)"
        }
      let message = "cannot check this model: \(reason)"
      throw SpecError([evaluator.diagnostic(message, at: nil, .unsupported, .error)])
    }
  }

  /// Records an evaluation error as the result. Throws any other error, such as `unsupported`.
  private mutating func report(_ error: SpecError) throws(SpecError) {
    let code = error.diagnostics.first.flatMap { SpecDiagnostic(rawValue: $0.code) }
    guard code == .evaluation || code == .assertion || code == .tooLarge else { throw error }
    kind = code == .assertion ? .assert : .evaluation
    diagnostics += error.diagnostics
  }

  // MARK: Safety

  /// A level of the search can have several violations. This reports the one that TLC meets first.
  private mutating func reportFirstViolation(
    _ result: Exploration, _ system: inout TLASystem, checksDeadlock: Bool
  ) throws(SpecError) {
    // TLC meets a deadlock or an error in a state after that state's successors.
    let stuck = [result.failure, checksDeadlock ? result.deadlock : nil].compactMap { $0 }
    let candidates =
      result.properties.compactMap(\.path).map { ($0, [$0.start] + $0.steps.map(\.ordinal)) }
      + stuck.map { ($0, [$0.start] + $0.steps.map(\.ordinal) + [Int.max]) }
    let first = candidates.min { one, other in
      one.1.count == other.1.count
        ? one.1.lexicographicallyPrecedes(other.1) : one.1.count < other.1.count
    }
    guard let (path, order) = first else { return }
    do throws(SpecError) {
      let states = [path.initial] + path.steps.map(\.row)
      setTrace(states, system.evaluator)
      if order.last == .max {
        try system.forEachSuccessor(of: path.last.span) { _, _, _ in }
        kind = .deadlock
      } else {
        try explainViolation(at: states, &system)
      }
    } catch {
      try report(error)
      // TLC counts and shows a successor in which a variable has no value.
      guard order.last == .max, let values = system.evaluator.incompleteSuccessor else { return }
      counts?.generated += 1
      trace.append(State(action: "(incomplete)", values: values, changes: []))
    }
  }

  private mutating func explainViolation(at states: [[UInt32]], _ system: inout TLASystem)
    throws(SpecError)
  {
    let (evaluator, last) = (system.evaluator, states[states.count - 1])
    let before = states.dropLast().last
    for kind in [Kind.invariant, .action] {
      let state = kind == .action ? before ?? last : last
      evaluator.load(state.span, next: last.span)
      for property in system.specification.properties {
        let predicates =
          kind == .invariant
          ? property.invariants : before == nil ? property.initial : property.steps
        if try evaluator.test(predicates) { continue }
        (self.kind, violated) = (kind, property.name)
        let place = kind == .action && before != nil ? "for the last step" : "in the last state"
        let note = evaluator.explain(predicates, "this part of \(property.name) is false \(place)")
        return diagnostics += note.map { [$0] } ?? []
      }
    }
    _ = try system.letter(in: last.span)
    // The search met an error that does not repeat here. That can only be an exceeded limit,
    // because cached results make a second evaluation cheaper.
    guard let error = system.firstFailure.value.withLock({ $0?.error }) else {
      preconditionFailure("a violation does not repeat")
    }
    throw error
  }

  private mutating func setTrace(_ states: [[UInt32]], _ evaluator: StateEvaluator) {
    trace = states.indices.map { index in
      let (state, before) = (states[index], index == 0 ? nil : states[index - 1])
      let alias = evaluator.describeAlias(state, next: states[min(index + 1, states.count - 1)])
      return State(
        action: before.map { evaluator.describeStep(from: $0, to: state) } ?? "Init",
        values: alias ?? evaluator.describe(state),
        changes: before.map { evaluator.changes(from: $0, to: state) } ?? [])
    }
  }

  // MARK: Liveness

  private mutating func checkLiveness(
    _ safety: TLASystem, _ options: SearchOptions, _ evaluator: StateEvaluator
  ) throws(SpecError) {
    let (checks, specification) = (safety.livenessChecks(), safety.specification)
    if let constraint = (specification.constraints + specification.actionConstraints).first,
      !checks.isEmpty
    {
      let message = "a constraint can hide a violation of liveness, as it does in TLC"
      diagnostics.append(evaluator.diagnostic(message, at: constraint, .configuration, .warning))
    }
    for (system, properties) in checks {
      let result = try Self.search(evaluator) { () throws(ExplorationError) in
        try ModelChecker(system).checkTemporal(properties, stuttering: .everywhere, options)
      }
      if let (state, error) = system.firstFailure.value.withLock({ $0 }) {
        try report(error)
        return setTrace(Self.path(to: state, in: safety), evaluator)
      }
      guard let result else { preconditionFailure("a system failed without an error") }
      if let violation = result.properties.first(where: { $0.run != nil }), let run = violation.run
      {
        (kind, violated, lasso) = (.temporal, violation.name, run)
        return setTrace(of: run, evaluator)
      }
      limit = result.limit
      if limit != nil { return }
    }
  }

  private static func path(to state: [UInt32], in safety: TLASystem) -> [[UInt32]] {
    if state.isEmpty { return [] }
    var (system, options) = (safety, SearchOptions())
    (system.target, options.checksDeadlock, options.usesSymmetry) = (state, false, false)
    let result = try? ModelChecker(system).explore([system.stateProperties[0]], options)
    return result?.properties[0].path.map { [$0.initial] + $0.steps.map(\.row) } ?? [state]
  }

  private mutating func setTrace(of run: FairLasso, _ evaluator: StateEvaluator) {
    var states = [run.initial]
    for step in run.stem where step.row != states.last { states.append(step.row) }
    let start = states.count
    for step in run.cycle where step.row != states.last { states.append(step.row) }
    isStuttering = states.count == start
    if !isStuttering {
      states.removeLast()
      backTo = start
    }
    setTrace(states, evaluator)
  }
}
