import NocturneDeterminism

/// A runtime error that ended a run, such as an index out of range or a failed precondition.
@Canonical
public struct RuntimeFailure: CustomStringConvertible, Error, Canonical {
  public var seed: UInt64
  /// The event that was being handled; nil before the first one.
  package var event: TraceEntry?
  /// The command that replays the run.
  public var replay = ""
  /// Set if the child process of `--node` failed; nil for a trap in Swift code.
  public var child: ChildFailure?

  package init(seed: UInt64, event: TraceEntry?, child: ChildFailure? = nil) {
    self.seed = seed
    self.event = event
    self.child = child
  }

  public var description: String {
    if let child {
      let place = event.map { "at step \($0.step) of seed \(seed) (\($0.node): \($0.input))" }
      return "\(child.summary), \(place ?? "in seed \(seed)")"
    }
    guard let event else { return "seed \(seed) trapped at an unknown step" }
    return
      "\(event.node) trapped at step \(event.step) of seed \(seed), on the input: \(event.input)"
  }
}

/// A failure of the child process that hosts nodes in another language.
@Canonical
public struct ChildFailure: Error, Canonical {
  /// The way in which the child has failed.
  @Canonical
  package enum Kind: Canonical {
    /// It ended, or closed its standard output.
    case exited
    /// It did not reply in time. That is a limit, so the result is inconclusive.
    case timedOut
    /// It broke the wire protocol, or described its state incompletely.
    case invalid
    /// It cannot describe a node's state, which a search needs.
    case undescribed
    /// It gave different replies to the same inputs.
    case nondeterministic
  }

  package var kind: Kind
  /// A clause that begins with "your program".
  public var summary: String
  /// The evidence, such as the input, the reply and the end of the child's standard error.
  public var details: [String]

  /// The limit that makes `hunt` and `shrink` fast in spite of a hang. Their output must show it.
  package static let shortWait = "after this hang, the same kind of input gets only half a second"

  /// Whether the child has exited or hung. In a node's step, that is a bug of the node.
  package var isAbort: Bool { kind == .exited || kind == .timedOut }

  package init(_ kind: Kind, _ summary: String, details: [String] = []) {
    self.kind = kind
    self.summary = summary
    self.details = details
  }
}
