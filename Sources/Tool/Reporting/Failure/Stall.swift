import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

/// The step at which a run's progress towards a pending or overdue obligation has ended.
package struct Stall {
  package private(set) var step: UInt64
  private var reason = "the wait began there"
  private let obligation: String
  /// The time from which the run stands for what goes on for ever, in microseconds.
  package var tailStart = UInt64.max
  /// The types of all messages that have arrived, and of those since ``tailStart``.
  package var types: [String] = []
  package var lateTypes: [String] = []
  /// The last step of the part that leads to the stall.
  package var endOfStory = UInt64.max
  /// Whether the run ends because no input is pending.
  package var isQuiet = false
  /// The step at which a deadline has passed; nil if the wait has none.
  let overdueStep: UInt64?
  /// The nodes that are down at the end.
  package var down: Set<String> = []
  /// For each node in async Swift, the place at which each of its tasks waits in the end.
  package var waitingTasks: [(node: String, places: [String])] = []

  /// Returns nil if the result is no wait.
  package init?(_ result: MonitorResult) {
    obligation = result.violation?.explanation ?? result.obligation ?? ""
    guard let match = obligation.firstMatch(of: /since step (\d+)/),
      let since = UInt64(match.1)
    else { return nil }
    step = max(since, 1)
    overdueStep = result.violation?.step
  }

  var sentence: String { "Progress ended at step \(step): \(reason)." }

  /// The words of the obligation that say what the run waits for.
  var awaited: String {
    String(
      obligation[..<(obligation.firstRange(of: " since step ")?.lowerBound ?? obligation.endIndex)])
  }

  /// The values of the awaited facts, by the names of their fields.
  var awaitedValues: [String: String] {
    var values: [String: String] = [:]
    for field in awaited.split(whereSeparator: "(,)".contains) {
      let parts: [Substring] = field.trimmingPrefix(" ").split(separator: ": ")
      if parts.count == 2 { values[String(parts[0])] = String(parts[1]).unquoted }
    }
    return values
  }

  func story(in events: [TraceEntry]) -> [TraceEntry] { events.filter { $0.step <= endOfStory } }
  func tail(of events: [TraceEntry]) -> [TraceEntry] {
    events.filter { $0.microseconds >= tailStart }
  }

  /// Moves to the last new fact of an awaited kind, or of any kind if the run has none of those.
  /// If it has no facts at all, moves to its last delivery.
  ///
  /// A kind that goes on into the last tenth of the wait does not count: it is a retry, or the
  /// progress of others.
  ///
  /// `wait` has the times at which the wait began and at which the run gave up.
  package mutating func advance(
    toLastOf facts: OrderedMap<String, RunPosition>, or delivery: (step: UInt64, time: UInt64)?,
    wait: (start: UInt64, end: UInt64)
  ) {
    // `healed` comes from the scenario, and not from a node.
    let words = obligation.words
    let all = facts.filter { $0.key != "healed" }
    let awaited = all.filter { words.contains($0.key) }
    let limit = wait.end - (wait.end - min(wait.start, wait.end)) / 10
    if all.isEmpty, let delivery, delivery.step > step, delivery.time <= limit {
      step = delivery.step
      reason = "no message arrives after it"
    }
    for fact in awaited.isEmpty ? all : awaited
    where fact.value.step > step && fact.value.microseconds <= limit {
      step = fact.value.step
      reason = "no new '\(fact.key)' follows"
    }
  }
}
