public import Determinism
import Machine

/// A span of time in which a planned fault is in force.
@Canonical
public struct FaultWindow: Canonical {
  /// A run keeps its first windows, so many at most.
  public static let most = 32

  /// The kind, such as `partition`.
  public var kind: String
  /// The nodes, in words.
  public var nodes: String
  /// When it begins.
  public var from: Ticks
  /// When it ends, if ever.
  public var until: Ticks
  /// The time to recover, in the slowest run; never if a run ended first, nil if no request could tell.
  ///
  /// It lasts from the end of the fault until every request from before the end is answered. If the fault has no end,
  /// it lasts from the start until the first later request is answered, and at least for the ``longestGap``. It is `Ticks.never`
  /// if some client gets no more answers.
  public var recovery: Ticks?
  /// The longest gap in service that overlaps the fault: a time in which some client waited and got no answer.
  public var longestGap: Ticks?
  /// Whether a run ended during its longest gap, which is then a lower bound.
  public var isGapOpen = false

  /// Whether it is in force from the start of the run to the end.
  public var isConstant: Bool { from == .zero && until == .never }

  /// A window.
  public init(_ kind: String, _ nodes: String, from: Ticks, until: Ticks) {
    (self.kind, self.nodes, self.from, self.until) = (kind, nodes, from, until)
  }

  /// The windows that two sets of runs share.
  static func shared(_ some: [Self], _ others: [Self]) -> [Self] {
    some.compactMap { one in
      guard
        var other = others.first(where: {
          ($0.kind, $0.nodes, $0.from, $0.until) == (one.kind, one.nodes, one.from, one.until)
        })
      else { return nil }
      other.recovery = [one.recovery, other.recovery].compactMap(\.self).max()
      other.longestGap = [one.longestGap, other.longestGap].compactMap(\.self).max()
      other.isGapOpen = one.isGapOpen || other.isGapOpen
      return other
    }
  }
}
