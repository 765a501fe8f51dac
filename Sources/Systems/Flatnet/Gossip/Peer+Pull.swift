import NocturneKit
import NocturnePBFT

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
    cutPull.tick()
    chainPull.tick()
    pullNextCuts(&context)
    pullNextChains(&context)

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

  mutating func receive(_ summary: Summary, from sender: NodeID, _ context: inout Context<S>) {
    if mutant(.neverPulls) { return }
    receiveNotice(of: summary.cuts, from: sender, &context)
    for origin in summary.convicted where store[origin].proof == nil {
      context.send(gossip: .pull(origin: origin, first: 0, last: 0), to: sender)
    }
    var distant: [Summary.Head] = []
    for head in summary.heads where lacks(head) {
      // One intent from each neighbour costs no more than flooding does.
      if head.sequence <= store[head.origin].height + 1 || mutant(.pullsFromAll) {
        pull(head, from: sender, &context)
      } else if summary.cuts <= cuts.count {
        distant.append(head)
      }
    }
    if distant.isEmpty { return }
    chainPull.record(distant, from: sender)
    pullNextChains(&context)
  }

  private func lacks(_ head: Summary.Head) -> Bool {
    store[head.origin].proof == nil
      && store.index(head.origin, head.sequence).map { store.intents[$0].id } != head.id
  }

  /// Asks for the intents up to a head. If the node has a rival, the answer completes a proof.
  @discardableResult
  private func pull(_ head: Summary.Head, from neighbour: NodeID, _ context: inout Context<S>)
    -> UInt64
  {
    let height = store[head.origin].height
    let first = min(head.sequence, height + 1)
    let last = min(head.sequence, height + Settings.pullLimit)
    context.send(gossip: .pull(origin: head.origin, first: first, last: last), to: neighbour)
    return Intent.Body.request(head.origin, last)
  }

  private mutating func pullNextChains(_ context: inout Context<S>) {
    var next = chainPull
    let turn = next.takeTurn { $0.contains(where: lacks) }
    chainPull = next
    guard let turn else { return }
    for head in turn.offer where lacks(head) { lastPulled = pull(head, from: turn.peer, &context) }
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

  mutating func receiveNotice(of cut: UInt64, from sender: NodeID, _ context: inout Context<S>) {
    guard cut > cuts.count else { return }
    if mutant(.pullsFromAll) { return pullCuts(from: sender, &context) }
    cutPull.record(cut, from: sender)
    pullNextCuts(&context)
  }

  private mutating func pullNextCuts(_ context: inout Context<S>) {
    guard let turn = cutPull.takeTurn(where: { [count = cuts.count] in $0 > count }) else { return }
    pullCuts(from: turn.peer, &context)
  }

  private func pullCuts(from neighbour: NodeID, _ context: inout Context<S>) {
    context.send(gossip: .pullCuts(first: UInt64(cuts.count) + 1), to: neighbour)
  }

  func sendCuts(from first: UInt64, to receiver: NodeID, _ context: inout Context<S>) {
    guard first > 0, first <= cuts.count else { return }
    var bytes = 0
    let page = cuts[(Int(first) - 1)...].prefix(Settings.cutLimit).prefix { cut in
      defer { bytes += cut.batch.commands.reduce(0) { $0 + $1.payloadSize } }
      return bytes < Settings.cutBytes
    }
    context.send(gossip: .cuts(Array(page)), to: receiver)
    // The receiver asks again without waiting for a summary.
    if page.endIndex < cuts.count {
      context.send(gossip: .notice(cut: UInt64(cuts.count)), to: receiver)
    }
  }

  mutating func receive(_ received: [Cut], from sender: NodeID, _ context: inout Context<S>) {
    let before = cuts.count
    for cut in received where cut.batch.slot == cuts.count + 1 && !isPublished(.finality) {
      guard isCertified(cut, &context) else { break }
      take(cut, &context)
    }
    if cuts.count > before { flood(.notice(cut: UInt64(cuts.count)), except: sender, &context) }
    cutPull.didReceivePage(from: sender)
    pullNextCuts(&context)
  }

  private func isCertified(_ cut: Cut, _ context: inout Context<S>) -> Bool {
    if mutant(.skipCertificate) { return true }
    let digest = context.hash(cut.batch, .batch)
    return settings.committee.hasCommitCertificate(cut, digest: digest, &context)
  }
}
