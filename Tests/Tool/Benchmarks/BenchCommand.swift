import NocturneCommands
import NocturneDiagnostics
import NocturneHost
import NocturneRegistration
import NocturneReporting
import NocturneRunner

/// The rows that run when none is named, in the order of the report.
private let standardBenchmarks: [Benchmark] = ModelBenchmarks.rows

/// The action of `nocturne-bench bench`.
package func runBenchmarks(_ call: Invocation) throws(RunFailure) -> ExitCode {
  let arguments = call.arguments
  let console = call.console
  let known = standardBenchmarks + SpecBenchmarks.long
  let names = known.map(\.name)
  var chosen: [Benchmark] = []
  var diagnostics: [Diagnostic] = []
  for (index, word) in arguments.operands.enumerated() {
    // A prefix such as `spec-check` selects all its rows.
    let rows = known.filter { $0.name == word || $0.name.hasPrefix(word + "-") }
    chosen += rows
    if rows.isEmpty {
      diagnostics.append(
        call.line.diagnostic(
          UsageDiagnostic.unknownWord, at: index + 1, "there is no benchmark '\(word)'",
          hint: DidYouMean.hint(for: word, among: names, kind: "benchmarks")))
    }
  }
  if !diagnostics.isEmpty { throw .diagnostics(diagnostics) }
  guard BuildInfo.configuration == "release" else {
    console.writeErrorLine(
      "error: the speed of a debug build says nothing; use '.ci/benchmarks/bench'")
    return .unmet
  }
  let (results, hasFailedPeer) = measureMedians(
    chosen.isEmpty ? standardBenchmarks : chosen, rounds: arguments.intValue(.rounds) ?? 5,
    peers: arguments.stringValue(.peers), console)
  let exit: ExitCode = hasFailedPeer || results.contains { $0.isMet == false } ? .unmet : .met
  if arguments.has(.json) {
    let document: JSONObject = ["rows": results.map(\.json)]
    console.writeLine(document.output(of: "bench", exit: exit.rawValue))
  } else {
    for line in BenchmarkResult.formatTable(results) { console.writeLine(line) }
  }
  return exit
}

func measureMedians(
  _ benchmarks: [Benchmark], rounds: Int, peers: String?, _ console: any Console
) -> (results: [BenchmarkResult], hasFailedPeer: Bool) {
  var hasFailedPeer = false
  var ours = benchmarks.map { _ in [UInt64]() }
  var theirs = benchmarks.map { _ in [UInt64]() }
  lazy var tlc = peers.map { folder in
    Result { try SpecBenchmarks.measureTLC(jar: Path.join(folder, SpecBenchmarks.jar)) }
  }
  for round in 1...rounds {
    for (index, benchmark) in benchmarks.enumerated() {
      if Interrupt.isRequested { break }
      ours[index].append(benchmark.run())
      switch benchmark.baseline {
      case .spin(let peer):
        func warn(_ text: String) { console.writeErrorLine("\(benchmark.name): \(text)") }
        if let figure = peer.measurePicosecondsPerItem(warn) { theirs[index].append(figure) }
      case .tlc(let figure):
        do { theirs[index] += try tlc.map { [figure(try $0.get())] } ?? [] } catch {
          if round == 1 { console.writeErrorLine("error: \(benchmark.name): TLC failed: \(error)") }
          hasFailedPeer = true
        }
      case nil: break
      }
    }
    console.writeErrorLine("round \(round) of \(rounds) done")
  }
  let results = benchmarks.indices.compactMap { index in
    median(ours[index]).map {
      BenchmarkResult(benchmark: benchmarks[index], ours: $0, peer: median(theirs[index]))
    }
  }
  return (results, hasFailedPeer)
}

/// The lower median; nil for an empty array.
private func median(_ values: [UInt64]) -> UInt64? {
  values.isEmpty ? nil : values.sorted()[(values.count - 1) / 2]
}
