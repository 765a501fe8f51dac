public import Diagnostics
import Outcomes
import TemporalLogic

extension CheckDocument {
  /// The output of `--json` for a model or a single case.
  public func json(exit: Int, diagnostics: [Diagnostic] = []) -> String {
    var json = JSONWriter()
    json.envelope(command: "check", exit: exit, diagnostics: diagnostics, writeFields)
    return json.text
  }

  /// The output of `--json`. Several cases stand under `cases`, each with the fields of one check.
  public static func json(_ cases: [Self], exit: Int, diagnostics: [Diagnostic]) -> String {
    if cases.count == 1 { return cases[0].json(exit: exit, diagnostics: diagnostics) }
    var json = JSONWriter()
    json.envelope(command: "check", exit: exit, diagnostics: diagnostics) { json in
      guard let first = cases.first else { return }
      json.member("model", first.record.model)
      json.member("complete", cases.allSatisfy(\.record.isComplete))
      json.array("cases") { json in
        for document in cases { json.object(document.writeFields) }
      }
    }
    return json.text
  }

  private func writeFields(to json: inout JSONWriter) {
    json.members(of: record)
    json.array("properties") { json in
      for property in record.properties {
        json.object { json in
          json.members(of: property)
          json.member("saved", saved?.property == property.name ? saved?.path : nil)
          json.member("replay", property.verdict == .holds ? nil : replayCommand(for: property))
          json.members(of: property.example)
          json.member("explanation", property.example?.cluster?.explanation)
          json.member("premise", property.premise)
          json.member("tla", property.tla)
        }
      }
    }
    json.array("actions") { json in
      for action in record.counts.actions {
        json.object { json in
          json.member("name", action.name)
          json.member("taken", action.taken)
          json.member("distinct", action.distinct)
        }
      }
    }
    json.member("cpuUs", cpuUs)
    json.object("memory") { json in
      json.member("tableBytes", record.counts.tableBytes)
      json.member("frontierBytes", record.counts.frontierBytes)
      json.member("peakBytes", peakBytes)
      json.member("spilledBytes", record.counts.spilledBytes)
    }
    json.array("figures") { json in
      for figure in record.figures { json.object { $0.members(of: figure) } }
    }
    json.array("unchecked", of: record.unchecked)
    json.member("case", record.caseName)
    json.member("met", record.outcome == .met)
  }
}

extension JSONWriter {
  fileprivate mutating func members(of record: CheckRecord) {
    member("model", record.model)
    member("variant", record.variant)
    member("engine", record.engine.rawValue)
    member("search", record.search)
    member("workers", record.workers)
    member("network", record.network)
    object("bounds") { json in
      for bound in record.bounds { json.member(bound.name, bound.value) }
    }
    array("reductions", of: record.reductions)
    if let around = record.around { member("around", around) }
    member("complete", record.isComplete)
    member("limit", record.limit)
    member("distinct", record.counts.distinct)
    member("generated", record.counts.generated)
    member("depth", record.counts.depth)
    member("initial", record.counts.initial)
    member("deadlocks", record.counts.deadlocks)
    member("collisionProbability", record.collisionProbability)
  }

  fileprivate mutating func members(of property: CheckRecord.Property) {
    member("name", property.name)
    member("verdict", property.verdict.rawValue)
    member("expected", property.expected?.rawValue)
    if let isMet = property.isMet { member("met", isMet) } else { null("met") }
    member("steps", property.example?.steps.count)
    if let example = property.example, let stem = example.stem {
      object("lasso") { json in
        json.member("stem", stem)
        json.member("cycle", example.steps.count - stem)
      }
    } else {
      null("lasso")
    }
    array("fairness", of: property.example?.fairness.map(\.demand) ?? [])
  }

  /// Writes the initial state, and the changes of each step.
  fileprivate mutating func members(of example: CheckRecord.Example?) {
    guard let example else {
      null("initial")
      null("trace")
      return
    }
    object("initial") { json in
      for variable in example.initial { json.member(variable.name, variable.value) }
    }
    array("trace") { json in
      for (number, step) in zip(UInt64(1)..., example.steps) {
        json.object { json in
          json.member("action", step.action)
          json.object("changes") { json in
            for variable in step.changes { json.member(variable.name, variable.value) }
          }
          guard let event = example.cluster?.events.first(where: { $0.step == number }) else {
            return
          }
          json.array("facts", of: event.facts)
          json.array("log", of: event.log)
        }
      }
    }
  }
}
