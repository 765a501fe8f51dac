import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// The Byzantine nodes of a search. It lists what they can send, given what they have received.
///
/// A system may supply the list: `Forging.forgeries(from:_:)`. Otherwise each Byzantine node runs
/// its honest code on the received messages, in every order. It may send whatever that code sends,
/// and whatever it can sign in any state of that code. So the list covers a simulated node, which
/// wraps the honest code too. A Byzantine node can also relay any message that it has received.
///
/// Not thread-safe.
///
/// - Source: the intruder of Dolev and Yao, *On the security of public key protocols* (IEEE Trans.
///   Information Theory 29, 1983).
package final class Adversary<N: Forging> {
  private let runner: NodeRunner<N>
  private let bounds: ClusterBounds
  private var honestCode: HonestCode<N>
  /// The messages that earlier calls of `canSend` have found.
  private var sendable = EnvelopeSet<N.S>()

  /// The Byzantine nodes are those of ``ClusterBounds/adversary``.
  package init(_ cluster: Cluster<N>, _ cryptographer: CryptoProvider, _ bounds: ClusterBounds) {
    runner = NodeRunner(cluster, cryptographer, coalitions: [bounds.adversary.nodes])
    self.bounds = bounds
    honestCode = HonestCode(runner, bounds)
  }

  /// Whether a Byzantine node can send a message at `time`, after they have received `overheard`.
  ///
  /// Call it in the order of one run: a message that could be sent earlier can still be sent.
  package func canSend(_ sent: Envelope<N.S>, given overheard: [Envelope<N.S>], at time: Ticks)
    -> Bool
  {
    if sendable.contains(sent) { return true }
    let tick = bounds.clock.map { min(time.microseconds / $0.step.microseconds, $0.lastTick) } ?? 0
    var known = EnvelopeSet<N.S>()
    for envelope in overheard { known.insert(envelope) }
    let list = forge(from: known.sorted, atTick: UInt32(tick)) { false }
    for forgery in list.forgeries { sendable.insert(forgery.envelope) }
    return sendable.contains(sent)
  }

  /// Lists the messages within the bounds. The list is incomplete after a stop.
  ///
  /// - Parameter overheard: The received messages, in the order of their canonical bytes.
  @_semantics("optimize.sil.specialize.generic.never")
  func forge(from overheard: [Envelope<N.S>], atTick tick: UInt32, mustStop: () -> Bool)
    -> ForgeryList<N.S>
  {
    var list = ForgeryList<N.S>(bounds)
    // A message that was forged earlier may arrive now.
    for past in 0...tick {
      let readsClock = forge(from: overheard, atTick: past, &list, mustStop)
      if !readsClock { break }
      if bounds.clock == nil { list.limits.insert(ReachedLimit(.clock)) }
    }
    // The nodes can pass on each other's messages too.
    let nodes = bounds.adversary.nodes
    let relayed =
      overheard.map { (envelope: $0, isCounted: true) } + (nodes.count > 1 ? list.forgeries : [])
    if !bounds.adversary.relays, !relayed.isEmpty { list.limits.insert(ReachedLimit(.relay)) }
    for sender in nodes where bounds.adversary.relays {
      for (envelope, isCounted) in relayed {
        list.add(envelope.message, from: sender, isCounted: isCounted)
      }
    }
    return list
  }

  /// Adds the messages that the nodes can make at one time. Returns whether any read the clock.
  private func forge(
    from overheard: [Envelope<N.S>], atTick tick: UInt32, _ list: inout ForgeryList<N.S>,
    _ mustStop: () -> Bool
  ) -> Bool {
    let nodes = bounds.adversary.nodes
    var pool = EnvelopeSet<N.S>()
    var readsClock = false
    for envelope in overheard { pool.insert(envelope) }
    // The nodes pass their messages to each other, until none learns anything.
    for _ in 0..<Self.maxExchanges {
      let known = pool.sorted
      let before = pool.count
      for node in nodes {
        let others = known.filter { $0.sender != node }
        let seen = others.reduce(into: [N.S.Message]()) {
          if !$0.contains($1.message) { $0.append($1.message) }
        }
        var knowledge = AdversaryKnowledge<N.S>(
          seen, colluders: nodes, views: bounds.views, lastSlot: bounds.adversary.lastSlot)
        knowledge.values = bounds.adversary.values
        var context = runner.makeContext(as: node, at: bounds.time(ofTick: tick))
        if let own = runner.initialState(of: node).forgeries(from: knowledge, &context) {
          list.add(own, from: node)
          readsClock = readsClock || context.hasReadClock
          continue
        }
        let runs = honestCode.explore(node, receiving: others, until: tick, mustStop: mustStop)
        var signable: [N.S.Message] = []
        for state in runs.states where !mustStop() {
          signable += state.signableMessages(given: seen, &context)
        }
        list.add(Forgeries(signable), from: node)
        for message in runs.sent { list.add(message, from: node) }
        list.limits.formUnion(runs.limits)
        readsClock = readsClock || runs.readsClock || context.hasReadClock
        guard nodes.count > 1 else { continue }
        for message in runs.sent + signable { pool.insert(Envelope(message, from: node)) }
      }
      if pool.count == before { return readsClock }
    }
    list.limits.insert(
      ReachedLimit(.forge, "the Byzantine nodes keep building on each other's messages"))
    return readsClock
  }

  /// The most rounds in which Byzantine nodes build on each other's messages.
  private static var maxExchanges: Int { 6 }
}

/// The messages that the adversary can send in some state, and the limits that withheld others.
struct ForgeryList<S: System> {
  /// The messages, each once. `isCounted` is false if `perTypeViewSlot` does not apply.
  private(set) var forgeries: [(envelope: Envelope<S>, isCounted: Bool)] = []
  var limits = ReachedLimits()
  /// Whether the system has listed any message, even one beyond the bounds.
  private(set) var hasForgedAnything = false
  /// The sum of ``Forgeries/knownPartCount`` over the nodes; nil if any is unknown.
  private(set) var knownPartCount: Int? = 0
  private var known = EnvelopeSet<S>()
  private let bounds: ClusterBounds

  init(_ bounds: ClusterBounds) { self.bounds = bounds }

  mutating func add(_ own: Forgeries<S>, from sender: NodeID) {
    hasForgedAnything = hasForgedAnything || !own.messages.isEmpty
    for message in own.messages { add(message, from: sender) }
    for message in own.badlySigned { add(message, from: sender, isCounted: false) }
    if own.omitsLaterViews { limits.insert(ReachedLimit(.views)) }
    if own.omitsLaterSlots { limits.insert(ReachedLimit(.slots)) }
    if own.omitsOtherValues { limits.insert(ReachedLimit(.values)) }
    if let text = own.omission { limits.insert(ReachedLimit(.forge, text)) }
    knownPartCount = knownPartCount.flatMap { sum in own.knownPartCount.map { sum + $0 } }
  }

  /// Adds a message, or records the limit that withholds it.
  mutating func add(_ message: S.Message, from sender: NodeID, isCounted: Bool = true) {
    let envelope = Envelope<S>(message, from: sender)
    if bounds.adversary.types?.contains(message.label) == false {
      limits.insert(ReachedLimit(.types, message.labelText))
    } else if bounds.undelivered.contains(message.label) {
      limits.insert(ReachedLimit(.undelivered, message.labelText))
    } else if let views = bounds.views, message.view >= views {
      limits.insert(ReachedLimit(.views))
    } else if let last = bounds.adversary.lastSlot, message.slot > last {
      limits.insert(ReachedLimit(.slots))
    } else if known.insert(envelope) {
      forgeries.append((envelope, isCounted))
    }
  }
}

/// A set of messages with their senders.
struct EnvelopeSet<S: System> {
  private var members = Interner<(bytes: [UInt8], envelope: Envelope<S>)>()

  var count: Int { members.count }

  /// The members in the order of their canonical bytes.
  var sorted: [Envelope<S>] {
    members.values.sorted { $0.bytes.lexicographicallyPrecedes($1.bytes) }.map(\.envelope)
  }

  func contains(_ envelope: Envelope<S>) -> Bool {
    members.contains(bytes: envelope.canonicalBytes)
  }

  /// Returns whether the message is new.
  @discardableResult
  mutating func insert(_ envelope: Envelope<S>) -> Bool {
    let bytes = envelope.canonicalBytes
    let before = count
    return Int(members.intern(bytes: bytes) { (bytes, envelope) }) == before
  }
}
