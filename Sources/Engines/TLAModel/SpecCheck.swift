import NocturneDeterminism
import NocturneDiagnostics
import NocturneModelChecking
import NocturneOutcomes
import Synchronization
import NocturneTLAPlus
import NocturneTemporalLogic

/// The result of model checking a specification. As in TLC, the first violation ends the search.
package struct SpecCheck: Sendable {
  /// The kind of violation or error.
  package enum Kind: String, Sendable {
    case invariant, action, temporal, assume, assert, deadlock, evaluation, postcondition
    /// A predicate of `_POSSIBLE` is never true.
    case impossible
  }

  /// Nil if no violation was found. Unless the record is complete, nil proves nothing.
  package internal(set) var kind: Kind?
  /// The name of the violated invariant, property or postcondition.
  package internal(set) var violated: String?
  /// The place of an error or of a false conjunct, and any warnings.
  package internal(set) var diagnostics: [Diagnostic] = []
  /// The counts, and the verdicts. After a violation it has only the violated property.
  package internal(set) var record: ModelCheckResult
  /// The run that leads to the violation or the error.
  package internal(set) var trace: ExampleTrace?
  /// The output of `Print` and `PrintT` in the assumptions.
  package internal(set) var printed: [String] = []

  /// The predicates of `_POSSIBLE` that the latest search has not seen to be true.
  private var unwitnessed: [String] = []

  /// Checks the assumptions, then safety, then liveness, then the postconditions.
  ///
  /// - Parameters:
  ///   - specification: The specification.
  ///   - options: The limits and the workers.
  ///   - walks: If set, random walks check only safety, in place of the search.
  /// - Throws: If the specification uses something unsupported, or if the disk fails.
  package init(
    _ specification: Specification, _ options: SearchOptions, walks: RandomWalks? = nil
  ) throws(SpecCheckError) {
    precondition(walks != nil || !specification.takesSamples, "a search of samples proves nothing")
    var options = options
    options.checksDeadlock = specification.checksDeadlock
    options.stopsAtViolation = true
    // The registers must see the states one by one, and in order.
    if specification.setsRegisters {
      options.workers = SingleWorker()
      options.batch = 1
    }
    record = ModelCheckResult(
      model: "", variant: "", search: walks == nil ? "bfs" : "random",
      workers: options.workers.count, isComplete: false, limit: nil, counts: .init(),
      collisionProbability: "0")
    record.engine = .tla
    if specification.hasSymmetry, options.usesSymmetry, walks == nil {
      record.reductions = ["symmetry"]
    }
    let evaluator = StateEvaluator(specification)
    evaluator.setFigure(
      "config",
      to: .record([
        "mode": walks == nil ? "bfs" : "simulate", "worker": 1,
        "deadlock": .bool(options.checksDeadlock),
        "depth": .int(walks.map { $0.steps + 1 } ?? -1), "traces": .int(walks?.walks ?? -1),
      ]))
    do {
      if let place = try evaluator.checkAssumptions(printing: &printed) {
        kind = .assume
        diagnostics = [place]
      }
    } catch { try report(error) }
    if isOpen, specification.hasBehaviour { try search(specification, options, walks, evaluator) }
    if isOpen, walks == nil, record.counts.distinct > 0, let name = unwitnessed.first {
      kind = .impossible
      violated = name
    }
    if isOpen { try checkPostconditions(of: specification, walks: walks?.walks, evaluator) }
    record.isComplete = isOpen && walks == nil
    diagnostics = specification.warnings + specification.evaluationWarnings + diagnostics
    addVerdicts(of: specification)
  }

  /// Whether neither a violation nor a limit has come so far.
  private var isOpen: Bool { kind == nil && record.limit == nil }

  private mutating func search(
    _ specification: Specification, _ options: SearchOptions, _ walks: RandomWalks?,
    _ evaluator: StateEvaluator
  ) throws(SpecCheckError) {
    // Replays and later searches repeat steps, and with them each `TLCSet`.
    let restoreRegisters = Mutex(specification.saveRegisters())
    defer { restoreRegisters.withLock { $0() } }
    var first = options
    first.limits.shouldStop = {
      restoreRegisters.withLock { $0 = specification.saveRegisters() }
      return options.limits.shouldStop()
    }
    var system = TLASystem(specification)
    try checkSafety(system, first, walks, evaluator)
    guard isOpen, walks == nil else { return }
    // A `VIEW` can hide a violation, so a proof may need all states. They may have no end.
    var exact = options
    if specification.hasView {
      exact.limits.states = min(options.limits.states, 20 * record.counts.distinct + 200_000)
    }
    let hidden = specification.hiddenVariablesThatMatter.joined(separator: ", ")
    if !hidden.isEmpty {
      let counts = record.counts
      system.usesView = false
      try checkSafety(system, exact, nil, evaluator)
      if kind == nil { record.counts = counts }
      if record.limit != nil { warnAboutView(which: "hides \(hidden)", evaluator) }
    }
    if isOpen { try checkLiveness(system, options, exact: exact, evaluator) }
  }

  mutating func warnAboutView(which effect: String, _ evaluator: StateEvaluator) {
    let message =
      "nothing is violated under the VIEW, which \(effect); a proof needs the search without it, and that did not finish"
    diagnostics.append(evaluator.diagnostic(message, at: nil, .configuration, .warning))
  }

  private mutating func checkSafety(
    _ system: TLASystem, _ options: SearchOptions, _ walks: RandomWalks?,
    _ evaluator: StateEvaluator
  ) throws(SpecCheckError) {
    var system = system
    let result = try Self.catching(evaluator) { () throws(ExplorationError) in
      guard let walks else {
        return try ModelChecker(system).explore(system.stateProperties, options)
      }
      return try ModelChecker(system).walk(walks, system.stateProperties, options)
    }
    if let (state, error) = system.firstFailure.value.withLock({ $0 }), state.isEmpty {
      return try report(error)
    }
    guard let result else { preconditionFailure("a system failed without an error") }
    record.counts = .init(result.counts)
    record.collisionProbability = result.collisionProbability
    unwitnessed = result.properties.suffix(system.specification.possibilities.count)
      .filter { $0.path == nil }.map(\.name)
    try reportFirstViolation(result, &system, checksDeadlock: options.checksDeadlock)
    if isOpen { record.limit = result.limit?.rawValue }
  }

  /// Runs a search, and turns the model checker's refusal into a diagnostic.
  ///
  /// - Returns: Nil if the system failed, and the search has no path to the failure.
  static func catching<Result>(
    _ evaluator: StateEvaluator, _ body: () throws(ExplorationError) -> Result
  ) throws(SpecCheckError) -> Result? {
    do { return try body() } catch {
      if error == .failed { return nil }
      if case .spill(let error) = error { throw .spill(error) }
      let reason =
        switch error {
        case .tooMany(let what, _): "it has more than 64 \(what)"
        case .notRepeatable: "a counterexample does not replay, because of the VIEW or of TLCGet"
        case .graph(.formulaTooLarge): "a conjunct of a temporal property is too large to translate"
        case .unsound(let reason): reason
        default: "\(error)"
        }
      let message = "cannot check this model: \(reason)"
      throw .refused([evaluator.diagnostic(message, at: nil, .unsupported, .error)])
    }
  }

  /// Records an evaluation error or a limit as the result. Throws any other error.
  mutating func report(_ error: SpecError) throws(SpecCheckError) {
    switch error.diagnostics.first.flatMap({ SpecDiagnostic(rawValue: $0.code) }) {
    case .evaluation: kind = .evaluation
    case .assertion: kind = .assert
    case .tooLarge: record.limit = "evaluation"
    default: throw .refused(error.diagnostics)
    }
    diagnostics += error.diagnostics
  }

  private mutating func checkPostconditions(
    of specification: Specification, walks: Int?, _ evaluator: StateEvaluator
  ) throws(SpecCheckError) {
    let counts = record.counts
    let all: [(name: String, value: Int)] = [
      ("distinct", counts.distinct), ("generated", counts.generated), ("diameter", counts.depth),
      ("initial", counts.initial), ("queue", 0), ("worker", 0), ("traces", walks ?? 0),
    ]
    // Walks do not count these two.
    let figures: [(key: TLAValue, value: TLAValue)] =
      all
      .filter { walks == nil || !["distinct", "initial"].contains($0.name) }
      .map { (.string($0.name), .int($0.value)) }
    for case (.string(let name), let value) in figures + [("stats", .function(figures))] {
      evaluator.setFigure(name, to: value)
    }
    evaluator.load(Span(), next: Span())
    for (name, formula) in specification.postconditions where isOpen {
      do {
        if try evaluator.test(formula) { continue }
        kind = .postcondition
        violated = name
        diagnostics +=
          evaluator.explain([formula], "this part of \(name) is false").map { [$0] } ?? []
      } catch { try report(error) }
    }
  }

  private mutating func addVerdicts(of specification: Specification) {
    func add(_ name: String, _ verdict: Verdict, about: String = "") {
      record.properties.append(
        .init(
          name: name, about: about, verdict: verdict, expected: nil,
          example: kind == nil ? nil : trace))
      record.properties[record.properties.count - 1].isAboutRuns = trace != nil
    }
    switch kind {
    case .assume: return add("Assumptions", .violated, about: "every ASSUME is true")
    case .assert: return add("Assertions", .violated, about: "every Assert is true")
    case .evaluation: return add("Evaluation", .violated, about: "every expression has a value")
    case .deadlock: return add("NoDeadlock", .violated, about: "every state has a next step")
    case .impossible: return add(violated ?? "", .violated, about: "it is true in some run")
    case .invariant, .action, .temporal, .postcondition: return add(violated ?? "", .violated)
    case nil: break
    }
    var evidence = Evidence(run: nil, coverage: record.isComplete ? .complete : .partial)
    var names = specification.properties.map(\.name) + specification.postconditions.map(\.name)
    names += specification.possibilities.map(\.name)
    if specification.hasBehaviour {
      evidence.isExercised = record.counts.distinct > 0 || !record.isComplete
      if specification.checksDeadlock { names.append("NoDeadlock") }
    } else {
      names.append("Assumptions")
    }
    for name in names { add(name, evidence.verdict) }
    if record.search == "random" { markSkippedByWalks(in: specification) }
    // An error in an evaluation is a failure too, so even a model without properties can end open.
    if record.properties.isEmpty { add("Evaluation", evidence.verdict) }
    guard evidence.verdict == .holds, !specification.constraintNames.isEmpty else { return }
    let constraints = specification.constraintNames.joined(separator: " and ")
    for index in record.properties.indices {
      record.properties[index].addPremise("every run stays within the constraint \(constraints)")
    }
  }

  /// A finite walk cannot violate liveness, nor show that something never happens.
  private mutating func markSkippedByWalks(in specification: Specification) {
    record.unexplored =
      specification.properties.filter { !$0.temporal.isEmpty }.map(\.name) + unwitnessed
    for index in record.properties.indices
    where record.unexplored.contains(record.properties[index].name) {
      record.properties[index].premise = "random walks test only safety, so leave out --simulate"
    }
  }

  // MARK: Safety

  /// A level of the search can have several violations. This reports the one that TLC meets first.
  private mutating func reportFirstViolation(
    _ result: Exploration, _ system: inout TLASystem, checksDeadlock: Bool
  ) throws(SpecCheckError) {
    // TLC meets a deadlock or an error in a state after that state's successors.
    let stuck = [result.failure, checksDeadlock ? result.deadlock : nil].compactMap { $0 }
    let invariants = result.properties.dropLast(system.specification.possibilities.count)
    let candidates =
      invariants.compactMap(\.path).map { ($0, [$0.start] + $0.steps.compactMap(\.ordinal)) }
      + stuck.map { ($0, [$0.start] + $0.steps.compactMap(\.ordinal) + [Int.max]) }
    let first = candidates.min { one, other in
      one.1.count == other.1.count
        ? one.1.lexicographicallyPrecedes(other.1) : one.1.count < other.1.count
    }
    guard let (path, order) = first else { return }
    do throws(SpecError) {
      trace = .init(states: path.states, system.evaluator)
      if order.last == .max {
        try system.forEachSuccessor(of: path.last.span) { _, _, _ in }
        kind = .deadlock
      } else {
        try explainViolation(at: path.states, &system)
      }
    } catch {
      try report(error)
      // TLC counts and shows a successor in which a variable has no value.
      guard order.last == .max, let values = system.evaluator.incompleteSuccessor else { return }
      record.counts.generated += 1
      let state = values.map { ExampleTrace.Variable($0.name, $0.value) }
      trace?.steps.append(.init(action: "(incomplete)", changes: [], state: state))
    }
  }

  private mutating func explainViolation(at states: [[UInt32]], _ system: inout TLASystem)
    throws(SpecError)
  {
    let evaluator = system.evaluator
    let last = states[states.count - 1]
    let before = states.dropLast().last
    for kind in [Kind.invariant, .action] {
      let state = kind == .action ? before ?? last : last
      evaluator.load(state.span, next: last.span)
      for property in system.specification.properties {
        let predicates =
          kind == .invariant
          ? property.invariants : before == nil ? property.initial : property.steps
        if try evaluator.test(predicates) { continue }
        self.kind = kind
        violated = property.name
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
}

/// The reason why a specification has no result.
package enum SpecCheckError: Error {
  /// It uses something unsupported.
  case refused([Diagnostic])
  case spill(SpillError)
}
