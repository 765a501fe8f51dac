/// The parameters that `hunt` may change. A correct system must work with every such change.
public struct ParameterTuning: Sendable {
  /// The counts that some runs draw anew, each with its range.
  ///
  /// Give small values for thresholds such as batch and window sizes: a short run reaches no large
  /// one. A hunt skips the combinations that the system's validation refuses.
  public var ranges: [(name: String, values: ClosedRange<Int>)] = []
  /// The timeouts that a run without faults does not need, such as those for resending.
  ///
  /// The strategy `calm` makes them longer than the run, because a resend hides a message that a
  /// node has wrongly dropped.
  public var resendTimeouts: [String] = []
  /// The durations after which nodes replace their primary. `calm` makes them longer than the run
  /// too. List them only if the first replica stays the primary until then.
  public var primaryTimeouts: [String] = []
  /// The properties that a hunt adds to the default ones, to catch an early step towards a fork.
  /// Other commands check them only if the scenario names them.
  public var lemmas: [String] = []
  /// The properties that hold only if every client is correct. A run with a Byzantine client
  /// leaves them out.
  public var propertiesOfCorrectClients: [String] = []
  /// Whether a request completes if its client reaches only f + 1 correct replicas. If so, some
  /// runs cut the clients off from the other replicas for ever.
  public var clientsNeedOnlyWeakQuorum = false
}
