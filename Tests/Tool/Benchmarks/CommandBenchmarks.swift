import NocturneHost

/// Benchmarks of the commands that people wait for. Each runs whole, in a process of its own.
enum CommandBenchmarks {
  static let rows = [
    row("all-faults", runs: 40, "run all-faults --case n4 --set canary=[] --seeds 1..40"),
    row(
      "all-faults-spec", runs: 20, "run all-faults --case n4 --set canary=[] --seeds 1..20 --spec"),
    row("hunt-ledger", runs: 60, "hunt all-faults --case n4 --runs 60"),
    row("hunt-hotstuff", runs: 200, "hunt hotstuff --runs 200"),
  ]

  private static func row(_ name: String, runs: Int, _ command: String) -> Benchmark {
    Benchmark(name: name, unit: "run") {
      valueOrTrap { try picoseconds(of: command) / UInt64(runs) }
    }
  }

  private static func picoseconds(of command: String) throws(FileError) -> UInt64 {
    let words = [try Subprocess.ownExecutable()] + command.split(separator: " ").map(String.init)
    let folder = try makeTemporaryFolder()
    defer { try? FileSystem.remove(folder) }
    let usage = try ProcessUsage(
      of: words + ["--jobs", "1", "--json"], in: folder, expecting: "\"exit\":0")
    return UInt64(usage.seconds * 1e12)
  }
}
