import NocturneTemporalLogic

/// The share of the runs within the bounds that a search has covered.
package enum Coverage: Comparable, Hashable, Sendable {
  /// The search stopped early, or looked at a sample.
  case partial
  /// The search covered every run, or an equivalent run.
  case complete
}

/// The evidence that a search found about one property. It determines the verdict.
package struct Evidence: Hashable, Sendable {
  /// The kind of run that proves or refutes a property. It was replayed on the unreduced system.
  package enum Run: Sendable {
    /// The run violates the property.
    case counterexample
    /// The run reaches the state that a reachability property asks for.
    case witness
    /// The run leaves a temporal formula open, but only because a limit has cut it.
    case stoppedByBound
    /// The run violates the property, but may need its random choices in one fixed order.
    case improbable
  }

  package var run: Run?
  package var coverage: Coverage
  /// Whether the property asks that some state is reachable.
  package var needsWitness = false
  /// Whether any of the property's events happened.
  package var isExercised = true
  /// Whether the search has ignored runs on which a random choice avoids an outcome for ever.
  package var reliesOnChance = false

  package init(run: Run?, coverage: Coverage) {
    self.run = run
    self.coverage = coverage
  }

  /// The verdict. Without a deciding run, only a complete search proves anything.
  package var verdict: Verdict {
    switch (run, coverage) {
    case (.counterexample, _): .violated
    case (.witness, _): .holds
    case (.stoppedByBound, _), (.improbable, _), (nil, .partial): .inconclusive
    case (nil, .complete): needsWitness ? .violated : isExercised ? .holds : .vacuous
    }
  }
}
