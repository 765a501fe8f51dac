/// One end of a pipe.
final class PipeEnd: OpenFile {
  static let capacity: Int = 65_536
  /// A write of at most so many bytes is never split.
  private static let atomicSize: Int = 4_096

  /// Nil once that end is closed.
  private var other: PipeEnd?
  /// Only the reading end has bytes, until it closes and leaves them to the other one.
  private var bytes: ByteQueue = ByteQueue()

  /// Returns the reading end, and then the writing one.
  static func makePair(flags: Int, _ kernel: Kernel) -> [PipeEnd] {
    let ends: [PipeEnd] = [OpenFlag.readOnly, OpenFlag.writeOnly].map {
      PipeEnd(flags: $0 | flags & OpenFlag.nonblocking, kernel)
    }
    ends[0].other = ends[1]
    ends[1].other = ends[0]
    return ends
  }

  private var room: Int { Self.capacity - (other ?? self).bytes.count }

  override var path: String { "pipe:[1]" }
  override var unreadCount: Int? { (isWritable ? other ?? self : self).bytes.count }

  override var events: Int {
    isWritable
      ? (room >= Self.atomicSize ? PollEvent.writable : 0) | (other == nil ? PollEvent.error : 0)
      : (bytes.isEmpty ? 0 : PollEvent.readable) | (other == nil ? PollEvent.hangUp : 0)
  }

  override func status() -> FileStatus { kernel.status(.pipe, permissions: 0o600) }

  override func read(_ count: Int, _ transfer: inout Transfer) throws(Errno) -> Bytes {
    if count > 0, bytes.isEmpty, other != nil { throw .eagain }
    if let other, other.room < Self.atomicSize { other.changed(PollEvent.writable) }
    return bytes.take(count)
  }

  override func write(_ new: Bytes, _ transfer: Transfer) throws(Errno) -> Int {
    if new.isEmpty { return 0 }
    guard let other else { throw .epipe }
    guard room >= min(new.count, Self.atomicSize) else { throw .eagain }
    let part: ArraySlice<UInt8> = new.prefix(room)
    other.bytes.append(part)
    other.changed(PollEvent.readable)
    return part.count
  }

  override func close() {
    if !isWritable { other?.bytes = bytes }
    other?.other = nil
    other.take()?.changed()
  }
}
