public import Diagnostics
import ModelChecking
public import Outcomes
public import TLAModel
public import TLAPlus

/// The result of `spec check`, compared with the configuration's expectation.
public struct SpecCheckReport: HasRequirements, Sendable {
  enum Verdict: String {
    case holds, violated, deadlock, error, inconclusive, vacuous
  }

  let modulePath: String
  let configurationPath: String
  public var configuration: Configuration?
  public var expectation: SpecExpectation?
  /// Nil if the specification was refused.
  public var result: SpecCheck?
  public var diagnostics: [Diagnostic] = []
  public var isInterrupted = false
  /// The CPU time of loading and checking.
  public var cpuUs: UInt64 = 0
  public var peakBytes: UInt64 = 0

  public init(modulePath: String, configurationPath: String) {
    (self.modulePath, self.configurationPath) = (modulePath, configurationPath)
  }

  /// Whether the specification was refused, and that was not expected.
  public var isRefused: Bool {
    result == nil && !(isUnsupported && expectation?.verdict == .refused)
  }

  public var requirements: [Requirement] {
    let subject = "the specification"
    if result == nil { return [Requirement(subject, isMet: !isRefused)] }
    if let limit {
      let reason = limit == "interrupt" ? "of Ctrl-C" : "of the limit on \(limit)"
      return [Requirement(subject, uncheckedBecause: reason)]
    }
    if verdict == .vacuous, expectation?.distinct == nil {
      return [Requirement(subject, uncheckedBecause: "there is no initial state")]
    }
    return [
      Requirement(subject, isMet: expectation == nil ? verdict == .holds : differences.isEmpty)
    ]
  }

  var verdict: Verdict {
    guard let result else { return .error }
    switch result.kind {
    case nil where result.limit != nil: return .inconclusive
    case nil: return result.counts?.initial == 0 ? .vacuous : .holds
    case .deadlock: return .deadlock
    case .evaluation: return .error
    case .invariant, .action, .temporal, .assume, .assert: return .violated
    }
  }

  /// The limit that left the verdict open.
  var limit: String? {
    guard verdict == .inconclusive else { return nil }
    return isInterrupted && result?.limit == .time ? "interrupt" : result?.limit?.rawValue
  }

  /// Whether the module is valid, but uses something unsupported.
  private var isUnsupported: Bool {
    let errors = diagnostics.filter { $0.severity == .error }
    return errors.allSatisfy { $0.code == SpecDiagnostic.unsupported.rawValue }
  }

  /// The expected fields that the result does not have.
  var differences: [(field: String, expected: String, found: String)] {
    guard let expectation, let result else { return [] }
    func text(_ number: Int?) -> String? { number.map { "\($0)" } }
    let fields: [(name: String, expected: String?, found: String?)] = [
      // TLC, which gives the expectations, has no word for a module without states.
      ("verdict", expectation.verdict.rawValue, (verdict == .vacuous ? .holds : verdict).rawValue),
      ("violated", expectation.violated, result.violated),
      ("traceStates", text(expectation.traceStates), text(result.trace.count)),
      ("distinct", text(expectation.distinct), text(result.counts?.distinct)),
      ("generated", text(expectation.generated), text(result.counts?.generated)),
      ("depth", text(expectation.depth), text(result.counts?.depth)),
    ]
    return fields.compactMap { name, expected, found in
      guard let expected, expected != found else { return nil }
      return (name, expected, found ?? "none")
    }
  }

  /// The output of `--json`.
  public func json(exit: Int) -> String {
    JSONWriter.renderCommandOutput(command: "spec", exit: exit, diagnostics: diagnostics) { json in
      json.writeField("module", modulePath)
      json.writeField("config", configurationPath)
      json.writeField("verdict", verdict.rawValue)
      json.writeField("violated", result?.violated)
      let refusal = isUnsupported ? "unsupported" : "parse"
      json.writeField("kind", result == nil ? refusal : result?.kind?.rawValue)
      json.writeField("distinct", result?.counts?.distinct ?? 0)
      json.writeField("generated", result?.counts?.generated ?? 0)
      json.writeField("depth", result?.counts?.depth ?? 0)
      json.writeField("initial", result?.counts?.initial ?? 0)
      json.writeField("traceStates", result?.trace.count ?? 0)
      json.writeField("backTo", result?.backTo)
      json.writeField("stuttering", result?.isStuttering == true)
      json.writeObjects("trace", result?.trace ?? []) { json, state in
        json.writeField("action", state.action)
        json.writeObject("values") { json in
          for (name, value) in state.values { json.writeField(name, value) }
        }
      }
      json.writeField("expected", expectation?.verdict.rawValue)
      json.writeField("met", outcome == .met)
      json.writeObjects("actions", result?.counts?.actions ?? []) { json, action in
        json.writeField("name", action.name)
        json.writeField("taken", action.taken)
        json.writeField("distinct", action.distinct)
      }
      json.writeField("cpuUs", cpuUs)
      json.writeField("peakBytes", peakBytes)
      json.writeField("limit", limit)
      json.writeArray("printed", of: result?.printed ?? [])
      json.writeUnchecked(of: self)
    }
  }
}
