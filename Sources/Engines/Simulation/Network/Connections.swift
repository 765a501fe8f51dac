import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes

/// The connections between the servers of a run, with what is on its way in each direction.
///
/// The event queue still holds every delivery. One that is no longer listed here is lost.
struct Connections {
  /// One direction of the connections between two nodes, past and present.
  struct Stream {
    /// The pending deliveries in the order of sending. `event` is nil for a node's own message.
    private(set) var pending: [(sequence: UInt64, event: ConnectionEvent?)] = []
    /// Whether the receiver has yet to learn of a change. Until then, what it sends is lost.
    private(set) var hasPendingEvent = false
    var isOpen = false
    /// Whether a message was just lost, so that a reset is due.
    var hasGap = false
    /// The reason for the latest reset, for the statistics.
    var dropReason = MessageStatistics.DropReason.connection

    mutating func append(_ sequence: UInt64, _ event: ConnectionEvent?) {
      pending.append((sequence, event))
      if event != nil { hasPendingEvent = true }
    }

    /// Returns the position of a delivery if it can be the next one: the oldest, or the end of the
    /// connection, which may come before any of its messages.
    func position(ofNext sequence: UInt64) -> Int? {
      if pending.first?.sequence == sequence { return 0 }
      return endOfConnection.flatMap { pending[$0].sequence == sequence ? $0 : nil }
    }

    /// The position of the `disconnected` that the receiver is to learn of next, if any.
    var endOfConnection: Int? {
      guard hasPendingEvent, let first = pending.firstIndex(where: { $0.event != nil }) else {
        return nil
      }
      return pending[first].event == .disconnected ? first : nil
    }

    mutating func remove(_ positions: some RangeExpression<Int>) {
      pending.removeSubrange(positions)
      hasPendingEvent = hasPendingEvent && pending.contains { $0.event != nil }
    }
  }

  let nodes: NodeSet
  let labels: ConnectionLabels
  private var streams: [Stream]
  private let size: Int

  init?(among nodes: NodeSet, _ labels: ConnectionLabels?) {
    guard let labels, let last = nodes.max() else { return nil }
    self.nodes = nodes
    self.labels = labels
    size = Int(last.index) + 1
    streams = Array(repeating: Stream(), count: size * size)
  }

  /// Whether the link between two hosts is a connection.
  func joins(_ one: Int, _ other: Int) -> Bool {
    one != other && nodes.contains(NodeID(one)) && nodes.contains(NodeID(other))
  }

  subscript(from sender: Int, to receiver: Int) -> Stream {
    get { streams[sender * size + receiver] }
    _modify { yield &streams[sender * size + receiver] }
  }
}
