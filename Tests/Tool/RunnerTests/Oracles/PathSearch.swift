import NocturneModelChecking
import NocturneKit
import NocturneOutcomes

/// Looks for a path of the checker on which the correct nodes change as in a simulated run.
struct PathSearch {
  private struct Visit: Hashable {
    let position: Int
    let row: [UInt32]
  }

  /// The beginning of the checker's text for each kind of event.
  private static let verbs = [
    "deliver": "deliver", "timer": "timer", "stored": "stored", "failed": "write fails",
    "client": "request", "crash": "crash", "start": "restart",
  ]
  private static let maxVisits = 3_000

  private let walk: any SteppableModel
  private let starts: [TraceEntry]
  private let events: [TraceEntry]
  private var visited: Set<Visit> = []
  /// The last event that the search has reached, and the checker's steps there.
  private var furthest = (position: -1, steps: [EnabledModelStep]())

  /// - Parameter events: The steps of the correct nodes, with their changes.
  init(_ walk: any SteppableModel, following events: [TraceEntry]) {
    var started: Set<String> = []
    let isFirst = events.map { $0.action == "start" && started.insert($0.node).inserted }
    self.walk = walk
    starts = zip(events, isFirst).filter(\.1).map(\.0)
    self.events = zip(events, isFirst).filter { !$0.1 }.map(\.0)
  }

  /// Returns nil if the run is a path, or else where the checker cannot follow it.
  mutating func findDifference() -> String? {
    for row in walk.initial where starts.allSatisfy({ hasStarted($0, in: row) }) {
      if follows(from: 0, row, ticks: 0) { return nil }
    }
    let run = (starts + events).map { event in
      let changes = event.changes.map { "\($0.path) = \($0.after ?? "gone")" }.joined(
        separator: ", ")
      return "  #\(event.step) \(event.microseconds) us, \(event.node): \(event.input): "
        + changes.prefix(120)
    }
    let problem =
      furthest.position < 0
      ? "no initial state fits"
      : "the checker cannot take #\(events[furthest.position].step) (\(visited.count) states tried)"
    let steps = furthest.steps.map { step in
      "  \(step.text): "
        + step.changes.map { "\($0.name) = \($0.value)" }.joined(separator: ", ").prefix(200)
    }
    return ([problem, "the run:"] + run + ["the checker's steps:"] + steps).joined(separator: "\n")
  }

  private mutating func follows(from position: Int, _ row: [UInt32], ticks: UInt64) -> Bool {
    guard position < events.count else { return true }
    guard visited.count < Self.maxVisits,
      visited.insert(Visit(position: position, row: row)).inserted
    else { return false }
    let event = events[position]
    let steps = walk.enabledSteps(inState: row)
    if ticks < event.microseconds / RandomProtocol.tick,
      let tick = steps.first(where: { $0.text == "time passes" })
    {
      return follows(from: position, tick.row, ticks: ticks + 1)
    }
    if position > furthest.position { furthest = (position, steps) }
    // A wrong guess shows only much later, so try first what the rest of the run suggests.
    let comesAgain = events[(position + 1)...].contains {
      ($0.node, $0.from, $0.payload) == (event.node, event.from, event.payload)
    }
    let matches = steps.filter { isSame($0, as: event) }
    for step in comesAgain ? matches.reversed() : matches
    where follows(from: position + 1, step.row, ticks: ticks) { return true }
    // A trace does not show the loss of a message. It matters only when the receiver takes a step.
    for step in steps
    where step.text.starts(with: #/drop|lose/#) && step.text.contains("-> \(event.node):") {
      if follows(from: position, step.row, ticks: ticks) { return true }
    }
    // The checker may leave out a delivery that does nothing.
    return event.action == "deliver" && event.changes.isEmpty && event.facts.isEmpty
      && follows(from: position + 1, row, ticks: ticks)
  }

  private func isSame(_ step: EnabledModelStep, as event: TraceEntry) -> Bool {
    let subject = event.from.map { "\($0) -> \(event.node): \(event.label)" } ?? event.node
    guard let verb = Self.verbs[event.action], step.text.hasPrefix(verb),
      step.text.contains(subject)
    else { return false }
    if event.action == "crash" { return true }
    if event.action == "start" { return hasStarted(event, in: step.row) }
    let simulated = event.changes.map {
      ModelVariable("\(event.node) \($0.path)", $0.after ?? "gone")
    }
    return Set(step.changes.filter { $0.name.hasPrefix(event.node + " ") }) == Set(simulated)
  }

  /// The checker prints only the first fields of a node. Other differences show in later steps.
  private func hasStarted(_ start: TraceEntry, in row: [UInt32]) -> Bool {
    let text = walk.variableValues(inState: row).first { $0.name == start.node }?.value ?? ""
    return start.changes.allSatisfy {
      !text.hasPrefix("{\($0.path): ") || text.hasPrefix("{\($0.path): \($0.after ?? "")")
    }
  }
}
