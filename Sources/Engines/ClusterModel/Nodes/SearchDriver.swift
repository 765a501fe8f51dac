import NocturneMachine

/// How a search runs the nodes of one type.
///
/// Create it where the node type is known. The compiler then specialises the step, which makes a
/// search with many forgeries twice as fast.
public struct SearchDriver<N: Node>: Sendable {
  let runStep: @Sendable (NodeSteps<N>, Event, _ snapshot: UInt32, _ tick: UInt32) -> [StepResult]

  public init() { runStep = { $0.run($1, at: $2, tick: $3) } }
}
