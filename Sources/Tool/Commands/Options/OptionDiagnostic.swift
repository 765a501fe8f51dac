import NocturneDiagnostics

/// The diagnostic codes for command-line options.
package enum OptionDiagnostic: String, DiagnosticCode {
  case unknown = "unknown-option"
  case repeated = "repeated-option"
  case conflicting = "conflicting-options"
  case idle = "idle-option"
  case missingValue = "missing-option-value"
  case unexpectedValue = "unexpected-value"
  case badValue = "bad-option-value"

  package var explanation: Explanation {
    switch self {
    case .unknown:
      Explanation(
        "The command has no such option",
        "Options belong to commands. 'nocturne help COMMAND' lists a command's options.",
        example: "nocturne run noc-happy-160 --sede 3\nnocturne run noc-happy-160 --seed 3")
    case .repeated:
      Explanation(
        "An option that takes one value is given twice",
        "The program does not guess which value you mean. Leave one out.",
        example: "nocturne run noc-happy-160 --seed 3 --seed 4")
    case .conflicting:
      Explanation(
        "Two options contradict each other",
        "Both options set the same thing. Leave one out.",
        example: "nocturne run noc-happy-160 --seed 3 --seeds 1..200")
    case .idle:
      Explanation(
        "An option has no effect here",
        "It only works together with another option. Add that one, or leave this one out.",
        example: "nocturne check philosophers --walks 100\n"
          + "nocturne check philosophers --search random --walks 100")
    case .missingValue:
      Explanation(
        "An option needs a value",
        "The value is the next word, or follows an equals sign.",
        example: "nocturne run noc-happy-160 --seed 3\nnocturne run noc-happy-160 --seed=3")
    case .unexpectedValue:
      Explanation(
        "An option takes no value",
        "It is a flag: leave out the equals sign and what follows.",
        example: "nocturne run noc-happy-160 --verify=yes\nnocturne run noc-happy-160 --verify")
    case .badValue:
      Explanation(
        "The value of an option is malformed",
        """
        Numbers are whole and within the stated range; a seed is at least 0 and below 2^53, so that \
        every JSON reader keeps it exact; a range of seeds is written 1..200, both ends included; \
        an override is written KEY=VALUE.
        """,
        example:
          "nocturne run noc-happy-160 --seeds 1-200\nnocturne run noc-happy-160 --seeds 1..200")
    }
  }
}
