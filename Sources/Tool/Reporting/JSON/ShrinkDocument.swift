public import Diagnostics

/// The result of `shrink`, as JSON and as text.
public struct ShrinkDocument: Sendable {
  /// The size of a failing run, up to its violation.
  public struct Size: Equatable, Sendable {
    public var nodes: Int
    /// The number of injected faults.
    public var faults: UInt64
    /// The number of node inputs and crashes. Starts are not counted.
    public var steps: UInt64
    /// The number of delivered messages.
    public var messages: UInt64

    public init(nodes: Int, faults: UInt64, steps: UInt64, messages: UInt64) {
      self.nodes = nodes
      self.faults = faults
      self.steps = steps
      self.messages = messages
    }
  }

  public var scenario: String
  public var caseName: String
  public var seed: UInt64
  /// The property that both the original and the shrunk run violate.
  public var property: String
  /// Whether the result is a scripted schedule rather than a timed scenario.
  public var isScripted: Bool
  public var before: Size
  public var after: Size
  /// The number of smaller runs that were tried.
  public var candidates: Int
  /// The path of the output file, if one was written.
  public var out: String?
  /// Whether shrinking stopped before the run was minimal.
  public var isCut: Bool
  /// Whether shrinking stopped before it tried to convert the run to a scripted schedule.
  public var isUntried = false

  public init(
    scenario: String, caseName: String, seed: UInt64, property: String, isScripted: Bool,
    before: Size, after: Size, candidates: Int, out: String?, isCut: Bool
  ) {
    self.scenario = scenario
    self.caseName = caseName
    self.seed = seed
    self.property = property
    self.isScripted = isScripted
    self.before = before
    self.after = after
    self.candidates = candidates
    self.out = out
    self.isCut = isCut
  }

  /// Renders the JSON. `text` is the shrunk scenario, and is included if no file was written.
  public func json(exit: Int, text: String, diagnostics: [Diagnostic] = []) -> String {
    var json = JSONWriter()
    json.envelope(command: "shrink", exit: exit, diagnostics: diagnostics) { json in
      json.member("scenario", scenario)
      json.member("case", caseName)
      json.member("seed", seed)
      json.member("property", property)
      json.member("scripted", isScripted)
      json.object("before") { $0.members(of: before) }
      json.object("after") { $0.members(of: after) }
      json.member("candidates", candidates)
      json.member("complete", !isCut)
      json.member("out", out)
      if out == nil { json.member("text", text) }
    }
    return json.text
  }

  /// Renders the JSON for a run that cannot be shrunk.
  public static func refusal(exit: Int, diagnostics: [Diagnostic]) -> String {
    var json = JSONWriter()
    json.envelope(command: "shrink", exit: exit, diagnostics: diagnostics)
    return json.text
  }

  /// The summary for the terminal, with the sizes before and after shrinking.
  public var text: String {
    var table = TextTable([.left(""), .right("before"), .right("after")])
    table.rows = [
      ["nodes", Quantity.count(before.nodes), Quantity.count(after.nodes)],
      ["faults", Quantity.count(before.faults), Quantity.count(after.faults)],
      ["steps", Quantity.count(before.steps), Quantity.count(after.steps)],
      ["messages", Quantity.count(before.messages), Quantity.count(after.messages)],
    ]
    let tried = Quantity.of(candidates, "candidate", "candidates")
    var lines = ["\(property) of \(scenario), \(caseName), seed \(seed): \(tried) tried"]
    lines += table.lines()
    if !isScripted {
      lines.append(
        isUntried
          ? "stopped before the run could become a schedule, so it is still a timed scenario"
          : "no schedule shows the violation, so the run is still a timed scenario")
    }
    if isCut { lines.append("stopped before the run was minimal") }
    if let out { lines.append("run: nocturne run \(ShellWord.quoted(out))") }
    return lines.map { $0 + "\n" }.joined()
  }
}

extension JSONWriter {
  fileprivate mutating func members(of size: ShrinkDocument.Size) {
    member("nodes", size.nodes)
    member("faults", size.faults)
    member("steps", size.steps)
    member("messages", size.messages)
  }
}
