import NocturneKit

/// Holds a node's effects back while one of its blocking writes is not durable.
///
/// The node goes on handling inputs. To others it looks like a blocked thread, which would handle
/// them later, because all its effects keep their order and wait. Only timers do not wait.
struct WriteBarrier: Equatable {
  private struct Held: Equatable {
    let effect: Effect<External>
    let isBlocking: Bool
    /// The effect as the child wrote it, because `Effect` has no encoding.
    let text: Payload
  }

  /// The time until a failed write is tried again. Without it, no virtual time might pass.
  private static let retryDelay = Ticks.milliseconds(10)

  /// The blocking write in progress, and then the effects that wait for it.
  private var held: [Held] = []

  /// Takes over the effects from `mark` on, which the child has written as `text`.
  mutating func admit(
    since mark: Int, _ text: JSON, isBlocking: Bool, _ context: inout Context<External>
  ) {
    if held.isEmpty, !isBlocking { return }
    for effect in context.removeEffects(since: mark) {
      if held.isEmpty { context.perform(effect) }
      held.append(Held(effect: effect, isBlocking: isBlocking, text: Payload(text)))
    }
  }

  /// Whether a fact with one of these labels waits.
  func holdsFact(among labels: [UInt8]) -> Bool {
    held.contains {
      if case .observe(let fact, _) = $0.effect { labels.contains(fact.label) } else { false }
    }
  }

  /// Handles an input that concerns the blocking write. Returns false for any other.
  mutating func handle(_ input: Input<External>, _ context: inout Context<External>) -> Bool {
    guard case .write(_, _, let awaited) = held.first?.effect else { return false }
    switch input {
    case .stored(awaited):
      held.removeFirst()
      let free = held.prefix { !$0.isBlocking }.count
      for next in held.prefix(free + 1) { context.perform(next.effect) }
      held.removeFirst(free)
    case .storeFailed(awaited): context.setTimer(.retryWrite, after: Self.retryDelay)
    case .timerFired(.retryWrite): context.perform(held[0].effect)
    default: return false
    }
    return true
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.encode(held.count)
    for item in held {
      writer.encode(item.text)
      if case .write(_, _, let ticket) = item.effect { writer.encode(ticket) }
    }
  }
}
