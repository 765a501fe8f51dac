extension Subcommand {
  static let help = Subcommand(
    summary: "Explain how to use this program, or one of its commands",
    operands: Operands("[COMMAND]", count: 0...1, kind: .command)
  ) { call in
    let help = HelpText(program: call.program, width: call.console.width)
    let command = call.arguments.operands.first.flatMap(Command.init(rawValue:))
    let lines = command.map(help.lines(about:)) ?? help.overview
    call.console.write(lines.joined(separator: "\n") + "\n")
    return .met
  }
}
