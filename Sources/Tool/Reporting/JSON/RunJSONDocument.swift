import NocturneDeterminism
import NocturneDiagnostics
import NocturneOutcomes

/// The JSON document of `run` and `replay`, and `result.json`.
package struct RunJSONDocument: Sendable {
  /// One report per scenario of the command line.
  package var reports: [RunReport]
  package var exit: Int
  package var diagnostics: [Diagnostic]
  /// The step given to `replay --until`, and the printed state of each node after it.
  package var stop: (step: UInt64, state: [(node: String, state: String)])?

  /// Creates the document. With exit code 64 or 65, only the diagnostics are written.
  package init(_ reports: [RunReport], exit: Int, diagnostics: [Diagnostic] = []) {
    self.reports = reports
    self.exit = exit
    self.diagnostics = diagnostics
  }

  /// Renders the document for `command`, which is `run` or `replay`.
  ///
  /// A single scenario is written at the top level, and several go into the array `runs`. With
  /// `isPretty`, the output is indented and ends in a newline.
  package func json(command: String, isPretty: Bool = false) -> String {
    var json: JSONObject = [:]
    if exit != 64, exit != 65, exit != 74 || !reports.isEmpty {
      let isMet = exit == 0 && reports.allSatisfy(\.isMet)
      json =
        reports.count == 1
        ? reports[0].json(isMet: isMet)
        : ["met": isMet, "runs": reports.map { $0.json(isMet: $0.isMet) }]
      if let stop {
        json = json + ["step": stop.step, "state": JSONObject(stop.state) { ($0.node, $0.state) }]
      }
    }
    return json.output(of: command, exit: exit, diagnostics: diagnostics, isPretty: isPretty)
      + (isPretty ? "\n" : "")
  }
}

extension RunReport {
  func json(isMet: Bool) -> JSONObject {
    let seeds: JSONObject = [
      "from": seeds.first, "to": seeds.last, "count": runs, "verified": verified,
      "mismatches": mismatches, "further": furtherSeeds.unlessNil,
    ]
    return [
      "scenario": scenario, "scenarioDigest": scenarioDigest, "variant": variant, "crypto": crypto,
      "seeds": seeds, "met": isMet, "cases": cases, "complete": isComplete, "notChecked": unchecked,
      "missing": missing.unlessEmpty, "scaling": scaling.unlessEmpty,
      "canaries": canaries.unlessEmpty,
    ]
  }
}

extension PlantedBugReport: JSONRecord {
  package var json: JSONObject {
    [
      "case": caseName, "set": overrides, "caught": isCaught, "seed": seed, "property": property,
      "replay": replay,
    ]
  }
}

extension ScalingCurve: JSONRecord {
  package var json: JSONObject {
    [
      "figure": law.figure, "curve": name, "against": against, "unit": law.unit,
      "status": status.rawValue, "met": status == .met, "exponentMilli": exponent,
      "lowestMilli": law.lowest, "highestMilli": law.highest, "paper": law.paper?.text,
      "paperExponentMilli": paperExponent,
      "points": points.jsonObjects {
        ["case": $0.caseName, "size": $0.size, "valueMilli": $0.milliValue]
      },
    ]
  }
}
