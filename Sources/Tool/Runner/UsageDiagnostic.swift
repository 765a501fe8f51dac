import NocturneDiagnostics

/// The diagnostic codes for commands and operands.
package enum UsageDiagnostic: String, DiagnosticCode {
  case missingCommand = "missing-command"
  case unknownCommand = "unknown-command"
  case missingOperand = "missing-operand"
  case extraOperand = "extra-operand"
  case unknownWord = "unknown-operand"
  case unknownCode = "unknown-code"
  case badName = "bad-new-name"
  case occupied = "occupied-path"
  case noExport = "no-export"
  case fileSystem = "file-system"
  case childFailed = "child-failed"

  package var explanation: Explanation {
    switch self {
    case .missingCommand:
      Explanation(
        "No command was given", "The word after 'nocturne' says what to do.",
        example: "nocturne help")
    case .unknownCommand:
      Explanation(
        "There is no such command",
        "The first word after 'nocturne' is a command. 'nocturne help' lists them.",
        example: "nocturne rum noc-happy-160\nnocturne run noc-happy-160")
    case .childFailed:
      Explanation(
        "The child process of '--node' has failed",
        "It has exited, taken longer than '--node-timeout', broken the wire protocol, or replied "
          + "differently to the same inputs. Guides/WireProtocol.md defines its lines.",
        example: "nocturne run my-protocol --node 'python3 protocol.py' --node-timeout '60 s'")
    case .missingOperand:
      Explanation(
        "The command needs another argument", "'nocturne help COMMAND' shows its arguments.",
        example: "nocturne run\nnocturne run noc-happy-160")
    case .extraOperand:
      Explanation(
        "The command has too many arguments", "An argument with spaces needs quotes.",
        example: "nocturne version 2\nnocturne version")
    case .unknownWord:
      Explanation(
        "The word is not allowed here", "The hint lists the allowed words.",
        example: "nocturne completion csh\nnocturne completion bash")
    case .unknownCode:
      Explanation(
        "There is no such property, fact or diagnostic code",
        "The code of a diagnostic is in brackets at the end of its first line.",
        example: "nocturne explain unknown-option")
    case .badName:
      Explanation(
        "The name is not valid for a new scenario or system",
        """
        A scenario's name holds lower-case letters, digits and single dashes between them. A \
        system's name is a Swift type's: letters and digits, with a capital first.
        """, example: "nocturne new scenario lossy-link\nnocturne new system PingPong")
    case .occupied:
      Explanation(
        "The output file already exists",
        "'shrink' and 'check' overwrite only files that they wrote themselves, and an export never overwrites a file.",
        example: "nocturne shrink noc-quorum-fork --seed 1 --out small.yaml")
    case .noExport:
      Explanation(
        "The run has no files to export",
        """
        A system can give 'run' an option that writes files from the correct nodes at the end of \
        the run. The message says what these nodes lack.
        """, example: "nocturne run noc-cold-replay --ledger ledger")
    case .fileSystem:
      Explanation(
        "A file could not be read or written",
        """
        The message names the path and the operating system's reason. Files are written whole or not at \
        all, so an existing file is left unchanged.
        """, example: "nocturne new scenario lossy-link --folder /proc")
    }
  }
}
