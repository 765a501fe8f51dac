import Diagnostics

/// Parses and validates the YAML tree of one case.
struct CaseReader {
  let texts: [SourceText]
  let systems: [SystemSchema]

  /// A parsed case with its diagnostics.
  struct ParsedCase {
    /// Valid only if `diagnostics` has no errors.
    var scenario: Scenario?
    var settings: [Named<String>]
    var diagnostics: [Diagnostic]
    /// The editable source of the case, without defaults; nil unless requested.
    var document: ScenarioDocument?
    /// The number of YAML nodes that `$name` references added.
    var expanded = 0
    /// The rules of `draw:`; nil if there are none or they have already been applied.
    var swarm: DrawPlan?
  }

  /// Parses a case without applying `draw:`. If the budget is exceeded, reports that at `place`.
  func read(
    _ expanded: CaseExpansion.ExpandedCase, _ budget: inout CaseSizeBudget, at place: SourceRange
  ) -> ParsedCase {
    let reading = Reading(expanded.tree, texts: texts, systems: systems)
    guard let more = VariableExpansionCheck.countAddedNodes(in: expanded.tree, reading) else {
      return ParsedCase(scenario: nil, settings: [], diagnostics: reading.diagnostics)
    }
    budget.charge(expanded.tree, expanded: more)
    guard !budget.isExceeded else {
      budget.reportExceeded(at: place, reading)
      return ParsedCase(scenario: nil, settings: [], diagnostics: reading.diagnostics)
    }
    reading.pinned = expanded.pinned
    let scenario = parseScenario(expanded.tree, reading)
    var swarm: DrawPlan?
    if let scenario, !scenario.draw.isEmpty {
      swarm = DrawPlan(expanded.tree, scenario.draw, pinned: expanded.pinned, reading)
    }
    return ParsedCase(
      scenario: scenario, settings: reading.settings, diagnostics: reading.diagnostics,
      document: ScenarioDocument(expanded.tree, reading: reading), expanded: more, swarm: swarm)
  }

  /// Parses a case with the drawn values applied.
  func read(_ swarm: DrawPlan, _ values: [FieldOverride], listsSettings: Bool) -> ParsedCase {
    let problems = Reading(swarm.tree, texts: texts, systems: systems)
    guard let tree = swarm.tree(with: values, problems) else {
      return ParsedCase(
        scenario: nil, settings: [], diagnostics: problems.diagnostics)
    }
    let reading = Reading(tree, texts: texts, systems: systems)
    guard let more = VariableExpansionCheck.countAddedNodes(in: tree, reading) else {
      return ParsedCase(scenario: nil, settings: [], diagnostics: reading.diagnostics)
    }
    reading.listsSettings = listsSettings
    let scenario = parseScenario(tree, reading)
    var document = listsSettings ? ScenarioDocument(tree, reading: reading) : nil
    document?.remove("draw")
    return ParsedCase(
      scenario: scenario, settings: reading.settings, diagnostics: reading.diagnostics,
      document: document, expanded: more)
  }

  private func parseScenario(_ tree: YAMLNode, _ reading: Reading) -> Scenario? {
    var tree = tree.removingDisabledFields()
    for standard in reading.system.defaults {
      guard let path = FieldPath.components(standard.name),
        let value = YAMLNode(parsing: standard.value)
      else { preconditionFailure("the default of \(standard.name) is malformed") }
      if tree.at(path[...]) == nil {
        // If the file has a scalar where a mapping belongs, parsing that field reports the error.
        try? tree.setValue(value, at: path[...], keyPlace: Reading.noLocation)
      }
    }
    return Scenario(tree, reading: reading)
  }
}
