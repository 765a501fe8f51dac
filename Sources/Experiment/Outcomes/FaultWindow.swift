import NocturneDeterminism

/// The time interval during which a planned fault is active.
@Canonical
package struct FaultWindow: Canonical {
  /// The maximum number of windows per run. Later windows are not recorded.
  package static let maxPerRun = 32

  /// The kind of fault, such as `partition`.
  package var kind: String
  /// A description of the affected nodes.
  package var nodes: String
  package var from: Ticks
  /// The end of the fault; `Ticks.never` if it is permanent.
  package var until: Ticks
  /// The time to recover, in the slowest run; nil if there was no request to measure it.
  ///
  /// For a temporary fault, it lasts from the fault's end until all earlier requests are answered.
  /// For a permanent fault, it lasts from the start until a later request is answered, and at least
  /// ``longestGap``. It is `Ticks.never` if some client had not recovered by the end of a run.
  package var recovery: Ticks?
  /// The longest time that a client waited without any answer, among waits that overlap the fault.
  package var longestGap: Ticks?
  /// Whether a client was still waiting when a run ended, so that ``longestGap`` is a lower bound.
  package var isGapOpen = false

  /// Whether the fault is active for the whole run.
  package var isConstant: Bool { from == .zero && until == .never }

  package init(_ kind: String, _ nodes: String, from: Ticks, until: Ticks) {
    self.kind = kind
    self.nodes = nodes
    self.from = from
    self.until = until
  }

  package func isSameFault(as other: Self) -> Bool {
    (kind, nodes, from, until) == (other.kind, other.nodes, other.from, other.until)
  }

  /// Returns the windows that occur in both lists, each with the worse of the two measurements.
  static func intersection(_ windows: [Self], _ others: [Self]) -> [Self] {
    windows.compactMap { window in
      guard var other = others.first(where: window.isSameFault) else { return nil }
      other.recovery = [window.recovery, other.recovery].compactMap(\.self).max()
      other.longestGap = [window.longestGap, other.longestGap].compactMap(\.self).max()
      other.isGapOpen = window.isGapOpen || other.isGapOpen
      return other
    }
  }
}
