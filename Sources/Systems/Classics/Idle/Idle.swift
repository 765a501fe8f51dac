public import NocturneKit

/// A cluster whose nodes only run a periodic timer. It measures the cost of simulating idle time.
public enum Idle: System {
  public typealias Message = NoTimerOrRecord
  public typealias Timer = NoTimerOrRecord
  public typealias Record = NoTimerOrRecord
  public typealias Fact = NoTimerOrRecord

  /// The timer period, the same as in TigerBeetle's simulator.
  public static let interval = Ticks.milliseconds(10)

  public static func makeCluster(nodes: Int) -> Cluster<IdleNode> {
    Cluster((0..<nodes).map { .init(group: "replica", index: $0, node: IdleNode()) })
  }
}

/// A node that counts the ticks of a periodic timer.
@Canonical
@frozen
public struct IdleNode: Node {
  public typealias S = Idle

  @usableFromInline
  var tickCount: UInt64 = 0

  init() {}

  @inlinable
  public var ticks: UInt64 { tickCount }

  @inlinable
  public mutating func step(_ input: Input<Idle>, _ context: inout Context<Idle>) {
    switch input {
    case .timerFired: tickCount += 1
    case .start, .received, .stored, .storeFailed: break
    }
    context.setTimer(NoTimerOrRecord(), after: Idle.interval)
  }

}
