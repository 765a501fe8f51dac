import NocturneDiagnostics

/// A user's formula over a system's propositions, such as an entry of a scenario's `formulas:`.
package struct PropertyFormula: Sendable {
  let text: ParsedProperty

  /// The name of the property.
  package var name: String { text.name }

  /// The values of facts that the formula cannot check.
  package var fieldConstraints: [FieldConstraint] { text.fieldConstraints }

  /// Whether the formula has a time bound.
  package var hasTimeBound: Bool { text.bound != nil }

  /// Analyses the formula for one binding, without its time bound, and with independent atoms.
  /// Nil if its automata would be too large.
  package var analysis: FormulaAnalysis? { FormulaAnalysis(text.formula, in: text.store) }

  /// Parses and compiles a formula such as `forall m: G (submitted(m) -> F final(m))`.
  ///
  /// - Returns: The formula and any warnings, or nil and the errors.
  package static func read(
    name: String, _ text: SourceText, _ schema: FactSchema
  ) -> (formula: PropertyFormula?, diagnostics: [Diagnostic]) {
    var (property, diagnostics) = PropertyParser.read(text, name: name, schema)
    guard let read = property else { return (nil, diagnostics) }
    var layout = FactTableLayout(schema)
    let (plan, more) = PropertyPlanner.makePlan(read, &layout)
    // Add the warnings, which may explain an error. They treat the atoms as independent.
    let analysis = FormulaAnalysis(read.formula, in: read.store)
    let warnings =
      analysis?.diagnostics(of: read.formula, in: read.store, text, at: read.range) ?? []
    diagnostics += more + warnings.filter { warning in !more.contains { $0.code == warning.code } }
    if let pulse = AwaitedPulse(in: read, schema) {
      diagnostics.append(pulse.warning(about: read, schema))
    }
    return (plan == nil ? nil : PropertyFormula(text: read), diagnostics)
  }

  /// Combines the formula with a system's projection into a property that engines can check.
  package func makeProperty<Projection: FactProjection>(
    _ projection: Projection.Type
  ) -> Property<Projection.Fact> { Property(text, projection) }
}
