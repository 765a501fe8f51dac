import NocturneKit
import Outcomes

/// Checks `NoPanic` in a run. Unlike a formula, it can quote the panic.
struct PanicMonitor: Monitor {
  static let name = "NoPanic"
  static let summary = "The code of a node never throws or panics."

  func observe(_ fact: External.Fact, _ change: FactChange, at moment: RunPosition) -> Violation? {
    guard case .panicked(let text) = fact else { return nil }
    return Violation(at: moment, "node \(moment.node) panicked: \(text)")
  }

  func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }

  /// The property in the form that a search needs.
  static var formula: Property<External.Fact> {
    let text = SourceText(name: name, text: "/// \(summary)\nproperty \(name) = G !panicked\n")
    return PropertyFile<ExternalProjection>(text).property(name)
  }
}

extension RunRecord {
  /// Makes `NoPanic` violated if its monitor has missed a panic, such as that of a Byzantine node.
  mutating func addUnseenPanic(_ text: String, at findEvent: () -> TraceEntry?) {
    guard let index = properties.firstIndex(where: { $0.name == PanicMonitor.name }),
      properties[index].result.verdict != .violated
    else { return }
    let event = findEvent()
    let moment = RunPosition(
      step: min(event?.step ?? self.events, self.events),
      microseconds: event?.microseconds ?? self.virtualUs,
      node: 0)
    properties[index].result = MonitorResult(
      .violated, violation: Violation(at: moment, "\(event?.node ?? "a node") panicked: \(text)"))
  }
}

extension ModelCheckResult {
  /// Adjusts the verdict of `NoPanic`, which every search checks without being asked.
  ///
  /// - Parameter isExpected: Whether the scenario expects a verdict of it.
  /// - Parameter firstPanic: The text of the first panic that the search has caused, at any node.
  mutating func completePanicVerdict(isExpected: Bool, firstPanic: String?) {
    guard let index = properties.firstIndex(where: { $0.name == PanicMonitor.name }) else { return }
    var property = properties[index]
    // Without a panic the search calls the formula vacuous, but here that means that it holds.
    switch property.verdict {
    case .vacuous, .holds:
      property.verdict = firstPanic == nil ? .holds : .inconclusive
      property.premise = firstPanic.map {
        "a Byzantine node has panicked (\($0)), so its attack is incomplete"
      }
    case .inconclusive
    where !isExpected && limit == nil && properties.contains { $0.verdict == .violated }:
      // The search has ended at the violation that it was looking for.
      properties.remove(at: index)
      return
    case .violated:
      let prefix = "+panicked("
      for event in property.example?.cluster?.events ?? [] {
        guard let fact = event.facts.first(where: { $0.hasPrefix(prefix) }) else { continue }
        property.example?.cluster?.explanation =
          "\(event.node) panicked: \(fact.dropFirst(prefix.count).dropLast())"
      }
    default: break
    }
    properties[index] = property
  }
}
