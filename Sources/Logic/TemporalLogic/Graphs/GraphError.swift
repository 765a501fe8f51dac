/// An error that prevents checking a formula on a graph.
public enum GraphError: Error, Hashable, Sendable {
  /// The automaton of the negated formula would be too large.
  case formulaTooLarge
  /// The formula uses a proposition that the graph does not define.
  case unknownProposition(String)
  /// The graph has more than 64 propositions.
  case tooManyPropositions(count: Int)
  /// The graph has more than 64 fairness constraints.
  case tooManyFairnessConstraints(count: Int)
  /// The search reached a deadlock, and runs may not stutter there.
  case deadlock(state: Int)
}
