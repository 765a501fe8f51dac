/// The number of replicas that a protocol needs for f faulty ones, such as n ≥ 5f + 1.
public struct Resilience: Hashable, Sendable {
  private let factor: Int
  private let offset: Int

  /// The bound n ≥ `factor` · f + `offset`.
  ///
  /// - Precondition: The factor is positive, and one fault needs at least two replicas.
  public init(_ factor: Int, plus offset: Int) {
    precondition(factor > 0 && factor + offset > 1, "one fault needs at least two replicas")
    self.factor = factor
    self.offset = offset
  }

  /// Reads a text such as `5f + 1`, `5f - 1` or `f + 1`; nil if it is no such bound.
  init?(parsing text: String) {
    let parts = text.filter { $0 != " " }.split(separator: "f", omittingEmptySubsequences: false)
    guard parts.count == 2, parts[1].first?.isNumber != true,
      let factor = parts[0].isEmpty ? 1 : Int8(parts[0]).map(Int.init),
      let offset = parts[1].isEmpty ? 0 : Int8(parts[1]).map(Int.init),
      factor > 0, factor + offset > 1
    else { return nil }
    self.init(factor, plus: offset)
  }

  var text: String {
    (factor == 1 ? "f" : "\(factor)f")
      + (offset == 0 ? "" : " \(offset < 0 ? "-" : "+") \(abs(offset))")
  }

  package func minReplicas(faults: Int) -> Int { max(factor * faults + offset, 1) }

  func maxFaults(replicas: Int) -> Int { max(replicas - offset, 0) / factor }
}
