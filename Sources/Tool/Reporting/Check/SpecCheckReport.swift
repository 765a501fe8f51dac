import NocturneDiagnostics
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTemporalLogic

/// The result of `spec check`, compared with the configuration's expectation.
package struct SpecCheckReport: HasRequirements, Sendable {
  let modulePath: String
  let configurationPath: String
  package var expectation: SpecExpectation?
  /// Nil if the specification was refused.
  package var result: SpecCheck?
  package var diagnostics: [Diagnostic] = []
  package var isInterrupted = false
  /// The CPU time of loading and checking.
  package var cpuUs: UInt64 = 0
  package var peakBytes: UInt64 = 0

  package init(modulePath: String, configurationPath: String) {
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
    record.model = String(configurationPath.split(separator: "/").last ?? "")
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

  /// The text that `check` prints for a result, and the output of `Print`.
  ///
  /// - Parameters:
  ///   - command: The command that repeats the check.
  ///   - isBrief: Whether to show only changes, and only the last steps of a long trace.
  package func text(command: String, isBrief: Bool) -> String {
    guard let report = searchReport(command: command) else {
      return "\(configurationPath): it cannot be checked, as expected\n"
    }
    let printed = (result?.printed ?? []).map { $0.printable(.leftMargin) + "\n" }.joined()
    return (isBrief ? CheckSummary([report]).text : report.text) + printed
  }

  /// The result as `check` reports it; nil if the specification was refused.
  package func searchReport(command: String) -> ModelCheckReport? {
    var report = record.map { ModelCheckReport($0, command: command) }
    report?.canChooseProperty = false
    return report
  }

  /// The output of `--json`.
  package func json(exit: Int) -> String {
    let counts = result?.record.counts ?? .init()
    let backTo = result?.trace?.tlcForm.backTo
    let kind = result == nil ? (isUnsupported ? "unsupported" : "parse") : result?.kind?.rawValue
    let isStuttering = result?.kind == .temporal && backTo == nil
    let json: JSONObject = [
      "module": modulePath, "config": configurationPath, "verdict": verdict,
      "violated": result?.violated, "kind": kind, "distinct": counts.distinct,
      "generated": counts.generated, "depth": counts.depth, "initial": counts.initial,
      "traceStates": traceStates.count, "backTo": backTo, "stuttering": isStuttering,
      "trace": traceStates.jsonObjects { ["action": $0.action, "values": $0.state.byName] },
      "expected": expectation?.verdict.rawValue, "met": isMet, "actions": counts.actions,
      "cpuUs": cpuUs, "peakBytes": peakBytes, "limit": record?.limit,
      "printed": result?.printed ?? [String](), "notChecked": unchecked,
    ]
    return json.output(of: "spec", exit: exit, diagnostics: diagnostics)
  }
}
