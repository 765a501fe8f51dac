import NocturneDiagnostics
import NocturneTemporalLogic

/// The parser for `formulas:`, the temporal properties that a scenario defines.
enum FormulaFields {
  static let formulas = FieldType<[Verbatim<PropertyFormula>]>(
    shape: .map(
      key: "names",
      value: .scalar(
        noun: "a formula", example: "forall m: G (submitted(command: m) -> F final(command: m))",
        pattern: nil)),
    read: { node, context in
      guard
        let entries = context.entries(
          of: node, from: "names", hint: "write each as 'name: formula'")
      else { return nil }
      if entries.isEmpty || context.system.isUnknown { return [] }
      guard let schema = context.system.facts else {
        return context.refuse(
          .badValue, node.location,
          "the system '\(context.system.name)' emits no facts for formulas")
      }
      return entries.compactMap { entry in
        guard context.validateName(entry) else { return nil }
        if context.names.declared.properties.contains(entry.key) {
          return context.refuse(
            .badName, entry.location, "the system has a property '\(entry.key)'",
            hint: "call the formula something else")
        }
        guard let text = entry.value.text else {
          return context.refuse(
            .wrongShape, entry.value.location, "expected a formula, found \(entry.value.noun)")
        }
        let source = SourceText(name: entry.key, bytes: Array(text.utf8))
        let (formula, diagnostics) = PropertyFormula.read(name: entry.key, source, schema)
        for diagnostic in diagnostics {
          context.reportFormulaDiagnostic(diagnostic, inside: entry.value, text)
        }
        return formula.map { Verbatim($0, entry.value) }
      }
    },
    write: { formulas, _ in .mapping(formulas.map { ($0.value.name, $0.source) }) })
}

extension ParseContext {
  /// Reports a formula's diagnostic at its position in the scenario file. If escapes or line breaks
  /// prevent mapping the position, points at the whole formula.
  func reportFormulaDiagnostic(_ diagnostic: Diagnostic, inside node: YAMLNode, _ text: String) {
    guard hasText(at: node.location) else { return appendDiagnostic(diagnostic) }
    let source = texts[node.location.text]
    let written = source.bytes[node.location.range]
    var range = node.location.range
    var message = diagnostic.message
    let bytes = Array(text.utf8)
    let shift = [0, 1].first { written.dropFirst($0).starts(with: bytes) }
    if let shift, diagnostic.position.line == 1 {
      let before = text.unicodeScalars.prefix(diagnostic.position.column - 1)
      let start = range.lowerBound + shift + String(String.UnicodeScalarView(before)).utf8.count
      range = start..<min(start + max(diagnostic.length, 1), range.upperBound)
    } else {
      message +=
        " (line \(diagnostic.position.line), column \(diagnostic.position.column) of the formula)"
    }
    appendDiagnostic(
      Diagnostic(
        in: source, at: range, code: LogicDiagnostic(rawValue: diagnostic.code) ?? .badFormula,
        severity: diagnostic.severity, message: message, hint: diagnostic.hint))
  }
}
