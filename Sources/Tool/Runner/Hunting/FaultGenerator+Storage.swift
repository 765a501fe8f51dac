import NocturneKit

// Faults of stores and files, and the restarts that show what a node has kept.
// No store loses what it has acknowledged.
extension FaultGenerator {
  /// Adds write errors, several restarts of the same nodes, or both.
  mutating func addStorageFaults() {
    // An error delays a request until its retry. More errors or a restart must be able to follow.
    if mayLengthen, chance(30) {
      edited.lengthen(by: chance(60) ? drawTimeout() * 4 : scenario.duration * logUniform(upTo: 8))
    }
    let nodes = drawNodesForStoreFault()
    if model.storage.contains(.ioErrors), recovering(nodes).isEmpty || chance(65) {
      addWriteErrors(at: nodes)
      // A restart would rescue a node that an error has left stuck.
      if chance(50) { return }
    }
    addRepeatedRestarts(of: recovering(nodes))
  }

  /// Adds one fault beside those of another strategy: a store is slow, fails writes or tears one.
  mutating func addStoreFault() {
    if stores.isEmpty { return }
    let nodes = drawNodesForStoreFault()
    if model.storage.contains(.ioErrors), chance(67) {
      guard let end = addWriteErrors(at: nodes), chance(60) else { return }
      // Only a restart shows whether a failed write has persisted.
      return addRestart(of: nodes, at: chance(50) ? end : end + drawDuration() * 3)
    }
    var kinds: [StoreFault.Kind] = mayDelay ? [.delay] : []
    if model.storage.contains(.powerLoss), !recovering(nodes).isEmpty { kinds.append(.torn) }
    guard !kinds.isEmpty, let (start, end) = drawInterval() else { return }
    let kind = pick(kinds)
    add(
      StoreFault(
        kind, of: pick(stores), at: nodes, from: start, until: end,
        by: kind == .delay ? drawDuration() : .zero))
    if kind == .torn { addRestart(of: nodes, at: start) }
  }

  /// Fails all writes or some, for a while. Returns the end of that time; nil if there is none.
  ///
  /// Only a low chance reaches the later calls of one instant, such as the rename after a write.
  /// Only a long time outlasts a node's retries, which the profile does not show.
  @discardableResult
  private mutating func addWriteErrors(at nodes: NodeSet) -> Ticks? {
    let start = chance(40) ? .zero : drawTime()
    let end = min(start + pick([drawDuration(), drawTimeout() * 4, endOfFaults]), endOfFaults)
    guard start < end else { return nil }
    let writes = profile.writes.map(\.count).max() ?? 0
    let oneIn = chance(25) ? 1 : 1 + logUniform(upTo: min(max(writes, 8), 63))
    let kinds: [StoreFault.Kind] = pick([
      [.unavailable], [.falseFailure], [.unavailable, .falseFailure],
    ])
    for store in chance(50) ? stores : [pick(stores)] {
      var (chance, end) = (Probability(percent: Int(100 / oneIn)), end)
      // A node may retry at once. Time would stand still if all writes failed in no time.
      if oneIn == 1, isInstant(Int(store.index)) {
        let delay = Ticks((end - start).microseconds / 256)
        if mayDelay, delay > .zero {
          end = end - delay
          add(StoreFault(.delay, of: store, at: nodes, from: start, until: end, by: delay))
        } else {
          chance = Probability(percent: 70)
        }
      }
      for kind in kinds {
        add(StoreFault(kind, of: store, at: nodes, from: start, until: end, chance: chance))
      }
    }
    return end
  }

  /// The first crash leaves a write half done. A later one shows what the recovery has made of it.
  private mutating func addRepeatedRestarts(of nodes: NodeSet) {
    if nodes.isEmpty { return }
    for (events, percent) in [(profile.writes, 75), (profile.events, 40)] {
      guard !events.isEmpty, chance(percent) else { continue }
      let event = drawEvent(among: events)
      var trigger = FaultTrigger(.crash, after: event.kind, at: nodes, for: drawDowntime())
      let share = UInt64(min(nodes.count, servers.count))
      let first = drawOccurrence(among: max(event.count * share / UInt64(servers.count), 3))
      trigger.occurrences = first...(chance(50) ? first : first + logUniform(upTo: event.count))
      if chance(35) { aimBetweenWrites(&trigger) }
      edited.triggers.append(trigger)
    }
    // An early restart may keep the node from ever reaching the write that a trigger awaits.
    if !edited.triggers.isEmpty, chance(35) { return }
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
    let nodes = scenario.recoveringNodes.subtracting(edited.nodesStoppedForGood)
    let mayTear = model.storage.contains(.powerLoss) && chance(50)
    for (store, settings) in zip(stores, edited.stores) {
      // It would rescue the writes that another fault is meant to lose.
      if settings.value.faults.contains(where: { $0.kind == .torn || $0.losesData }) { continue }
      add(StoreFault(.lostAck, of: store, at: nodes, until: endOfFaults))
      // With checksums, a torn write is the same as a lost one.
      if mayTear, !settings.value.hasChecksums {
        add(StoreFault(.torn, of: store, at: nodes, until: endOfFaults))
      }
    }
  }

  /// Often crashes the nodes in the middle of their file calls. Returns whether it has done that.
  mutating func addCrashAmongFileCalls() -> Bool {
    guard let event = profile.events.first(where: { $0.kind == .write(SystemSchema.fileStore) }),
      scenario.outages(of: scenario.serverNodes).contains(.crash), chance(60)
    else { return false }
    var trigger = FaultTrigger(
      .crash, after: event.kind, at: scenario.serverNodes, for: drawDuration())
    let nth = 1 + random.randomBelow(max(event.count, 1))
    trigger.occurrences = nth...nth
    if chance(50) { aimBetweenWrites(&trigger) }
    edited.triggers.append(trigger)
    return true
  }

  /// Lets some of a step's writes finish before the crash. For that they must take time.
  mutating func aimBetweenWrites(_ trigger: inout FaultTrigger) {
    guard let index = edited.stores.firstIndex(where: { trigger.event == .write($0.name) }) else {
      return
    }
    if mayDelay, isInstant(index) {
      attempt {
        $0.stores[index].value.delay = Delay(durationText(Ticks(1)), .constantDelay(Ticks(1)))
      }
    }
    let median = Ticks(edited.stores[index].value.delay.sampler.quantile(at: .max / 2))
    trigger.delay = median * UInt64(1 + below(pick([4, 16])))
    if chance(50) { trigger.occurrences = 1...trigger.occurrences.upperBound }
  }

  private mutating func addRestart(of nodes: NodeSet, at time: Ticks, for downtime: Ticks? = nil) {
    let end = time + (downtime ?? drawDowntime())
    if recovering(nodes).isEmpty || end > stabilisation || time > edited.duration { return }
    edited.crashes.append(Outage(recovering(nodes), from: time, until: end))
  }

  private mutating func add(_ fault: StoreFault) {
    // The last slow write must be complete when progress is due.
    var fault = fault
    fault.by = min(fault.by, Ticks((endOfFaults - fault.from).microseconds / 2))
    fault.until = min(fault.until, endOfFaults - fault.by)
    guard schema.supportedFeatures.contains(.storeFaults), !fault.nodes.isEmpty,
      fault.from < fault.until
    else { return }
    attempt { $0.stores[Int(fault.store.index)].value.faults.append(fault) }
  }

  /// Some servers, or nodes of any role, because each may have a store.
  private mutating func drawNodesForStoreFault() -> NodeSet {
    let all = NodeSet(0..<scenario.nodeCount)
    return pick([someServers(), someServers(), all, [pick(Array(all))]])
      .subtracting(edited.nodesStoppedForGood)
  }

  /// Any one, but often an early or a late one, because a log begins and ends with rare writes.
  private mutating func drawOccurrence(among count: UInt64) -> UInt64 {
    let (early, any) = (logUniform(upTo: count), 1 + random.randomBelow(count))
    return pick([early, any, any, count + 1 - min(early, count)])
  }

  private mutating func drawDowntime() -> Ticks {
    Ticks(drawDuration().microseconds / pick([1, 100]) + 1)
  }

  private func recovering(_ nodes: NodeSet) -> NodeSet {
    nodes.intersection(scenario.recoveringNodes)
  }

  private func isInstant(_ store: Int) -> Bool {
    edited.stores[store].value.delay.sampler.quantile(at: .max) == 0
  }

  private var stores: [StoreID] { edited.stores.indices.map { StoreID(UInt8($0)) } }

  private var endOfFaults: Ticks { min(stabilisation, edited.duration) }
}
