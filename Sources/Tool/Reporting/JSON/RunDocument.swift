import Determinism
public import Diagnostics
public import Outcomes

/// The JSON document of `run` and `replay`, and `result.json`.
public struct RunDocument: Sendable {
  /// One report per scenario of the command line.
  public var reports: [RunReport]
  /// The exit code.
  public var exit: Int
  /// What was found in the scenarios, or in the command line.
  public var diagnostics: [Diagnostic]
  /// The state at a step, where `replay --until` asks for one.
  public var stop: Stop?

  /// A document about scenarios.
  ///
  /// With exit code 64 or 65 it is the envelope alone, with its diagnostics.
  public init(_ reports: [RunReport], exit: Int, diagnostics: [Diagnostic] = [], stop: Stop? = nil)
  {
    self.reports = reports
    self.exit = exit
    self.diagnostics = diagnostics
    self.stop = stop
  }

  /// The state of a cluster after a step.
  public struct Stop: Sendable {
    /// The step, counted from 1.
    public var step: UInt64
    /// The state of each node in words, in the order of the cluster.
    public var state: [(node: String, state: String)]

    /// The state after a step.
    public init(step: UInt64, state: [(node: String, state: String)]) {
      self.step = step
      self.state = state
    }
  }

  /// The document.
  ///
  /// Several scenarios come as objects in an array `runs`; one comes as members of the document itself.
  ///
  /// - Parameters:
  ///   - command: `run` or `replay`.
  ///   - isPretty: Whether it is to be read by people too; it then ends in a newline.
  public func json(command: String, isPretty: Bool = false) -> String {
    var json = JSONWriter(isPretty: isPretty)
    let isRefused = exit == 64 || exit == 65 || (exit == 74 && reports.isEmpty)
    json.envelope(command: command, exit: exit, diagnostics: diagnostics) { json in
      if isRefused { return }
      if reports.count == 1 {
        json.members(of: reports[0], isMet: exit == 0 && reports[0].isMet)
      } else {
        json.member("met", exit == 0 && reports.allSatisfy(\.isMet))
        json.array("runs") { json in
          for report in reports { json.object { $0.members(of: report, isMet: report.isMet) } }
        }
      }
      guard let stop else { return }
      json.member("step", stop.step)
      json.object("state") { json in
        for node in stop.state { json.member(node.node, node.state) }
      }
    }
    return json.text + (isPretty ? "\n" : "")
  }
}

extension JSONWriter {
  fileprivate mutating func members(of report: RunReport, isMet: Bool) {
    member("scenario", report.scenario)
    member("scenarioDigest", report.scenarioDigest)
    member("variant", report.variant)
    member("crypto", report.crypto)
    object("seeds") { json in
      json.member("from", report.seeds.first)
      json.member("to", report.seeds.last)
      json.member("count", report.runs)
      json.member("verified", report.verified)
      json.member("mismatches", report.mismatches)
    }
    member("met", isMet)
    array("cases") { json in
      for item in report.cases { json.object { $0.members(of: item) } }
    }
    member("complete", report.isComplete)
    if !report.missing.isEmpty { array("missing", of: report.missing) }
    if report.canaries.isEmpty { return }
    array("canaries") { json in
      for canary in report.canaries {
        json.object { json in
          json.member("case", canary.caseName)
          json.member("set", canary.words)
          json.member("caught", canary.isCaught)
          json.member("seed", canary.seed)
          json.member("property", canary.property)
          json.member("replay", canary.replay)
        }
      }
    }
  }
}
