import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneTemporalLogic

/// The steps that a trigger has seen so far.
struct TriggerState {
  var count: UInt64 = 0
  /// The latest of them. A step counts once, even if it sends several messages.
  var latest: (events: UInt64, time: UInt64, host: Int)?
  /// The faults that it has planned.
  var faults: [FaultStart] = []
}

// Faults that follow an event of a node, or the round of a message.
extension Simulator {
  /// Plans the fault of each trigger that this effect of a step sets off.
  ///
  /// Faults come first among simultaneous events, so without a delay the node does nothing more.
  func fireTriggers(after event: FaultTrigger.Event, at host: Int) {
    let node = NodeID(host)
    let step = (recorder.events, now, host)
    for (index, trigger) in plan.faults.triggers.enumerated()
    where trigger.event == event && trigger.nodes.contains(node) {
      let start = Ticks(now) + trigger.delay
      if start >= trigger.until { continue }
      if let latest = triggers[index].latest, latest == step { continue }
      triggers[index].latest = step
      triggers[index].count += 1
      guard trigger.occurrences.contains(triggers[index].count) else { continue }
      // The first fault was counted as requested when the run began.
      if triggers[index].count == trigger.occurrences.lowerBound {
        tally[trigger.fault.kind].requested -= 1
      }
      let end = trigger.duration == .never ? .never : min(start + trigger.duration, trigger.until)
      if plan.livenessPhase == nil {
        plan.settling.endOfFaults = max(plan.settling.endOfFaults, end == .never ? start : end)
      }
      triggers[index].faults.append(FaultStart(trigger.fault.kind, of: node, at: start))
      switch trigger.fault {
      case .crash:
        plan.faults.crashes.append(Crash(node, at: start, restart: end))
        scheduleCrash(plan.faults.crashes.count - 1)
      case .pause:
        plan.faults.pauses.append(Pause(node, at: start, until: end, task: trigger.task))
        schedulePause(plan.faults.pauses.count - 1)
      case .isolate:
        let others = (trigger.peers ?? NodeSet(members.indices)).subtracting([node])
        let sides = plan.faults.placingTwins(on: [[node], others], nodeCount: members.count)
        plan.faults.partitions.append(Partition(.symmetric, sides: sides, from: start, until: end))
        schedulePartition(plan.faults.partitions.count - 1)
      }
    }
  }

  /// Lets triggers wait for the propositions that a projection derives. Call it before the run.
  package func watchPropositions(of projection: any FactProjection.Type, besides labels: [String]) {
    let isNeeded = plan.faults.triggers.contains {
      if case .fact(let label) = $0.event { label >= labels.count } else { false }
    }
    guard isNeeded, !projection.keepsNames else { return }
    let correct = NodeSet(members.indices).subtracting(plan.faults.byzantine)
    triggerFacts = (FactNamer(projection, correct: correct), projection.schema.names(after: labels))
  }

  func fireTriggers(afterFact fact: Any, _ change: FactChange, at moment: RunPosition, host: Int) {
    triggerFacts?.namer.observe(fact, change, at: moment)
    for name in triggerFacts?.namer.latestNames ?? [] {
      guard let label = triggerFacts?.names.firstIndex(of: name), label >= factTypeCount else {
        continue
      }
      fireTriggers(after: .fact(UInt8(label)), at: host)
    }
  }

  func fireTriggers(afterWriteTo store: StoreID, at host: Int) {
    fireTriggers(after: .write(storeName(UInt16(store.index), ofHost: host)), at: host)
  }

  /// Whether each trigger has hit, each partition of a round has dropped a message, and each
  /// request of the operator has reached a node.
  package var injectedRules: (triggers: [Bool], rounds: [Bool], requests: [Bool]) {
    (
      triggers.map { $0.faults.contains(where: begunFaults.contains) },
      plan.faults.rounds.indices.map { !roundsWithoutDrops.contains($0) },
      operatorTimers.map(\.hasFired)
    )
  }

  /// The number of a client's requests that have completed or were refused.
  package func answerCount(of client: NodeID) -> Int { meter.nodes[Int(client.index)].answered }

  /// The store faults that have hit a write or a crash.
  package var injectedStoreFaults: [StoreFault] { tally.storeFaults }

  /// Whether a partition of its round drops a message. Counts the partition as injected then.
  func isBlockedInItsRound(_ number: UInt32, from host: Int, to target: Int) -> Bool {
    let message = slab[number]
    let label = message.label
    let view = message.view
    let slot = message.slot
    let index = plan.faults.rounds.firstIndex {
      $0.blocks(label: label, view: view, slot: slot, from: NodeID(host), to: NodeID(target))
    }
    if let index, let position = roundsWithoutDrops.firstIndex(of: index) {
      roundsWithoutDrops.remove(at: position)
      tally[.partition].injected += 1
      tally[.partition].effective += 1
    }
    return index != nil
  }

  /// Orders the inputs that waited during a pause by sender, with the senders in a seeded order.
  ///
  /// A real process reads its sockets one after the other, so a late message of one peer can come
  /// before an early one of another. The node's timers and stores count as one more sender.
  func shuffleBacklog(of host: Int) {
    var bySender = OrderedMap<UInt16, [EventQueue.Entry]>()
    var ordered: [EventQueue.Entry] = []
    while let entry = hosts[host].inputQueue.popFirst() {
      switch EventClass(order: entry.order) {
      case .fault: ordered.append(entry)  // The start comes before every other input.
      case .delivery: bySender[entry.from, default: []].append(entry)
      case .timer, .client, .stored, .completion: bySender[.max, default: []].append(entry)
      }
    }
    var backlogs = Array(bySender.values)
    var stream = RandomStream(seed: plan.seed, name: "backlog", index: now << 16 | UInt64(host))
    stream.shuffle(&backlogs)
    for entry in ordered + backlogs.joined() { hosts[host].inputQueue.append(entry) }
  }
}
