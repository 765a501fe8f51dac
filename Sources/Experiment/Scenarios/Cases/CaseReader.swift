import NocturneDiagnostics

/// Parses and validates the YAML tree of one case.
struct CaseReader {
  let texts: [SourceText]
  let systems: Registry<SystemSchema>

  /// A parsed case with its diagnostics.
  struct ParsedCase {
    /// Valid only if `diagnostics` has no errors.
    var scenario: Scenario?
    var diagnostics: [Diagnostic]
    /// The number of YAML nodes that `$name` references added.
    var expanded = 0
    /// The rules of `draw:`; nil if there are none or they have already been applied.
    var drawPlan: RandomFieldPlan?
  }

  /// Parses a case without sampling its random fields. If the file's cases grow too large, reports
  /// an error at `location`.
  func parseCase(
    _ expanded: CaseExpansion.ExpandedCase, _ budget: inout CaseSizeBudget, at location: SourceRange
  ) -> ParsedCase {
    let context = ParseContext(expanded.tree, texts: texts, systems: systems)
    guard let more = VariableExpansionCheck.countAddedNodes(in: expanded.tree, context) else {
      return ParsedCase(diagnostics: context.diagnostics)
    }
    budget.addCaseSize(expanded.tree, addedNodes: more)
    guard !budget.isExceeded else {
      budget.reportExceeded(at: location, context)
      return ParsedCase(diagnostics: context.diagnostics)
    }
    context.overriddenPaths = expanded.overriddenPaths
    context.warnsOfIdleFields = true
    let scenario = Scenario(expanded.tree, context: context)
    var drawPlan: RandomFieldPlan?
    if let scenario, !scenario.draw.isEmpty {
      drawPlan = RandomFieldPlan(
        expanded.tree, scenario, overriddenPaths: expanded.overriddenPaths, context)
    }
    return ParsedCase(
      scenario: scenario, diagnostics: context.diagnostics, expanded: more, drawPlan: drawPlan)
  }

  /// Parses a case with its random fields set to the sampled `values`.
  func parseSampledCase(_ drawPlan: RandomFieldPlan, _ values: [FieldOverride]) -> ParsedCase {
    let problems = ParseContext(drawPlan.tree, texts: texts, systems: systems)
    guard let tree = drawPlan.treeWithOverrides(values, problems) else {
      return ParsedCase(diagnostics: problems.diagnostics)
    }
    let context = ParseContext(tree, texts: texts, systems: systems)
    guard let more = VariableExpansionCheck.countAddedNodes(in: tree, context) else {
      return ParsedCase(diagnostics: context.diagnostics)
    }
    let scenario = Scenario(tree, context: context)
    return ParsedCase(scenario: scenario, diagnostics: context.diagnostics, expanded: more)
  }
}
