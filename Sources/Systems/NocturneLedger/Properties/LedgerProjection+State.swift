public import Determinism
public import TemporalLogic

// Support for the model checker, which stores a projection with each state.
extension LedgerProjection {
  /// Whether the fact can affect any formula that is being checked.
  public func hears(_ fact: LedgerFact, _ base: FactBase) -> Bool {
    func isAsked(_ proposition: PropositionID...) -> Bool {
      proposition.contains { base.isAsked($0.rawValue) }
    }
    return switch fact {
    case .offered, .admitted, .durable, .anchored: false
    // These move the garbage collection horizon, which affects every proposition.
    case .cluster, .snapshot: true
    case .kept: isAsked(.summary) || tracksOutcomes(base)
    case .joined: isAsked(.joined)
    case .submitted: isAsked(.submitted, .submitting) || tracksOutcomes(base)
    case .rejected: isAsked(.rejected, .summary)
    case .ordered: isAsked(.ordered)
    case .executed: isAsked(.executed)
    case .bound: isAsked(.bound, .accepted, .outcome, .claimed) || tracksOutcomes(base)
    case .refused: isAsked(.outcome) || tracksOutcomes(base)
    case .finalised: isAsked(.final, .finalSlot)
    case .discarded: isAsked(.discarded, .finalSlot)
    case .shown: isAsked(.shown)
    // A final outcome may be garbage-collected.
    case .shownFinal: tracksOutcomes(base)
    case .delivered: isAsked(.delivered)
    case .view: isAsked(.view, .missed)
    case .voted: isAsked(.missed)
    case .resolved: isAsked(.candidate, .resolved)
    case .declined: isAsked(.claimed)
    case .summarised: isAsked(.summary)
    case .height: isAsked(.height, .coreHeight, .missed)
    }
  }

  /// The proposition that the fact makes true for one step, if any.
  public static func pulse(of fact: LedgerFact) -> Int? {
    switch fact {
    case .shown: PropositionID.shown.rawValue
    case .shownFinal: PropositionID.shownFinal.rawValue
    default: nil
    }
  }

  public func encodeState(into writer: inout CanonicalWriter) -> Bool {
    horizon.encode(into: &writer)
    submissions.encode(into: &writer)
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
    return true
  }
}
