extension Subcommand {
  static let completion = Subcommand(
    summary: "Print the completion script of a shell",
    details: """
      In bash: source <(nocturne completion bash). In zsh: put the output in a file _nocturne on \
      the fpath. In fish: nocturne completion fish | source.
      """,
    operands: Operands("bash|zsh|fish", count: 1...1, kind: .verb(["bash", "zsh", "fish"]))
  ) { call in
    let script = CompletionScript(program: call.program)
    switch call.arguments.operands[0] {
    case "bash": call.console.write(script.bash)
    case "zsh": call.console.write(script.zsh)
    default: call.console.write(script.fish)
    }
    return .met
  }
}
