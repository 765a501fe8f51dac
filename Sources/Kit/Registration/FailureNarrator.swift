import NocturneMachine
import NocturneOutcomes
import Synchronization
import NocturneTemporalLogic

/// Follows the facts of one run, to describe a failure in a system's own terms.
package protocol FailureNarrator<Fact>: Sendable {
  associatedtype Fact: Sendable

  mutating func observe(_ fact: Fact)

  /// Rewrites the evidence of a violation or a stall, and never its verdict.
  ///
  /// - Returns: The steps that a page shows in place of the nodes'; nil if nothing was rewritten.
  func describe(_ result: inout MonitorResult, of property: Property<Fact>) -> ExampleTrace?
}

/// Gives a narrator the facts of a run, by acting as a property that always holds.
final class NarratingMonitor<Fact: Sendable>: Monitor, Sendable {
  private let narrator: Mutex<any FailureNarrator<Fact>>

  init(_ narrator: any FailureNarrator<Fact>) { self.narrator = Mutex(narrator) }

  /// No other property has an empty name.
  var property: Property<Fact> { Property("", "") { self } }

  func observe(_ fact: Fact, _ change: FactChange, at moment: RunPosition) -> Violation? {
    narrator.withLock { $0.observe(fact) }
    return nil
  }

  func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }

  /// Removes its own result, and lets the narrator describe those that have failed.
  func finish(_ outcome: inout RunOutcome, of properties: [Property<Fact>]) {
    outcome.record.properties.removeAll { $0.name.isEmpty }
    let narrator = narrator.withLock { $0 }
    for (index, found) in outcome.record.properties.enumerated()
    where [.violated, .presumablyViolated].contains(found.result.verdict) {
      guard let property = properties.first(where: { $0.name == found.name }) else { continue }
      outcome.narration = narrator.describe(&outcome.record.properties[index].result, of: property)
    }
  }
}
