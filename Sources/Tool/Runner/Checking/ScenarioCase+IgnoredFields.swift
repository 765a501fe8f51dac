import NocturneKit
import Diagnostics
import Outcomes

extension Scenario {
  /// The scenario's faults that the search has no budget for, each with the name of that budget.
  fileprivate func faultsWithoutBudget(in check: CheckSettings) -> [(field: String, budget: String)]
  {
    let budgets = check.budgets
    // A `set` network loses and duplicates messages for free.
    let (drops, duplicates) = check.network == .set ? (1, 1) : (budgets.drop, budgets.duplicate)
    let faults: [(field: String, isUsed: Bool, budget: String, count: Int)] = [
      ("crashes", !crashes.isEmpty, "crash", budgets.crash),
      ("crashes", faultPlan.crashes.contains { $0.restart != .never }, "restart", budgets.restart),
      ("triggers", triggers.contains { $0.fault == .crash }, "crash", budgets.crash),
      ("partitions", !partitions.isEmpty, "drop", drops),
      ("rounds", !faultPlan.rounds.isEmpty, "drop", drops),
      ("links", links.contains { $0.loss ?? .never != .never }, "drop", drops),
      ("links", links.contains { $0.duplicate ?? .never != .never }, "duplicate", duplicates),
      ("stores", faultPlan.stores.contains { $0.kind == .unavailable }, "store", budgets.store),
    ]
    return faults.filter { $0.isUsed && $0.count == 0 }.map { ($0.field, $0.budget) }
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
    let unsupported: [(field: String, isUsed: Bool, fault: String, none: String)] = [
      (
        "stores", faultPlan.stores.contains { ![.delay, .unavailable].contains($0.kind) },
        "damaged records", "{}"
      ),
      (
        "clocks", !faultPlan.clocks.isEmpty && reached.contains { $0.field == "check.clock" },
        "wrong clocks", "[]"
      ),
      ("links", links.contains { $0.corrupt ?? .never != .never }, "corrupted messages", "{}"),
    ]
    return unbudgeted
      + unsupported.filter(\.isUsed).map {
        .init(
          field: $0.field, withheld: "'check' cannot explore \($0.fault)",
          hint: "remove them by '\($0.field): \($0.none)' under 'check.with:'")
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
    var unbudgeted = scenario.faultsWithoutBudget(in: check).filter { isOverridden($0.field) }
    if !check.crashing.isEmpty, budgets.crash == 0 {
      unbudgeted.append(("check.crashing", "crash"))
    }
    if budgets.restart > 0, !mayBeDown { unbudgeted.append(("check.budgets.restart", "crash")) }
    var ignored = unbudgeted.map {
      (field: $0.field, hint: "its faults come from budgets, such as '--bounds \($0.budget)=1'")
    }
    if !scenario.draw.isEmpty {
      ignored.append(("draw", "it has no seed; choose values with '--set'"))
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
    "crashes", "pauses", "triggers", "expect", "paper", "scaling", "gst", "duration", "warmup",
    "limits",
    "seeds", "crypto",
  ]
}
