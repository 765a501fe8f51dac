public import Determinism
import Machine

/// A runtime error that ended a run, such as an index out of range or a failed precondition.
@Canonical
public struct RuntimeFailure: CustomStringConvertible, Canonical {
  public var seed: UInt64
  /// The event that was being handled; nil before the first one.
  public var event: TraceEntry?
  /// The command that replays the run.
  public var replay = ""

  public init(seed: UInt64, event: TraceEntry?) { (self.seed, self.event) = (seed, event) }

  public var description: String {
    guard let event else { return "seed \(seed) trapped at an unknown step" }
    return
      "\(event.node) trapped at step \(event.step) of seed \(seed), on the input: \(event.input)"
  }
}
