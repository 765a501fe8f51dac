import Determinism
public import Diagnostics
public import Outcomes

/// The JSON document of `run` and `replay`, and `result.json`.
public struct RunDocument: Sendable {
  /// One report per scenario of the command line.
  public var reports: [RunReport]
  public var exit: Int
  public var diagnostics: [Diagnostic]
  /// The cluster's state at the step given to `replay --until`.
  public var stop: Stop?

  /// Creates the document. With exit code 64 or 65, only the diagnostics are written.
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
    /// The printed state of each node, in node order.
    public var state: [(node: String, state: String)]

    public init(step: UInt64, state: [(node: String, state: String)]) {
      self.step = step
      self.state = state
    }
  }

  /// Renders the document for `command`, which is `run` or `replay`.
  ///
  /// A single scenario is written at the top level, and several go into the array `runs`. With
  /// `isPretty`, the output is indented and ends in a newline.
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
