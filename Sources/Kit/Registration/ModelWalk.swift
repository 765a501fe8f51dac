import ClusterModel
public import Faults
public import ModelChecking
import Simulation

/// Step-by-step access to a model's states, for `check --explore` and `check --graph`.
public protocol ModelWalk: AnyObject {
  var initial: [[UInt32]] { get }

  /// The enabled steps of a state, in the model's order.
  func steps(from row: [UInt32]) -> [ModelWalkStep]

  /// The variables that differ between two states, with their values in `next`.
  func changes(from row: [UInt32], to next: [UInt32]) -> [ModelVariable]

  /// Converts a path to a schedule. Returns nil if the model is not a cluster of nodes, or if the
  /// path includes a failed store write.
  ///
  /// - Parameter start: The index of the initial state.
  /// - Parameter ordinals: For each state of the path, the index of the step taken.
  func script(from start: Int, _ ordinals: [Int]) -> [Schedule.Step]?

  func variables(of row: [UInt32]) -> [ModelVariable]

  /// The names of the propositions that hold in a state.
  func propositions(of row: [UInt32]) -> [String]
}

/// An enabled step and its successor state.
public struct ModelWalkStep: Hashable, Sendable {
  public let text: String
  /// The successor state.
  public let row: [UInt32]
  public let changes: [ModelVariable]
}

final class ModelWalker: ModelWalk {
  private var model: AnyModel
  private let cluster: ClusterSystem?

  init(_ model: some CompiledModel) {
    self.model = AnyModel(model)
    cluster = model as? ClusterSystem
  }

  var initial: [[UInt32]] {
    var buffer = SuccessorBuffer(width: model.width)
    model.appendInitialStates(to: &buffer)
    return (0..<buffer.count).map { buffer.row($0) }
  }

  func steps(from row: [UInt32]) -> [ModelWalkStep] {
    var buffer = SuccessorBuffer(width: model.width)
    model.appendSuccessors(of: row.span, to: &buffer)
    return (0..<buffer.count).map { index in
      let next = buffer.row(index)
      let text = model.describeStep(action: buffer.action(index), from: row.span, to: next.span)
      return ModelWalkStep(text: text, row: next, changes: changes(from: row, to: next))
    }
  }

  func changes(from row: [UInt32], to next: [UInt32]) -> [ModelVariable] {
    model.changes(from: row.span, to: next.span)
  }

  func script(from start: Int, _ ordinals: [Int]) -> [Schedule.Step]? {
    guard var cluster,
      let path = try? StatePath(replaying: ordinals, from: start, on: &cluster)
    else { return nil }
    return cluster.schedule(for: path)
  }

  func variables(of row: [UInt32]) -> [ModelVariable] { model.variables(of: row.span) }

  func propositions(of row: [UInt32]) -> [String] {
    let letter = model.truePropositions(in: row.span)
    return model.propositions.enumerated().compactMap {
      letter >> UInt64($0) & 1 == 1 ? $1 : nil
    }
  }
}
