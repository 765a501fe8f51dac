import NocturneKit

/// The bytes that one end of a stream has received, until its program reads them.
struct ReceiveQueue {
  /// The first position that has not arrived.
  private(set) var nextOffset = 0
  /// The segments that have overtaken an earlier one, by position.
  private var early = OrderedMap<Int, Packet>()
  /// The bytes that the adapter has not got yet. It buffers them, which saves a call for each read.
  private(set) var newBytes: [UInt8] = []
  private(set) var unreadCount = 0
  private(set) var hasEnded = false
  /// The position up to which the other end may send.
  private var limit = 0
  private var latestRound = 0

  mutating func add(_ segment: Packet) {
    latestRound = max(latestRound, segment.round)
    // The handshake and the end need no room.
    guard segment.end <= limit + 1, segment.end > early[segment.offset]?.end ?? segment.offset
    else { return }
    early[segment.offset] = segment
    while let next = early.first?.value, next.offset <= nextOffset {
      _ = early.remove(next.offset)
      guard next.end > nextOffset, !hasEnded else { continue }
      let bytes = next.bytes.dropFirst(nextOffset - next.offset)
      newBytes += bytes
      unreadCount += bytes.count
      nextOffset = next.end
      hasEnded = next.kind == .close
    }
  }

  mutating func takeNewBytes() -> [UInt8] {
    defer { newBytes = [] }
    return newBytes
  }

  mutating func consume(_ count: Int) { unreadCount -= min(count, unreadCount) }

  /// Whether the program has read so much that the other end should hear of the room.
  func hasMoreRoom(capacity: Int) -> Bool {
    !hasEnded && nextOffset - unreadCount + capacity - limit >= capacity / 4
  }

  /// Adds the acknowledgement and the room to an outgoing segment.
  mutating func report(in segment: inout Packet, capacity: Int) {
    limit = max(limit, nextOffset - unreadCount + capacity)
    segment.ack = nextOffset
    segment.gapEnd = early.first?.key ?? 0
    segment.limit = limit
    segment.echo = latestRound
  }
}
