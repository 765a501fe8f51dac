extension Subcommand {
  static let completion = Subcommand(
    summary: "Print the completion script of a shell",
    details: """
      In bash: source <(nocturne completion bash). In zsh: put the output in a file _nocturne on \
      the fpath. In fish: nocturne completion fish | source.
      """,
    operands: Operands("bash|zsh|fish", count: 1...1, kind: .verb(["bash", "zsh", "fish"]))
  ) { arguments, console, program in
    switch arguments.operands[0] {
    case "bash": console.write(CompletionScript(program: program).bash)
    case "zsh": console.write(CompletionScript(program: program).zsh)
    default: console.write(CompletionScript(program: program).fish)
    }
    return .met
  }
}
