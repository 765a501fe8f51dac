import NocturneOutcomes

extension [SpecResult] {
  /// The value of `spec`: the totals of all modules, then each module. Left out if none ran.
  var summaryJSON: any JSONEncodable {
    (totalsJSON + ["modules": self]).only(if: contains { $0.runs > 0 })
  }

  fileprivate var totalsJSON: JSONObject {
    let uncovered = flatMap { spec in
      spec.uncoveredActions.map { count == 1 ? $0 : "\(spec.name)!\($0)" }
    }
    return [
      "steps": map(\.steps).reduce(UInt64(0), &+), "matched": map(\.matched).reduce(UInt64(0), &+),
      "firstMismatch": firstMismatched?.mismatchJSON, "uncoveredActions": uncovered,
    ]
  }
}

extension SpecResult.Action: JSONRecord {}

extension SpecResult: JSONRecord {
  package var json: JSONObject {
    let details: JSONObject = [
      "runs": runs, "nodeSteps": nodeSteps, "states": states, "actions": actions,
      "omissions": omissions, "refusals": refusals, "texts": texts.sorted(),
    ]
    return ["name": name] + [self].totalsJSON + details
  }

  fileprivate var mismatchJSON: JSONObject? {
    guard let mismatch = firstMismatch else { return nil }
    let changes = mismatch.changes.jsonObjects {
      ["name": $0.path, "before": $0.before, "after": $0.after]
    }
    return [
      "step": mismatch.step, "action": mismatch.action, "nearest": mismatch.nearest,
      "conjunct": mismatch.conjunct, "values": mismatch.values.byPath, "module": name,
      "instance": mismatch.instance, "seed": mismatch.seed, "reason": mismatch.reason,
      "place": mismatch.place, "changes": changes,
    ]
  }
}
