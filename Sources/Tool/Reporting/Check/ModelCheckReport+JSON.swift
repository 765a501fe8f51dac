public import Diagnostics
import Outcomes
import TemporalLogic

extension ModelCheckReport {
  /// The output of `--json` for a model or a single case.
  public func json(exit: Int, diagnostics: [Diagnostic] = []) -> String {
    JSONWriter.renderCommandOutput(
      command: "check", exit: exit, diagnostics: diagnostics, writeFields)
  }

  /// Renders the output of `--json`. Several cases are written as the array `cases`.
  public static func json(_ cases: [Self], exit: Int, diagnostics: [Diagnostic]) -> String {
    if cases.count == 1 { return cases[0].json(exit: exit, diagnostics: diagnostics) }
    return JSONWriter.renderCommandOutput(command: "check", exit: exit, diagnostics: diagnostics) {
      json in
      guard let first = cases.first else { return }
      json.writeField("model", first.record.model)
      json.writeField("complete", cases.allSatisfy(\.record.isComplete))
      json.writeObjects("cases", cases) { $1.writeFields(to: &$0) }
    }
  }

  private func writeFields(to json: inout JSONWriter) {
    json.writeFields(of: record)
    json.writeObjects("properties", record.properties) { json, property in
      json.writeFields(of: property)
      json.writeField("saved", saved?.property == property.name ? saved?.path : nil)
      json.writeField(
        "replay", property.verdict == .holds ? nil : replayCommand(for: property.name))
      json.writeFields(of: property.example)
      json.writeField("explanation", property.example?.cluster?.explanation)
      json.writeField("premise", property.premise)
      json.writeField("tla", property.tla)
    }
    json.writeActions(record.counts.actions)
    json.writeField("cpuUs", cpuUs)
    json.writeObject("memory") { json in
      json.writeField("tableBytes", record.counts.tableBytes)
      json.writeField("frontierBytes", record.counts.frontierBytes)
      json.writeField("peakBytes", peakBytes)
      json.writeField("spilledBytes", record.counts.spilledBytes)
    }
    json.writeObjects("figures", record.figures) { $0.writeFields(of: $1) }
    json.writeArray("unchecked", of: record.unexplored)
    json.writeField("case", record.caseName)
    json.writeField("met", record.outcome == .met)
    json.writeSpecs(record.specs)
    json.writeUnchecked(of: record)
  }
}

extension JSONWriter {
  mutating func writeActions(_ actions: [ModelCheckResult.ActionCoverage]) {
    writeObjects("actions", actions) { json, action in
      json.writeField("name", action.name)
      json.writeField("taken", action.taken)
      json.writeField("distinct", action.distinct)
    }
  }

  fileprivate mutating func writeFields(of record: ModelCheckResult) {
    writeField("model", record.model)
    writeField("variant", record.variant)
    writeField("engine", record.engine.rawValue)
    writeField("search", record.search)
    writeField("workers", record.workers)
    writeField("network", record.network)
    writeObject("bounds") { json in
      for bound in record.bounds { json.writeField(bound.name, bound.value) }
    }
    writeArray("byzantine", of: record.byzantine)
    writeObjects("withheld", record.withheld) { json, limit in
      json.writeField("field", limit.field)
      json.writeField("steps", limit.withheld)
      json.writeField("stated", limit.hint == nil)
      json.writeField("hint", limit.hint)
    }
    writeArray("reductions", of: record.reductions)
    if let (steps, items) = record.prefix {
      writeObject("prefix") { json in
        json.writeField("steps", steps)
        json.writeArray("items", of: items)
      }
    }
    writeField("complete", record.isComplete)
    writeField("limit", record.limit)
    writeField("distinct", record.counts.distinct)
    writeField("generated", record.counts.generated)
    writeField("depth", record.counts.depth)
    writeField("initial", record.counts.initial)
    writeField("deadlocks", record.counts.deadlocks)
    writeField("collisionProbability", record.collisionProbability)
  }

  fileprivate mutating func writeFields(of property: ModelCheckResult.CheckedProperty) {
    writeField("name", property.name)
    writeField("verdict", property.verdict.rawValue)
    writeField("expected", property.expected?.rawValue)
    if let isMet = property.isMet { writeField("met", isMet) } else { writeNull("met") }
    writeField("steps", property.example?.steps.count)
    if let example = property.example, let stem = example.stem {
      writeObject("lasso") { json in
        json.writeField("stem", stem)
        json.writeField("cycle", example.steps.count - stem)
      }
    } else {
      writeNull("lasso")
    }
    writeArray("fairness", of: property.example?.fairness.map(\.demand) ?? [])
  }

  /// Writes the initial state, and the changes of each step.
  fileprivate mutating func writeFields(of example: ModelCheckResult.ExampleTrace?) {
    guard let example else {
      writeNull("initial")
      writeNull("trace")
      return
    }
    writeObject("initial") { json in
      for variable in example.initial { json.writeField(variable.name, variable.value) }
    }
    writeArray("trace") { json in
      for (number, step) in zip(UInt64(1)..., example.steps) {
        json.writeObject { json in
          json.writeField("action", step.action)
          json.writeObject("changes") { json in
            for variable in step.changes { json.writeField(variable.name, variable.value) }
          }
          guard let event = example.cluster?.events.first(where: { $0.step == number }) else {
            return
          }
          json.writeArray("facts", of: event.facts)
          json.writeArray("log", of: event.log)
        }
      }
    }
  }
}
