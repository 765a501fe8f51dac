import NocturneKit

// Flooding: a node stores each new intent in chain order, and forwards it once.
extension Peer {
  /// Stores and sends an intent of this node.
  mutating func publish(_ intent: Intent, _ context: inout Context<S>) {
    context.observe(.issued(origin: context.me, intent: intent.id(&context)))
    guard !store.contains(intent.body) else { return }
    admit(intent, hops: 0, from: nil, &context)
  }

  mutating func receive(
    _ intent: Intent, hops: UInt16, from sender: NodeID, _ context: inout Context<S>
  ) {
    let body = intent.body
    // The hottest path, so it reads one field and calls no method on the whole peer.
    let flaws = settings.flaws
    if Flaw.replayGuard.isAmong(flaws), body.time > .zero, body.time < store.newestTime {
      if !store.contains(body) { context.measure(.count("refused as old")) }
      return context.log("refuses \(body.name) as a replay")
    }
    if store.contains(body) {
      if Flaw.propagation.isAmong(flaws) { addTentatively(intent, &context) }
      return
    }
    guard store[body.origin].proof == nil, store[body.origin].early[body.sequence]?.body != body,
      settings.isAuthentic(intent, &context)
    else { return }
    if admitIfReady(intent, hops: hops, from: sender, &context) {
      admitEarlyIntents(of: body.origin, &context)
    }
  }

  /// Stores an authentic intent and returns true, or keeps it for later, or convicts its origin.
  private mutating func admitIfReady(
    _ intent: Intent, hops: UInt16, from sender: NodeID?, _ context: inout Context<S>
  ) -> Bool {
    let body = intent.body
    let height = store[intent.body.origin].height
    if let proof = proof(against: intent) {
      convict(by: proof, &context)
      return false
    }
    let hasGap = body.sequence > height + 1 && !isPublished(.replayGuard)
    let isFuture = body.time > context.now + settings.futureTolerance && !isPublished(.finality)
    guard hasGap || isFuture else {
      admit(intent, hops: hops, from: sender, &context)
      return true
    }
    if body.sequence <= height + Settings.pullLimit {
      store[body.origin].early[body.sequence] = intent
      if !hasGap { store.postponed.insert(body.origin) }
    }
    return false
  }

  /// Stores the waiting intents of an origin that have become ready.
  mutating func admitEarlyIntents(of origin: NodeID, _ context: inout Context<S>) {
    while let next = store[origin].early.first, next.key <= store[origin].height + 1 {
      store[origin].early[next.key] = nil
      if store.contains(next.value.body) { continue }
      guard admitIfReady(next.value, hops: 0, from: nil, &context) else { return }
    }
  }

  private mutating func admit(
    _ intent: Intent, hops: UInt16, from sender: NodeID?, _ context: inout Context<S>
  ) {
    addTentatively(intent, &context)
    context.measure(.gauge("depth", UInt64(hops)))
    let copies = flood(.push(intent, hops: hops &+ 1), except: sender, &context)
    context.measure(.count("pushes", by: UInt32(copies)))
  }

  private mutating func addTentatively(_ intent: Intent, _ context: inout Context<S>) {
    let index = add(intent, id: intent.id(&context), &context)
    store.addTentative(of: intent.body.origin, index: index)
    if isPublished(.finality) { insertWithoutVote(index, &context) }
  }

  /// Stores an intent and returns its index. The target requests an effect that needs no cut.
  mutating func add(_ intent: Intent, id: Digest, _ context: inout Context<S>) -> Int {
    let body = intent.body
    let time = body.time == .zero ? context.now + Ticks(1) : body.time
    let index = store.append(StoredIntent(intent: intent, id: id, time: time))
    context.observe(
      .stored(node: context.me, origin: body.origin, sequence: body.sequence, intent: id))
    context.measure(.count("stored"))
    if isPublished(.execution) { history.state.apply(store.intents[index]) }
    guard body.target == context.me else { return index }
    context.observe(.arrived(target: context.me, intent: id, effect: body.effect))
    context.measure(.milestone(.reached(request: body.request, stage: 0, completes: false)))
    if body.effect != .irrevocable || isPublished(.execution) { requestEffect(of: index, &context) }
    return index
  }

  // MARK: Equivocation

  /// The proof that an authentic intent contradicts one that the node has; nil if it does not.
  func proof(against intent: Intent) -> EquivocationProof? {
    let body = intent.body
    guard !isPublished(.equivocation) else { return nil }
    let held = store.index(body.origin, body.sequence).map { store.intents[$0].intent }
    if let rival = held ?? store[body.origin].early[body.sequence] {
      if rival.body != body { return EquivocationProof(intents: [rival, intent]) }
    }
    guard let before = store.index(body.origin, body.sequence - 1),
      !store.intents[before].tip.isContinued(by: body)
    else { return nil }
    return EquivocationProof(intents: [store.intents[before].intent, intent])
  }

  mutating func receive(_ proof: EquivocationProof, _ context: inout Context<S>) {
    guard let origin = proof.intents.first?.body.origin, store[origin].proof == nil,
      settings.isValid(proof, &context)
    else { return }
    convict(by: proof, &context)
  }

  /// Drops the origin's tentative intents, and spreads the proof.
  mutating func convict(by proof: EquivocationProof, _ context: inout Context<S>) {
    let origin = proof.intents[0].body.origin
    guard store[origin].proof == nil else { return }
    store[origin].proof = proof
    store[origin].early = OrderedMap()
    store.removeSettledItems()
    context.observe(.convicted(node: context.me, origin: origin))
    context.measure(.count("convictions"))
    if mutant(.hidesProof) { return }
    store.addTentative(of: origin, index: nil)
    flood(.proof(proof), &context)
  }
}
