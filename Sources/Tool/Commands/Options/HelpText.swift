import NocturneHost
import NocturneReporting
import NocturneRunner

/// Generates the help text from the commands and the option table.
struct HelpText {
  let program: Program
  let width: Int

  /// The lines of `nocturne help`.
  var overview: [String] {
    let head =
      [
        "nocturne: a deterministic simulator and model checker for Byzantine protocols", "",
      ] + examples(of: [.run, .hunt, .check, .new], atMost: 1) + ["usage: nocturne COMMAND …", ""]
    let rows = program.commands.map { ($0.usage(in: program), $0.subcommand(in: program).summary) }
    let notes = """
      Exit codes: 0 passed, 1 failed, 2 inconclusive, 64 bad \
      command line, 65 bad input, 70 a run is not deterministic, or an internal error, 74 a file \
      could not be read or written.
      'nocturne help COMMAND' lists the options of a command; 'nocturne explain WORD' explains \
      a word of the output, or the code in brackets that ends a diagnostic.
      """
    let documents = Installation.documents.map { ["", "Guides and examples: \($0)"] } ?? []
    return head + table(rows) + [""] + paragraphs(notes) + documents
  }

  /// The lines of `nocturne help COMMAND`.
  func lines(about command: Command) -> [String] {
    let subcommand = command.subcommand(in: program)
    let head =
      examples(of: [command]) + ["usage: nocturne \(command.usage(in: program)) [options]", ""]
    let rows = program.options(of: command).map { option in
      (option.usage + (option.kind == .repeated ? "…" : ""), option.doc + option.form.remark)
    }
    return head + paragraphs("\(subcommand.summary).\n\(subcommand.details)") + [""] + table(rows)
  }

  private func examples(of commands: [Command], atMost count: Int = .max) -> [String] {
    let lines = commands.flatMap { command in
      command.examples.prefix(count).flatMap {
        ["  # \($1)", "  nocturne \(command.rawValue)" + ($0.isEmpty ? "" : " " + $0)]
      }
    }
    return ["examples:"] + lines + [""]
  }

  /// A table of two columns. A long term gets its own line.
  private func table(_ rows: [(term: String, meaning: String)]) -> [String] {
    let widest = 24
    let column = min(widest, rows.map(\.term.count).max() ?? 0) + 4
    return rows.flatMap { row in
      var meaning = wrapWords(row.meaning, width: width - column)
      var first = "  " + row.term
      let padding = column - first.count
      if padding >= 2 { first += String(repeating: " ", count: padding) + meaning.removeFirst() }
      return [first] + meaning.map { String(repeating: " ", count: column) + $0 }
    }
  }

  /// Wraps each line of the text, and drops the empty ones.
  private func paragraphs(_ text: String) -> [String] {
    text.split(separator: "\n").flatMap { wrapWords(String($0), width: width) }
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
