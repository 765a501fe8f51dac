public import Diagnostics

/// The version of this program, as `version` and every JSON document give it.
public enum ProductVersion {
  /// A semantic version. A breaking change to the command line or its JSON raises the major number.
  public static let text = "0.1.0"
}

extension JSONWriter {
  /// Returns a command's whole `--json` output on one line. `body` writes the command's own keys.
  static func document(
    command: String, exit: Int, diagnostics: [Diagnostic] = [], _ body: (inout JSONWriter) -> Void
  ) -> String {
    var json = JSONWriter()
    json.envelope(command: command, exit: exit, diagnostics: diagnostics, body)
    return json.text
  }

  /// Writes the top-level object that every command prints with `--json`.
  ///
  /// - Parameters:
  ///   - command: The subcommand; nil if the command line had none.
  ///   - exit: The exit code.
  ///   - diagnostics: The errors and warnings about the input or the command line.
  ///   - body: Writes the subcommand's own keys.
  public mutating func envelope(
    command: String?, exit: Int, diagnostics: [Diagnostic] = [],
    _ body: (inout JSONWriter) -> Void = { _ in }
  ) {
    object { json in
      json.field("schema", 1)
      json.field("command", command)
      json.field("version", ProductVersion.text)
      json.field("exit", exit)
      body(&json)
      json.array("findings") { json in
        for diagnostic in diagnostics { json.element(diagnostic) }
      }
    }
  }

  public mutating func element(_ diagnostic: Diagnostic) {
    object { json in
      json.field("file", diagnostic.file)
      json.field("line", diagnostic.line)
      json.field("column", diagnostic.column)
      json.field("code", diagnostic.code)
      json.field("severity", diagnostic.severity.rawValue)
      json.field("message", diagnostic.message)
      json.field("hint", diagnostic.hint)
    }
  }
}
