import NocturneKit

extension ThreePhaseReplica: Forging {
  /// If there are more possible messages than this, the adversary constructs none.
  private static let maxConstructed: UInt64 = 256

  /// Returns votes for every payload in every slot, and also proposals if this replica is the
  /// leader.
  public func signableMessages(given _: [S.Message], _ context: inout Context<S>) -> [S.Message] {
    signedMessages(slots: lastSlot, &context) ?? []
  }

  /// Returns the signable messages. No message holds another node's signature.
  public func forgeries(
    from knowledge: AdversaryKnowledge<ThreePhase>, _ context: inout Context<ThreePhase>
  ) -> Forgeries<ThreePhase>? {
    let slots = min(lastSlot, knowledge.lastSlot?.saturatingSum(with: 1) ?? .max)
    let messages = signedMessages(slots: slots, &context)
    var forgeries = Forgeries<ThreePhase>(messages ?? [])
    forgeries.omitsLaterSlots = slots < lastSlot
    if messages == nil {
      forgeries.omission = "there are more than \(Self.maxConstructed) messages to sign"
    }
    return forgeries
  }

  /// The messages for the first slots; nil if there are too many.
  private func signedMessages(slots: UInt64, _ context: inout Context<S>) -> [S.Message]? {
    let phases = ThreePhaseMessage.Phase.allCases.filter { $0 != .prePrepare || id == NodeID(0) }
    let count = slots.multipliedReportingOverflow(by: UInt64(payloads) * UInt64(phases.count))
    guard !count.overflow, count.partialValue <= Self.maxConstructed else { return nil }
    var messages: [ThreePhaseMessage] = []
    for slot in 0..<slots {
      for number in 0..<Int(payloads) {
        let proposed = payloads > 1 ? Self.makeDummyPayload(number, count: payload.count) : payload
        for phase in phases {
          let message = ThreePhaseMessage(
            phase: phase, slot: slot, digest: Fingerprint.hash64(proposed),
            payload: phase == .prePrepare ? proposed : payload)
          messages.append(signed(message, &context))
        }
      }
    }
    return messages
  }

  /// Signs an injected message. This always succeeds, since messages hold no other signatures.
  public func signedForInjection(
    _ message: S.Message, given _: [S.Message], _ context: inout Context<S>
  ) -> S.Message? {
    signed(message, &context)
  }

  private func signed(_ message: S.Message, _ context: inout Context<S>) -> S.Message {
    var message = message
    message.signature = isSigned ? context.sign(S.Message.SignedBody(message), Self.tag) : .zero
    return message
  }
}
