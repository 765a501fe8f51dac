import NocturneRegistration
import NocturneScenarios

/// Generates shell completion scripts from the commands and the option table.
struct CompletionScript {
  let program: Program

  private var models: String { program.models.names.joined(separator: " ") }

  /// The allowed values of the first operand, joined by spaces.
  private func verbs(_ kind: Operands.Kind) -> String {
    (kind.words(in: program) ?? []).joined(separator: " ")
  }

  // MARK: bash

  var bash: String {
    var lines = [
      "# Completion of nocturne for bash: source <(nocturne completion bash)",
      // Avoids 'compgen -W': it expands its input, so a command in a file name would run.
      "_nocturne_scenarios() {",
      "  local file",
      "  for file in scenarios/{,*/}*.yaml; do",
      #"    if [ ! -e "$file" ]; then continue; fi"#,
      "    file=${file##*/}",
      "    file=${file%.yaml}",
      #"    if [[ $file == "$word"* ]]; then COMPREPLY+=("$(printf %q "$file")"); fi"#,
      "  done",
      "}",
      "_nocturne() {",
      #"  local word=${COMP_WORDS[COMP_CWORD]} previous=${COMP_WORDS[COMP_CWORD-1]}"#,
      "  COMPREPLY=()",
      "  if [ \"$COMP_CWORD\" -eq 1 ]; then",
      "    \(bashReply(verbs(.command)))",
      "    return",
      "  fi",
      #"  case "$previous" in"#,
    ]
    for option in program.options where option.kind != .flag {
      let action =
        switch option.form {
        case .word(let words), .words(let words):
          "\(bashReply(words.joined(separator: " "))); return"
        // Without a reply, bash completes file names.
        case .path, .text, .letters, .datum, .integer, .seed, .seeds, .setting, .amount: "return"
        }
      lines.append("    --\(option.name)) \(action) ;;")
    }
    lines += ["  esac", #"  case "${COMP_WORDS[1]}:$word" in"#]
    for command in program.commands {
      let name = command.rawValue
      let options = program.options(of: command).map { "--\($0.name)" }.joined(separator: " ")
      lines.append("    \(name):-*) \(bashReply(options)) ;;")
      let kind = command.subcommand(in: program).operands.kind
      switch kind {
      case .scenario: lines.append("    \(name):*) _nocturne_scenarios ;;")
      case .modelOrScenario:
        lines.append("    \(name):*) \(bashReply(models)); _nocturne_scenarios ;;")
      case .verb, .command:
        let reply = bashReply(verbs(kind))
        lines.append("    \(name):*) if [ \"$COMP_CWORD\" -eq 2 ]; then \(reply); fi ;;")
      case .text: break
      }
    }
    lines += ["  esac", "}", "complete -o default -F _nocturne nocturne"]
    return lines.joined(separator: "\n") + "\n"
  }

  private func bashReply(_ words: String) -> String {
    #"COMPREPLY=($(compgen -W ""# + words + #"" -- "$word"))"#
  }

  // MARK: zsh

  var zsh: String {
    var lines = [
      "#compdef nocturne",
      "_nocturne_scenarios() {",
      "  local -a names",
      "  names=(scenarios/{,*/}*.yaml(N:t:r))",
      "  compadd -a names",
      "  _files",
      "}",
      "_nocturne() {",
      "  local -a commands",
      "  commands=(",
    ]
    for command in program.commands {
      lines.append(
        "    '\(command.rawValue):\(zshEscaped(command.subcommand(in: program).summary))'")
    }
    lines += [
      "  )",
      "  if (( CURRENT == 2 )); then",
      "    _describe command commands",
      "    return",
      "  fi",
      "  shift words",
      "  (( CURRENT-- ))",
      "  case $words[1] in",
    ]
    for command in program.commands {
      lines.append("    \(command.rawValue))")
      lines.append("      _arguments \\")
      lines += zshOptionSpecs(of: command).map { "        \($0) \\" }
      lines.append("        \(zshOperandSpec(command.subcommand(in: program).operands.kind)) ;;")
    }
    lines += ["  esac", "}", #"_nocturne "$@""#]
    return lines.joined(separator: "\n") + "\n"
  }

  private func zshOptionSpecs(of command: Command) -> [String] {
    program.options(of: command).map { option in
      let often = option.kind == .repeated ? "*" : ""
      let value =
        switch (option.kind, option.form) {
        case (.flag, _): ""
        case (_, .word(let words)), (_, .words(let words)):
          ":\(option.metavariable):(\(words.joined(separator: " ")))"
        case (_, .path): ":\(option.metavariable):_files"
        default: ":\(option.metavariable):"
        }
      return "'\(often)--\(option.name)[\(zshEscaped(option.doc))]\(value)'"
    }
  }

  private func zshOperandSpec(_ kind: Operands.Kind) -> String {
    switch kind {
    case .scenario: "'*:scenario:_nocturne_scenarios'"
    case .modelOrScenario: "'*:model or scenario:{compadd \(models); _nocturne_scenarios}'"
    case .verb, .command: "'1:word:(\(verbs(kind)))' '*:name:'"
    case .text: "'*:word:'"
    }
  }

  private func zshEscaped(_ text: String) -> String {
    var escaped = ""
    for character in text {
      switch character {
      case "[", "]", ":", "\\": escaped += "\\\(character)"
      case "'": escaped += #"'\''"#
      default: escaped.append(character)
      }
    }
    return escaped
  }

  // MARK: fish

  var fish: String {
    let base = "complete -c nocturne"
    var lines = [
      "# Completion of nocturne for fish: nocturne completion fish | source",
      "\(base) -f",
    ]
    for command in program.commands {
      let name = command.rawValue
      let condition = "-n '__fish_seen_subcommand_from \(name)'"
      let subcommand = command.subcommand(in: program)
      let summary = fishEscaped(subcommand.summary)
      lines.append("\(base) -n __fish_use_subcommand -a \(name) -d '\(summary)'")
      switch subcommand.operands.kind {
      case .scenario:
        lines.append(
          "\(base) \(condition) -F "
            + #"-a '(for f in scenarios/{,*/}*.yaml; string replace -r ".*/(.*)\\.yaml" "\$1" $f; end)'"#
        )
      case .modelOrScenario: lines.append("\(base) \(condition) -F -a '\(models)'")
      case .verb, .command:
        lines.append("\(base) \(condition) -a '\(verbs(subcommand.operands.kind))'")
      case .text: break
      }
      for option in program.options(of: command) {
        let flags = fishValueCompletionFlags(option)
        let doc = fishEscaped(option.doc)
        lines.append("\(base) \(condition) -l \(option.name)\(flags) -d '\(doc)'")
      }
    }
    return lines.joined(separator: "\n") + "\n"
  }

  private func fishValueCompletionFlags(_ option: Option) -> String {
    switch (option.kind, option.form) {
    case (.flag, _): ""
    case (_, .word(let words)), (_, .words(let words)): " -x -a '\(words.joined(separator: " "))'"
    case (_, .path): " -r -F"
    default: " -x"
    }
  }

  private func fishEscaped(_ text: String) -> String {
    text.replacing("\\", with: "\\\\").replacing("'", with: "\\'")
  }
}
