import NocturneKit

extension ScenarioSource {
  private static func addingNodeHint(_ diagnostic: Diagnostic) -> Diagnostic {
    var diagnostic = diagnostic
    if diagnostic.code == ScenarioDiagnostic.unknownSystem.rawValue,
      CommandLineText.nodeOptions.isEmpty
    {
      diagnostic.hint? +=
        diagnostic.message.contains("'server'")
        ? ". The system 'server' needs '--binary ROLE=PATH' for each role"
        : ". A system of your own needs its './nocturne' script, or '--node COMMAND'"
    }
    return diagnostic
  }

  /// Loads the cases to run. An override of the variant selects the cases written for it, if
  /// there are any: the others use parameters and properties that this variant lacks.
  func loadCases(
    path: String, using load: (_ settings: [Setting], _ subset: [String]) -> ScenarioFile
  ) throws(RunFailure) -> (file: ScenarioFile, notes: [Diagnostic]) {
    guard let variant = settings.last(where: { $0.key == "variant" })?.value else {
      let file = load(settings, [])
      if file.diagnostics.hasErrors {
        throw .diagnostics(file.diagnostics.map(Self.addingNodeHint))
      }
      return (file, [])
    }
    func makeNote(_ message: String, hint: String? = nil) -> Diagnostic {
      Diagnostic(
        file: path, position: SourcePosition(line: 1, column: 1), code: RunDiagnostic.otherVariant,
        severity: .note, message: message, hint: hint)
    }
    var written = load(settings.filter { $0.key != "variant" }, []).cases
    // The other overrides may be valid only in the requested variant.
    if written.isEmpty { written = load([], []).cases }
    let own = written.filter { $0.scenario.variant.text == variant }.map(\.name)
    let file = load(settings, own)
    let errors = file.diagnostics.filter { $0.severity == .error }
    if errors.isEmpty {
      guard caseName == nil, file.cases.count < file.caseNames.count else { return (file, []) }
      let share = "\(file.cases.count) of \(file.caseNames.count)"
      return (file, [makeNote("using only the cases written for '\(variant)': \(share)")])
    }
    // An error in an override, such as a misspelt variant, explains itself.
    guard own.isEmpty, !written.isEmpty, errors.allSatisfy({ $0.file == path }) else {
      throw .diagnostics(file.diagnostics)
    }
    let others = Set(written.map { "'\($0.scenario.variant.text)'" }).sorted()
    let note = makeNote(
      "this \(caseName == nil ? "scenario" : "case") is written for "
        + "\(others.joined(separator: " and ")), not for '\(variant)'",
      hint: "leave out '--variant', or choose a scenario with cases for '\(variant)'")
    throw .diagnostics(errors.prefix(3) + [note])
  }
}
