/// Identifies a node by its zero-based index in the cluster.
@Canonical
@frozen
public struct NodeID: Hashable, Comparable, Canonical, CustomStringConvertible {
  public let index: UInt16

  @inlinable
  public init(_ index: Int) { self.index = UInt16(index) }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.index < right.index }

  public var description: String { "\(index)" }
}
