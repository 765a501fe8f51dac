import NocturneRunner

extension Subcommand {
  static let bench = Subcommand(
    summary: "Compare the speed of this build with other tools",
    details: """
      Each row is the median CPU time of five rounds. Nocturne and the other tool take turns, \
      because other load on the machine changes absolute times. Only a release build can be \
      measured.
      --peers names the folder with the programs phold and pbft, which '.ci/benchmarks/bench' \
      builds from Tests/Baselines. The rows for 'check' use SPIN and gcc if they are installed.
      The rows 'audit-million' and 'spec-check' take minutes, so they run only if you name them. \
      'spec-check' needs python3. To compare with TLC, it also needs java, and tla2tools.jar in \
      the folder of --peers.
      """,
    operands: Operands("[NAME…]", count: 0...Operands.many)
  ) { call throws(RunFailure) in try call.program.bench?(call) ?? .usage }
}
