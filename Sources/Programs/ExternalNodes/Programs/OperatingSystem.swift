import NocturneKit

/// The work that goes on beside a program: its sockets, and the writes of its files.
struct OperatingSystem {
  /// The handling of an input.
  enum Handling {
    case passedOn
    /// The program gets this input instead, or none.
    case replaced(WireInput?)
  }

  var sockets: SocketTable
  /// The changes of files that are not stored yet. The first one is being written.
  private var changes: [(change: FileChange, survives: Bool)] = []
  private var awaited: WriteTicket?
  /// Whether a call on a file has met an I/O error. A sync may then skip pages of the cache.
  var hasHadIOError: Bool = false

  init(sockets: SocketTable) { self.sockets = sockets }

  /// Whether a call of the program waits for the disk.
  var isWriting: Bool { changes.contains { !$0.survives } }

  /// What is left after a crash of the process. A store to a mapped file takes no time on Linux, so
  /// it is not lost with the calls that had not returned. Nor is a call that it may have seen.
  var afterProcessCrash: OperatingSystem {
    var rest: OperatingSystem = OperatingSystem(sockets: sockets)
    rest.sockets.closeAll()
    rest.hasHadIOError = hasHadIOError
    rest.changes = Array(changes.prefix(changes.lastIndex(where: \.survives).map { $0 + 1 } ?? 0))
    return rest
  }

  var unstoredChanges: [FileChange] { changes.map(\.change) }

  mutating func handle(_ input: Input<External>, _ context: inout Context<External>) -> Handling {
    switch input {
    case .received(let message, let peer) where Packet.kind(of: message) != nil:
      if let packet = Packet(message) {
        sockets.receive(packet, from: peer, at: context.monotonicNow)
      }
    case .timerFired(.node(let label, let key)) where label == Hello.current.timers.count - 1:
      sockets.handleTimer(ofStream: Int(key), at: context.monotonicNow)
    case .stored(let ticket) where ticket == awaited:
      let wasAwaited: Bool = !changes.removeFirst().survives
      joinFirstStores()
      writeFirstChange(&context)
      return .replaced(wasAwaited && !isWriting ? .written : nil)
    case .storeFailed(let ticket) where ticket == awaited:
      // The call has already got its result, which includes the faults of the disk.
      context.setTimer(.retryWrite, after: .milliseconds(10))
    case .timerFired(.retryWrite): writeFirstChange(&context)
    default: return .passedOn
    }
    let news = sockets.takeNews()
    return .replaced(news.isEmpty ? nil : .sockets(news))
  }

  /// - Parameter surviving: The indices of those that a crash of the process does not undo.
  mutating func write(
    _ new: [FileChange], surviving: [Int] = [], _ context: inout Context<External>
  ) {
    let surviving: Set<Int> = Set(surviving)
    changes += new.indices.map { (new[$0], surviving.contains($0)) }
    guard awaited == nil else { return }
    joinFirstStores()
    writeFirstChange(&context)
  }

  /// Linux writes dirty pages together, so that stores to a mapping build no backlog.
  private mutating func joinFirstStores() {
    let stores: [FileChange] = changes.prefix(while: \.survives).map(\.change)
    guard stores.count > 1 else { return }
    changes.replaceSubrange(..<stores.count, with: [(FileChange(joining: stores), true)])
  }

  private mutating func writeFirstChange(_ context: inout Context<External>) {
    awaited = changes.first.map {
      context.write(External.record(for: $0.change), to: Hello.current.fileStore)
    }
  }
}
