import Determinism
import Faults
import Machine

extension Simulator {
  /// Prepares the immediate delivery of a Byzantine node's message from a schedule.
  ///
  /// - Returns: Nil if the sender cannot make the message.
  /// - Precondition: Both nodes exist.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func prepareInjection(
    _ action: Schedule.Action, _ label: UInt8, by sender: NodeID, to receiver: NodeID,
    _ bytes: [UInt8]
  ) -> EventQueue.Entry? {
    let members = cluster.members.count
    guard plan.faults.byzantine.contains(sender),
      let message = signInjectedMessage(bytes, by: sender),
      message.label == label,
      let behaviour = plan.behaviours.lastIndex(of: Schedule.injectionFaultName)
    else { return nil }
    let number = storeMessage(message)
    let behaviours = BehaviourSet(behaviour)
    tally.countAttemptedFault(behaviours)
    // Safe: the message was just inserted into the slab.
    unsafe slab.base[Int(number)].forgeryID = tally.internBehaviours(behaviours)
    unsafe slab.base[Int(number)].references += 1
    countSentMessages(of: number, copies: 1)
    let copy = plan.faults.twins.firstIndex {
      $0.node == receiver && $0.side?.contains(sender) == true
    }
    lastSequenceNumber += 1
    journal?.recordInjectedMessage(action, by: lastSequenceNumber)
    return EventQueue.Entry(
      time: now, order: EventClass.delivery.tieBreakKey(lastSequenceNumber), slot: number,
      to: copy.map { UInt16(members + $0) } ?? receiver.index, from: sender.index)
  }

  /// Remembers a message to a Byzantine node, because an injected message may reuse it.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func recordOverheardMessage(_ number: UInt32, from host: Int, to receiver: NodeID) {
    // Safe: the host index is in bounds, and the message is in the slab.
    let sender = unsafe hosts[host].identity
    guard sender != receiver, plan.faults.byzantine.contains(receiver) else { return }
    overheard?.append(Envelope(unsafe slab.base[Int(number)].message, from: sender))
  }

  /// Decodes and re-signs an injected message; nil if it is malformed or the node cannot forge it.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func signInjectedMessage(_ bytes: [UInt8], by sender: NodeID) -> N.S.Message? {
    guard let injector = plan.messageInjector, let message = try? N.S.Message(canonicalBytes: bytes)
    else {
      return nil
    }
    let host = Int(sender.index)
    // Safe: the caller checked that the node ID is in bounds.
    context.beginStep(
      as: sender, at: hasClocks ? localTime(of: host) : Ticks(now), key: cluster.members[host].key,
      nextTicket: unsafe hosts[host].nextTicket)
    let signed = injector(Envelope(message, from: sender), overheard ?? [], &context)
    context.markEffectBufferEmpty()
    return signed
  }
}
