import NocturneDiagnostics
import NocturneOutcomes

/// The version of this program, as `version` and every JSON document give it.
package enum ProductVersion {
  /// A semantic version. A breaking change to the command line or its JSON raises the major number.
  package static let text = "0.4.0-dev"

  /// The line that names this version in a stored text.
  package static let comment = "# Written by Nocturne \(text).\n"
}

extension JSONObject {
  /// The number of the form of all documents. They may gain keys under one number.
  package static let schema = 1

  /// Returns a command's whole `--json` output: these keys, inside those that all commands have.
  ///
  /// `command` is nil if the command line had no subcommand.
  package func output(
    of command: String?, exit: some BinaryInteger, diagnostics: [Diagnostic] = [],
    isPretty: Bool = false
  ) -> String {
    let head: JSONObject = [
      "schema": Self.schema, "command": command, "version": ProductVersion.text, "exit": Int(exit),
    ]
    return (head + self + ["findings": diagnostics]).jsonText(isPretty: isPretty)
  }
}

extension Diagnostic: JSONRecord {
  package var json: JSONObject {
    [
      "file": file, "line": line, "column": column, "code": code, "severity": severity.rawValue,
      "message": message, "hint": hint,
    ]
  }
}

extension Requirement: JSONRecord {
  package var json: JSONObject { ["subject": subject, "reason": reason] }
}
