import NocturneKit

/// The work that goes on beside a program: its byte streams, and the writes of its files.
struct OperatingSystem {
  /// The handling of an input.
  enum Handling {
    case passedOn
    /// The program gets an input with these fields instead, or none.
    case replaced([UInt8]?)
  }

  var streams: Streams
  /// The changes of files that are not stored yet. The first one is being written.
  private var changes: [FileChange] = []
  private var awaited: WriteTicket?

  init(streams: Streams) { self.streams = streams }

  var isWriting: Bool { awaited != nil }

  mutating func handle(_ input: Input<External>, _ context: inout Context<External>) -> Handling {
    switch input {
    case .received(let message, let peer):
      guard let kind = Segment.kind(of: message) else { return .passedOn }
      guard let segment = try? Segment(kind, message.body) else { return .replaced(nil) }
      return .replaced(streams.receive(segment, from: peer, &context))
    case .timerFired(.node(let label, let key)) where label == Hello.current.timers.count - 1:
      return .replaced(streams.handleTimer(of: key, &context))
    case .stored(let ticket) where ticket == awaited:
      changes.removeFirst()
      writeFirstChange(&context)
      return .replaced(isWriting ? nil : Array(",\"in\":\"written\"".utf8))
    case .storeFailed(let ticket) where ticket == awaited:
      // The call has already got its result, which includes the faults of the disk.
      context.setTimer(.retryWrite, after: .milliseconds(10))
    case .timerFired(.retryWrite): writeFirstChange(&context)
    default: return .passedOn
    }
    return .replaced(nil)
  }

  mutating func write(_ new: [FileChange], _ context: inout Context<External>) {
    changes += new
    if !isWriting { writeFirstChange(&context) }
  }

  private mutating func writeFirstChange(_ context: inout Context<External>) {
    awaited = changes.first.map {
      context.write(External.record(for: $0), to: Hello.current.fileStore)
    }
  }
}
