public import Diagnostics

/// The JSON document of `bench`.
public struct BenchmarkJSONDocument: Sendable {
  public var rows: [BenchmarkResultRow]

  public init(rows: [BenchmarkResultRow]) { self.rows = rows }

  /// One benchmark result, optionally compared with another tool (the peer).
  public struct BenchmarkResultRow: Equatable, JSONRecord, Sendable {
    public var name: String
    /// The unit, such as `events/CPU s`.
    public var unit: String
    /// Nocturne's result.
    public var ours: UInt64
    /// The result of the tool that is compared, if any.
    public var peer: UInt64?
    public var peerName: String?
    /// The ratio of the two results in thousandths. Above 1,000, Nocturne is better.
    public var ratioMilli: UInt64?
    /// The target for the ratio, or for the result itself, in thousandths.
    public var gateMilli: UInt64?
    /// Whether the target is met; nil if there is none.
    public var isMet: Bool?

    public init(name: String, unit: String, ours: UInt64) {
      self.name = name
      self.unit = unit
      self.ours = ours
    }
  }

  public func json(exit: Int, diagnostics: [Diagnostic] = []) -> String {
    (["rows": rows] as JSONObject).output(of: "bench", exit: exit, diagnostics: diagnostics)
  }
}
