public import NocturneKit

extension ThreePhaseReplica: Forging {
  /// If there are more possible messages than this, the adversary constructs none.
  private static let maxConstructed: UInt64 = 256

  /// Returns votes for every payload in every slot, and also proposals if this replica is the
  /// leader.
  public func signableMessages(
    given observed: [ThreePhaseMessage], _ context: inout Context<ThreePhase>
  ) -> [ThreePhaseMessage] {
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
  private func signedMessages(slots: UInt64, _ context: inout Context<ThreePhase>)
    -> [ThreePhaseMessage]?
  {
    let phases = ThreePhaseMessage.Phase.allCases.filter { $0 != .prePrepare || id == NodeID(0) }
    let count = slots.multipliedReportingOverflow(by: UInt64(payloads) * UInt64(phases.count))
    guard !count.overflow, count.partialValue <= Self.maxConstructed else { return nil }
    var messages: [ThreePhaseMessage] = []
    for slot in 0..<slots {
      for number in 0..<Int(payloads) {
        for phase in phases {
          messages.append(makeSignedMessage(phase, slot, payload: number, &context))
        }
      }
    }
    return messages
  }

  private func makeSignedMessage(
    _ phase: ThreePhaseMessage.Phase, _ slot: UInt64, payload number: Int,
    _ context: inout Context<ThreePhase>
  ) -> ThreePhaseMessage {
    let proposed = payloads > 1 ? Self.makeDummyPayload(number, count: payload.count) : payload
    var message = ThreePhaseMessage(
      phase: phase, slot: slot, digest: Fingerprint.hash64(proposed),
      payload: phase == .prePrepare ? proposed : payload)
    message.signature = signature(of: message, &context)
    return message
  }

  /// Signs an injected message. This always succeeds, since messages hold no other signatures.
  public func signedForInjection(
    _ message: ThreePhaseMessage, given observed: [ThreePhaseMessage],
    _ context: inout Context<ThreePhase>
  ) -> ThreePhaseMessage? {
    var message = message
    message.signature = signature(of: message, &context)
    return message
  }

  private func signature(
    of message: ThreePhaseMessage, _ context: inout Context<ThreePhase>
  ) -> Signature {
    isSigned ? context.sign(ThreePhaseMessage.SignedBody(message), Self.tag) : .zero
  }
}
