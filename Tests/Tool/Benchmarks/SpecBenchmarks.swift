import NocturneDiagnostics
import NocturneHost
import NocturneShippedSpecs

/// Benchmarks of `spec check` against TLC, each with one worker and in a process of its own.
///
/// The models are configurations of `specs/` with larger constants. Each has over 500,000 states,
/// because on small models TLC spends most of its time before the JVM has compiled it. Each is
/// measured once.
enum SpecBenchmarks {
  /// Geometric means over the models.
  struct Figures: Sendable {
    /// CPU time for each distinct state.
    var picoseconds: UInt64
    var peakBytes: UInt64
  }

  /// A configuration, with the number of states that both checkers must report.
  struct Model: Sendable {
    var path: String
    var states: Int
    /// The constants that get other values.
    var constants: KeyValuePairs<String, Int> = [:]
  }

  /// The name of TLC's archive in the folder of `--peers`.
  static let jar = "tla2tools.jar"

  /// These rows run only when they are named.
  static let long = [
    Benchmark(
      name: "spec-check-time", unit: "distinct state", gateMilli: 10_000,
      baseline: .tlc { $0.picoseconds }, run: { ours.picoseconds }),
    Benchmark(
      name: "spec-check-memory", unit: "process", measure: .bytes, gateMilli: 1_000,
      baseline: .tlc { $0.peakBytes }, run: { ours.peakBytes }),
  ]

  static let models = [
    Model(
      path: "specs/classics/Raft/MCRaft_raft.cfg", states: 520_962, constants: ["MaxTimeouts": 3]),
    Model(
      path: "specs/flatnet/MtorGossip/MCMtorGossip_repaired_faults.cfg", states: 660_744,
      constants: ["MaxLosses": 5, "MaxCrashes": 5]),
    Model(
      path: "specs/ledger/PhoenixStore/MCPhoenixStore_repaired_store.cfg", states: 710_772,
      constants: ["MaxEvents": 3]),
    Model(
      path: "specs/market/RtaFailover/MCRtaFailover_repaired.cfg", states: 643_704,
      constants: ["Period": 5, "Misses": 4, "Flight": 2, "ColdStart": 6]),
  ]

  private static let ours = valueOrTrap(measureOurs)

  private static func measureOurs() throws(FileError) -> Figures {
    let folder = try makeTemporaryFolder()
    defer { try? FileSystem.remove(folder) }
    try writeSpecs(to: folder)
    let program = try Subprocess.ownExecutable()
    return try measure(models, idleSeconds: 0) { model throws(FileError) in
      let words = [program, "spec", "check", model.path, "--workers", "1", "--no-expect", "--json"]
      return try ProcessUsage(of: words, in: folder, expecting: "\"distinct\":\(model.states),")
    }
  }

  /// TLC's figures. The CPU time of a model with one state is subtracted, for the JVM's start.
  static func measureTLC(jar: String, on models: [Model] = models) throws(FileError) -> Figures {
    let folder = try makeTemporaryFolder()
    defer { try? FileSystem.remove(folder) }
    try writeSpecs(to: folder)
    try AtomicFile.write(try FileSystem.content(of: jar), to: Path.join(folder, Self.jar))
    let library = Set(SpecLibrary.paths.map { Path.join(folder, Path.parent(of: $0)) }).sorted()
    func tlc(_ model: Model) throws(FileError) -> ProcessUsage {
      let path = Path.join(folder, model.path)
      let name = Path.name(of: model.path)
      // TLC 2.15 does not know `CHECK_DEADLOCK FALSE`, and needs the option `-deadlock` instead.
      let text = String(decoding: try FileSystem.content(of: path), as: UTF8.self)
      let plain = text.replacing("CHECK_DEADLOCK FALSE", with: "")
      try AtomicFile.write(plain, to: path)
      let words =
        ["java", "-XX:+UseSerialGC", "-Xmx3g", "-DTLA-Library=" + library.joined(separator: ":")]
        + ["-cp", Path.join(folder, Self.jar), "tlc2.TLC", "-workers", "1", "-lncheck", "final"]
        + (plain == text ? [] : ["-deadlock"])
        + [
          "-metadir", name + ".states", "-config", name,
          String(name.prefix { !"_.".contains($0) }),
        ]
      return try ProcessUsage(
        of: words, in: Path.parent(of: path),
        expecting: " \(model.states) distinct states found, 0 ")
    }
    try AtomicFile.write(idleModule, to: Path.join(folder, "Idle.tla"))
    try AtomicFile.write("INIT Init NEXT Next", to: Path.join(folder, "Idle.cfg"))
    return try measure(models, idleSeconds: tlc(Model(path: "Idle.cfg", states: 1)).seconds, tlc)
  }

  private static let idleModule = """
    ---- MODULE Idle ----
    EXTENDS Integers, Sequences, FiniteSets, TLC
    VARIABLE x
    Init == x = 0
    Next == x' = x
    ====
    """

  private static func measure(
    _ models: [Model], idleSeconds: Double, _ check: (Model) throws(FileError) -> ProcessUsage
  ) throws(FileError) -> Figures {
    var time = 1.0
    var bytes = 1.0
    for model in models {
      let usage = try check(model)
      let picoseconds = max(usage.seconds - idleSeconds, 1e-6) * 1e12 / Double(model.states)
      time *= pow(picoseconds, 1 / Double(models.count))
      bytes *= pow(usage.bytes, 1 / Double(models.count))
    }
    return Figures(picoseconds: UInt64(time), peakBytes: UInt64(bytes))
  }

  /// Writes a copy of `specs/`, with the constants of ``models``.
  private static func writeSpecs(to folder: String) throws(FileError) {
    for file in SpecLibrary.paths.compactMap(SpecLibrary.file) {
      var text = file.text
      for (name, value) in models.first(where: { $0.path == file.name })?.constants ?? [:] {
        text.replace(/(\w+) = \d+/) { $0.1 == name ? "\(name) = \(value)" : String($0.0) }
      }
      try AtomicFile.write(text, to: Path.join(folder, file.name))
    }
  }
}
