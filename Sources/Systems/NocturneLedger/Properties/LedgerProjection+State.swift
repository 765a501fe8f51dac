import NocturneKit

// Support for the model checker, which stores a projection with each state.
extension LedgerProjection {
  /// Whether the fact can affect any formula that is being checked.
  package func isRelevant(_ fact: LedgerFact, _ base: FactBase) -> Bool {
    func isUsedByFormula(_ proposition: PropositionID...) -> Bool {
      proposition.contains { base.isUsedByFormula($0.rawValue) }
    }
    return switch fact {
    case .offered, .admitted: false
    case .durable: isUsedByFormula(.durable)
    case .anchored: isUsedByFormula(.anchored)
    // These move the garbage collection horizon, which affects every proposition.
    case .cluster, .snapshot: true
    case .kept: isUsedByFormula(.summary) || needsOutcomeTracking(base)
    case .joined: isUsedByFormula(.joined)
    case .submitted: isUsedByFormula(.submitted, .submitting) || needsOutcomeTracking(base)
    case .rejected: isUsedByFormula(.rejected, .summary)
    case .ordered: isUsedByFormula(.ordered)
    case .executed: isUsedByFormula(.executed) || base.usesAny("execAfterResume")
    case .bound:
      isUsedByFormula(.bound, .accepted, .outcome, .claimed) || needsOutcomeTracking(base)
    case .refused: isUsedByFormula(.outcome) || needsOutcomeTracking(base)
    case .finalised: isUsedByFormula(.final, .finalSlot)
    case .discarded: isUsedByFormula(.discarded, .finalSlot)
    case .shown: isUsedByFormula(.shown)
    // This fact allows the outcome to be garbage-collected.
    case .shownFinal: needsOutcomeTracking(base)
    case .delivered: isUsedByFormula(.delivered)
    case .view: isUsedByFormula(.view, .missed)
    case .voted: isUsedByFormula(.missed, .voted)
    case .prepared: isUsedByFormula(.prepared)
    case .abandoned: isUsedByFormula(.abandoned)
    case .resolved: isUsedByFormula(.candidate, .resolved, .chose)
    case .declined: isUsedByFormula(.claimed)
    case .summarised: isUsedByFormula(.summary)
    case .height: isUsedByFormula(.height, .coreHeight, .missed)
    case .application, .panicked, .folded: false
    case .reads(let fact): base.isUsedByFormula(fact.proposition)
    // This fact gives the epoch of a vote.
    case .operators(.member) where isUsedByFormula(.voted, .prepared): true
    case .operators(let fact): OperatorTracker.isRelevant(fact, base)
    }
  }

  package func encodeState(into writer: inout CanonicalWriter) -> Bool {
    horizon.encode(into: &writer)
    writer.encode(lastSubmitted)
    for last in lastDelivered {
      writer.put(last.key.client)
      writer.put(last.key.session)
      writer.put(last.value.event)
      writer.put(last.value.sequence)
    }
    writer.put(UInt32(lastDelivered.count))
    for view in views { writer.put(view) }
    writer.put(UInt32(views.count))
    outcomes.encode(into: &writer)
    summaries.encode(into: &writer)
    heights.encode(into: &writer)
    missed.encode(into: &writer)
    writer.encode(operators)
    return true
  }
}
