import NocturneKit

/// A cluster whose nodes only run a periodic timer. It measures the cost of simulating idle time.
enum Idle: System {
  typealias Message = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord

  /// The timer period, the same as in TigerBeetle's simulator.
  static let interval = Ticks.milliseconds(10)

  static func makeCluster(nodes: Int) -> Cluster<IdleNode> {
    Cluster((0..<nodes).map { .init(group: "replica", index: $0, node: IdleNode()) })
  }
}

/// A node that counts the ticks of a periodic timer.
@Canonical
struct IdleNode: Node {
  private(set) var ticks: UInt64 = 0

  mutating func step(_ input: Input<Idle>, _ context: inout Context<Idle>) {
    if case .timerFired = input { ticks += 1 }
    context.setTimer(NoTimerOrRecord(), after: Idle.interval)
  }
}
