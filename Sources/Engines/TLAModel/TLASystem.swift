import NocturneDeterminism
import NocturneModelChecking
import Synchronization
import NocturneTLAPlus

/// The states and steps of a TLA+ specification, for the model checker.
///
/// For safety, each property has a proposition that is true where the property is violated. For
/// liveness, ``livenessChecks()`` makes systems whose propositions are the formulas' predicates.
package struct TLASystem: TransitionSystem {
  /// The name of the property that an evaluation error violates.
  package static let evaluation = "evaluation"

  /// A proposition: the conjunction of its predicates, or the negation of that conjunction.
  struct Atom: Sendable {
    var predicates: [SpecPredicate]
    var bit: UInt64
    var isNegated = false
  }

  package let specification: Specification
  package let width: Int
  package internal(set) var propositions: [String] = []
  package internal(set) var pulses: UInt64 = 0
  package internal(set) var fairness: [ActionFairness] = []
  /// First the property ``evaluation``, then one for each property that has a safety part, and last
  /// the possibilities.
  package private(set) var stateProperties: [StateProperty] = []
  package private(set) var hasFailed = false
  var stateAtoms: [Atom] = []
  var stepAtoms: [Atom] = []
  var initialAtoms: [Atom] = []
  /// The possibilities. Only a state or step inside the constraints is a witness.
  var witnessAtoms: [Atom] = []
  /// Whether the system is for a liveness search. As in TLC, it then emits no state that is outside
  /// the constraints.
  var isForLiveness = false
  /// Whether the states that have the same `VIEW` count as one.
  var usesView = true
  /// The first evaluation error of any copy of the system, with its state. The state is empty if
  /// the initial predicate failed.
  let firstFailure = FailureRecord()
  /// A state that counts as an evaluation error, so that a search finds the path to it.
  var target: [UInt32]?
  private var walk: Int = 0
  private var box: EvaluatorBox?
  private var successor: [UInt32]

  /// Holds the evaluator. Each copy of the system makes its own box on first use.
  private final class EvaluatorBox: @unchecked Sendable {
    // Sendable is unchecked, because it is used only while it is uniquely referenced.
    let evaluator: StateEvaluator

    init(_ specification: Specification) { evaluator = StateEvaluator(specification) }
  }

  final class FailureRecord: Sendable {
    let value = Mutex<(state: [UInt32], error: SpecError)?>(nil)
  }

  /// - Precondition: The specification has a behaviour.
  package init(_ specification: Specification) {
    precondition(specification.hasBehaviour, "a module of assumptions has no states")
    self.specification = specification
    width = specification.width
    successor = Array(repeating: 0, count: width)
    stateProperties = [.always(Self.evaluation, .init(all: 0, none: addProposition("error")))]
    for property in specification.properties {
      var bits: UInt64 = 0
      if !property.invariants.isEmpty {
        bits = addProposition(property.name)
        stateAtoms.append(Atom(predicates: property.invariants, bit: bits, isNegated: true))
      }
      if !property.initial.isEmpty || !property.steps.isEmpty {
        let bit = addProposition(property.name + " step")
        pulses = pulses | bit
        bits = bits | bit
        initialAtoms.append(Atom(predicates: property.initial, bit: bit, isNegated: true))
        stepAtoms.append(Atom(predicates: property.steps, bit: bit, isNegated: true))
      }
      if bits != 0 { stateProperties.append(.always(property.name, .init(all: 0, none: bits))) }
    }
    for (name, formula) in specification.possibilities {
      let atom = Atom(predicates: [formula], bit: addProposition(name))
      pulses |= atom.bit
      witnessAtoms.append(atom)
      stateProperties.append(.sometimes(name, .init(all: atom.bit, none: 0)))
    }
  }

  /// Returns the new proposition's bit. The model checker refuses more than 64 propositions.
  mutating func addProposition(_ name: String) -> UInt64 {
    propositions.append(name)
    return 1 << UInt64(min(propositions.count - 1, 63))
  }

  package var actions: [String] { specification.actions }
  package var hasSymmetry: Bool { specification.hasSymmetry && !isForLiveness }
  package var hasConstraint: Bool { isConstrained && !isForLiveness }
  package var memoryBytes: Int { specification.valueBytes }

  var isConstrained: Bool {
    !specification.constraints.isEmpty || !specification.actionConstraints.isEmpty
  }

  /// This copy's evaluator.
  package var evaluator: StateEvaluator {
    mutating get {
      if isKnownUniquelyReferenced(&box), let box { return box.evaluator }
      let fresh = EvaluatorBox(specification)
      box = fresh
      return fresh.evaluator
    }
  }

  // MARK: Steps

  package mutating func beginWalk(_ number: Int) { walk = number }

  package var hasSampled: Bool { box?.evaluator.hasSampled == true }

  package mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    evaluator.walk = walk
    appendSuccessors(of: Span(), to: &buffer)
  }

  package mutating func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    do {
      try forEachSuccessor(of: row) { state, action, pulses in
        buffer.emit(action, copying: state, pulses: pulses) { _ in }
      }
    } catch {
      record(error, in: row)
      buffer.reportFailure()
    }
  }

  /// Visits the successors of a state, or the initial states if `row` is empty.
  @inline(__always)
  mutating func forEachSuccessor(
    of row: Span<UInt32>, _ visit: (Span<UInt32>, _ action: Int, _ pulses: UInt64) -> Void
  ) throws(SpecError) {
    let evaluator = evaluator
    var failure: SpecError?
    do { try evaluator.findSolutions(from: row) } catch { failure = error }
    let hasPulses: Bool = !stepAtoms.isEmpty || !witnessAtoms.isEmpty
    let isPlain = !hasPulses && !isConstrained
    for index in 0..<evaluator.solutionCount {
      let (action, count) = evaluator.solution(index, into: &successor)
      var pulses: UInt64 = 0
      if !isPlain {
        // A safety search also evaluates the constraints here, because `satisfiesConstraint` cannot
        // report an error.
        let isInside = try isInsideConstraints(successor.span, from: row, evaluator)
        if isForLiveness && !isInside { continue }
        if specification.hasSearchWord, !isInside { successor[width - 1] |= 1 }
        if hasPulses {
          evaluator.load(successor.span, next: successor.span)
          if isInside { pulses = try witnesses(areActions: false, evaluator) }
          if !row.isEmpty { evaluator.load(row, next: Span()) }
          if isInside, !row.isEmpty { pulses |= try witnesses(areActions: true, evaluator) }
          pulses |= try Self.letter(of: row.isEmpty ? initialAtoms : stepAtoms, evaluator)
        }
      }
      for _ in 0..<count { visit(successor.span, action, pulses) }
    }
    if let failure { throw failure }
  }

  private func isInsideConstraints(
    _ row: Span<UInt32>, from parent: Span<UInt32>, _ evaluator: StateEvaluator
  ) throws(SpecError) -> Bool {
    if !isConstrained { return true }
    evaluator.load(row, next: Span())
    guard try evaluator.test(specification.constraints) else { return false }
    if parent.isEmpty || specification.actionConstraints.isEmpty { return true }
    evaluator.load(parent, next: row)
    return try evaluator.test(specification.actionConstraints)
  }

  package mutating func satisfiesConstraint(_ row: Span<UInt32>, from parent: Span<UInt32>) -> Bool
  {
    // A second evaluation would repeat each `TLCSet`.
    if specification.hasSearchWord { return row[width - 1] & 1 == 0 }
    let evaluator = evaluator
    return (try? isInsideConstraints(row, from: parent, evaluator)) == true
  }

  // MARK: Propositions

  @inline(__always)
  private static func letter(of atoms: [Atom], _ evaluator: StateEvaluator) throws(SpecError)
    -> UInt64
  {
    var letter: UInt64 = 0
    for atom in atoms where try evaluator.test(atom.predicates) != atom.isNegated {
      letter |= atom.bit
    }
    return letter
  }

  @inline(__always)
  private func witnesses(areActions: Bool, _ evaluator: StateEvaluator) throws(SpecError) -> UInt64
  {
    if witnessAtoms.isEmpty { return 0 }
    let atoms = witnessAtoms.filter { $0.predicates[0].isAction == areActions }
    return try Self.letter(of: atoms, evaluator)
  }

  package mutating func truePropositions(in row: Span<UInt32>) -> UInt64 {
    if let target { return row.indices.allSatisfy { row[$0] == target[$0] } ? 1 : 0 }
    do { return try letter(in: row) } catch {
      record(error, in: row)
      return 1
    }
  }

  /// The propositions of a state. It also throws if the state's `VIEW` has no value.
  mutating func letter(in row: Span<UInt32>) throws(SpecError) -> UInt64 {
    let evaluator = evaluator
    evaluator.enter()
    defer { evaluator.leave() }
    if specification.hasView { _ = try evaluator.fingerprint(of: row, usesView: usesView) }
    evaluator.load(row, next: Span())
    return try Self.letter(of: stateAtoms, evaluator)
  }

  package mutating func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    evaluator.load(row, next: next)
    return fairActions(\.taken, except: 0, in: row)
  }

  package mutating func fairActions(enabledIn row: Span<UInt32>, taken: UInt64) -> UInt64 {
    evaluator.load(row, next: Span())
    return taken | fairActions(\.enabled, except: taken, in: row)
  }

  @inline(__always)
  private mutating func fairActions(
    _ predicate: (FairnessCondition) -> SpecPredicate, except known: UInt64, in row: Span<UInt32>
  ) -> UInt64 {
    let evaluator = evaluator
    var bits: UInt64 = 0
    do {
      for index in fairness.indices where known >> index & 1 == 0 {
        if try evaluator.test(predicate(specification.fairness[index])) { bits |= 1 << index }
      }
    } catch { record(error, in: row) }
    return bits
  }

  private mutating func record(_ error: SpecError, in row: Span<UInt32>) {
    hasFailed = true
    let state = row.indices.map { row[$0] }
    firstFailure.value.withLock { if $0 == nil { $0 = (state, error) } }
  }

  // MARK: Identity

  // If the `VIEW` has no value, the fingerprint is 1. The first such state counts as new, so the
  // search evaluates it and reports the error.

  package mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    (try? evaluator.fingerprint(of: row, usesView: usesView)) ?? 1
  }

  package mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    (try? evaluator.fingerprint128(of: row, usesView: usesView)) ?? Fingerprint128(high: 1, low: 1)
  }

  /// If a permuted state cannot be built, the state stays as it is. That only costs more states.
  package mutating func canonicalise(_ row: inout MutableSpan<UInt32>) {
    try? evaluator.canonicalise(&row)
  }

  /// The words of a state are valid in this process only, so no checkpoint can be resumed.
  package mutating func restoreCheckpointData(_ bytes: [UInt8]) -> Bool { false }
}
