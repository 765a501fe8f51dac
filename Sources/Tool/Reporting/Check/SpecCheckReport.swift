import NocturneDiagnostics
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTemporalLogic

/// The result of `spec check`, compared with the configuration's expectation.
package struct SpecCheckReport: HasRequirements, Sendable {
  let modulePath: String
  let configurationPath: String
  /// The name of the configuration's file, or of the shipped module.
  package let subject: String
  /// The short name of a shipped module's configuration.
  package let caseName: String?
  /// The command that repeats the check.
  let command: String
  /// See ``ModelCheckResult/texts``.
  package var texts: [String] = []
  package var expectation: SpecExpectation?
  /// Nil if the specification was refused.
  package var result: SpecCheck?
  package var diagnostics: [Diagnostic] = []
  package var isInterrupted = false
  /// The CPU time of loading and checking.
  package var cpuUs: UInt64 = 0
  package var peakBytes: UInt64 = 0

  package init(
    modulePath: String, configurationPath: String, subject: String, caseName: String?,
    command: String
  ) {
    self.subject = subject
    self.caseName = caseName
    self.command = command
    self.modulePath = modulePath
    self.configurationPath = configurationPath
  }

  /// Whether the specification was refused, and that was not expected.
  package var isRefused: Bool {
    result == nil && !(isUnsupported && expectation?.verdict == .refused)
  }

  package var requirements: [Requirement] {
    record?.requirements ?? [Requirement("the specification", isMet: !isRefused)]
  }

  /// The result in the form that `check` has, with the expectations.
  private var record: ModelCheckResult? {
    guard let result else { return nil }
    var record = result.record
    record.model = subject
    record.caseName = caseName
    record.texts = texts
    if isInterrupted, record.limit == "time" { record.limit = "interrupt" }
    if verdict == "vacuous", expectation?.distinct == nil {
      let reason = "there is no initial state within the constraints"
      record.gaps.append(Requirement("the specification", uncheckedBecause: reason))
    }
    guard let expectation, verdict != "inconclusive" else { return record }
    // TLC, which gives the expectations, has no word for a module without states.
    let found = verdict == "vacuous" ? "holds" : verdict
    if expectation.verdict.rawValue == found,
      expectation.violated ?? result.violated == result.violated
    {
      if result.kind != nil { record.properties[0].expected = .violated }
    } else if result.kind == nil {
      let name = expectation.verdict == .deadlock ? "NoDeadlock" : expectation.violated
      record.properties[record.properties.firstIndex { $0.name == name } ?? 0].expected = .violated
    }
    // The counts mean nothing for random walks, or after an unexpected violation.
    if record.search == "random" || result.kind != nil && record.properties[0].isRefuted {
      return record
    }
    let figures = [
      ("traceStates", expectation.traceStates, traceStates.count),
      ("distinct", expectation.distinct, record.counts.distinct),
      ("generated", expectation.generated, record.counts.generated),
      ("depth", expectation.depth, record.counts.depth),
    ]
    for case (let name, let expected?, let value) in figures {
      record.recordMetricCheck(name, .equal(UInt64(clamping: expected), tolerance: 0), of: value)
    }
    return record
  }

  private var traceStates: [ExampleTrace.Step] {
    result?.trace?.tlcForm.states ?? []
  }

  /// The verdict in TLC's terms.
  private var verdict: String {
    guard let result else { return "error" }
    switch result.kind {
    case nil: return result.record.properties[0].verdict.rawValue
    case .deadlock: return "deadlock"
    case .evaluation: return "error"
    case .invariant, .action, .temporal, .assume, .assert, .postcondition, .impossible:
      return "violated"
    }
  }

  /// Whether the module is valid, but uses something unsupported.
  private var isUnsupported: Bool {
    let errors = diagnostics.filter { $0.severity == .error }
    return errors.allSatisfy { $0.code == SpecDiagnostic.unsupported.rawValue }
  }

  /// The result as `check` reports it; nil if the specification was refused.
  package var searchReport: ModelCheckReport? {
    var report = record.map { ModelCheckReport($0, command: command) }
    report?.canChooseProperty = false
    return report
  }

  /// What is left open. For the properties that random walks have tested, that is only a proof.
  private var leftOpen: [Requirement] {
    let tested = searchReport?.testedByWalks ?? []
    let proof = Requirement("a proof", uncheckedBecause: "random walks prove nothing")
    return unchecked.filter { !tested.contains($0.subject) } + (tested.isEmpty ? [] : [proof])
  }

  fileprivate var json: JSONObject {
    let isWalk = record?.search == "random"
    let counts = result?.record.counts ?? .init()
    let backTo = result?.trace?.tlcForm.backTo
    let kind = result == nil ? (isUnsupported ? "unsupported" : "parse") : result?.kind?.rawValue
    let isStuttering = result?.kind == .temporal && backTo == nil
    return [
      "module": modulePath, "config": configurationPath, "verdict": verdict,
      "violated": result?.violated, "kind": kind, "distinct": counts.distinct,
      "generated": counts.generated, "depth": counts.depth, "initial": counts.initial,
      "traceStates": traceStates.count, "backTo": backTo, "stuttering": isStuttering,
      "trace": traceStates.jsonObjects { ["action": $0.action, "values": $0.state.byName] },
      "expected": expectation?.verdict.rawValue, "met": isMet, "actions": counts.actions,
      "cpuUs": cpuUs, "peakBytes": peakBytes, "limit": record?.limit,
      "printed": result?.printed ?? [String](), "notChecked": leftOpen, "texts": texts,
      "tested": (searchReport?.testedByWalks ?? []).only(if: isWalk),
      "skipped": (record?.unexplored ?? []).only(if: isWalk),
      "case": caseName.unlessNil,
    ]
  }
}

/// One configuration, or all those of a shipped module.
extension [SpecCheckReport] {
  /// The report whose counterexample and notes the answer shows; nil if several have all passed.
  package var mostNotable: SpecCheckReport? {
    if count == 1 { return first }
    return first { $0.searchReport?.violations.contains(where: \.isRefuted) == true }
      ?? first { !$0.isMet }
  }

  /// The warnings of all configurations, and the notes on the most notable one.
  package var diagnostics: [Diagnostic] {
    (flatMap(\.diagnostics).filter { count > 1 && $0.severity == .warning }
      + (mostNotable?.diagnostics ?? [])).withoutDuplicates
  }

  /// The text that `check` prints for a result, and the output of `Print`.
  ///
  /// - Parameter isBrief: Whether to show only changes, and only the last steps of a long trace.
  package func text(isBrief: Bool) -> String {
    let reports = compactMap(\.searchReport)
    if reports.isEmpty {
      return "\(self[0].configurationPath): the specification cannot be checked, as expected\n"
    }
    let printed = flatMap { $0.result?.printed ?? [] }.map { $0.printable(.leftMargin) + "\n" }
    let summary = isBrief || reports.count > 1 ? [CheckSummary(reports).text] : []
    return (summary + (isBrief ? [] : reports.map(\.text))).joined(separator: "\n")
      + printed.joined()
  }

  /// The fields of `--json`. Several configurations are written as the array `cases`.
  package var json: JSONObject {
    if count == 1 { return self[0].json }
    return ["module": self[0].modulePath, "met": allSatisfy(\.isMet), "cases": map(\.json)]
  }

  /// The reports without their time and memory, so that a stored result is repeatable.
  package var withoutCosts: Self {
    map { report in
      var report = report
      report.cpuUs = 0
      report.peakBytes = 0
      return report
    }
  }
}
