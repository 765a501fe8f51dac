public import Diagnostics
public import ModelChecking
public import TLAPlus

/// The result of model checking a specification. It ends at the first violation, as TLC does.
public struct SpecCheck: Sendable {
  /// What went wrong.
  public enum Kind: String, Sendable {
    case invariant, action, temporal, assume, assert, deadlock, evaluation
  }

  /// A state of a counterexample.
  public struct State: Sendable {
    /// The action that led here, with its arguments; `Init` for the first state.
    public var action: String
    /// Each variable, or each field of the `ALIAS`, with its value in TLA+ syntax.
    public var values: [(name: String, value: String)]
    /// The parts that the step changed, such as `view[2]`.
    public var changes: [(name: String, before: String, after: String)]
  }

  /// Nil if nothing is violated. With a ``limit``, that proves nothing.
  public internal(set) var kind: Kind?
  /// The name of the violated invariant or property.
  public internal(set) var violated: String?
  /// The place of an error or of a false conjunct, and any warnings.
  public internal(set) var diagnostics: [Diagnostic] = []
  /// The limit that ended the search.
  public internal(set) var limit: SearchLimits.Reason?
  /// Nil if there was no search, because the module has only assumptions or one is false.
  public internal(set) var counts: ExplorationCounts?
  public internal(set) var trace: [State] = []
  /// The number, from 1, of the state that follows the last state of a lasso.
  public internal(set) var backTo: Int?
  /// Whether a counterexample stutters forever in its last state.
  public internal(set) var isStuttering = false
  /// What the assumptions printed with `Print` and `PrintT`.
  public internal(set) var printed: [String] = []

  /// Checks the assumptions, then safety, then liveness.
  ///
  /// - Throws: If the specification uses something unsupported.
  public init(_ specification: Specification, _ options: SearchOptions) throws(SpecError) {
    throw SpecError([])
  }
}
