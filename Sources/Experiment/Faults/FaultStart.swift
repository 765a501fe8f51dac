import NocturneDeterminism

/// Identifies a planned crash, pause or partition. The repetitions of a fault count as one.
package struct FaultStart: Equatable, Sendable {
  private let kind: FaultKind
  private let node: NodeID?
  private let time: Ticks

  /// A partition ignores `node`.
  package init(_ kind: FaultKind, of node: NodeID? = nil, at time: Ticks) {
    self.kind = kind
    self.node = kind == .partition ? nil : node
    self.time = time
  }
}
