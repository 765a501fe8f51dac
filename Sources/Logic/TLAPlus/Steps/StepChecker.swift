public import Diagnostics

/// A state of a specification. It is valid only for that ``Specification`` and its copies.
public struct SpecState: Hashable, Sendable {
  /// One interned value per variable. Equal states have equal words, but the words can differ
  /// between processes.
  public var words: [UInt32]

  public init(words: [UInt32]) { self.words = words }
}

/// A change to a variable, or to the part of it at a path, as in `EXCEPT ![a][b]`.
public enum SpecUpdate: Sendable {
  case assign(String, at: [TLAValue] = [], TLAValue)
  /// Adds an element to a set.
  case insert(String, at: [TLAValue] = [], TLAValue)
  /// Removes an element from a set.
  case remove(String, at: [TLAValue] = [], TLAValue)
  /// Appends an element to a sequence.
  case append(String, at: [TLAValue] = [], TLAValue)
}

/// The reason why a specification does not allow a step or an initial state.
public struct StepMismatch: Sendable {
  /// The action that came closest, with its arguments, such as `Commit(2)`.
  public var nearest: String
  /// The text of that action's first false conjunct, on one line.
  public var conjunct: String
  /// The conjunct's place, with the source line and a caret.
  public var place: Diagnostic
  /// The variables and bound names that the conjunct reads. A primed variable ends in `'`.
  public var values: [(name: String, value: String)]
  /// The parts of the state that the step changed, such as `view[2]`.
  public var changes: [(name: String, before: String, after: String)]
}

/// The result of checking one step.
public enum StepMatch: Sendable {
  case stutter
  /// A step of the action with this index in ``Specification/actions``.
  case action(Int)
  case mismatch(StepMismatch)
}

/// Checks given states and steps against a specification. One thread may use it at a time.
///
/// Every method throws if an expression has no value.
public final class StepChecker {
  public let specification: Specification

  public init(_ specification: Specification) { self.specification = specification }

  /// Makes a state from a value for each variable.
  public func makeState(_ values: [(name: String, value: TLAValue)]) throws(SpecError) -> SpecState
  {
    throw SpecError([])
  }

  /// Changes a state. Assigning to a new key extends a function.
  public func apply(_ update: SpecUpdate, to state: inout SpecState) throws(SpecError) {}

  /// Returns nil if the state satisfies the initial predicate.
  public func checkInitial(_ state: SpecState) throws(SpecError) -> StepMismatch? {
    throw SpecError([])
  }

  /// Checks a step against the next-state relation.
  ///
  /// - Parameters:
  ///   - state: The state before the step.
  ///   - next: The state after the step.
  ///   - action: If set, only the actions of this name may match.
  ///   - witnesses: Values for the names that `\E` binds in the actions. Such a quantifier is not
  ///     enumerated, so its set may be large or infinite. The value must be in the set.
  public func checkStep(
    from state: SpecState, to next: SpecState, action: String? = nil,
    witnesses: [(name: String, value: TLAValue)] = []
  ) throws(SpecError) -> StepMatch {
    throw SpecError([])
  }

  /// Returns each variable with its value in TLA+ syntax.
  public func describe(_ state: SpecState) -> [(name: String, value: String)] { [] }
}
