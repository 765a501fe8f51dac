import NocturneKit

// Faults of stores and files, and the restarts that show what a node has kept.
// No store loses what it has acknowledged.
extension FaultGenerator {
  /// An error delays a request until its retry. More errors or a restart must be able to follow.
  mutating func addTimeForRetries() {
    guard mayLengthen else { return }
    edited.lengthen(
      by: chance(.likely) ? drawTimeout() * 4 : scenario.duration * logUniform(upTo: 8))
  }

  mutating func addErrorsAndRestarts() {
    let nodes = drawNodesForStoreFault()
    addWriteErrors(at: nodes)
    addRepeatedRestarts(of: nodes)
  }

  /// Adds one fault beside those of another strategy: a store fails writes, tears one or is slow.
  mutating func addStoreFault() {
    let nodes = drawNodesForStoreFault()
    if chance(.likely), let end = addWriteErrors(at: nodes) {
      // Only a restart shows whether a failed write has persisted.
      if chance(.likely) {
        addRestart(of: nodes, at: chance(.even) ? end : end + drawDuration() * 3)
      }
      return
    }
    let store = pick(stores)
    let start = drawTime()
    let end = start + drawDuration()
    if chance(.even), addRestart(of: nodes, at: start) {
      add(Fault(.store(.torn, of: store), of: nodes, from: start, until: end))
    } else {
      add(Fault(.store(.delay, of: store, by: drawDuration()), of: nodes, from: start, until: end))
    }
  }

  /// Fails all writes or some, for a while. Returns the end of that time; nil if there is none.
  ///
  /// Only a low chance reaches the later calls of one instant, such as the rename after a write.
  /// Only a long time outlasts a node's retries, which the profile does not show.
  @discardableResult
  mutating func addWriteErrors(at nodes: NodeSet) -> Ticks? {
    let start = chance(.frequent) ? .zero : drawTime()
    let end = min(start + pick([drawDuration(), drawTimeout() * 4, endOfFaults]), endOfFaults)
    let writes = profile.writes.map(\.count).max() ?? 0
    let oneIn = chance(.occasional) ? 1 : 1 + logUniform(upTo: min(max(writes, 8), 63))
    let kinds: [StoreFault.Kind] = pick([
      [.unavailable], [.falseFailure], [.unavailable, .falseFailure],
    ])
    let count = addedCount
    for store in chance(.even) ? stores : [pick(stores)] {
      // A node may retry at once. Time would stand still if all writes failed in no time.
      let needsDelay = oneIn == 1 && isInstant(Int(store.index))
      let delay = needsDelay && mayDelay ? Ticks((end - start).microseconds / 256) : .zero
      let chance = Probability(percent: needsDelay && delay == .zero ? 70 : Int(100 / oneIn))
      let effects =
        kinds.map { Fault.Effect.store($0, of: store, chance: chance) }
        + (delay > .zero ? [.store(.delay, of: store, by: delay)] : [])
      _ = effects.allSatisfy { add(Fault($0, of: nodes, from: start, until: end - delay)) }
    }
    return addedCount > count ? end : nil
  }

  /// Fills the disk or fails reads for a while. A restart shows what the node has made of that.
  mutating func addFileErrors(_ kind: StoreFault.Kind) {
    guard let store = scenario.fileStore else { return }
    let nodes = drawNodesForStoreFault()
    let start = chance(.occasional) ? .zero : drawTime()
    let end = min(start + pick([drawDuration(), drawDuration(), drawTimeout() * 4]), endOfFaults)
    // Only a low chance reaches a later call of one instant, such as the second read of a log.
    let oneIn = chance(.even) ? 1 : 1 + logUniform(upTo: 15)
    let effect = Fault.Effect.store(kind, of: store, chance: Probability(percent: Int(100 / oneIn)))
    guard add(Fault(effect, of: nodes, from: start, until: end)) else { return }
    // Most servers read their files only when they start.
    if chance(kind == .unreadable ? .dominant : .occasional) {
      let third = Ticks((end - start).microseconds / 3)
      addRestart(of: nodes, at: start + third, for: max(third, Ticks(1)))
    }
    if chance(.likely) { addRestart(of: nodes, at: min(end + drawDuration(), endOfFaults)) }
  }

  /// Now and then lets each sync of files take long, so that other calls fall into it.
  mutating func maybeSlowDownSyncs() {
    guard let store = scenario.fileStore, mayDelay, chance(.even) else { return }
    let delay = Ticks(drawDuration().microseconds / pick([4, 32]) + 1)
    add(Fault(.store(.delay, of: store, by: delay), of: scenario.serverNodes, until: endOfFaults))
  }

  /// The first crash leaves a write half done. A later one shows what the recovery has made of it.
  mutating func addRepeatedRestarts(of nodes: NodeSet) {
    maybeSlowDownSyncs()
    let count = addedCount
    for (events, odds) in [(profile.writes, Chance.dominant), (profile.events, .frequent)] {
      guard !events.isEmpty, chance(odds) else { continue }
      let event = drawEvent(among: events)
      var trigger = Fault.Trigger(event.kind)
      let share = UInt64(min(nodes.count, servers.count))
      let first = drawOccurrence(among: max(event.count * share / UInt64(servers.count), 3))
      trigger.occurrences = first...(chance(.even) ? first : first + logUniform(upTo: event.count))
      if chance(.frequent) { aimBetweenWrites(&trigger) }
      add(Fault(.crash, of: nodes, after: trigger, for: drawDowntime()))
    }
    // An early restart may keep the node from ever reaching the write that a trigger awaits.
    if addedCount > count, chance(.frequent) { return }
    // Soon after a restart, the node has not yet overwritten what it has recovered.
    var time = drawTime()
    let gap = drawDuration().microseconds
    for _ in 0..<logUniform(upTo: 8) {
      time = time + Ticks(random.randomBelow(gap))
      addRestart(of: nodes, at: time, for: Ticks(gap / 100 + 1))
    }
    let anyTime = Ticks(random.randomBelow(max(endOfFaults.microseconds, 1)))
    addRestart(of: nodes, at: anyTime)
  }

  /// Lets each crash keep some of the pending writes. Otherwise it would lose them all.
  mutating func keepPendingWrites() {
    let nodes = edited.nodes(withFault: \.restarts)
    let mayTear = chance(.even)
    for (store, settings) in zip(stores, edited.stores) {
      // It would rescue the writes that another fault is meant to lose.
      let others = edited.faults(ofStore: settings.name)
      if others.contains(where: { $0.kind == .torn || $0.losesData }) { continue }
      add(Fault(.store(.lostAck, of: store), of: nodes))
      // With checksums, a torn write is the same as a lost one.
      if mayTear, !settings.value.hasChecksums {
        add(Fault(.store(.torn, of: store), of: nodes))
      }
    }
  }

  mutating func addCrashAmongFileCalls() {
    let event = FaultTrigger.Event.write(SystemSchema.fileStore)
    let nth = 1 + random.randomBelow(max(profile.writes.first { $0.kind == event }?.count ?? 0, 1))
    var trigger = Fault.Trigger(event, nth: nth...nth)
    if chance(.even) { aimBetweenWrites(&trigger) }
    maybeSlowDownSyncs()
    add(Fault(.crash, of: scenario.serverNodes, after: trigger, for: drawDuration()))
    if chance(.occasional) { addTriggers() }
  }

  /// Lets some of a step's writes finish before the crash. For that they must take time.
  mutating func aimBetweenWrites(_ trigger: inout Fault.Trigger) {
    guard let index = edited.stores.firstIndex(where: { trigger.event == .write($0.name) }) else {
      return
    }
    if mayDelay, isInstant(index) {
      attempt {
        $0.stores[index].value.delay = Delay(durationText(Ticks(1)), .constantDelay(Ticks(1)))
      }
    }
    let settings = edited.stores[index].value
    let isCached = edited.fileStore == stores[index] && chance(.even)
    let sampler = isCached ? settings.usedWriteDelay : settings.delay.sampler
    let median = Ticks(sampler.quantile(at: .max / 2))
    trigger.delay = median * UInt64(1 + below(pick([4, 16])))
    if chance(.even) { trigger.occurrences = 1...trigger.occurrences.upperBound }
  }

  @discardableResult
  mutating func addRestart(of nodes: NodeSet, at time: Ticks, for downtime: Ticks? = nil) -> Bool {
    add(Fault(.crash, of: nodes, from: time, until: time + (downtime ?? drawDowntime())))
  }

  /// Some servers, or nodes of any role, because each may have a store.
  mutating func drawNodesForStoreFault() -> NodeSet {
    pick([someServers(), someServers(), allNodes, [pick(Array(allNodes))]])
  }

  /// Any one, but often an early or a late one, because a log begins and ends with rare writes.
  private mutating func drawOccurrence(among count: UInt64) -> UInt64 {
    let early = logUniform(upTo: count)
    let any = 1 + random.randomBelow(count)
    return pick([early, any, any, count + 1 - min(early, count)])
  }

  private mutating func drawDowntime() -> Ticks {
    Ticks(drawDuration().microseconds / pick([1, 100]) + 1)
  }

  private func isInstant(_ store: Int) -> Bool {
    edited.stores[store].value.delay.sampler.quantile(at: .max) == 0
  }

  var stores: [StoreID] { edited.stores.indices.map { StoreID(UInt8($0)) } }

  private var endOfFaults: Ticks { min(stabilisation, edited.duration) }
}
