import Commands

Command.main(Array(CommandLine.arguments.dropFirst()), console: TerminalConsole()).exit()
