import NocturneKit
import Testing

private enum Diary: System {
  @Canonical @Labelled
  enum Message: Labelled {
    case connected
    case disconnected
    case note
    case echo
  }

  @Canonical @Labelled
  enum Timer: Labelled {
    case retry
    case tick
  }

  typealias Fact = NoTimerOrRecord

  static func message(for event: ConnectionEvent) -> Message? {
    event == .connected ? .connected : .disconnected
  }

  /// Answers a note before and after it has written it, and an echo at once.
  @Canonical
  struct Writer: Node {
    var barrier = WriteBarrier<Diary>()

    mutating func step(_ input: Input<Diary>, _ context: inout Context<Diary>) {
      if barrier.beginStep(input, retryTimer: .retry, &context) { return }
      defer { barrier.endStep(&context) }
      guard case .received(let message, let peer) = input, message != .connected else { return }
      context.send(.echo, to: peer)
      guard message == .note else { return }
      barrier.write(NoTimerOrRecord(), to: StoreID(0), &context)
      context.send(.note, to: peer)
      context.setTimer(.tick, after: Ticks(1))
    }
  }
}

@Suite("Blocking writes of Swift nodes")
struct WriteBarrierTests {
  @Test("Effects after the write wait for it, through a failure and a saved state")
  func waits() throws {
    let one = NodeID(1)
    let two = NodeID(2)
    let ticket = WriteTicket(0)
    let write = Effect<Diary>.write(NoTimerOrRecord(), to: StoreID(0), ticket: ticket)
    var node = Diary.Writer()
    #expect(
      node.effects(of: .received(.note, from: one))
        == [.send(.echo, to: one), write, .setTimer(.tick, after: Ticks(1))])
    #expect(node.effects(of: .received(.echo, from: two)) == [])
    #expect(node.effects(of: .storeFailed(ticket)) == [.setTimer(.retry, after: .milliseconds(10))])
    #expect(node.effects(of: .timerFired(.retry)) == [write])
    var saved = try Diary.Writer(canonicalBytes: node.canonicalBytes)
    #expect(saved == node && saved.effects(of: .stored(ticket)).count == 2)
    var reconnected = node
    #expect(node.effects(of: .stored(ticket)) == [.send(.note, to: one), .send(.echo, to: two)])
    #expect(node == Diary.Writer())
    // A message for an old connection must not appear on the new one.
    _ = reconnected.effects(of: .received(.connected, from: one))
    #expect(reconnected.effects(of: .stored(ticket)) == [.send(.echo, to: two)])
  }
}
