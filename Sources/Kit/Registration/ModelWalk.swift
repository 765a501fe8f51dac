import ClusterModel
public import Faults
public import ModelChecking
import Simulation

/// A model to walk through step by step, whatever it is: by hand, or to draw its states.
public protocol ModelWalk: AnyObject {
  /// The states in which runs begin.
  var initial: [[UInt32]] { get }

  /// The steps that leave a state, in the order in which the model tells them.
  func steps(from row: [UInt32]) -> [ModelWalkStep]

  /// What tells two states apart.
  func changes(from row: [UInt32], to next: [UInt32]) -> [ModelVariable]

  /// A path as the steps of a scripted simulation; nil where none takes it: of what is no scenario, and where a write fails.
  ///
  /// - Parameters:
  ///   - start: Which of the initial states it begins in.
  ///   - ordinals: Which of the steps of each state it takes, from 0.
  func script(from start: Int, _ ordinals: [Int]) -> [Schedule.Step]?

  /// The variables of a state.
  func variables(of row: [UInt32]) -> [ModelVariable]

  /// The names of the propositions that hold in a state.
  func propositions(of row: [UInt32]) -> [String]
}

/// A step of a model.
public struct ModelWalkStep: Hashable, Sendable {
  /// The step in words.
  public let text: String
  /// The state that it leads to.
  public let row: [UInt32]
  /// What it changes.
  public let changes: [ModelVariable]
}

/// Walks through a model.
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
      let text = model.text(ofAction: buffer.action(index), from: row.span, to: next.span)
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
    return cluster.script(of: path)
  }

  func variables(of row: [UInt32]) -> [ModelVariable] { model.variables(of: row.span) }

  func propositions(of row: [UInt32]) -> [String] {
    let letter = model.letter(of: row.span)
    return model.propositions.enumerated().compactMap {
      letter >> UInt64($0) & 1 == 1 ? $1 : nil
    }
  }
}
