import NocturneRunner

extension Subcommand {
  static let bench = Subcommand(
    summary: "Compare the speed of this build with other tools",
    details: """
      Each row is the median CPU time of five rounds. Nocturne and the other tool take turns, \
      because other load on the machine changes absolute times. Only a release build can be \
      measured.
      The rows for 'check' use SPIN and gcc if they are installed.
      The rows 'spec-check' take minutes, so they run only if you name them. They need python3. To \
      compare with TLC, they also need java, and tla2tools.jar in the folder of --peers.
      """,
    operands: Operands("[NAME…]", count: 0...Operands.many)
  ) { call throws(RunFailure) in try call.program.bench?(call) ?? .usage }
}
