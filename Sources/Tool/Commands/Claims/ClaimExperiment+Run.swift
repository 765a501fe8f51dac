import NocturneHost
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner
import NocturneTLAModel

/// The result of an experiment for one property or figure.
struct ClaimObservation {
  /// Nil if the experiment has decided nothing.
  var isTrue: Bool?
  /// The result in a few words, such as `violated, seed 1`.
  var text: String

  init(_ isTrue: Bool?, _ text: String) {
    self.isTrue = isTrue
    self.text = text
  }

  /// Only `holds` and `violated` decide. A finite run refutes no liveness property.
  init(_ verdict: Verdict, _ detail: String) {
    self.init(
      verdict == .holds ? true : verdict == .violated ? false : nil,
      "\(verdict.rawValue), \(detail)")
  }

  static let unchecked = ClaimObservation(nil, "the experiment does not check it")
}

extension ClaimExperiment {
  /// A finished experiment.
  struct Outcome {
    /// Why the experiment cannot confirm anything; nil if it met its own expectations.
    var problem: String?
    var observe: (ClaimEvidence.Subject) -> ClaimObservation
  }

  /// Runs the experiment. An audit keeps its ledger under `folder` while it runs.
  func perform(_ program: Program, folder: String) -> Outcome {
    do {
      switch method {
      case .run: return try simulate(program)
      case .check: return try explore(program)
      case .spec: return try checkSpecification()
      case .audit: return try audit(program, in: folder)
      }
    } catch {
      let reason = "\(error)".prefix { $0 != "\n" }
      return Outcome { _ in ClaimObservation(nil, "it failed to run: \(reason)") }
    }
  }

  func loadScenario(_ program: Program) throws(RunFailure) -> LoadedScenario {
    try LoadedScenario(ScenarioSelection(name, caseName: caseName), program.systems, command: "run")
  }

  func makeCheckJob(_ program: Program) throws(RunFailure) -> CheckJob {
    try ScenarioRunner(systems: program.systems).makeCheckJobs(
      name, caseName: caseName, overrides: [], CheckOptions(), singleCaseOption: "case")[0]
  }

  private static let unmet = "the scenario does not meet its own expectations"

  private func simulate(_ program: Program) throws -> Outcome {
    let input = try loadScenario(program)
    let report = try ScenarioSweep(input, RunOptions()).runAllCases()
    let scenario = input.cases[0].scenario
    let schema = input.system(of: scenario).variant(for: scenario).schema
    return Outcome(problem: report.isMet ? nil : Self.unmet) { report.observe($0, schema) }
  }

  private func explore(_ program: Program) throws -> Outcome {
    let record = try makeCheckJob(program).search { _ in }.document.record
    return Outcome(problem: record.outcome == .met ? nil : Self.unmet) { subject in
      guard case .name(let name) = subject,
        let property = record.properties.first(where: { $0.name == name })
      else { return .unchecked }
      let steps = property.example.map { "step \($0.steps.count)" }
      return ClaimObservation(property.verdict, steps ?? "\(record.counts.distinct) states")
    }
  }

  private func checkSpecification() throws -> Outcome {
    guard let model = ShippedModel(name) else { return Outcome { _ in .unchecked } }
    let (specification, checked) = try model.load()
    var options = SearchOptions()
    options.limits = SearchLimits { Interrupt.isRequested }
    let result = try SpecCheck(specification, options)
    // An edit that disables an action leaves every invariant true, but changes the count.
    let recorded = try SpecExpectation(in: model.file)
    let isAsRecorded = result.kind != nil || recorded?.distinct == result.record.counts.distinct
    return Outcome(problem: isAsRecorded ? nil : "TLC has recorded another result") { subject in
      guard case .name(let name) = subject, checked.contains(name) else { return .unchecked }
      if [.invariant, .action, .temporal].contains(result.kind), result.violated == name {
        return ClaimObservation(
          .violated, "trace of \(result.trace?.tlcForm.states.count ?? 0) states")
      }
      guard result.record.isComplete, case let count = result.record.counts.distinct, count > 0
      else { return ClaimObservation(nil, "the search ended before it decided this") }
      return ClaimObservation(.holds, "\(count) states")
    }
  }

  private func audit(_ program: Program, in results: String) throws -> Outcome {
    let name = ".claims-\(UInt64.random(in: 0...UInt64.max))"
    let folder = try ResultPath.resolve(name, below: results)
    defer { try? FileSystem.remove(folder) }
    let ledger = Path.join(folder, "ledger")
    let console = CapturedConsole()
    let words = ["run"] + arguments + ["--ledger", ledger, "--out", folder]
    let run = CapturedConsole()
    guard Command.main(words, console: run, program: program) == .met else {
      let reason = (run.errors + run.output).prefix { $0 != "\n" }
      return Outcome { _ in
        ClaimObservation(nil, "the run that writes the ledger failed: \(reason)")
      }
    }
    let exit = Command.main(["audit", ledger], console: console, program: program)
    let line = String((console.output + console.errors).prefix { $0 != "\n" })
    return Outcome { subject in
      guard case .name("PASS") = subject else { return .unchecked }
      return ClaimObservation(exit == .met ? true : exit == .unmet ? false : nil, line)
    }
  }
}

extension RunReport {
  fileprivate func observe(_ subject: ClaimEvidence.Subject, _ schema: SystemSchema)
    -> ClaimObservation
  {
    switch subject {
    case .growth(let figure, let name):
      guard let curve = scaling.first(where: { $0.law.figure == figure && $0.name == name }),
        let exponent = curve.exponent, let paper = curve.paperExponent, curve.status == .met
      else { return .unchecked }
      // The exponents are in thousandths. A fit over a few sizes is not exact.
      return ClaimObservation(exponent <= paper + 100, curve.sentence)
    case .bound(let figure, let text) where cases.count == 1:
      guard let bound = schema.parseBound(text, on: figure) else { return .unchecked }
      return MetricCheckResult(name: figure, unit: "", limit: bound, in: cases[0]).observation
    case .name(let name) where cases.count == 1:
      if let property = cases[0].properties.first(where: { $0.name == name }) {
        let all = seeds.count == 1 ? "1 seed" : "\(seeds.count) seeds"
        return ClaimObservation(property.verdict, property.firstSeed.map { "seed \($0)" } ?? all)
      }
      guard let paper = cases[0].paper.first(where: { $0.figure.name == name })?.figure
      else { return .unchecked }
      return MetricCheckResult(name: name, unit: paper.unit, limit: paper.says, in: cases[0])
        .observation
    case .bound, .name: return .unchecked
    }
  }
}

extension MetricCheckResult {
  fileprivate var observation: ClaimObservation {
    guard let value, !isUndecided else { return ClaimObservation(nil, "it has no certain value") }
    return ClaimObservation(isMet, NumberFormat.withUnit(value, unit: unit))
  }
}
