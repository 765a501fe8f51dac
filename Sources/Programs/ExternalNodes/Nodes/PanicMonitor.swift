import NocturneKit
import NocturneOutcomes

/// Checks `NoPanic` in a run. Unlike a formula, it can quote the panic.
struct PanicMonitor: Monitor {
  static let summary = "The code of a node never throws or panics."

  func observe(_ fact: External.Fact, _ change: FactChange, at moment: RunPosition) -> Violation? {
    guard case .panicked(let panic, _) = fact else { return nil }
    return Self.violation(panic, of: "node \(moment.node)", at: moment)
  }

  static func violation(_ panic: PanicReport, of node: String, at moment: RunPosition) -> Violation
  {
    panic.violation(at: moment, "\(node) panicked: \(PanicReport.line(panic.text))")
  }

  func finalResult(end moment: RunPosition) -> MonitorResult { MonitorResult(.holds) }

  /// The property in the form that a search needs.
  static var formula: Property<External.Fact> {
    let name = Panic.property
    let text = SourceText(name: name, text: "/// \(summary)\nproperty \(name) = G !panicked\n")
    return PropertyFile<ExternalProjection>(text).property(name)
  }
}

extension Scenario {
  /// Whether a Byzantine node sends messages that its honest code knows nothing of.
  var makesUpMessages: Bool {
    !alteredNodes.isEmpty
      || byzantine.flatMap(\.behaviours).contains {
        ["mutate", "tamper", "inject", "equivocate", "twins"].contains($0.kind)
      }
  }
}

extension RunRecord {
  /// Makes `NoPanic` violated if its monitor has missed a panic, such as that of a Byzantine node.
  mutating func addUnseenPanic(
    _ panic: PanicReport, isByzantine: Bool, at findEvent: () -> TraceEntry?
  ) {
    guard let index = properties.firstIndex(where: { $0.name == Panic.property }),
      properties[index].result.verdict != .violated
    else { return }
    let event = findEvent()
    let moment = RunPosition(
      step: min(event?.step ?? self.events, self.events),
      microseconds: event?.microseconds ?? self.virtualUs,
      node: 0)
    let node = (isByzantine ? "Byzantine " : "") + (event?.node ?? "node")
    properties[index].result = MonitorResult(
      .violated, violation: PanicMonitor.violation(panic, of: node, at: moment))
  }

  /// Leaves `NoPanic` undecided, because a fault may have caused a panic that shows no bug.
  mutating func leavePanicUndecided(_ reason: String) {
    for index in properties.indices where properties[index].name == Panic.property {
      properties[index].result = MonitorResult(.inconclusive, obligation: reason)
    }
  }

  /// Adds the evidence for an abort to the violation of `NoPanic`, as further lines.
  mutating func addEvidence(of abort: ChildFailure) {
    for index in properties.indices where properties[index].name == Panic.property {
      // The input has sequence numbers, and the trace shows it better.
      properties[index].result.violation?.explanation +=
        abort.details.dropFirst().map { "\n" + $0 }.joined()
    }
  }
}

extension ModelCheckResult {
  /// Adjusts the verdict of `NoPanic`, which every search checks without being asked.
  ///
  /// - Parameter isExpected: Whether the scenario expects a verdict of it.
  /// - Parameter firstPanic: The text of the first panic of a Byzantine node.
  mutating func completePanicVerdict(isExpected: Bool, firstPanic: String?) {
    guard let index = properties.firstIndex(where: { $0.name == Panic.property }) else { return }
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
      for event in property.example?.events ?? [] {
        guard let fact = event.facts.first(where: { $0.hasPrefix(prefix) }) else { continue }
        property.example?.explanation =
          "\(event.node) panicked: \(fact.dropFirst(prefix.count).dropLast())"
      }
    default: break
    }
    properties[index] = property
  }
}
