import NocturneKit

extension LedgerFeature {
  /// The types that the adversary of `check` can send (`LedgerNode+Forging.swift`).
  private static let forgedTypes = [
    "REQUEST", "PREPREPARE", "PREPARE", "COMMIT", "ANCHOR", "CHECKPOINT", "SLOTS", "NACK",
    "OUTCOME", "DELIVER", "VIEWCHANGE", "NEWVIEW", "STATE", "BATCH", "FETCH", "FETCHBATCH", "HAVE",
    "WANT",
  ]

  /// Refuses a `check` that would claim a proof against messages that its adversary never sends.
  static func validateAdversary(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    guard let check = scenario.check, check.overrides.isEmpty, check.byzantine.isActive
    else { return [] }
    let types = check.byzantine.types?.map { LedgerMessage.labels[Int($0)] } ?? []
    let path = "check.byzantine.closure.types"
    let given = scenario.parameters
    let hint =
      "use a behaviour under 'byzantine:', or list 'types' among "
      + forgedTypes.joined(separator: ", ")
    let hasOtherMessages =
      [coherence, observers, reads].contains { $0.isEnabled(given) }
      || given.count("subscribers") != 0
    if types.isEmpty, hasOtherMessages {
      let message = "the adversary of 'check' does not forge the messages of the optional parts"
      return [.init(path, message, hint: hint)]
    }
    return types.filter { !forgedTypes.contains($0) }.map {
      .init(path, "the adversary of 'check' never forges \($0)", hint: hint)
    }
  }

  /// Refuses a `check` that restarts a client without a log. In a run, such a client has one.
  static func validateClientRestarts(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    guard let check = scenario.check, check.overrides.isEmpty, check.budgets.crash > 0,
      check.budgets.restart > 0, scenario.parameters.boolean("clientLog") != true,
      scenario.clientNodes.contains(where: { check.crashing.isEmpty || check.crashing.contains($0) }
      )
    else { return [] }
    return [
      .init(
        "check.budgets.restart", "a client may restart, and then it needs its log",
        hint: "add 'crashing: replicas' under 'check:', or 'clientLog: true' under 'parameters:'")
    ]
  }

  /// Refuses the counters, stores and costs of parts that are off.
  static func validateUnusedSettings(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    func counter(_ name: String) -> (String, Bool) {
      let subject = "counters.\(name)"
      return ("expect.\(subject)", scenario.expectations.contains { $0.subject == subject })
    }
    func cost(_ name: String) -> (String, Bool) {
      ("costs.\(name)", scenario.costs.contains { $0.name == name && $0.value != .zero })
    }
    func store(_ name: String, defaultDelay: Ticks) -> (String, Bool) {
      // The shrinker sets the delay of every store to 0.
      let isSet = scenario.stores.filter { $0.name == name }.map(\.value).contains {
        !scenario.faults(ofStore: name).isEmpty || !$0.hasChecksums
          || ![.zero, defaultDelay].contains(Ticks($0.delay.sampler.quantile(at: .max)))
      }
      return ("stores.\(name)", isSet)
    }
    let parts: [(feature: LedgerFeature, settings: [(path: String, isSet: Bool)])] = [
      (coherence, [counter("lag-alarms"), counter("quarantines")]),
      (modes, [counter("discarded-logs")]),
      (halting, ["resurrections", "slots-cut", "replicas-removed"].map(counter)),
      (halting, [store("epochs", defaultDelay: .milliseconds(2))]),
      (reads, [store("views", defaultDelay: .zero), cost("work.cache"), cost("work.view")]),
    ]
    return parts.filter { !$0.feature.isEnabled(scenario.parameters) }.flatMap {
      feature, settings in
      let needed = feature.switchName
      return settings.filter(\.isSet).map {
        SystemSchema.ValidationError(
          $0.path, "'\($0.path)' has no effect without '\(needed)'",
          hint: "set 'parameters.\(needed)', or leave it out")
      }
    }
  }
}
