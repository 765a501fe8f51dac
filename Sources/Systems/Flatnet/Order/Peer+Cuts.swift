import NocturneKit
import NocturnePBFT

// Applying cuts, and firing effects.
extension Peer {
  /// Applies and stores the next certified cut.
  mutating func take(_ cut: Cut, _ context: inout Context<S>) {
    journal.waiting.cuts.append(cut)
    context.measure(.count("cuts"))
    apply(cut, &context)
  }

  /// Makes the intents of the next cut stable. The result depends on the cuts alone.
  ///
  /// A cut may repeat an intent or skip one, after a view change or from a Byzantine primary. So an
  /// intent counts only if it continues the stable part of its chain.
  mutating func apply(_ cut: Cut, _ context: inout Context<S>) {
    cuts.append(cut)
    history.watermark = max(history.watermark + Ticks(1), Ticks(cut.batch.time))
    context.observe(
      .cut(node: context.me, number: cut.batch.slot, digest: context.hash(cut.batch, .batch)))
    for case .proof(let proof) in cut.batch.commands where proof.intents.count == 2 {
      convict(by: proof, &context)
      let origin = proof.intents[0].body.origin
      context.observe(.quarantined(origin: origin, cut: cut.batch.slot))
      store[origin].isQuarantined = true
    }
    var intents: [Intent] = []
    for case .intent(let intent) in cut.batch.commands { intents.append(intent) }
    intents.sort { $0.body.request < $1.body.request }
    let indices = intents.compactMap { extendStableChain(by: $0, &context) }
    for index in indices.sorted(by: precedes) {
      history.entries.append(.init(index: index, time: history.watermark))
      history.latestStableTime = max(history.latestStableTime, store.intents[index].time)
      if !isPublished(.execution) { history.state.apply(store.intents[index]) }
      didBecomeStable(at: history.entries.count - 1, cut: cut.batch.slot, &context)
    }
    context.observe(
      .state(
        node: context.me, cut: cut.batch.slot, time: history.watermark,
        state: history.state.fingerprint))
    store.removeSettledItems()
    for intent in intents { admitEarlyIntents(of: intent.body.origin, &context) }
  }

  /// Returns the intent's index in the store; nil if the intent does not count.
  private mutating func extendStableChain(by intent: Intent, _ context: inout Context<S>) -> Int? {
    let origin = intent.body.origin
    if mutant(.quarantinesEarly), store[origin].proof != nil { return nil }
    guard !store[origin].isQuarantined || mutant(.ignoresQuarantine) else { return nil }
    var index = store.index(of: intent.body)
    guard store[origin].stable.isContinued(by: intent.body) || mutant(.ignoresChain) && index == nil
    else { return nil }
    if index == nil {
      if let proof = proof(against: intent) { convict(by: proof, &context) }
      index = add(intent, id: intent.id(&context), &context)
    }
    if let index { store.markStable(index) }
    return index
  }

  mutating func didBecomeStable(at position: Int, cut: UInt64, _ context: inout Context<S>) {
    let index = history.entries[position].index
    let id = store.intents[index].id
    let body = store.intents[index].intent.body
    context.observe(.stable(node: context.me, intent: id, cut: cut, position: position + 1))
    guard body.target == context.me else { return }
    context.measure(.milestone(.reached(request: body.request, stage: 1, completes: true)))
    if body.effect == .irrevocable, !isPublished(.execution) { requestEffect(of: index, &context) }
  }

  // MARK: Effects

  /// Fires a pure effect at once. Any other waits until the journal has recorded it.
  mutating func requestEffect(of index: Int, _ context: inout Context<S>) {
    let stored = store.intents[index]
    if stored.intent.body.effect == .pure { return fire(stored.intent, &context) }
    guard fired[stored.id] == nil || isPublished(.propagation) else { return }
    fired[stored.id] = true
    journal.waiting.fired.append(stored.intent)
  }

  /// Runs the handler. Only the target can decrypt the parameters that it needs.
  func fire(_ intent: Intent, _ context: inout Context<S>) {
    let body = intent.body
    guard let origin = settings.registry[body.origin],
      context.open(body.sealed, from: origin) != nil
    else { return context.log("cannot decrypt \(body.name)") }
    context.work(.effect)
    context.observe(.fired(node: context.me, intent: intent.id(&context), effect: body.effect))
    context.measure(.count("effects"))
  }
}
