import NocturneKit

/// The paper's virtual state: for each target, the list of its intents with their times (A.1).
///
/// A list is kept as its fingerprint. So the state depends on the order, and no node but the target
/// needs the parameters.
@Canonical
struct VirtualState: Canonical {
  private var lists = OrderedMap<NodeID, UInt64>()
  /// The sum of the lists' fingerprints. Properties compare states by it.
  private(set) var fingerprint: UInt64 = 0

  mutating func apply(_ stored: StoredIntent) {
    let old = lists[stored.intent.body.target] ?? 0
    let new = mix64(mix64(old &+ stored.id.factValue) &+ stored.time.microseconds)
    lists[stored.intent.body.target] = new
    fingerprint &+= new &- old
  }
}

/// The stable intents in their final order, and the state that they give.
@Canonical
struct History: Canonical {
  @Canonical
  struct Entry: Canonical {
    /// The index in ``IntentStore/intents``.
    let index: Int
    /// The time of the intent's cut. Without cuts, the intent's own time.
    let time: Ticks
  }

  var entries: [Entry] = []
  var state = VirtualState()
  /// The time of the last cut. The history up to it never changes.
  var watermark = Ticks.zero
  /// The highest timestamp in any cut.
  var latestStableTime = Ticks.zero
}

// Stable and tentative state, and their reconstruction from the log (Theorem 2.2).
extension Peer {
  /// The order of Definition 2.4: by time, then by ID.
  func precedes(_ left: Int, _ right: Int) -> Bool {
    let times = (store.intents[left].time, store.intents[right].time)
    if times.0 != times.1 { return times.0 < times.1 }
    return isPublished(.order) ? left < right : store.intents[left].id < store.intents[right].id
  }

  /// The stable state, with the tentative intents applied. A later cut may order them differently.
  var tentativeState: VirtualState {
    if isPublished(.finality) || isPublished(.execution) { return history.state }
    var state = history.state
    for index in store.tentative.compactMap(\.index).sorted(by: precedes) {
      state.apply(store.intents[index])
    }
    return state
  }

  /// The stable state as of `time`, computed from the log alone.
  mutating func reconstruct(at time: Ticks) -> VirtualState {
    guard isPublished(.reconstruction) else { return fold(through: time, into: VirtualState()) }
    history.state = fold(through: time, into: history.state)
    return history.state
  }

  private func fold(through time: Ticks, into start: VirtualState) -> VirtualState {
    var state = start
    for entry in history.entries where entry.time <= time {
      state.apply(store.intents[entry.index])
    }
    return state
  }

  /// Reads both states, and reconstructs the stable state of an earlier cut, as an auditor would.
  mutating func audit(_ context: inout Context<S>) {
    context.setTimer(.peer(.audit), after: settings.auditInterval)
    let before = history.state.fingerprint
    context.observe(.read(node: context.me, stable: before, tentative: tentativeState.fingerprint))
    if history.entries.isEmpty { return }
    let time =
      isPublished(.finality) ? .never : history.entries[context.choose(history.entries.count)].time
    let state = reconstruct(at: time).fingerprint
    context.observe(
      .reconstructed(
        node: context.me, time: time, state: state, before: before, after: history.state.fingerprint
      ))
  }

  /// The paper's order: an intent goes into the log at once, at the place of its timestamp.
  mutating func insertWithoutVote(_ index: Int, _ context: inout Context<S>) {
    let position = history.entries.prefixCount { precedes($0.index, index) }
    history.entries.insert(.init(index: index, time: store.intents[index].time), at: position)
    didBecomeStable(at: position, cut: 0, &context)
    for later in position + 1..<history.entries.count {
      let id = store.intents[history.entries[later].index].id
      context.observe(.moved(node: context.me, intent: id, position: later + 1))
    }
    if !isPublished(.execution) {
      if position + 1 == history.entries.count {
        history.state.apply(store.intents[index])
      } else {
        history.state = fold(through: .never, into: VirtualState())
      }
    }
    context.observe(
      .state(node: context.me, cut: 0, time: .never, state: history.state.fingerprint))
  }
}
