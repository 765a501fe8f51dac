import NocturneRunner

extension Subcommand {
  static let bench = Subcommand(
    summary: "Measure this build's speed beside its peers",
    details: """
      Each row is the median of five rounds of CPU time, ours and the peer's in turn, since other \
      load moves absolute figures. The peers are programs in the folder that --peers names: phold \
      and pbft, which '.ci/benchmarks/bench' builds from Tests/Baselines; for 'check', SPIN and gcc where they are installed. Only a release build is measured. \
      The rows 'audit-million' and 'spec-check' take minutes, and run only when they are named. \
      'spec-check' needs python3, and for TLC java and tla2tools.jar among the peers.
      """,
    operands: Operands("[NAME…]", count: 0...Operands.many)
  ) { call throws(RunFailure) in try call.program.bench?(call) ?? .usage }
}
