extension Subcommand {
  static let help = Subcommand(
    summary: "Explain how to use this program, or one of its commands",
    operands: Operands("[COMMAND]", count: 0...1, kind: .command)
  ) { arguments, console, program in
    guard let command = arguments.operands.first.flatMap(Command.init(rawValue:)) else {
      console.write(HelpText.programHelp(program, width: console.width))
      return .met
    }
    console.write(HelpText.commandHelp(command, in: program, width: console.width))
    return .met
  }
}
