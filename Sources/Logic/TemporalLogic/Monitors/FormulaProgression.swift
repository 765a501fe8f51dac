import NocturneDeterminism

/// Formula progression: after each letter, computes the condition on the rest of the word.
///
/// The condition is a BDD with one variable for each future subformula. A step replaces each
/// variable by the subformula's one-step expansion under the letter. Each past operator also keeps
/// a BDD, which is constant unless the operator contains a future operator.
///
/// - Source: Bacchus and Kabanza, *Planning for temporally extended goals* (AMAI 22, 1998), §3, for
///   progression; Havelund and Roșu, *Synthesizing monitors for safety properties* (TACAS 2002) for
///   the past.
struct FormulaProgression {
  struct State: Hashable {
    /// The condition that the rest of the word must satisfy.
    var rest: BDD
    /// For each past operator, the value carried over to the next position.
    var memory: [BDD]
  }

  private let store: FormulaStore
  private let parts: [FormulaID]
  /// For each subformula, its BDD variable (future operators) and its index in `State.memory` (past
  /// operators); otherwise -1.
  private var variable: [Int]
  private var memoryIndex: [Int]
  /// The subformula of each BDD variable. One extra variable represents the whole formula.
  private var partOfVariable: [FormulaID] = []
  private var diagrams = BDDStore()
  private var memo = LookupTable<UInt64, BDD>()
  private(set) var initial: State
  /// Whether a past operator contains a future operator.
  private(set) var hasFutureInsidePast = false

  /// Whether the BDD node limit was exceeded. All later states are invalid.
  var isExhausted: Bool { diagrams.isExhausted }

  init(_ formula: FormulaID, in store: FormulaStore) {
    self.store = store
    parts = store.subformulas(of: formula)
    variable = Array(repeating: -1, count: Int(formula.index) + 1)
    memoryIndex = variable
    initial = State(rest: .never, memory: [])
    diagrams.limit = 1 << 22
    var isForward = [Bool](repeating: false, count: Int(formula.index) + 1)
    for part in parts {
      let op = store.topOperator(part)
      let index = Int(part.index)
      isForward[index] = store.operands(part).contains { isForward[Int($0.index)] }
      if op.isPast {
        if isForward[index] { hasFutureInsidePast = true }
        memoryIndex[index] = initial.memory.count
        initial.memory.append(op.holdsOnEmptyWord ? .always : .never)
      } else if !op.isBoolean {
        isForward[index] = true
        variable[index] = partOfVariable.count
        partOfVariable.append(part)
      }
    }
    initial.rest = diagrams.makeLiteral(partOfVariable.count)
  }

  /// Returns the state after one step. `holds` gives the truth value of a named proposition.
  mutating func successor(_ state: State, _ holds: (String) -> Bool) -> State {
    var now = [BDD](repeating: .never, count: variable.count)
    var next = state
    var values = [BDD]()
    memo = LookupTable()
    for part in parts {
      let index = Int(part.index)
      // The stored BDD uses only variables of inner subformulas, which are already in `values`.
      let before =
        memoryIndex[index] >= 0
        ? substituteVariables(state.memory[memoryIndex[index]], values) : .never
      now[index] = unrollSubformulaOneStep(part, holds, before, now)
      // `X` and `Y` carry over their operand's value. Other operators carry over their own.
      let kept = now[
        Int((store.topOperator(part).isNextOrPrevious ? store.leftOperand(part) : part).index)]
      if memoryIndex[index] >= 0 { next.memory[memoryIndex[index]] = kept }
      if variable[index] >= 0 { values.append(kept) }
    }
    values.append(now[now.count - 1])
    next.rest = substituteVariables(state.rest, values)
    return next
  }

  /// Whether the formula holds if the word ends here. `X` is false at the end.
  func holdsIfTraceEndsHere(_ state: State) -> Bool {
    diagrams.evaluate(state.rest) { variable in
      variable < partOfVariable.count
        ? store.topOperator(partOfVariable[variable]).holdsOnEmptyWord
        : store.holdsOnEmptyWord(parts[parts.count - 1])
    }
  }

  /// Returns the condition on the remaining steps under which a subformula holds now.
  private mutating func unrollSubformulaOneStep(
    _ part: FormulaID, _ holds: (String) -> Bool, _ before: BDD, _ now: [BDD]
  ) -> BDD {
    let op = store.topOperator(part)
    let operands = store.operands(part).map { now[Int($0.index)] }
    func constantBDD(_ value: Bool) -> BDD { value ? .always : .never }
    switch op {
    case .true, .false: return constantBDD(op == .true)
    case .atom: return constantBDD(holds(store.atoms[store.atomIndex(part) ?? 0]))
    case .not: return diagrams.not(operands[0])
    case .and: return operands.reduce(.always) { diagrams.and($0, $1) }
    case .or: return operands.reduce(.never) { diagrams.or($0, $1) }
    case .xor: return diagrams.xor(operands[0], operands[1])
    case .iff: return diagrams.not(diagrams.xor(operands[0], operands[1]))
    case .implies: return diagrams.not(diagrams.andNot(operands[0], operands[1]))
    case .next, .strongNext, .weakNext: return diagrams.makeLiteral(variable[Int(part.index)])
    case .previous, .weakPrevious: return before
    default: break
    }
    let beyond = op.isPast ? before : diagrams.makeLiteral(variable[Int(part.index)])
    let lhs = operands[0]
    let rhs = operands[operands.count - 1]
    switch op {
    case .eventually, .once: return diagrams.or(lhs, beyond)
    case .always, .historically: return diagrams.and(lhs, beyond)
    case .until, .weakUntil, .since: return diagrams.or(rhs, diagrams.and(lhs, beyond))
    default: return diagrams.and(rhs, diagrams.or(lhs, beyond))
    }
  }

  /// Replaces each variable i of a BDD by `values[i]`.
  private mutating func substituteVariables(_ function: BDD, _ values: [BDD]) -> BDD {
    if function == .always || function == .never { return function }
    if let known = memo[function.key] { return known }
    let value = values[diagrams.topVariable(function)]
    let low = substituteVariables(diagrams.falseBranch(function), values)
    let high = substituteVariables(diagrams.trueBranch(function), values)
    let result = diagrams.or(diagrams.and(value, high), diagrams.andNot(low, value))
    memo.insert(function.key, result)
    return result
  }
}
