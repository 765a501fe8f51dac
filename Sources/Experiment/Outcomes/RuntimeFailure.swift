import NocturneDeterminism

/// A runtime error that ended a run, such as an index out of range or a failed precondition.
@Canonical
public struct RuntimeFailure: CustomStringConvertible, Error, Canonical {
  /// The name under which it is reported. No scenario lists this property.
  package static let property: String = "NoTrap"

  public var seed: UInt64
  /// The event that was being handled; nil before the first one.
  package var event: TraceEntry?
  /// The command that replays the run.
  public var replay = ""
  /// Set if the child process of `--node` failed; nil for a trap in Swift code.
  public var child: ChildFailure?
  /// Swift's message for a trap, if it has one.
  package var message: String?
  /// The lines of the trap and of its callers, such as `Replica.swift:15`.
  package var places: [String] = []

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
    return sentence(at: event.map { " at step \($0.step) of seed \(seed)" } ?? "")
  }

  /// The description without the step and the seed.
  package var explanation: String { sentence(at: "") }

  private func sentence(at moment: String) -> String {
    let place: String = places.isEmpty ? "" : " in " + places.joined(separator: " < ")
    let cause: String = message == nil && places.isEmpty ? "" : " (\(message ?? "a trap")\(place))"
    guard let event else { return "seed \(seed) trapped at an unknown step" + cause }
    return "\(event.node) trapped\(moment), on the input: \(event.input)" + cause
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
