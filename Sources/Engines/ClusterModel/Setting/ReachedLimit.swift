import NocturneDeterminism
import NocturneMachine

/// A limit that has withheld a step from a search.
@Canonical
package struct ReachedLimit: Hashable, Canonical {
  /// The kinds of limit, named after their fields in a scenario.
  @Canonical
  package enum Kind: Hashable, Canonical {
    /// A timer did not fire. The subject is its name.
    case timers
    /// A timer, message or forgery of a later view was withheld.
    case views
    /// A client did not send its next request.
    case commands
    /// A node read the frozen clock, or the clock reached its end. The subject is empty, or the
    /// name of a timer that was not due by then.
    case clock
    /// The delay of a timer was rounded up to the clock's steps. The subject is its name.
    case roundedDelay
    /// A crash did not lose the output that its node was still producing or sending.
    case unsent
    /// A crashed node did not stay down, because fairness demanded its restart.
    case restart
    /// The run after GST followed one schedule.
    case heals
    /// After GST, a round had too many steps before its longest timer was due.
    case longRound
    /// A node did not receive a further forgery. The subject is its type.
    case perTypeViewSlot
    /// The adversary did not send a type of message, which is the subject.
    case types
    /// The adversary did not use a later slot.
    case slots
    /// The adversary did not try a further value for a field.
    case values
    /// The adversary did not run its honest code any further.
    case steps
    /// The adversary did not pass on a message that it had received.
    case relay
    /// The system's list of forgeries was incomplete. The subject says why.
    case forge
    /// The files had too many outcomes, so only some were tried. The subject says of what.
    case files
    /// A message was not delivered. The subject is its type.
    case undelivered
    /// A node got no input while it had a write in flight.
    case slowWrites
    /// A node did not get a forgery that it would only have kept. The subject is its type.
    case early
    /// A crash or a restart would have left too much stake dead. The subject is a spared replica.
    case stake
  }

  package let kind: Kind
  package let subject: String

  package init(_ kind: Kind, _ subject: String = "") {
    self.kind = kind
    self.subject = subject
  }
}

/// A set of limits. Its order does not depend on the order of insertion.
@Canonical
struct ReachedLimits: Canonical {
  var all: [ReachedLimit] = []

  // If it is inlined, the compiler no longer specialises its callers in other modules.
  @inline(never)
  mutating func insert(_ limit: ReachedLimit) {
    if all.contains(limit) { return }
    all.append(limit)
    all.sort { $0.canonicalBytes.lexicographicallyPrecedes($1.canonicalBytes) }
  }

  mutating func formUnion(_ other: Self) { for limit in other.all { insert(limit) } }
}

/// Everything that a search learns besides its states and verdicts.
@Canonical
package struct SearchRecord: Canonical {
  var reached = ReachedLimits()
  /// Whether the system has listed any forgery.
  package internal(set) var hasForgeries = false
  /// The scenario's Byzantine behaviours that have changed something.
  package internal(set) var injected: BehaviourSet = []
  /// Whether a request of a measured client has succeeded.
  package internal(set) var hasAnswer = false
  /// Whether a property depended on facts that its monitor had discarded.
  package internal(set) var hasDiscardedFacts = false
  /// Whether a property depended on the step at which a pulse ends. Partial-order reduction does
  /// not preserve that.
  package internal(set) var needsSingleSteps = false
  /// Whether the time ran out while steps were computed, so that some are missing.
  package internal(set) var isStopped = false
  /// The shortest and the longest positive delay of a timer; 0 if none was set.
  package private(set) var shortestDelay = Ticks.zero
  package private(set) var longestDelay = Ticks.zero

  mutating func addTimerDelay(_ delay: Ticks) {
    if delay > .zero, shortestDelay == .zero || delay < shortestDelay { shortestDelay = delay }
    longestDelay = max(longestDelay, delay)
  }

  /// The limits that have withheld a step.
  package var limits: [ReachedLimit] { reached.all }
}
