public import Diagnostics

/// The version of this program, as `version` and every JSON document give it.
public enum ProductVersion {
  /// Semantic: a change that breaks the command line or its JSON changes the first number.
  public static let text = "0.1.0"
}

extension JSONWriter {
  /// The object that every command prints with `--json`.
  ///
  /// - Parameters:
  ///   - command: The command's word; nil, hence null, when the line had none.
  ///   - exit: The exit code.
  ///   - diagnostics: What was found in the input, or in the command line.
  ///   - body: The command's own members, which come before the diagnostics.
  public mutating func envelope(
    command: String?, exit: Int, diagnostics: [Diagnostic] = [],
    _ body: (inout JSONWriter) -> Void = { _ in }
  ) {
    object { json in
      json.member("schema", 1)
      json.member("command", command)
      json.member("version", ProductVersion.text)
      json.member("exit", exit)
      body(&json)
      json.array("findings") { json in
        for diagnostic in diagnostics { json.element(diagnostic) }
      }
    }
  }

  /// A diagnostic, in the form that it has everywhere.
  public mutating func element(_ diagnostic: Diagnostic) {
    object { json in
      json.member("file", diagnostic.file)
      json.member("line", diagnostic.line)
      json.member("column", diagnostic.column)
      json.member("code", diagnostic.code)
      json.member("severity", diagnostic.severity.rawValue)
      json.member("message", diagnostic.message)
      json.member("hint", diagnostic.hint)
    }
  }
}
