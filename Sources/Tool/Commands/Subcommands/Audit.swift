extension Subcommand {
  static let audit = Subcommand(
    summary: "Verify a ledger's files, and execute them again",
    details: """
      LEDGER is a folder that 'run --ledger' has written. The first line of the output is PASS, or \
      FAIL with the first check that failed, its slot and the index of the command. The exit code is \
      0 or 1. Anyone can make a valid ledger with a genesis of their own, so give --genesis, or \
      compare the printed digest. The keys of a simulated ledger are not secret: they follow from \
      the run's seed.
      """,
    operands: Operands("LEDGER", count: 1...1)
  ) { arguments, console, program in program.audit?(arguments, console, program) ?? .usage }
}
