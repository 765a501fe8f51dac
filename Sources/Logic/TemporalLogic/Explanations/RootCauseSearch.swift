/// Traces the failure of a formula on a word down to the subformula and position that cause it.
struct RootCauseSearch {
  /// A subformula with the wrong truth value at a position.
  struct FailureCause {
    let part: FormulaID
    let position: Int
    let expectedValue: Bool
  }

  let store: FormulaStore
  let evaluator: WordEvaluator

  /// Returns the chain of causes, outermost first, and a description of the root cause.
  func findCauses(_ formula: FormulaID) -> (causes: [FailureCause], reason: String) {
    var causes = [FailureCause(part: formula, position: 0, expectedValue: true)]
    while true {
      switch findDeeperCause(causes[causes.count - 1]) {
      case .into(let part, let position, let expectedValue):
        causes.append(FailureCause(part: part, position: position, expectedValue: expectedValue))
      case .end(let reason): return (causes, reason)
      }
    }
  }

  private enum CauseSearchStep {
    case into(FormulaID, Int, Bool)
    case end(String)
  }

  private func findDeeperCause(_ cause: FailureCause) -> CauseSearchStep {
    let (part, position, expectedValue) = (cause.part, cause.position, cause.expectedValue)
    let operands = Array(store.operands(part))
    let op = store.topOperator(part)
    switch op {
    case .true, .false, .atom: return .end("")
    case .not: return .into(operands[0], position, !expectedValue)
    case .and, .or: return explainAndOr(cause, operands)
    case .implies:
      if expectedValue || !evaluator[operands[0], position] {
        return .into(operands[expectedValue ? 1 : 0], position, true)
      }
      return .into(operands[1], position, false)
    case .xor, .iff:
      let isSame = evaluator[operands[0], position] == evaluator[operands[1], position]
      return .end("its two sides " + (isSame ? "agree" : "differ") + " there")
    case .next, .strongNext, .weakNext:
      guard let next = evaluator.nextPosition(position) else { return .end("the word ends there") }
      return .into(operands[0], next, expectedValue)
    case .previous, .weakPrevious:
      if position == 0 { return .end("there is no previous position") }
      return .into(operands[0], position - 1, expectedValue)
    case .eventually, .until, .weakUntil, .once, .since: return explainUntilOrSince(cause, operands)
    case .always, .release, .strongRelease, .historically, .triggered:
      return explainAlwaysOrRelease(cause, operands)
    }
  }

  /// Finds the operand that gives a conjunction or disjunction the wrong value.
  private func explainAndOr(_ cause: FailureCause, _ operands: [FormulaID]) -> CauseSearchStep {
    let wrong = operands.filter { evaluator[$0, cause.position] != cause.expectedValue }
    let isOneEnough = (store.topOperator(cause.part) == .and) == cause.expectedValue
    // If the failure needs all operands to be wrong, explain the one with a temporal operator.
    let candidates = isOneEnough ? wrong : wrong.filter { !store.isPropositional($0) }
    if let first = candidates.first, isOneEnough || candidates.count == 1 {
      return .into(first, cause.position, cause.expectedValue)
    }
    return .end(
      cause.expectedValue ? "none of its sides holds there" : "all of its sides hold there")
  }

  /// Explains the wrong value of `F`, `U`, `W`, `O` or `S`.
  private func explainUntilOrSince(_ cause: FailureCause, _ operands: [FormulaID])
    -> CauseSearchStep
  {
    let goal = operands[operands.count - 1]
    let invariant = operands.count == 2 ? operands[0] : nil
    let scope = positionsInOperatorScope(from: cause)
    if let candidate = scope.first(where: { evaluator[goal, $0] }), !cause.expectedValue {
      return .into(goal, candidate, false)
    }
    let broken = scope.first { candidate in
      invariant.map { !evaluator[$0, candidate] } ?? false && !evaluator[goal, candidate]
    }
    if let invariant, let broken, cause.expectedValue {
      return .end(
        "neither \(shortFormulaText(invariant)) nor \(shortFormulaText(goal)) holds at \(broken)")
    }
    if !cause.expectedValue {
      return .end(
        "\(shortFormulaText(invariant ?? goal)) holds at every position \(describePositionRange(cause))"
      )
    }
    return .end("\(shortFormulaText(goal)) holds at no position \(describePositionRange(cause))")
  }

  /// Explains the wrong value of `G`, `R`, `M`, `H` or `T`.
  private func explainAlwaysOrRelease(_ cause: FailureCause, _ operands: [FormulaID])
    -> CauseSearchStep
  {
    let kept = operands[operands.count - 1]
    if cause.expectedValue {
      if let candidate = positionsInOperatorScope(from: cause).first(where: { !evaluator[kept, $0] }
      ) {
        return .into(kept, candidate, true)
      }
      return .end(
        "\(shortFormulaText(operands[0])) holds at no position \(describePositionRange(cause))")
    }
    if operands.count == 2,
      let candidate = positionsInOperatorScope(from: cause).first(where: {
        evaluator[operands[0], $0]
      })
    {
      return .end(
        "\(shortFormulaText(kept)) holds up to \(candidate), where \(shortFormulaText(operands[0])) does"
      )
    }
    return .end("\(shortFormulaText(kept)) holds at every position \(describePositionRange(cause))")
  }

  private func shortFormulaText(_ part: FormulaID) -> String {
    store.formatFormula(part, maxLength: 60)
  }

  private func describePositionRange(_ cause: FailureCause) -> String {
    store.topOperator(cause.part).isPast
      ? "up to \(cause.position)" : "from \(cause.position) on"
  }

  /// The positions over which the temporal operator ranges, nearest first.
  private func positionsInOperatorScope(from cause: FailureCause) -> [Int] {
    if store.topOperator(cause.part).isPast { return (0...cause.position).reversed() }
    let beginning = Array(cause.position..<evaluator.positions)
    guard let loop = evaluator.loop, loop < cause.position else { return beginning }
    return beginning + Array(loop..<cause.position)
  }
}
