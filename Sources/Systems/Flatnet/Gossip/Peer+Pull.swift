import NocturneKit
import PBFT

/// The last cut that a NOTICE made a node ask for.
@Canonical
struct CutRequest: Canonical {
  var cut: UInt64 = 0
  /// The highest NOTICE that came while the node waited for the answer, and its sender.
  var later: UInt64 = 0
  var laterSender = NodeID(0)
}

// Anti-entropy: neighbours compare summaries, and pull what they lack. It repairs lost messages,
// and merges the sides of a partition. Cuts travel the same way.
extension Peer {
  /// Sends the summary. Also retries postponed intents, a failed write and the tunnel's ADDRESS.
  mutating func sendSummary(_ context: inout Context<S>) {
    let postponed = store.postponed
    store.postponed = NodeSet()
    for origin in postponed { admitEarlyIntents(of: origin, &context) }
    if !mutant(.neverRetriesWrite) { journal.hasFailed = false }
    announceAddress(&context)

    var summary = Summary(cuts: UInt64(cuts.count))
    for item in store.tentative {
      guard let index = item.index else {
        summary.convicted.append(item.origin)
        continue
      }
      guard store[item.origin].indices.last?.value == index else { continue }
      let tip = store.intents[index].tip
      summary.heads.append(.init(origin: item.origin, sequence: tip.sequence, id: tip.id))
    }
    flood(.summary(summary), &context)
    context.measure(.gauge("tentative", UInt64(store.tentative.count)))
    context.setTimer(.peer(.summary), after: settings.summaryInterval)
  }

  func receive(_ summary: Summary, from sender: NodeID, _ context: inout Context<S>) {
    if mutant(.neverPulls) { return }
    if summary.cuts > cuts.count { pullCuts(from: sender, &context) }
    for origin in summary.convicted where store[origin].proof == nil {
      context.send(gossip: .pull(origin: origin, first: 0, last: 0), to: sender)
    }
    for head in summary.heads where store[head.origin].proof == nil {
      let held = store.index(head.origin, head.sequence)
      if let held, store.intents[held].id == head.id { continue }
      // If the node has another intent with this sequence number, the answer completes a proof.
      let first = min(head.sequence, store[head.origin].height + 1)
      context.send(
        gossip: .pull(origin: head.origin, first: first, last: head.sequence), to: sender)
    }
  }

  func answerPull(
    of origin: NodeID, first: UInt32, last: UInt32, from sender: NodeID, _ context: inout Context<S>
  ) {
    let chain = store[origin]
    if let proof = chain.proof {
      if mutant(.hidesProof) { return }
      return context.send(gossip: .proof(proof), to: sender)
    }
    let wanted = chain.indices.elements[chain.indices.lowerBoundIndex(of: first)...]
    for element in wanted.prefix(Int(Settings.pullLimit)) where element.key <= last {
      context.send(gossip: .push(store.intents[element.value].intent, hops: 0), to: sender)
      context.measure(.count("pulled"))
    }
  }

  // MARK: Cuts

  /// Pulls a new cut from the first neighbour that has it. If no answer comes, a SUMMARY retries.
  mutating func receiveNotice(of cut: UInt64, from sender: NodeID, _ context: inout Context<S>) {
    guard cut > cuts.count else { return }
    if cutRequest.cut <= cuts.count {
      cutRequest = CutRequest(cut: UInt64(cuts.count) + 1)
      pullCuts(from: sender, &context)
    } else if cut > max(cutRequest.cut, cutRequest.later) {
      (cutRequest.later, cutRequest.laterSender) = (cut, sender)
    }
  }

  private func pullCuts(from neighbour: NodeID, _ context: inout Context<S>) {
    context.send(gossip: .pullCuts(first: UInt64(cuts.count) + 1), to: neighbour)
  }

  func sendCuts(from first: UInt64, to receiver: NodeID, _ context: inout Context<S>) {
    guard first > 0, first <= cuts.count else { return }
    let wanted = cuts[(Int(first) - 1)...].prefix(Settings.cutLimit)
    context.send(gossip: .cuts(Array(wanted)), to: receiver)
  }

  mutating func receive(_ received: [Cut], from sender: NodeID, _ context: inout Context<S>) {
    let before = cuts.count
    for cut in received where cut.batch.slot == cuts.count + 1 && !isPublished(.finality) {
      guard isCertified(cut, &context) else { break }
      take(cut, &context)
    }
    guard cuts.count > before else { return }
    flood(.notice(cut: UInt64(cuts.count)), except: sender, &context)
    if received.count == Settings.cutLimit { return pullCuts(from: sender, &context) }
    receiveNotice(of: cutRequest.later, from: cutRequest.laterSender, &context)
  }

  private func isCertified(_ cut: Cut, _ context: inout Context<S>) -> Bool {
    if mutant(.skipCertificate) { return true }
    let digest = context.hash(cut.batch, .batch)
    return settings.committee.hasCommitCertificate(cut, digest: digest, &context)
  }
}
