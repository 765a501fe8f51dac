import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes
import NocturneTemporalLogic

extension Scenario {
  /// The scenario as a file, without the fields that have their defaults.
  ///
  /// A field uses flow style if it fits on a line, and block style otherwise. Variables stand as
  /// their values, so a file that draws a variable is refused: write a sampled scenario instead.
  package var yaml: String {
    var lines: [String] = []
    for entry in written().entries { Self.appendYAMLLines(entry, indent: "", to: &lines) }
    return lines.map { $0 + "\n" }.joined()
  }

  /// The effective value of every field, including defaults, by path.
  package var settings: [Named<String>] {
    var full = self
    full.chosenVariant = variant
    full.chosenCrypto = crypto
    full.chosenGST = gst
    full.chosenFaults = cluster.faults
    full.chosenQuorum = cluster.quorum
    full.chosenProperties = properties
    full.defaultLink = defaultLink.withDefaults
    full.check?.chosenTimers = check?.timers
    if let check { full.check?.writtenBudgets = check.budgets }
    if topology != .full { full.topology.chosenDegree = topology.degree }
    if liveness?.isDeadlineComputed == true { full.liveness?.chosenDeadline = liveness?.within }
    if events.isEmpty {
      full.clients.load.stateRate()
      for index in clients.groups.indices { full.clients.groups[index].value.load.stateRate() }
    }
    return full.written(listsSettings: true).entries.flatMap { $0.value.settings(at: $0.key) }
  }

  /// The parameters that the scenario sets, each with its value as a file has it.
  package var writtenParameters: [Named<String>] {
    Parameters.ofSystem.write(parameters, ParseContext(names)).entries.map {
      Named($0.key, $0.value.flowText)
    }
  }

  /// Returns the fields of one step under `schedule:`, each as a line of YAML.
  package func yamlLines(of step: Schedule.Step) -> [String] {
    ScheduleItem.type.write(ScheduleItem(step), ParseContext(names)).entries.map {
      "\($0.key): \($0.value.flowText)"
    }
  }

  func written(listsSettings: Bool = false) -> YAMLNode {
    let context = ParseContext(currentNames)
    context.listsSettings = listsSettings
    // A reader looks for `n`, and only a limit that is written may narrow a proof.
    context.statedPaths =
      ["n"] + names.system.defaults.map(\.name) + (check?.statedFields ?? []).map { "check." + $0 }
    return context.withoutReporting { Self.mapping(for: names.system).write(self, context) }
  }

  /// The preferred maximum line length.
  private static let width = 100

  private static func appendYAMLLines(_ entry: YAMLEntry, indent: String, to lines: inout [String])
  {
    let key = indent + YAMLNode.scalar(entry.key).flowText
    let line = "\(key): \(entry.value.flowText(isExact: true))"
    if line.count <= width { return lines.append(line) }
    switch entry.value.content {
    case .scalar(let text, _)
    where key == "events" && text.utf8.allSatisfy({ $0 == 0x0A || (0x20..<0x7F).contains($0) }):
      lines += ["\(key): |"] + text.split(separator: "\n").map { "  " + $0 }
    case .scalar: lines.append(line)
    case .mapping(let entries):
      lines.append("\(key):")
      for entry in entries { appendYAMLLines(entry, indent: indent + "  ", to: &lines) }
    case .sequence(let items):
      lines.append("\(key):")
      for item in items { lines.append("\(indent)  - \(item.flowText(isExact: true))") }
    }
  }
}

// The edits of the fields whose types stay inside this module.
extension Scenario {
  /// Removes the fields that do not affect a run, except `check:` and what a role may leave undone.
  package mutating func removeExpectationsAndDraws() {
    let kept = expectations.filter { $0.absences != nil }
    let entries = expected.source.entries.filter { kept.map(\.subject).contains($0.key) }
    expected = Verbatim(kept, .mapping(entries.map { ($0.key, $0.value) }))
    paperFigures = Verbatim([])
    scaling = nil
    draw = []
    canaries = []
    variables = []
    bug = nil
  }

  /// Adds a property of the system to those that it checks. It needs no further validation.
  package mutating func alsoCheck(_ property: String) {
    properties.append(property)
    chosenProperties = properties
  }

  /// Writes under `expect:` that no request needs to complete.
  package mutating func allowLackOfAnswers() {
    let expectation = ScenarioExpectation(
      subject: "completed", content: .figure(.count, .atLeast(0)))
    let entries = expected.source.entries.map { ($0.key, $0.value) }
    expected = Verbatim(
      expectations + [expectation], .mapping(entries + [("completed", .scalar("at least 0"))]))
  }

  package mutating func removeFormula(_ name: String) {
    writtenFormulas.removeAll { $0.value.name == name }
  }

  package mutating func setSchedule(_ steps: [Schedule.Step]?) {
    script = steps?.map(ScheduleItem.init)
  }

  /// A copy in which every field has its default, for an edit that removes a field.
  package var defaults: Scenario {
    var copy = self
    let context = ParseContext(names)
    for field in Self.mapping.fields {
      context.inField(field.name) { field.reset(&copy, Self.mapping.blank, context) }
    }
    return copy
  }
}

extension ClientLoadSettings {
  fileprivate mutating func stateRate() { if interval == nil, stages.isEmpty { chosenRate = rate } }
}

extension YAMLNode {
  fileprivate func settings(at path: String) -> [Named<String>] {
    switch content {
    case .scalar(let text, _): text.isEmpty ? [] : [Named(path, text)]
    case .mapping(let entries) where !entries.isEmpty:
      entries.flatMap { $0.value.settings(at: "\(path).\($0.key)") }
    case .sequence(let items) where !items.isEmpty:
      items.enumerated().flatMap { $1.settings(at: "\(path).\($0)") }
    case .mapping, .sequence: [Named(path, flowText)]
    }
  }
}
