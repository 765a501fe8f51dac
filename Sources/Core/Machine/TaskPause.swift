import NocturneDeterminism

/// The start or the end of a pause of one task, such as a goroutine. The node's other tasks go on.
///
/// It reaches the node as the timer of ``System/timer(pausing:)``. The node chooses the task, and
/// reports ``Metric/taskPaused`` once that waits.
@Canonical
public struct TaskPause: Hashable, Canonical {
  /// Distinguishes the pauses of a run.
  public var id: UInt32
  /// Says which task waits, counted from 1; nil at the end of the pause.
  public var task: UInt32?

  public init(id: UInt32, task: UInt32?) {
    self.id = id
    self.task = task
  }
}
