public import Determinism
import Machine

/// A run that ended because code trapped: an index out of range, an overflow, a failed precondition.
@Canonical
public struct Trap: CustomStringConvertible, Canonical {
  /// The seed.
  public var seed: UInt64
  /// The event that was being handled; nil before the first one.
  public var event: TraceEntry?
  /// The command that shows it again.
  public var replay = ""

  /// A trap.
  public init(seed: UInt64, event: TraceEntry?) { (self.seed, self.event) = (seed, event) }

  /// Seed, step, node and input, in a sentence.
  public var description: String {
    guard let event else { return "seed \(seed) trapped at an unknown step" }
    return
      "\(event.node) trapped at step \(event.step) of seed \(seed), on the input: \(event.input)"
  }
}
