import Runner

/// Generates the help text from the commands and the option table.
struct HelpText {
  private let width: Int
  private var lines: [String] = []

  /// The text of `nocturne help`.
  static func programHelp(_ program: Program, width: Int) -> String {
    var help = HelpText(width: width)
    help.lines += [
      "nocturne: a deterministic simulator and model checker for Byzantine protocols", "",
      "usage: nocturne COMMAND …", "",
    ]
    help.appendTable(
      program.commands.map { ($0.usage(in: program), $0.subcommand(in: program).summary) })
    help.lines.append("")
    help.appendParagraph(
      """
      Exit codes: 0 every expectation met, 1 some expectation not met, 2 inconclusive, 64 wrong \
      command line, 65 wrong input, 70 internal error, 74 a file could not be read or written.
      """)
    help.appendParagraph(
      """
      'nocturne help COMMAND' lists the options of a command; 'nocturne explain CODE' says more \
      about the code in brackets that ends a diagnostic.
      """)
    return help.text
  }

  /// The text of `nocturne help COMMAND`.
  static func commandHelp(_ command: Command, in program: Program, width: Int) -> String {
    var help = HelpText(width: width)
    let subcommand = command.subcommand(in: program)
    help.lines.append("usage: nocturne \(command.usage(in: program)) [options]")
    help.lines.append("")
    help.appendParagraph(subcommand.summary + ".")
    if !subcommand.details.isEmpty { help.appendParagraph(subcommand.details) }
    help.lines.append("")
    help.appendTable(
      program.options(of: command).map { option in
        let often = option.kind == .repeated ? "…" : ""
        return (option.usage + often, option.doc + option.form.remark)
      })
    return help.text
  }

  private init(width: Int) { self.width = width }

  private var text: String { lines.joined(separator: "\n") + "\n" }

  /// Appends a table of two columns. A long term gets its own line.
  private mutating func appendTable(_ rows: [(term: String, meaning: String)]) {
    let widest = 24
    let column = min(widest, rows.map(\.term.count).max() ?? 0) + 4
    for row in rows {
      var meaning = wrapWords(row.meaning, width: width - column)
      let padding = column - 2 - row.term.count
      if padding >= 2 {
        lines.append(
          "  " + row.term + String(repeating: " ", count: padding) + meaning.removeFirst())
      } else {
        lines.append("  " + row.term)
      }
      lines += meaning.map { String(repeating: " ", count: column) + $0 }
    }
  }

  private mutating func appendParagraph(_ text: String) {
    lines += wrapWords(text, width: width)
  }

}

extension Command {
  /// The command with its operands, such as `run SCENARIO…`.
  func usage(in program: Program) -> String {
    let operands = subcommand(in: program).operands.usage
    return rawValue + (operands.isEmpty ? "" : " \(operands)")
  }
}

extension Option.ValueFormat {
  /// The allowed values or an example, appended to the option's help.
  fileprivate var remark: String {
    switch self {
    case .word(let words), .words(let words): ": \(words.joined(separator: ", "))"
    case .amount(let amount): ", such as '\(amount.example)'"
    case .text, .letters, .datum, .path, .integer, .seed, .seeds, .setting: ""
    }
  }
}
