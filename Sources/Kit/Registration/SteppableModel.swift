import NocturneClusterModel
import NocturneFaults
import NocturneModelChecking
import NocturneSimulation

/// Step-by-step access to a model's states, for `check --explore` and `check --graph`.
package protocol SteppableModel: AnyObject {
  var initial: [[UInt32]] { get }

  /// The enabled steps of a state, in the model's order.
  func enabledSteps(inState row: [UInt32]) -> [EnabledModelStep]

  /// The variables that differ between two states, with their values in `next`.
  func changedVariables(fromState row: [UInt32], to next: [UInt32]) -> [ModelVariable]

  /// Converts a path to a schedule. Returns nil if the model is not a cluster of nodes.
  ///
  /// - Parameter start: The index of the initial state.
  /// - Parameter ordinals: For each state of the path, the index of the step taken.
  func scheduleForPath(from start: Int, _ ordinals: [Int]) -> [Schedule.Step]?

  func variableValues(inState row: [UInt32]) -> [ModelVariable]

  /// The names of the propositions that hold in a state.
  func truePropositions(inState row: [UInt32]) -> [String]
}

/// An enabled step and its successor state.
package struct EnabledModelStep: Hashable, Sendable {
  package let text: String
  /// The successor state.
  package let row: [UInt32]
  package let changes: [ModelVariable]
}

final class ModelStepper: SteppableModel {
  private var model: AnyModel
  private let cluster: ClusterSystem?

  init(_ model: some CompiledModel) {
    self.model = AnyModel(model)
    cluster = model as? ClusterSystem
  }

  var initial: [[UInt32]] {
    var buffer = SuccessorBuffer(width: model.width)
    model.appendInitialStates(to: &buffer)
    return (0..<buffer.count).map { buffer.successorState($0) }
  }

  func enabledSteps(inState row: [UInt32]) -> [EnabledModelStep] {
    var buffer = SuccessorBuffer(width: model.width)
    model.appendSuccessors(of: row.span, to: &buffer)
    return (0..<buffer.count).map { index in
      let next = buffer.successorState(index)
      let text = model.describeStep(
        action: buffer.actionIndex(index), from: row.span, to: next.span)
      return EnabledModelStep(
        text: text, row: next, changes: changedVariables(fromState: row, to: next))
    }
  }

  func changedVariables(fromState row: [UInt32], to next: [UInt32]) -> [ModelVariable] {
    model.changedVariables(from: row.span, to: next.span)
  }

  func scheduleForPath(from start: Int, _ ordinals: [Int]) -> [Schedule.Step]? {
    guard var cluster,
      let path = try? StatePath(replaying: ordinals, from: start, on: &cluster)
    else { return nil }
    return cluster.schedule(for: path).steps
  }

  func variableValues(inState row: [UInt32]) -> [ModelVariable] {
    model.describeVariables(of: row.span)
  }

  func truePropositions(inState row: [UInt32]) -> [String] {
    let letter = model.truePropositions(in: row.span)
    return model.propositions.enumerated().compactMap {
      letter >> UInt64($0) & 1 == 1 ? $1 : nil
    }
  }
}
