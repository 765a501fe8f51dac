public import Diagnostics
import Outcomes

/// The version of this program, as `version` and every JSON document give it.
public enum ProductVersion {
  /// A semantic version. A breaking change to the command line or its JSON raises the major number.
  public static let text = "0.1.0"
}

extension JSONWriter {
  /// Returns a command's whole `--json` output on one line. `body` writes the command's own keys.
  static func renderCommandOutput(
    command: String, exit: Int, diagnostics: [Diagnostic] = [], _ body: (inout JSONWriter) -> Void
  ) -> String {
    var json = JSONWriter()
    json.writeTopLevelObject(command: command, exit: exit, diagnostics: diagnostics, body)
    return json.text
  }

  /// Writes the top-level object that every command prints with `--json`.
  ///
  /// - Parameters:
  ///   - command: The subcommand; nil if the command line had none.
  ///   - exit: The exit code.
  ///   - diagnostics: The errors and warnings about the input or the command line.
  ///   - body: Writes the subcommand's own keys.
  public mutating func writeTopLevelObject(
    command: String?, exit: Int, diagnostics: [Diagnostic] = [],
    _ body: (inout JSONWriter) -> Void = { _ in }
  ) {
    writeObject { json in
      json.writeField("schema", 1)
      json.writeField("command", command)
      json.writeField("version", ProductVersion.text)
      json.writeField("exit", exit)
      body(&json)
      json.writeArray("findings") { json in
        for diagnostic in diagnostics { json.writeElement(diagnostic) }
      }
    }
  }

  /// Writes everything that a command was asked for and has not checked, with the reasons.
  mutating func writeUnchecked(of report: some HasRequirements) {
    writeObjects("notChecked", report.unchecked) { json, requirement in
      json.writeField("subject", requirement.subject)
      json.writeField("reason", requirement.reason)
    }
  }

  public mutating func writeElement(_ diagnostic: Diagnostic) {
    writeObject { json in
      json.writeField("file", diagnostic.file)
      json.writeField("line", diagnostic.line)
      json.writeField("column", diagnostic.column)
      json.writeField("code", diagnostic.code)
      json.writeField("severity", diagnostic.severity.rawValue)
      json.writeField("message", diagnostic.message)
      json.writeField("hint", diagnostic.hint)
    }
  }
}
