import NocturneDiagnostics
import NocturneFaults
import NocturneModelChecking
import NocturneTLAPlus

/// The states of a TLA+ specification, one step at a time.
final class SpecStepper: SteppableModel {
  private let specification: Specification
  private let evaluator: StateEvaluator
  private(set) var errors: [Diagnostic] = []

  init(_ specification: Specification) {
    self.specification = specification
    evaluator = StateEvaluator(specification)
  }

  /// - Throws: If an `ASSUME` is false.
  func checkAssumptions() throws(SpecError) {
    var printed: [String] = []
    if let place = try evaluator.checkAssumptions(printing: &printed) { throw SpecError([place]) }
  }

  var initial: [[UInt32]] { solutions(from: []) }

  func enabledSteps(inState row: [UInt32]) -> [EnabledModelStep] {
    solutions(from: row).map {
      EnabledModelStep(
        text: evaluator.describeStep(from: row, to: $0), row: $0,
        changes: changedVariables(fromState: row, to: $0))
    }
  }

  func changedVariables(fromState row: [UInt32], to next: [UInt32]) -> [ModelVariable] {
    evaluator.changes(from: row, to: next).map { ModelVariable($0.name, $0.after) }
  }

  func scheduleForPath(from start: Int, _ ordinals: [Int]) -> [Schedule.Step]? { nil }

  func variableValues(inState row: [UInt32]) -> [ModelVariable] {
    evaluator.describe(row).map { ModelVariable($0.name, $0.value) }
  }

  func truePropositions(inState row: [UInt32]) -> [String] {
    specification.properties.filter { holds($0.invariants, in: row) }.map(\.name)
  }

  /// The distinct successors within the constraints; the initial states if `row` is empty.
  private func solutions(from row: [UInt32]) -> [[UInt32]] {
    do { try evaluator.findSolutions(from: row.span) } catch { record(error) }
    var state = [UInt32](repeating: 0, count: specification.width)
    return (0..<evaluator.solutionCount).map { index in
      _ = evaluator.solution(index, into: &state)
      return state
    }.withoutRepeats.filter { holds(specification.constraints, in: $0) }
  }

  private func holds(_ predicates: [SpecPredicate], in row: [UInt32]) -> Bool {
    evaluator.load(row.span, next: Span())
    do { return try evaluator.test(predicates) } catch {
      record(error)
      return false
    }
  }

  private func record(_ error: SpecError) { if errors.isEmpty { errors = error.diagnostics } }
}
