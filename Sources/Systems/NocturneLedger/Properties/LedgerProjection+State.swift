public import Determinism
public import TemporalLogic

// Support for the model checker, which stores a projection with each state.
extension LedgerProjection {
  /// Whether the fact can affect any formula that is being checked.
  public func hears(_ fact: LedgerFact, _ base: FactBase) -> Bool {
    func isAsked(_ said: Said...) -> Bool { said.contains { base.isAsked($0.rawValue) } }
    return switch fact {
    case .offered, .admitted, .durable, .anchored: false
    // These move the garbage collection horizon, which affects every proposition.
    case .cluster, .snapshot: true
    case .kept: isAsked(.summary) || keepsOutcomes(base)
    case .joined: isAsked(.joined)
    case .submitted: isAsked(.submitted, .submitting) || keepsOutcomes(base)
    case .rejected: isAsked(.rejected, .summary)
    case .ordered: isAsked(.ordered)
    case .executed: isAsked(.executed)
    case .bound: isAsked(.bound, .accepted, .outcome, .claimed) || keepsOutcomes(base)
    case .refused: isAsked(.outcome) || keepsOutcomes(base)
    case .finalised: isAsked(.final, .finalSlot)
    case .discarded: isAsked(.discarded, .finalSlot)
    case .shown: isAsked(.shown)
    // A final outcome may be garbage-collected.
    case .shownFinal: keepsOutcomes(base)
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
    case .shown: Said.shown.rawValue
    case .shownFinal: Said.shownFinal.rawValue
    default: nil
    }
  }

  public func encodeState(into writer: inout CanonicalWriter) -> Bool {
    horizon.encode(into: &writer)
    submissions.encode(into: &writer)
    for last in taken {
      writer.put(last.key.client)
      writer.put(last.key.session)
      writer.put(last.value.event)
      writer.put(last.value.sequence)
    }
    writer.put(UInt32(taken.count))
    for view in views { writer.put(view) }
    writer.put(UInt32(views.count))
    outcomes.encode(into: &writer)
    summaries.encode(into: &writer)
    heights.encode(into: &writer)
    missed.encode(into: &writer)
    return true
  }
}
