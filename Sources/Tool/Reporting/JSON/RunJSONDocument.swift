import Determinism
public import Diagnostics
public import Outcomes

/// The JSON document of `run` and `replay`, and `result.json`.
public struct RunJSONDocument: Sendable {
  /// One report per scenario of the command line.
  public var reports: [RunReport]
  public var exit: Int
  public var diagnostics: [Diagnostic]
  /// The cluster's state at the step given to `replay --until`.
  public var stop: ClusterSnapshot?

  /// Creates the document. With exit code 64 or 65, only the diagnostics are written.
  public init(
    _ reports: [RunReport], exit: Int, diagnostics: [Diagnostic] = [], stop: ClusterSnapshot? = nil
  ) {
    self.reports = reports
    self.exit = exit
    self.diagnostics = diagnostics
    self.stop = stop
  }

  /// The state of a cluster after a step.
  public struct ClusterSnapshot: Sendable {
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
    json.writeTopLevelObject(command: command, exit: exit, diagnostics: diagnostics) { json in
      if isRefused { return }
      if reports.count == 1 {
        json.writeFields(of: reports[0], isMet: exit == 0 && reports[0].isMet)
      } else {
        json.writeField("met", exit == 0 && reports.allSatisfy(\.isMet))
        json.writeObjects("runs", reports) { $0.writeFields(of: $1, isMet: $1.isMet) }
      }
      guard let stop else { return }
      json.writeField("step", stop.step)
      json.writeObject("state") { json in
        for node in stop.state { json.writeField(node.node, node.state) }
      }
    }
    return json.text + (isPretty ? "\n" : "")
  }
}

extension JSONWriter {
  fileprivate mutating func writeFields(of report: RunReport, isMet: Bool) {
    writeField("scenario", report.scenario)
    writeField("scenarioDigest", report.scenarioDigest)
    writeField("variant", report.variant)
    writeField("crypto", report.crypto)
    writeObject("seeds") { json in
      json.writeField("from", report.seeds.first)
      json.writeField("to", report.seeds.last)
      json.writeField("count", report.runs)
      json.writeField("verified", report.verified)
      json.writeField("mismatches", report.mismatches)
    }
    writeField("met", isMet)
    writeObjects("cases", report.cases) { $0.writeFields(of: $1) }
    writeField("complete", report.isComplete)
    writeUnchecked(of: report)
    if !report.missing.isEmpty { writeArray("missing", of: report.missing) }
    if !report.scaling.isEmpty {
      writeObjects("scaling", report.scaling) { $0.writeFields(of: $1) }
    }
    if report.canaries.isEmpty { return }
    writeObjects("canaries", report.canaries) { json, canary in
      json.writeField("case", canary.caseName)
      json.writeField("set", canary.overrides)
      json.writeField("caught", canary.isCaught)
      json.writeField("seed", canary.seed)
      json.writeField("property", canary.property)
      json.writeField("replay", canary.replay)
    }
  }
}
