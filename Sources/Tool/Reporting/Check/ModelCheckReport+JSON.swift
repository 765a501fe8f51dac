import NocturneDiagnostics
import NocturneOutcomes
import NocturneTemporalLogic

extension ModelCheckReport {
  /// Renders the output of `--json`. Several cases are written as the array `cases`.
  package static func json(_ cases: [Self], exit: Int, diagnostics: [Diagnostic] = []) -> String {
    var json = cases.first?.json ?? [:]
    if cases.count > 1 {
      json = [
        "model": cases[0].record.model, "complete": cases.allSatisfy(\.record.isComplete),
        "cases": cases.map(\.json),
      ]
    }
    return json.output(of: "check", exit: exit, diagnostics: diagnostics)
  }

  private var json: JSONObject {
    let counts = record.counts
    let prefix: JSONObject? = record.prefix.map { ["steps": $0.steps, "items": $0.items] }
    let memory: JSONObject = [
      "tableBytes": counts.tableBytes, "frontierBytes": counts.frontierBytes,
      "peakBytes": peakBytes, "spilledBytes": counts.spilledBytes,
    ]
    return [
      "model": record.model, "variant": record.variant, "engine": record.engine.rawValue,
      "search": record.search, "workers": record.workers, "network": record.network,
      "bounds": JSONObject(record.bounds) { ($0.name, $0.value) }, "byzantine": record.byzantine,
      "silent": record.silent.only(if: !record.silent.isEmpty),
      "orders": record.orders.map { min($0, 1 << 53 - 1) }.unlessNil, "withheld": record.withheld,
      "reductions": record.reductions, "prefix": prefix.unlessNil,
      "coversAnyDelivery": record.coversAnyDelivery, "searchNotes": record.searchNotes,
      "growth": (record.growth?.json).unlessNil,
      "complete": record.isComplete, "limit": record.limit, "distinct": counts.distinct,
      "generated": counts.generated, "depth": counts.depth, "initial": counts.initial,
      "deadlocks": counts.deadlocks, "collisionProbability": record.collisionProbability,
      "properties": record.properties.map(json(of:)), "actions": counts.actions, "cpuUs": cpuUs,
      "memory": memory, "figures": record.figures, "unchecked": record.unexplored,
      "case": record.caseName, "met": record.isMet, "spec": record.specs.summaryJSON,
      "notChecked": record.unchecked,
      "parameters": JSONObject(record.parameters) { ($0.name, $0.value) }.only(
        if: !record.parameters.isEmpty),
      "stake": record.stake.only(if: !record.stake.isEmpty),
      "faultModel": (record.faultScope.assumes.isEmpty ? nil : record.faultScope).unlessNil,
    ]
  }

  private func json(of property: ModelCheckResult.CheckedProperty) -> JSONObject {
    let run = property.example
    let lasso: JSONObject? = run?.stem.map { ["stem": $0, "cycle": (run?.steps.count ?? 0) - $0] }
    let fairness = run?.fairness.map(\.condition.name) ?? []
    let path = saved?.property == property.name ? saved?.path : nil
    let replay = property.verdict == .holds ? nil : replayCommand(for: property.name)
    return [
      "name": property.name, "verdict": property.verdict.rawValue,
      "expected": property.expected?.rawValue, "met": property.isMet, "steps": run?.steps.count,
      "lasso": lasso, "fairness": fairness, "saved": path, "replay": replay,
      "initial": run?.initial.byName, "trace": run?.stepsJSON, "explanation": run?.explanation,
      "premise": property.premise, "tla": property.tla,
    ]
  }
}

extension ModelCheckResult.ActionCoverage: JSONRecord {}

extension ModelCheckResult.Limit: JSONRecord {
  package var json: JSONObject {
    ["field": field, "steps": withheld, "stated": hint == nil, "hint": hint]
  }
}

extension [ExampleTrace.Variable] {
  var byName: JSONObject { JSONObject(self) { ($0.name, $0.value) } }
}

extension ExampleTrace {
  fileprivate var stepsJSON: [JSONObject] {
    zip(UInt64(1)..., steps).jsonObjects { number, step in
      let event = events.first { $0.step == number }
      return [
        "action": step.action, "changes": step.changes.byName, "facts": (event?.facts).unlessNil,
        "log": (event?.log).unlessNil,
      ]
    }
  }
}

extension StateGrowth {
  fileprivate var json: JSONObject {
    let events: [JSONObject] = causes.map {
      ["event": $0.event, "field": $0.field, "percent": $0.percent]
    }
    return [
      "kind": kind.rawValue, "diagnosis": diagnosis, "states": size.states, "groups": size.groups,
      "vertices": size.vertices, "variants": variants?.json,
      "node": node, "localStates": localStates, "fields": fields.map(\.json),
      "messages": messages.map(\.json), "causes": events,
    ]
  }
}

extension StateGrowth.Part {
  fileprivate var json: JSONObject { ["name": name, "values": values] }
}
