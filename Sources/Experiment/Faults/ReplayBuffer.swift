import NocturneDeterminism
import NocturneMachine

/// The state of a replay attack: the latest messages that a Byzantine node sent or received.
@Canonical
public struct ReplayBuffer<S: System>: Canonical {
  /// The maximum number of remembered messages.
  let limit: UInt32
  /// The latest messages, oldest first.
  private(set) var remembered: [S.Message] = []

  /// Remembers up to `limit` messages.
  package init(last limit: Int) { self.limit = UInt32(clamping: limit) }

  mutating func storeForReplay(_ message: S.Message) {
    // TCP discards an old segment, so its program would never see the attack.
    if S.isForKernel(message) { return }
    if remembered.count >= Int(limit) { remembered.removeFirst(remembered.count - Int(limit) + 1) }
    if limit > 0 { remembered.append(message) }
  }

  /// Resends a random remembered message to the receivers of the step's first outgoing message.
  mutating func replayRandomMessage(
    _ output: inout InterceptedEffects<S>, _ context: inout Context<S>
  ) {
    let outgoingMessages = output.outgoingMessages
    guard let first = outgoingMessages.first else { return }
    let receivers = first.receivers.subtracting([context.me])
    if remembered.isEmpty || receivers.isEmpty {
      output.recordIneffectiveAttack()
    } else {
      output.send(remembered[context.choose(remembered.count)], to: receivers)
    }
    for outgoing in outgoingMessages { storeForReplay(outgoing.message) }
  }

  func validate() throws(InvalidValue) {
    guard remembered.count <= Int(limit) else {
      throw InvalidValue("more messages than are remembered")
    }
  }
}
