import NocturneDiagnostics

/// A field of a scenario that may hold the path of a file.
enum PathField: String, CaseIterable {
  case events
  case table = "regions.table"

  fileprivate var format: String {
    switch self {
    case .events: "a file of JSON Lines"
    case .table: "a CSV file"
    }
  }
}

/// The only way from a scenario to other files. A stranger may have chosen their paths, so no
/// diagnostic may quote what this returns.
struct ReferencedFiles {
  private let read: (String) -> SourceText?

  init(read: @escaping (String) -> SourceText?) { self.read = read }

  /// Returns nil after reporting an error at `location`.
  func open(_ path: String, for field: PathField, at location: SourceRange, _ context: ParseContext)
    -> SourceText?
  {
    guard let file = read(path) else {
      return context.refuse(
        .badValue, location, "the file '\(path.prefix(200))' of '\(field.rawValue)' cannot be read",
        hint: "name \(field.format) of at most 4 MiB, relative to the scenario's folder")
    }
    let code = ScenarioDiagnostic.notUTF8
    guard let error = Diagnostic(wideEncodingOf: file.bytes, in: file.name, code: code) else {
      return file
    }
    context.appendDiagnostic(error)
    return nil
  }
}
