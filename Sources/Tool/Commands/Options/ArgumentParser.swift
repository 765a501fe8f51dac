import NocturneDiagnostics
import NocturneRunner

/// Parses a command line according to ``OptionTable``.
package struct ArgumentParser {
  /// The errors of an invalid command line.
  package struct Failure: Error {
    package let command: Command?
    /// The diagnostics, from left to right.
    package let diagnostics: [Diagnostic]
  }

  private static let maxDiagnostics = 20

  private let line: CommandLineText
  private let command: Command
  private let program: Program
  private var operands: [Int] = []
  private var options: [(index: Int, option: Option, value: OptionValue?)] = []
  private var problems: [(index: Int, diagnostic: Diagnostic)] = []

  /// Reads the words after `nocturne`.
  ///
  /// - Throws: All diagnostics about the line at once.
  package static func parse(
    _ words: [String], for program: Program
  ) throws(Failure) -> ParsedArguments {
    let line = CommandLineText(words)
    if let word = words.first, ["--help", "-h"].contains(word) {
      return ParsedArguments(command: .help, operands: [], options: [])
    }
    if words.first == "--version" {
      return ParsedArguments(command: .version, operands: [], options: [])
    }
    let command = try parseCommand(of: line, program.commands)
    if words.prefix(while: { $0 != "--" }).contains(where: { ["--help", "-h"].contains($0) }) {
      return ParsedArguments(command: .help, operands: [command.rawValue], options: [])
    }
    var parser = ArgumentParser(line: line, command: command, program: program)
    parser.parseOptionsAndOperands()
    parser.checkOperands()
    parser.checkConflicts()
    parser.rejectIneffectiveOptions(try parser.validatedArguments())
    return try parser.validatedArguments()
  }

  private func validatedArguments() throws(Failure) -> ParsedArguments {
    guard problems.isEmpty else {
      let inOrder = problems.sorted { $0.index < $1.index }.map(\.diagnostic)
      throw Failure(command: command, diagnostics: inOrder)
    }
    return ParsedArguments(
      command: command, operands: operands.map { line.words[$0] },
      options: options.map { ($0.option.name, $0.value) })
  }

  // MARK: The command

  private static func parseCommand(
    of line: CommandLineText, _ available: [Command]
  ) throws(Failure) -> Command {
    let hint = "'nocturne help' lists the commands"
    guard let word = line.words.first else {
      let diagnostic = line.diagnostic(
        UsageDiagnostic.missingCommand, at: 0, "a command is missing", hint: hint)
      throw Failure(command: nil, diagnostics: [diagnostic])
    }
    guard let command = Command(rawValue: word), available.contains(command) else {
      let near = DidYouMean.closestSpelling(to: word, among: available.map(\.rawValue))
      let diagnostic = line.diagnostic(
        UsageDiagnostic.unknownCommand, at: 0,
        word.hasPrefix("-") ? "the command comes first" : "unknown command '\(word)'",
        hint: near.map { "did you mean '\($0)'? " + hint } ?? hint)
      throw Failure(command: nil, diagnostics: [diagnostic])
    }
    return command
  }

  // MARK: Options

  private mutating func parseOptionsAndOperands() {
    var index = 1
    // Stop after a few errors, because a shell glob can expand to thousands of arguments.
    while index < line.words.count && problems.count < Self.maxDiagnostics {
      let word = line.words[index]
      if word == "--" {
        operands += (index + 1)..<line.words.count
        return
      }
      if word.hasPrefix("-") && word != "-" {
        parseOption(word, &index)
      } else {
        operands.append(index)
      }
      index += 1
    }
  }

  /// Parses the option at `index`. Advances `index` if the value is a separate argument.
  private mutating func parseOption(_ word: String, _ index: inout Int) {
    let start = index
    let equals = word.firstIndex(of: "=")
    let spelling = String(word[..<(equals ?? word.endIndex)])
    guard let option = findOption(spelling), option.commands.contains(command) else {
      return reportUnknownOption(spelling, at: index)
    }
    var text = equals.map { String(word[word.index(after: $0)...]) }
    switch option.kind {
    case .flag:
      if text != nil {
        addDiagnostic(
          OptionDiagnostic.unexpectedValue, at: start, "'\(spelling)' takes no value",
          hint: "write \(spelling) alone")
      }
    case .value, .repeated:
      if text == nil, index + 1 < line.words.count, !line.words[index + 1].hasPrefix("--") {
        index += 1
        text = line.words[index]
      }
      if text == nil {
        addDiagnostic(
          OptionDiagnostic.missingValue, at: start, "'\(spelling)' needs a value",
          hint: "write \(option.usage)")
      }
    }
    validateAndStoreOption(option, text, at: start, valueAt: index)
  }

  /// Looks in the table first, so that most command lines need no system's entry.
  private func findOption(_ spelling: String) -> Option? {
    OptionTable.all.first { "--\($0.name)" == spelling }
      ?? program.options.first { "--\($0.name)" == spelling }
  }

  private mutating func validateAndStoreOption(
    _ option: Option, _ text: String?, at start: Int, valueAt: Int
  ) {
    let spelling = "--\(option.name)"
    if option.kind != .repeated, options.contains(where: { $0.option.name == option.name }) {
      return addDiagnostic(
        OptionDiagnostic.repeated, at: start, "'\(spelling)' stands twice",
        hint: "it takes one value: leave one of the two out")
    }
    guard option.kind != .flag, let text else {
      return options.append((start, option, nil))
    }
    do {
      let value = try option.form.parseValue(text)
      options.append((start, option, value))
    } catch {
      addDiagnostic(
        OptionDiagnostic.badValue, at: valueAt,
        "'\(text)' cannot be the value of '\(spelling)': \(error.reason)", hint: error.hint)
    }
  }

  private mutating func reportUnknownOption(_ spelling: String, at index: Int) {
    let names = program.options(of: command).map { "--\($0.name)" }
    let others = findOption(spelling)?.commands ?? []
    let hint =
      others.isEmpty
      ? DidYouMean.hint(for: spelling, among: names, kind: "options")
      : "it belongs to \(others.map { "'\($0.rawValue)'" }.joined(separator: ", ")); "
        + DidYouMean.formatKnownNames(names, kind: "options")
    addDiagnostic(
      OptionDiagnostic.unknown, at: index, "'\(command.rawValue)' has no option '\(spelling)'",
      hint: hint)
  }

  private mutating func checkConflicts() {
    for (position, given) in options.enumerated() {
      let earlier = options[..<position].first { given.option.excludes.contains($0.option.name) }
      guard let earlier else { continue }
      addDiagnostic(
        OptionDiagnostic.conflicting, at: given.index,
        "'--\(given.option.name)' contradicts '--\(earlier.option.name)'",
        hint: "leave one of them out")
    }
  }

  private mutating func rejectIneffectiveOptions(_ arguments: ParsedArguments) {
    let rules = IneffectiveOptions.rules(for: arguments, program).filter(\.applies)
    for (index, option, _) in options where problems.count < Self.maxDiagnostics {
      guard let rule = rules.first(where: { $0.options.contains { $0.name == option.name } })
      else { continue }
      addDiagnostic(
        OptionDiagnostic.idle, at: index, "'--\(option.name)' has no effect here: \(rule.why)",
        hint: "leave it out")
    }
  }

  // MARK: Operands

  private mutating func checkOperands() {
    let expected = command.subcommand(in: program).operands
    let usage = "usage: nocturne \(command.usage(in: program))"
    // The value of an unknown option would be mistaken for an extra operand.
    let isSure = problems.isEmpty
    if operands.count < expected.count.lowerBound {
      addDiagnostic(
        UsageDiagnostic.missingOperand, at: line.words.count,
        "'\(command.rawValue)' needs more words", hint: usage)
    } else if operands.count > expected.count.upperBound, isSure {
      let first = operands[expected.count.upperBound]
      addDiagnostic(
        UsageDiagnostic.extraOperand, at: first, "'\(line.words[first])' is one word too many",
        hint: usage)
    }
    guard let first = operands.first, let words = expected.kind.words(in: program) else { return }
    let word = line.words[first]
    guard !words.contains(word) else { return }
    addDiagnostic(
      UsageDiagnostic.unknownWord, at: first,
      "'\(word)' cannot follow 'nocturne \(command.rawValue)'",
      hint: DidYouMean.hint(for: word, among: words, kind: "words"))
  }

  private mutating func addDiagnostic(
    _ code: some DiagnosticCode, at index: Int, _ message: String, hint: String? = nil
  ) {
    problems.append((index, line.diagnostic(code, at: index, message, hint: hint)))
  }
}

extension Operands.Kind {
  /// The allowed values of the first operand; nil if any value is allowed.
  func words(in program: Program) -> [String]? {
    switch self {
    case .text, .scenario, .modelOrScenario: nil
    case .command: program.commands.map(\.rawValue)
    case .verb(let words): words
    }
  }
}
