import NocturneClusterModel
import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes
import NocturneScenarios

extension CheckSettings {
  /// Describes the limits that have withheld a step from a search, one for each field.
  func describeLimits(in record: SearchRecord) -> [ModelCheckResult.Limit] {
    var reached = record.limits
    if byzantine.isActive, !record.hasForgeries, !record.isStopped {
      reached.append(ReachedLimit(.forge, "the system has listed no message to forge"))
    }
    return reached.map(\.kind).withoutDuplicates.map { kind in
      let subjects = reached.filter { $0.kind == kind }.map(\.subject).filter { !$0.isEmpty }
        .sorted()
      let (path, withheld, line) = describe(kind, subjects, record)
      let section = (["check"] + path.split(separator: ".").dropLast()).joined(separator: ".")
      let hint: String? =
        switch kind {
        case .forge:
          "complete the system's forgeries: 'forgeries(from:_:)', 'signableMessages', or your program's 'forge'"
        case .stake: nil
        case .longRound: "bring the timers' delays closer together, or remove 'heals'"
        case .commands where commands == Self.maxBound && !statedFields.contains(path):
          "shorten the file to at most \(commands) events"
        default: statedFields.contains(path) ? nil : "add '\(line)' under '\(section):'"
        }
      return .init(field: "check." + path, withheld: withheld, hint: hint)
    }
  }

  /// A clock of at most 20 steps, in which the longest timer can fire twice.
  private static func suggestedClock(for record: SearchRecord) -> String {
    guard record.longestDelay > .zero else { return "{step: 100 ms, until: 1 s}" }
    let longest = min(record.longestDelay.microseconds, 1 << 50)
    let step = max(min(record.shortestDelay.microseconds, longest), (longest + 9) / 10)
    let texts = [step, 2 * step * ((longest + step - 1) / step)].map {
      $0.isMultiple(of: 1_000) ? "\($0 / 1_000) ms" : "\($0) us"
    }
    return "{step: \(texts[0]), until: \(texts[1])}"
  }

  private static func withheldDeaths(of names: String) -> String {
    "the bound on the dead stake ruled out " + (names.isEmpty ? "restarts" : "crashes of \(names)")
  }

  private var withheldLossAtCrash: String {
    let amount = budgets.drop > 0 ? "lost at most \(budgets.drop) of" : "never lost"
    return "a crash \(amount) the messages that its node was still sending"
  }

  /// Returns a limit's field under `check:`, what it has withheld, and a line that states it.
  private func describe(_ kind: ReachedLimit.Kind, _ subjects: [String], _ record: SearchRecord)
    -> (path: String, withheld: String, line: String)
  {
    let closure = "byzantine.closure.\(kind)"
    let names = subjects.joined(separator: ", ")
    let noun = subjects.count == 1 ? "timer" : "timers"
    switch kind {
    case .timers:
      return ("timers", "the \(noun) \(names) could have fired more often", "timers: 2")
    case .views: return ("views", "no later view was explored", "views: 2")
    case .commands:
      return ("commands", "a client could have sent more requests", "commands: \(commands)")
    case .clock:
      guard let clock else {
        let line = "clock: \(Self.suggestedClock(for: record))' or 'clock: frozen"
        return ("clock", "nodes read the clock, which stays at 0", line)
      }
      let waiting = subjects.isEmpty ? "" : ", before the \(noun) \(names) could fire"
      return ("clock", "time ended at \(clock.until)" + waiting, "")
    case .roundedDelay: return ("clock", "the delay of the \(noun) \(names) was rounded up", "")
    case .unsent: return ("budgets.drop", withheldLossAtCrash, "drop: 1")
    case .restart: return ("budgets.restart", "a crashed node restarts while the budget lasts", "")
    case .stake: return ("budgets.crash", Self.withheldDeaths(of: names), "")
    case .heals: return ("heals", "after GST, a run follows one schedule for 6 to 24 rounds", "")
    case .longRound: return ("heals", "after GST, a timer was still not due after 10,000 steps", "")
    case .perTypeViewSlot:
      guard let most = byzantine.perTypeViewSlot, most > 0 else {
        return (closure, "the Byzantine nodes are silent", "")
      }
      return (closure, "a node gets at most \(most) of \(names) per view and slot", "")
    case .types: return (closure, "no \(names) was forged", "")
    case .slots: return (closure, "nothing was forged for a later slot", "slots: 2")
    case .values:
      let count = byzantine.values
      return (
        closure, "a forged field such as a time had at most \(count) of its values",
        "values: \(count)"
      )
    case .steps:
      let steps = byzantine.honestSteps
      return (
        closure, "a Byzantine node's own code was stopped after \(steps) steps (fewer are faster)",
        "steps: \(steps)"
      )
    case .files:
      return (
        "files", "only some \(subjects.joined(separator: " and ")) were tried", "files: sampled"
      )
    case .undelivered:
      return (
        "undelivered", "no \(names) was delivered, nor what follows it on an ordered link", ""
      )
    case .slowWrites:
      return ("slowWrites", "no input came while its node had a write in flight", "")
    case .early: return (closure, "a forged \(names) came only when it had an effect at once", "")
    case .relay: return (closure, "overheard messages were not relayed", "")
    case .forge: return ("byzantine", subjects.joined(separator: "; "), "")
    }
  }
}
