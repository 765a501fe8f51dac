import NocturneReporting
import NocturneKit
import NocturneDiagnostics
import NocturneOutcomes

extension Scenario {
  /// The scenario's faults that the search has no budget for, each with the name of that budget.
  fileprivate func faultsWithoutBudget(in check: CheckSettings) -> [(field: String, budget: String)]
  {
    let budgets = check.budgets
    // A `set` network loses and duplicates messages for free.
    // Reliable links only delay them, and a search tries every delay.
    let isFree = check.network == .set || faultModel.links == .reliable && !hasLossyLinks
    let (drops, duplicates) = isFree ? (1, 1) : (budgets.drop, budgets.duplicate)
    let counts = [
      "crash": budgets.crash, "restart": budgets.restart, "drop": drops, "duplicate": duplicates,
      "store": budgets.store,
    ]
    var needed = faults.flatMap { fault in fault.budgets.map { [fault.field, $0] } }
    for step in schedule?.steps ?? [] {
      if case .crash = step.action { needed.append(["schedule", "crash"]) }
      if case .restart = step.action { needed.append(["schedule", "restart"]) }
    }
    return needed.withoutDuplicates.filter { counts[$0[1]] == 0 }.map { ($0[0], $0[1]) }
  }

  /// Says why a search would not make this many requests; nil if it would.
  fileprivate func reasonToIgnore(commands: Int) -> String? {
    if activeClientGroups.isEmpty { return nil }
    guard loadModelName == "closed" else {
      return commands > offeredCommands(.open) ?? .max ? "the load's own 'commands' is lower" : nil
    }
    return commands == offeredCommands(.closed) ? nil : "a closed load sends all its own 'commands'"
  }

  /// The scenario's faults that `run` injects and the search does not, as limits of a proof.
  func unexploredFaults(in check: CheckSettings, reached: [ModelCheckResult.Limit])
    -> [ModelCheckResult.Limit]
  {
    let unbudgeted = faultsWithoutBudget(in: check).map { field, budget in
      ModelCheckResult.Limit(
        field: "check.budgets.\(budget)",
        withheld: "no \(budget) fault happens, unlike in '\(field)'",
        hint: check.statedFields.contains("budgets.\(budget)")
          ? nil : "add '\(budget): 1', or 0, under 'check.budgets:'")
    }
    let storeFaults = faultPlan.stores.map(\.kind)
    let readsClock = reached.contains { $0.field == "check.clock" }
    // A search tries every delay.
    let drawsValues = draw.contains {
      !$0.name.hasSuffix(".delay") && !$0.name.hasSuffix(".jitter")
    }
    let unsupported: [(field: String, isUsed: Bool, fault: String)] = [
      ("stores", storeFaults.contains { $0.losesData || $0 == .torn }, "damaged records"),
      ("stores", storeFaults.contains(.falseFailure), "failed writes that persist"),
      (
        "stores", storeFaults.contains(.full) || stores.contains { $0.value.size != nil },
        "full disks"
      ),
      ("stores", storeFaults.contains(.unreadable), "read errors"),
      ("clocks", !faultPlan.clocks.isEmpty && readsClock, "wrong clocks"),
      ("links", links.contains { $0.corrupt ?? .never != .never }, "corrupted messages"),
      ("draw", drawsValues, "drawn values"),
    ]
    return unbudgeted
      + unsupported.filter(\.isUsed).map {
        .init(
          field: $0.field, withheld: "'check' cannot explore \($0.fault)",
          hint: "remove them by '\($0.field): {}' under 'check.with:'")
      }
  }
}

extension Fault {
  /// The budgets under `check:` with which a search has such a fault. It tries delays for free.
  fileprivate var budgets: [String] {
    switch effect {
    case .crash: restarts ? ["crash", "restart"] : ["crash"]
    case .pause: stopsForGood ? ["crash"] : []
    case .partition: ["drop"]
    case .store(let kind, _, _, _): kind == .unavailable ? ["store"] : []
    case .link(.loss, _): ["drop"]
    case .link(.duplicate, _): ["duplicate"]
    case .byzantine, .clock, .link(.corrupt, _), .link(.reorder, _), .link(.hold, _): []
    }
  }
}

extension ScenarioCase {
  /// Reports the scenario's faults that the model checker would not explore.
  ///
  /// A field in the file gets a warning, because `run` still uses it. A `--set` gets an error.
  func diagnoseFieldsIgnored(by check: CheckSettings, overrides: [Setting]) -> [Diagnostic] {
    let budgets = check.budgets
    let mayBeDown = budgets.crash > 0 || !check.prefix.map(\.value).crashedNodes.isEmpty
    func isOverridden(_ field: String) -> Bool {
      overrides.contains { ($0.key + ".").hasPrefix(field + ".") }
    }
    // The report names the faults of the file that have no budget.
    let unbudgeted = scenario.faultsWithoutBudget(in: check).filter { isOverridden($0.field) }
    var ignored = unbudgeted.map {
      (field: $0.field, hint: "its faults come from budgets, such as '--bounds \($0.budget)=1'")
    }
    let needsCrash = "no node crashes without a budget, such as '--bounds crash=1'"
    if !check.crashing.isEmpty, budgets.crash == 0 {
      ignored.append(("check.crashing", needsCrash))
    }
    if budgets.drop > 0, scenario.faultModel.links == .reliable, !mayBeDown {
      ignored.append(
        ("check.budgets.drop", "reliable links lose only the messages of a node that crashes"))
    }
    if budgets.restart > 0, !mayBeDown { ignored.append(("check.budgets.restart", needsCrash)) }
    if check.statedFields.contains("commands"), check.commands > 0,
      let hint = scenario.reasonToIgnore(commands: check.commands)
    {
      ignored.append(("check.commands", hint))
    }
    if !scenario.draw.isEmpty, isOverridden("draw") {
      ignored.append(("draw", "it has no seed; choose values with '--set'"))
    }
    let expectsViolation = scenario.expectations.contains { $0.verdicts == [.violated] }
    if expectsViolation, check.expectations.isEmpty, !isOverridden("expect") {
      ignored.append(("expect", "it is for 'run'; 'check' reads 'expect:' under 'check:'"))
    }
    for field in Self.simulationFields
    where isOverridden(field) && !ignored.contains(where: { $0.field == field }) {
      ignored.append(
        (field, "it has no delays and no seed; its faults and expectations stand under 'check:'"))
    }
    return ignored.compactMap { field, hint in
      guard let place = location(of: field.split(separator: ".").map(String.init)) else {
        return nil
      }
      return Diagnostic(
        in: place.text, at: place.range, code: ScenarioDiagnostic.noEffect,
        severity: isOverridden(field) ? .error : .warning,
        message: "'check' ignores '\(field)' here", hint: hint)
    }
  }

  private static let simulationFields = [
    "links", "bandwidth", "regions", "stores", "clocks", "costs", "cores", "classes", "partitions",
    "crashes", "pauses", "triggers", "expect", "paper", "scaling", "gst", "duration", "settle",
    "warmup",
    "limits", "seeds", "crypto",
  ]
}
