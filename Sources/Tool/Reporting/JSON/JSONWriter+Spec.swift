import Outcomes

extension JSONWriter {
  /// Writes `spec`: the totals of all modules, then each module. Writes nothing if none ran.
  mutating func writeSpecs(_ specs: [SpecResult]) {
    guard specs.contains(where: { $0.runs > 0 }) else { return }
    writeObject("spec") { json in
      json.writeTotals(of: specs)
      json.writeObjects("modules", specs) { json, spec in
        json.writeField("name", spec.name)
        json.writeTotals(of: [spec])
        json.writeField("runs", spec.runs)
        json.writeField("nodeSteps", spec.nodeSteps)
        json.writeField("states", spec.states)
        json.writeObjects("actions", spec.actions) { json, action in
          json.writeField("name", action.name)
          json.writeField("matched", action.matched)
        }
        json.writeArray("omissions", of: spec.omissions)
        json.writeArray("refusals", of: spec.refusals)
      }
    }
  }

  private mutating func writeTotals(of specs: [SpecResult]) {
    writeField("steps", specs.reduce(0) { $0 &+ $1.steps })
    writeField("matched", specs.reduce(0) { $0 &+ $1.matched })
    if let spec = specs.firstMismatched, let mismatch = spec.firstMismatch {
      writeObject("firstMismatch") { $0.writeFields(of: mismatch, module: spec.name) }
    } else {
      writeNull("firstMismatch")
    }
    let uncovered = specs.flatMap { spec in
      spec.uncoveredActions.map { specs.count == 1 ? $0 : "\(spec.name)!\($0)" }
    }
    writeArray("uncoveredActions", of: uncovered)
  }

  private mutating func writeFields(of mismatch: SpecMismatch, module: String) {
    writeField("step", mismatch.step)
    writeField("action", mismatch.action)
    writeField("nearest", mismatch.nearest)
    writeField("conjunct", mismatch.conjunct)
    writeObject("values") { json in
      for value in mismatch.values { json.writeField(value.path, value.value) }
    }
    writeField("module", module)
    writeField("instance", mismatch.instance)
    writeField("seed", mismatch.seed)
    writeField("reason", mismatch.reason)
    writeArray("place", of: mismatch.place)
    writeObjects("changes", mismatch.changes) { json, change in
      json.writeField("name", change.path)
      json.writeField("before", change.before)
      json.writeField("after", change.after)
    }
  }
}
