import NocturneDiagnostics
import Synchronization

/// A module with its configuration, compiled and ready to be evaluated on any thread.
///
/// Its copies share one table of values. Use it with either `StateEvaluator` or `StepChecker`.
package struct Specification: @unchecked Sendable {
  // Sendable is unchecked, because a node is a pointer into an immutable program.
  let program: Program
  let collector: GarbageCollector
  /// Nil if the configuration has no behaviour, and only the assumptions are checked.
  private(set) var behaviour: (initial: Node, next: Node)?
  /// The ``Unroller``'s copy of the next-state relation.
  private(set) var unrolledNext: Node?
  private(set) var view: Node?
  private(set) var alias: Node?
  /// The symmetry group without the identity. Each permutation is a function on model values.
  private(set) var permutations: [Value] = []

  /// The names of the actions of the next-state relation.
  package private(set) var actions: [String] = []
  package private(set) var assumptions: [SpecPredicate] = []
  /// The invariants, then the properties, in the configuration's order.
  package private(set) var properties: [SpecProperty] = []
  /// The formulas that must be true after the search.
  package private(set) var postconditions: [(name: String, formula: SpecPredicate)] = []
  /// The predicates of `_POSSIBLE`. Each must be true in some state, or for some step.
  package private(set) var possibilities: [(name: String, formula: SpecPredicate)] = []
  package private(set) var constraints: [SpecPredicate] = []
  package private(set) var actionConstraints: [SpecPredicate] = []
  package private(set) var constraintNames: [String] = []
  package private(set) var fairness: [FairnessCondition] = []
  /// The specification's temporal conjuncts other than `[][Next]_v`, `WF` and `SF`.
  package private(set) var temporalAssumptions: [TemporalFormula] = []
  package private(set) var warnings: [Diagnostic] = []
  package let checksDeadlock: Bool

  /// The variables, in order of declaration.
  package var variables: [String] { program.variables.map(\.text) }
  package var hasBehaviour: Bool { behaviour != nil }
  package var hasSymmetry: Bool { !permutations.isEmpty }
  package var hasView: Bool { view != nil }
  /// Whether the formulas use `TLCSet`, so that the order of evaluations matters.
  package var setsRegisters: Bool { program.setsRegisters }
  /// Whether the formulas take samples, so that only random walks may use them.
  package var takesSamples: Bool { program.saltRegister != nil }
  /// The number of words in a state: one for each variable, and perhaps one for the samples of its
  /// step and one for the search.
  package var width: Int {
    program.variables.count + (takesSamples ? 1 : 0) + (hasSearchWord ? 1 : 0)
  }
  /// Whether a state's last word holds its level, and whether it is outside the constraints. That
  /// word is no part of the state's identity.
  package var hasSearchWord: Bool { program.depthRegister != nil || setsRegisters }
  /// The warnings that evaluations have given so far.
  package var evaluationWarnings: [Diagnostic] {
    program.missingKeys.withLock { $0 }
      .sorted {
        ($0.span.file, $0.span.range.lowerBound) < ($1.span.file, $1.span.range.lowerBound)
      }
      .map {
        program.diagnostic(
          "EXCEPT changes nothing here, because \($0.key) is not in the domain", at: $0.span,
          .evaluation, .warning, hint: "check the spelling; 'key :> value @@ f' adds a key")
      }.reduce(into: []) { if $0.last != $1 { $0.append($1) } }
  }
  /// Notes the registers of `TLCSet`, and returns a function that brings those values back.
  package func saveRegisters() -> @Sendable () -> Void {
    let saved = program.userRegisters.withLock { $0 }
    return { [program] in program.userRegisters.withLock { $0 = saved } }
  }

  /// The memory that the values of states and constants take so far.
  package var valueBytes: Int { program.store.bytes }

  /// - Parameters:
  ///   - modules: The module and its imports.
  ///   - configuration: What to check.
  ///   - constants: Values that replace those of the configuration.
  ///   - limits: The bounds on each evaluation.
  ///   - sampleSeed: For random walks, the seed from which `RandomSubset` takes its samples.
  package init(
    _ modules: ModuleSet, _ configuration: Configuration,
    constants: [(name: String, value: TLAValue)] = [],
    limits: EvaluationLimits = EvaluationLimits(),
    sampleSeed: UInt64? = nil
  ) throws(SpecError) {
    let compiler = Compiler(modules, configuration, limits)
    compiler.program.sampleSeed = sampleSeed
    let root = try compiler.loadRoot(configuration, constants: constants)
    program = compiler.program
    checksDeadlock = configuration.checksDeadlock
    collector = GarbageCollector(program.store)
    func formula(_ name: Name, upTo level: Level) throws(SpecError) -> SpecPredicate {
      try compiler.compile(name, in: root, upTo: level)
    }
    func formulas(_ names: [Name], upTo level: Level) throws(SpecError) -> [SpecPredicate] {
      try names.map { name throws(SpecError) in try formula(name, upTo: level) }
    }
    func node(_ name: Name?, upTo level: Level) throws(SpecError) -> Node? {
      try name.map { name throws(SpecError) in try formula(name, upTo: level).node }
    }
    for name in configuration.postconditions {
      postconditions.append((name.text, try formula(name, upTo: .constant)))
    }
    for name in configuration.possibilities {
      possibilities.append((name.text, try formula(name, upTo: .action)))
    }
    try addAssumptions(compiler)
    constraints = try formulas(configuration.constraints, upTo: .state)
    actionConstraints = try formulas(configuration.actionConstraints, upTo: .action)
    constraintNames = (configuration.constraints + configuration.actionConstraints).map(\.text)
    view = try node(configuration.view, upTo: .state)
    alias = try node(configuration.alias, upTo: .action)
    for name in configuration.invariants {
      properties.append(
        SpecProperty(name: name.text, invariants: [try formula(name, upTo: .state)]))
    }
    let temporal = try formulas(configuration.properties, upTo: .temporal)
    let symmetry = try node(configuration.symmetry, upTo: .constant)
    try addBehaviour(configuration, compiler, root)
    try addProperties(zip(configuration.properties, temporal), compiler)
    if let symmetry {
      let evaluator = Evaluator(program)
      permutations = try evaluator.run(at: program[symmetry].span) { () throws(Failed) in
        try evaluator.group(generatedBy: try evaluator.enumerate(symmetry))
      }
    }
    if let name = configuration.view, hasSymmetry {
      compiler.warn(
        "with VIEW and SYMMETRY together, the number of states can differ from TLC's",
        at: name.span, .configuration,
        hint: "the hidden variables decide which symmetric state stands for the others")
    }
    try compiler.checkReplacements()
    warnings = modules.warnings + compiler.warnings
    unroll(Unroller(compiler))
    program.store.pinEverything()
  }

  /// Unrolls the formulas that a search for safety evaluates in each state.
  private mutating func unroll(_ unroller: Unroller) {
    func unroll(_ predicates: inout [SpecPredicate]) {
      for index in predicates.indices {
        predicates[index].unrolled = unroller.unroll(predicates[index].node)
      }
    }
    unrolledNext = behaviour.map { unroller.unroll($0.next) }
    unroll(&constraints)
    unroll(&actionConstraints)
    for index in properties.indices {
      unroll(&properties[index].invariants)
      unroll(&properties[index].steps)
    }
  }

  private mutating func addAssumptions(_ compiler: Compiler) throws(SpecError) {
    for (expression, scope) in compiler.assumptions {
      let node = try compiler.compile(expression, .init(scope: scope))
      guard node.level == .constant else {
        throw compiler.error("an assumption cannot use variables", at: expression.span, .level)
      }
      assumptions.append(SpecPredicate(node: node, bindings: []))
    }
  }

  private mutating func addProperties(
    _ formulas: some Sequence<(Name, SpecPredicate)>, _ compiler: Compiler
  ) throws(SpecError) {
    let evaluator = Evaluator(program)
    for (name, formula) in formulas {
      properties.append(
        try evaluator.run(at: name.span) { () throws(Failed) in
          try Self.split(formula, named: name.text, evaluator)
        })
      if formula.node.level <= .state {
        compiler.warn(
          "'\(name.text)' has no temporal operator, so only the initial states must satisfy it",
          at: name.span, .level, hint: "list it as an INVARIANT to check every state")
      }
    }
  }

  private static func split(_ formula: SpecPredicate, named name: String, _ evaluator: Evaluator)
    throws(Failed) -> SpecProperty
  {
    var property = SpecProperty(name: name)
    for conjunct in try evaluator.conjuncts(of: formula) {
      let node = conjunct.node.uncached
      if node.level <= .state {
        property.initial.append(conjunct)
      } else if node.operation == .always && node[0].level <= .state {
        property.invariants.append(evaluator.part(0, of: conjunct))
      } else if let action = evaluator.boxedAction(conjunct) {
        property.steps.append(action)
      } else {
        property.temporal.append(try evaluator.temporal(conjunct))
      }
    }
    return property
  }

  private mutating func addBehaviour(
    _ configuration: Configuration, _ compiler: Compiler, _ root: Scope
  ) throws(SpecError) {
    var initial: [SpecPredicate] = []
    var next: [SpecPredicate] = []
    if let name = configuration.initial {
      initial = [try compiler.compile(name, in: root, upTo: .state)]
    }
    if let name = configuration.next {
      next = [try compiler.compile(name, in: root, upTo: .action)]
    }
    if let name = configuration.specification {
      let formula = try compiler.compile(name, in: root, upTo: .temporal)
      let evaluator = Evaluator(program)
      try evaluator.run(at: name.span) { () throws(Failed) in
        for conjunct in try evaluator.conjuncts(of: formula) {
          if conjunct.node.level <= .state {
            initial.append(conjunct)
          } else if let action = evaluator.boxedAction(conjunct) {
            next.append(evaluator.part(0, of: action))
            warnAboutSubscript(of: action.node.uncached, compiler)
          } else if conjunct.node.operation == .fairness {
            fairness.append(evaluator.fairness(conjunct))
          } else {
            temporalAssumptions.append(try evaluator.temporal(conjunct))
          }
        }
      }
    }
    let named = [configuration.specification, configuration.initial, configuration.next]
    let checked = configuration.invariants + configuration.properties + configuration.possibilities
    let needing = named.compactMap { $0 } + checked
    guard let span = needing.first?.span ?? program.variables.first?.span else { return }
    guard !initial.isEmpty, next.count == 1, !program.variables.isEmpty else {
      let missing =
        program.variables.isEmpty
        ? "variables"
        : initial.isEmpty ? "initial predicate" : next.isEmpty ? "next-state relation" : nil
      throw compiler.error(
        missing.map { "the model has no \($0)" } ?? "the model has several next-state relations",
        at: span, .configuration,
        hint: "name a SPECIFICATION of the form Init /\\ [][Next]_vars, or an INIT and a NEXT")
    }
    let conjuncts = try initial.map(compiler.closed)
    behaviour = (
      conjuncts.count == 1 ? conjuncts[0] : try compiler.make(.and, conjuncts, at: span),
      try compiler.markActions(in: try compiler.closed(next[0]), [], &actions)
    )
  }

  /// `[Next]_v` lets every variable outside `v` change freely, which the search does not explore.
  private func warnAboutSubscript(of action: Node, _ compiler: Compiler) {
    let reads = program[action[1]].reads
    let missing = variables.indices.filter { !reads.contains(Int32($0)) }.map { variables[$0] }
    if missing.isEmpty { return }
    compiler.warn(
      "the subscript lacks \(missing.joined(separator: ", ")); as in TLC, it is checked as if it had all variables",
      at: program[action].span, .level, hint: "list every variable in the subscript")
  }
}

extension Compiler {
  /// Compiles a definition that the configuration names.
  fileprivate func compile(_ name: Name, in root: Scope, upTo level: Level) throws(SpecError)
    -> SpecPredicate
  {
    let node = try compile(try symbol(named: name, in: root), isPrimed: false, at: name.span)
    if node.level <= level { return SpecPredicate(node: node, bindings: []) }
    let kinds = ["a constant", "a state predicate", "an action", "a temporal formula"]
    throw error(
      "'\(name.text)' is \(kinds[Int(node.level.rawValue)]), but must be \(kinds[Int(level.rawValue)])",
      at: name.span, .level, hint: node.level == .temporal ? "list it as a PROPERTY" : nil)
  }

  /// The predicate as one node: each binding becomes `\E name \in {value}`.
  fileprivate func closed(_ predicate: SpecPredicate) throws(SpecError) -> Node {
    var node = predicate.node
    let span = program[node].span
    for (register, bound) in predicate.bindings.reversed() {
      let set = try value(at: span) { workspace throws(Failed) in try workspace.singleton(bound) }
      node = try make(
        .exists, [try make(.literal, [], at: span, value: set), node], at: span, index: register)
    }
    return node
  }
}
