import ClusterModel
import Determinism
import Faults
import Outcomes
import Scenarios

extension CheckSettings {
  /// Describes the limits that have withheld a step from a search, one for each field.
  func describeLimits(in record: SearchRecord) -> [ModelCheckResult.Limit] {
    var reached = record.limits
    if byzantine.isActive, !record.hasForgeries, !record.isStopped {
      reached.append(ReachedLimit(.forge, "the system has listed no message to forge"))
    }
    let kinds = reached.map(\.kind).reduce(into: [ReachedLimit.Kind]()) {
      if !$0.contains($1) { $0.append($1) }
    }
    return kinds.map { kind in
      let subjects = reached.filter { $0.kind == kind }.map(\.subject).sorted()
      let (path, withheld, line) = describe(kind, subjects)
      let hint =
        kind == .forge
        ? "complete the system's forgeries: 'forgeries(from:_:)', 'signableMessages', or a child's 'forge'"
        : "add '\(line)' under '\((["check"] + path.split(separator: ".").dropLast()).joined(separator: ".")):'"
      return .init(
        field: "check." + path, withheld: withheld,
        hint: kind != .forge && statedFields.contains(path) ? nil : hint)
    }
  }

  /// Returns a limit's field under `check:`, what it has withheld, and a line that states it.
  private func describe(_ kind: ReachedLimit.Kind, _ subjects: [String])
    -> (path: String, withheld: String, line: String)
  {
    let (closure, names) = ("byzantine.closure.\(kind)", subjects.joined(separator: ", "))
    switch kind {
    case .timers:
      let noun = subjects.count == 1 ? "timer" : "timers"
      return ("timers", "the \(noun) \(names) could have fired more often", "timers: 2")
    case .views: return ("views", "steps towards a later view were withheld", "views: 2")
    case .commands:
      return ("commands", "a client could have sent more requests", "commands: \(commands)")
    case .clock:
      let text =
        clock.map { "time ended at \($0.until)" } ?? "nodes read the clock, which stays at 0"
      return ("clock", text, "clock: {step: 100 ms, until: 1 s}' or 'clock: frozen")
    case .heals: return ("heals", "after GST, a run follows one schedule", "")
    case .perTypeViewSlot:
      guard let most = byzantine.perTypeViewSlot, most > 0 else {
        return (closure, "the Byzantine nodes are silent", "")
      }
      return (closure, "a node gets at most \(most) of \(names) per view and slot", "")
    case .types: return (closure, "no \(names) was forged", "")
    case .slots: return (closure, "nothing was forged for a later slot", "slots: 2")
    case .steps:
      let steps = byzantine.honestSteps
      return (closure, "a Byzantine node's own code took only \(steps) steps", "steps: \(steps)")
    case .relay: return (closure, "overheard messages were not relayed", "")
    case .forge: return ("byzantine", subjects.joined(separator: "; "), "")
    }
  }
}
