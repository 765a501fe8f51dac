import NocturneClusterModel
import NocturneModelChecking

/// Chooses the search for safety. All of them give the same verdicts, if they end.
///
/// The plain search goes first, because it finds shortest counterexamples. If it grows large, the
/// set search takes over. If that has no answer, the plain search has the last word.
struct SearchChoice {
  enum Search: Equatable {
    case plain
    /// The plain search, up to ``SearchChoice/smallSearch`` states.
    case small
    case sets(SetDelivery)
  }

  enum Ending: Equatable {
    case complete
    /// Complete, but a bound that the scenario does not state has withheld a step.
    case withheldStep
    /// It has stopped after a violation, and has found all that are expected.
    case violated
    /// It has stopped at a doubtful run, or before an expected violation.
    case early
    case limit(SearchLimits.Reason)
    case gaveUp(SetObstacle)
  }

  struct Attempt {
    let search: Search
    let ending: Ending
    var hasViolation = false

    fileprivate var isSetSearch: Bool { search != .plain && search != .small }
    fileprivate var isTooLarge: Bool {
      !hasViolation && [.limit(.states), .limit(.memory)].contains(ending)
    }
  }

  enum Step: Equatable {
    case run(Search)
    /// The attempt with this index gives the result.
    case answer(Int)
  }

  /// The number of states after which the set search takes over.
  static let smallSearch = 200_000

  var usesSets = ModelCheckRequest.SetSearchUse.ifLarge
  /// The set searches to try, in this order.
  var deliveries: [SetDelivery] = [.repeated, .exact]
  /// Whether the limit on states is above ``smallSearch``.
  var allowsLargeSearch = true
  var stopsAtViolation = true
  /// The feature of the scenario that the set search lacks, as a noun phrase.
  var unsupported: String?

  func next(after attempts: [Attempt]) -> Step {
    guard let last = attempts.last else {
      if usesSets == .never || unsupported != nil { return .run(.plain) }
      return .run(usesSets == .ifLarge ? .small : .sets(deliveries[0]))
    }
    let sets = attempts.filter(\.isSetSearch)
    if sets.isEmpty {
      let isLarge = last.search == .small && last.ending == .limit(.states) && !last.hasViolation
      return isLarge && allowsLargeSearch ? .run(.sets(deliveries[0])) : .answer(0)
    }
    guard last.isSetSearch, obstacle(of: last) != nil || overflows(last) || last.ending == .early
    else { return .answer(bestAnswer(among: attempts)) }
    if sets.count < deliveries.count, last.ending != .gaveUp(.lastingPulse) {
      return .run(.sets(deliveries[sets.count]))
    }
    // A loop on FIFO links has few plain states, but endless sequences of messages.
    return .run(usesSets == .always && sets.contains(where: overflows) ? .small : .plain)
  }

  /// The reasons why set searches have not answered, for the report.
  func obstacles(in attempts: [Attempt]) -> [SetObstacle] {
    if let unsupported, usesSets == .always { return [.unsupported(unsupported)] }
    return attempts.filter(\.isSetSearch).compactMap(obstacle)
  }

  private func obstacle(of attempt: Attempt) -> SetObstacle? {
    if case .gaveUp(let obstacle) = attempt.ending { return obstacle }
    // Only a duplicate may have led to that step. The next search shows it.
    let hasNext = attempt.search != deliveries.last.map(Search.sets)
    return attempt.ending == .withheldStep && hasNext ? .withheldStep : nil
  }

  private func overflows(_ attempt: Attempt) -> Bool {
    attempt.isTooLarge || !stopsAtViolation && attempt.ending == .limit(.states)
  }

  /// The last attempt, unless it is incomplete and a set search has shown more.
  private func bestAnswer(among attempts: [Attempt]) -> Int {
    let last = attempts.count - 1
    if [.complete, .withheldStep].contains(attempts[last].ending) { return last }
    let large = attempts.indices.filter { attempts[$0].isSetSearch && overflows(attempts[$0]) }
    return large.last { attempts[$0].hasViolation }
      ?? (attempts[last].isTooLarge ? large.first : nil) ?? last
  }
}
