import NocturneKit

/// The work that goes on beside a program: its sockets, and the writes of its files.
struct OperatingSystem {
  /// The handling of an input.
  enum Handling {
    case passedOn
    /// The program gets this input instead, or none.
    case replaced(WireInput?)
  }

  /// The reading of a program's monotonic clock when its machine has booted after a power loss.
  private static let bootTime: Ticks = .seconds(20)

  var sockets: SocketTable
  var files = PendingChanges()
  /// Whether a call on a file has met an I/O error. A sync may then skip pages of the cache.
  var hasHadIOError: Bool = false
  /// The distance by which the program's monotonic clock is behind that of its node.
  let clockLag: Ticks

  /// - Parameter monotonic: The node's clock. At the start of a run, the machine is long up.
  init(sockets: SocketTable, bootingAt monotonic: Ticks) {
    self.sockets = sockets
    clockLag = monotonic > .monotonicOrigin ? monotonic - Self.bootTime : .zero
  }

  /// What is left after a crash of the process.
  var afterProcessCrash: OperatingSystem {
    var rest: OperatingSystem = self
    rest.sockets.closeAll()
    rest.files = files.afterProcessCrash
    return rest
  }

  mutating func handle(_ input: Input<External>, _ context: inout Context<External>) -> Handling {
    switch input {
    case .received(let message, let peer) where Packet.kind(of: message) != nil:
      if let packet = Packet(message) {
        sockets.receive(packet, from: peer, at: context.monotonicNow)
      }
    case .timerFired(.node(let label, let key)) where label == Hello.current.timers.count - 1:
      sockets.handleTimer(ofStream: Int(key), at: context.monotonicNow)
    case .stored(let ticket) where files.contains(ticket):
      return .replaced(files.finish(ticket).map(WireInput.written))
    case .storeFailed(let ticket) where files.contains(ticket):
      // The call has already got its result, which includes the faults of the disk.
      files.retry(ticket)
      context.setTimer(.retryWrite, after: .milliseconds(10))
    case .timerFired(.retryWrite): files.write(&context)
    default: return .passedOn
    }
    let news = sockets.takeNews()
    return .replaced(news.isEmpty ? nil : .sockets(news))
  }
}
