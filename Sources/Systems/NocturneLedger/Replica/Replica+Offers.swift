import Cryptography
import Determinism
import Machine

/// HAVE and WANT: a large body crosses a link again only if it was lost.
extension Replica {
  /// Asks for the body if it is missing. Otherwise the offer counts as the repeated message.
  mutating func receive(have offer: Offer, from sender: NodeID, _ context: inout Context<Ledger>) {
    switch offer.subject {
    case .request(let lane, let hash):
      if answerIfKnown(hash, of: lane, from: sender, &context) { return }
    case .proposal(let body):
      if body.view < view { tell(sender, &context) }
      let slot = known(body.slot)
      if body.view < view || body.slot <= stable || slot?.proposal != nil && body.view == view {
        _ = help(sender, with: body.slot, isRepeated: true, &context)
        return
      }
      // A backup that is logging the NEWVIEW will use the batch that it holds.
      if views.entering != nil, slot?.batch(of: body.batch) != nil { return }
    case .batch(let name):
      guard let slot = known(name.slot), slot.renewed != nil, slot.proposal == nil else { return }
    case .slots(let range):
      let next = range.wantsHeaders ? archiveBase : state.slot + 1
      guard range.first <= next, next <= range.last else { return }
    }
    context.send(.want(offer), to: sender)
  }

  /// Sends a peer the body that it lacks.
  mutating func receive(want offer: Offer, from sender: NodeID, _ context: inout Context<Ledger>) {
    guard Int(sender.index) < setup.replicas, served.admit(offer, from: sender) else { return }
    switch offer.subject {
    case .request(let lane, let hash):
      guard let request = requests.request(hash, of: lane) else { return }
      context.send(.request(request.signed), to: sender)
    case .proposal(let body):
      // A proposal must not leave before it is logged.
      guard let slot = known(body.slot), slot.stage.rawValue >= SlotState.Stage.voted.rawValue,
        let proposal = slot.proposal, proposal.body == body
      else { return }
      context.send(.prePrepare(proposal), to: sender)
    case .batch(let name):
      if let batch = batch(of: name) { context.send(.batch(batch), to: sender) }
    case .slots(let range): answer(range, to: sender, isWanted: true, &context)
    }
  }
}
