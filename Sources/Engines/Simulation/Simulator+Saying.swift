import Determinism
import Faults
import Machine

extension Simulator {
  /// Delivers a Byzantine node's message from a schedule immediately.
  ///
  /// The message is re-signed with the sender's key, so a schedule cannot forge other signatures.
  ///
  /// - Returns: The reason for failure; nil on success.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func say(
    _ action: Schedule.Action, _ label: UInt8, by liar: NodeID, to receiver: NodeID,
    _ bytes: [UInt8]
  ) -> ScheduleError.Reason? {
    let members = cluster.members.count
    guard Int(liar.index) < members, Int(receiver.index) < members else { return .unknownNode }
    guard plan.faults.byzantine.contains(liar), let message = spoken(bytes, by: liar),
      message.label == label, let behaviour = plan.behaviours.lastIndex(of: Schedule.saying)
    else { return .unsayable }
    let number = accept(message)
    let lies = BehaviourSet(behaviour)
    tally.count(lies)
    // Just inserted.
    unsafe slab.base[Int(number)].lie = tally.mark(lies)
    unsafe slab.base[Int(number)].references += 1
    countDeparture(of: number, copies: 1)
    let copy = plan.faults.twins.firstIndex { $0.node == receiver && $0.side.contains(liar) }
    insertions += 1
    journal?.add(said: action, by: insertions)
    let entry = EventQueue.Entry(
      time: now, order: EventClass.delivery.order(insertions), slot: number,
      to: copy.map { UInt16(members + $0) } ?? receiver.index, from: liar.index)
    takeApart(entry, at: now)
    return nil
  }

  /// Decodes and re-signs an injected message; nil if it is malformed or the node cannot forge it.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func spoken(_ bytes: [UInt8], by liar: NodeID) -> N.S.Message? {
    guard let speech = plan.speech, let message = try? N.S.Message(canonicalBytes: bytes) else {
      return nil
    }
    let seat = Int(liar.index)
    // The caller checked that the node ID is in bounds.
    context.begin(
      as: liar, at: hasClocks ? clock(of: seat) : Ticks(now), key: cluster.members[seat].key,
      nextTicket: unsafe seats[seat].nextTicket)
    let spoken = speech(liar, message, &context)
    context.forgetEffects()
    return spoken
  }
}
