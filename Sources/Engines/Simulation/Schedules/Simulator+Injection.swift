import NocturneDeterminism
import NocturneFaults
import NocturneMachine

extension Simulator {
  /// Prepares the immediate delivery of a Byzantine node's message from a schedule.
  ///
  /// - Returns: Nil if the sender cannot make the message.
  /// - Precondition: Both nodes exist.
  func prepareInjection(
    _ action: Schedule.Action, _ label: UInt8, by sender: NodeID, to receiver: NodeID,
    _ bytes: [UInt8]
  ) -> EventQueue.Entry? {
    let members = self.members.count
    guard plan.faults.byzantine.contains(sender),
      let behaviour = plan.behaviours.lastIndex(of: Schedule.injectionFaultName),
      let number = nodes.storeInjectedMessage(bytes, label: label, by: sender, self)
    else { return nil }
    let behaviours = BehaviourSet(behaviour)
    tally.countAttemptedFault(behaviours)
    slab[number].forgeryID = tally.internBehaviours(behaviours)
    slab[number].references += 1
    countSentMessages(of: number, copies: 1)
    let copy = plan.faults.twins.firstIndex {
      $0.node == receiver && $0.side?.contains(sender) == true
    }
    lastSequenceNumber += 1
    journal?.injections[lastSequenceNumber] = action
    return EventQueue.Entry(
      time: now, order: EventClass.delivery.tieBreakKey(lastSequenceNumber), slot: number,
      to: copy.map { UInt16(members + $0) } ?? receiver.index, from: sender.index)
  }
}
