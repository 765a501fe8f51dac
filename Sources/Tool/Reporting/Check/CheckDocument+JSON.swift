public import Diagnostics
import Outcomes
import TemporalLogic

extension CheckDocument {
  /// The output of `--json` for a model or a single case.
  public func json(exit: Int, diagnostics: [Diagnostic] = []) -> String {
    JSONWriter.document(command: "check", exit: exit, diagnostics: diagnostics, writeFields)
  }

  /// Renders the output of `--json`. Several cases are written as the array `cases`.
  public static func json(_ cases: [Self], exit: Int, diagnostics: [Diagnostic]) -> String {
    if cases.count == 1 { return cases[0].json(exit: exit, diagnostics: diagnostics) }
    return JSONWriter.document(command: "check", exit: exit, diagnostics: diagnostics) { json in
      guard let first = cases.first else { return }
      json.field("model", first.record.model)
      json.field("complete", cases.allSatisfy(\.record.isComplete))
      json.objects("cases", cases) { $1.writeFields(to: &$0) }
    }
  }

  private func writeFields(to json: inout JSONWriter) {
    json.writeFields(of: record)
    json.objects("properties", record.properties) { json, property in
      json.writeFields(of: property)
      json.field("saved", saved?.property == property.name ? saved?.path : nil)
      json.field("replay", property.verdict == .holds ? nil : replayCommand(for: property))
      json.writeFields(of: property.example)
      json.field("explanation", property.example?.cluster?.explanation)
      json.field("premise", property.premise)
      json.field("tla", property.tla)
    }
    json.objects("actions", record.counts.actions) { json, action in
      json.field("name", action.name)
      json.field("taken", action.taken)
      json.field("distinct", action.distinct)
    }
    json.field("cpuUs", cpuUs)
    json.object("memory") { json in
      json.field("tableBytes", record.counts.tableBytes)
      json.field("frontierBytes", record.counts.frontierBytes)
      json.field("peakBytes", peakBytes)
      json.field("spilledBytes", record.counts.spilledBytes)
    }
    json.objects("figures", record.figures) { $0.writeFields(of: $1) }
    json.array("unchecked", of: record.unchecked)
    json.field("case", record.caseName)
    json.field("met", record.outcome == .met)
  }
}

extension JSONWriter {
  fileprivate mutating func writeFields(of record: CheckRecord) {
    field("model", record.model)
    field("variant", record.variant)
    field("engine", record.engine.rawValue)
    field("search", record.search)
    field("workers", record.workers)
    field("network", record.network)
    object("bounds") { json in
      for bound in record.bounds { json.field(bound.name, bound.value) }
    }
    array("reductions", of: record.reductions)
    if let around = record.around { field("around", around) }
    field("complete", record.isComplete)
    field("limit", record.limit)
    field("distinct", record.counts.distinct)
    field("generated", record.counts.generated)
    field("depth", record.counts.depth)
    field("initial", record.counts.initial)
    field("deadlocks", record.counts.deadlocks)
    field("collisionProbability", record.collisionProbability)
  }

  fileprivate mutating func writeFields(of property: CheckRecord.Property) {
    field("name", property.name)
    field("verdict", property.verdict.rawValue)
    field("expected", property.expected?.rawValue)
    if let isMet = property.isMet { field("met", isMet) } else { null("met") }
    field("steps", property.example?.steps.count)
    if let example = property.example, let stem = example.stem {
      object("lasso") { json in
        json.field("stem", stem)
        json.field("cycle", example.steps.count - stem)
      }
    } else {
      null("lasso")
    }
    array("fairness", of: property.example?.fairness.map(\.demand) ?? [])
  }

  /// Writes the initial state, and the changes of each step.
  fileprivate mutating func writeFields(of example: CheckRecord.ExampleTrace?) {
    guard let example else {
      null("initial")
      null("trace")
      return
    }
    object("initial") { json in
      for variable in example.initial { json.field(variable.name, variable.value) }
    }
    array("trace") { json in
      for (number, step) in zip(UInt64(1)..., example.steps) {
        json.object { json in
          json.field("action", step.action)
          json.object("changes") { json in
            for variable in step.changes { json.field(variable.name, variable.value) }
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
