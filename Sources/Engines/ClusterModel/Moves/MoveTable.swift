import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// Lists the moves from each local state, and gives each move an ID.
final class MoveTable: StepTableUser {
  let steps: StepTable
  let symmetry: SymmetryCheck
  var typed: TypedCode { symmetry.typed }
  var environments: Environments { symmetry.environments }
  private(set) var all: [Move]
  private var moveCache = LookupTable<UInt64, MoveRange>()
  private var forgedMoveCache = LookupTable<UInt64, MoveRange>()
  /// The conditions cut down to the forgeries that matter to a snapshot, by both their IDs.
  private(set) var relevantConditions = LookupTable<UInt64, UInt32>()

  init(_ symmetry: SymmetryCheck) {
    self.symmetry = symmetry
    steps = symmetry.steps
    all = GlobalMove.allCases.map {
      let action = symmetry.rules.actionTable.actionIndex($0.kind, at: 0)
      return Move(action: action, local: 0, node: 0, kind: $0.kind, isFair: true)
    }
  }

  /// Returns all moves from a local state, in an order that does not depend on any ID.
  ///
  /// - Returns: Nil if the time ran out before they were known.
  func moves(of local: UInt32, under conditions: UInt32) -> LocalMoves? {
    let before = meter.interruptions
    let found = LocalMoves(
      own: ownMoves(of: local, at: environments.conditions[conditions].time),
      forged: forgedMoves(of: local, under: conditions))
    return meter.interruptions == before ? found : nil
  }

  /// Returns the moves that need no forged message.
  func ownMoves(of local: UInt32, at time: GridTime) -> MoveRange {
    let key = UInt64(time.word) << 32 | UInt64(local)
    if let known = moveCache[key] { return known }
    var list = makeMoveList(of: local, at: time)
    let summary = locals.snapshots[Int(list.snapshot)]
    if !rules.isAdversary(UInt16(list.nodeIndex)) {
      appendNetworkMoves(&list)
      if summary.isUp {
        appendConnectionMoves(&list)
        appendTimerMoves(&list)
        appendRequestAndStoreMoves(&list)
        if summary.mayCrash { appendCrashMoves(&list, storeFaults: rules.bounds.storeFaults) }
      } else if rules.bounds.restarts > 0, summary.mayStart {
        appendMoves(Event(kind: .start, cost: .restart), &list)
        // The node misses a request that comes now. For safety, that equals one that never comes.
        for (position, input) in list.inbox.enumerated()
        where rules.isFair && inputs[input].isRequest {
          appendLoss(.lose, at: position, &list)
        }
        if rules.isFair, !mayStayDown(list.nodeIndex) { meter.reach(ReachedLimit(.restart)) }
      }
    }
    let range = storeMoves(list)
    if !meter.isStopped { moveCache.insert(key, range) }
    return range
  }

  private func mayStayDown(_ nodeIndex: Int) -> Bool {
    rules.bounds.mayStayDown.contains(rules.routes.nodeID(nodeIndex))
  }

  /// Returns the moves that start a node: one for each outcome of its nondeterministic choices.
  func startMoves(of nodeIndex: Int) -> MoveRange {
    // No tick has this number.
    let key = UInt64(UInt32.max) << 32 | UInt64(nodeIndex)
    if let known = moveCache[key] { return known }
    var list = makeMoveList(of: typed.values.unstartedState(nodeIndex))
    if rules.isAdversary(UInt16(nodeIndex)) {
      list.moves = [Move(action: 0, local: list.local, node: UInt16(nodeIndex), kind: .start)]
    } else {
      appendMoves(Event(kind: .start), &list)
    }
    let range = storeMoves(list)
    moveCache.insert(key, range)
    return range
  }

  /// Collects the moves from one local state.
  struct MoveList {
    let local: UInt32
    let snapshot: UInt32
    let inbox: [UInt32]
    let nodeIndex: Int
    let isUp: Bool
    let isInLastView: Bool
    let time: GridTime
    var moves: [Move] = []
    /// Holds the flags for withheld inputs.
    var range = MoveRange()
  }

  func makeMoveList(of local: UInt32, at time: GridTime = GridTime()) -> MoveList {
    let number = locals[local].snapshot
    let summary = locals.snapshots[Int(number)]
    return MoveList(
      local: local, snapshot: number, inbox: locals.inbox(of: local), nodeIndex: summary.nodeIndex,
      isUp: summary.isUp, isInLastView: summary.isInLastView, time: time)
  }

  /// Adds moves to the shared table. Without fairness, one idle move stands for all.
  func storeMoves(_ list: MoveList) -> MoveRange {
    let active = list.moves.filter { !$0.isIdle }
    let idle = list.moves.filter(\.isIdle).prefix(rules.isFair ? .max : 1)
    var range = list.range
    range.first = UInt32(all.count)
    range.activeCount = UInt32(active.count)
    range.idleCount = UInt32(idle.count)
    all += active + idle
    return range
  }

  /// Records that a limit withholds an input.
  func withhold(by limit: ReachedLimit, untilGST: Bool = false, _ list: inout MoveList) {
    meter.reach(limit)
    if rules.isByzantine(list.nodeIndex) { return }
    if untilGST { list.range.awaitsGST = true } else { list.range.isCut = true }
  }

  /// Appends the moves that deliver, duplicate or lose a message in the inbox.
  private func appendNetworkMoves(_ list: inout MoveList) {
    var before: UInt32?
    var senders = NodeSet()
    let isSet = rules.bounds.network == .set
    for (position, input) in list.inbox.enumerated() where inputs[input].isMessage {
      let sender = inputs[input].sender
      if rules.isConnection(Int(sender), list.nodeIndex) { continue }
      // Skip identical copies. On a FIFO link, only the oldest message can arrive.
      if before == input { continue }
      before = input
      if rules.bounds.network == .fifo, !senders.insert(NodeID(Int(sender))) { continue }
      if !list.isUp {
        // For safety, losing a message is the same as never delivering it, unless it blocks others.
        if rules.isFair || rules.bounds.network == .fifo { appendLoss(.lose, at: position, &list) }
        continue
      }
      // A node's message to itself uses no link.
      let hasFaults = !isSet && sender != list.nodeIndex
      if let limit = rules.limit(onMessage: inputs[input]) {
        withhold(by: limit, &list)
      } else {
        appendMoves(Event(kind: .deliver, sender: sender, input: input), &list, removing: position)
        if rules.bounds.duplicates > 0, hasFaults {
          appendMoves(
            Event(kind: .duplicate, cost: .duplicate, sender: sender, input: input), &list)
        }
      }
      if rules.bounds.drops > 0, hasFaults { appendLoss(.drop, at: position, &list) }
    }
  }

  func appendLoss(_ kind: ActionTable.Kind, at position: Int, _ list: inout MoveList) {
    var rest = list.inbox
    let input = rest.remove(at: position)
    if kind == .drop, rules.bounds.hasReliableLinks, rules.bounds.network == .fifo {
      // Such a link leaves no gap, so the later messages of the crashed node are lost too.
      rest.removeAll { inputs[$0].isMessage && inputs[$0].sender == inputs[input].sender }
    }
    list.moves.append(
      Move(
        action: rules.actionTable.actionIndex(
          kind, at: list.nodeIndex,
          from: inputs[input].isMessage ? Int(inputs[input].sender) : list.nodeIndex),
        cost: kind == .drop ? .drop : .free, local: locals.replaceInbox(of: list.local, with: rest),
        input: input, node: UInt16(list.nodeIndex), kind: kind, isSilent: kind == .lose))
  }

  private func appendTimerMoves(_ list: inout MoveList) {
    let budgets = locals.snapshots[Int(list.snapshot)].timerBudgets
    for (position, input) in list.inbox.enumerated() where !inputs[input].isMessage {
      let timer = inputs[input]
      if timer.deadline != .releasedAfterGST {
        if timer.deadline.tick > list.time.tick {
          let name = rules.timerLabels[Int(timer.label)]
          if list.time.tick == rules.lastTick { withhold(by: ReachedLimit(.clock, name), &list) }
          continue
        } else if list.inbox.contains(where: { inputs.isDue(inputs[$0], before: timer) }) {
          continue
        } else if rules.exceedsViewBound(inputs[input], isInLastView: list.isInLastView) {
          withhold(by: ReachedLimit(.views), untilGST: rules.isResendTimer(timer), &list)
          continue
        } else if !rules.bounds.canTimerFire(timer.label, with: budgets) {
          let name = rules.timerLabels[Int(timer.label)]
          withhold(by: ReachedLimit(.timers, name), untilGST: true, &list)
          continue
        }
      }
      appendMoves(Event(kind: .timer, input: input), &list, removing: position)
    }
  }

  private func appendRequestAndStoreMoves(_ list: inout MoveList) {
    let summary = locals.snapshots[Int(list.snapshot)]
    if summary.hasRequest, rules.bounds.requests > 0 {
      appendMoves(Event(kind: .request, cost: .request), &list)
    } else if summary.hasRequest {
      withhold(by: ReachedLimit(.commands), &list)
    }
    for (store, pending) in summary.pendingWrites.enumerated() where pending != nil {
      appendMoves(Event(kind: .stored, store: UInt8(store)), &list)
      if rules.bounds.storeFaults > 0 {
        appendMoves(Event(kind: .storeFailed, cost: .storeFault, store: UInt8(store)), &list)
      }
    }
  }

  /// Appends one crash for each set of pending writes that can be durable by then. In the first,
  /// none is.
  func appendCrashMoves(_ list: inout MoveList, storeFaults: Int) {
    let mayStart = locals.snapshots[Int(list.snapshot)].mayStart
    let inbox = list.inbox.filter {
      // Without a clock, only the inbox shows which requests are still to come.
      let waits = inputs[$0].isMessage || inputs[$0].isRequest && rules.bounds.clock == nil
      return mayStart && waits && !rules.isOnConnection(inputs[$0], to: list.nodeIndex)
    }
    let node = rules.routes.nodeID(list.nodeIndex)
    let event = Event(kind: .crash, cost: .crash)
    for index in symmetry.results(of: event, at: list.snapshot, tick: 0).range
    where steps.results[index].failedWrites <= storeFaults {
      list.moves.append(
        Move(
          action: rules.actionTable.actionIndex(.crash, at: list.nodeIndex),
          cost: Budgets.crash.adding(steps.results[index].failedWrites, of: .storeFault),
          local: locals.intern(snapshot: steps.results[index].snapshot, inbox: inbox),
          factBatch: typed.stepMonitor?.internCrash(of: node) ?? steps.results[index].factBatch,
          result: UInt32(index),
          node: UInt16(list.nodeIndex), kind: .crash))
    }
  }

  /// Appends one move for each result of an event.
  ///
  /// - Parameter position: The inbox entry that the event consumes. A `set` network keeps messages.
  /// - Parameter skipped: The number of entries before that one which are lost.
  func appendMoves(
    _ event: Event, _ list: inout MoveList, removing position: Int? = nil, skipping skipped: Int = 0
  ) {
    if event.input != .max || event.kind == .request, awaitsWrite(list.snapshot) {
      return withhold(by: ReachedLimit(.slowWrites), &list)
    }
    var rest = list.inbox
    if let position, event.kind != .deliver || rules.bounds.network != .set {
      rest.removeSubrange(position - skipped...position)
    }
    let isFault =
      event.kind == .duplicate || event.kind == .storeFailed
      || event.cost == .restart && mayStayDown(list.nodeIndex)
    let isFromByzantineNode = event.kind == .deliver && rules.isByzantine(Int(event.sender))
    let results = symmetry.results(of: event, at: list.snapshot, tick: list.time.tick)
    for index in results.range {
      let result = steps.results[index]
      // A count above the budget might not fit into its bits.
      if event.kind == .storeFailed, result.failedWrites == rules.bounds.storeFaults { continue }
      var inbox = rest
      let isUntimedRestart = event.cost == .restart && rules.bounds.clock == nil
      if isUntimedRestart { inbox.removeAll { inputs[$0].isRequest } }
      inputs.applyEdits(of: result, to: &inbox, at: list.time)
      if isUntimedRestart {
        inbox.removeAll {
          inputs[$0].isRequest && inputs.find(inputs[$0].identity, in: rest) == nil
        }
      }
      var move = Move(
        action: rules.actionTable.actionIndex(
          event.kind, at: list.nodeIndex, from: Int(event.sender)),
        cost: event.cost.adding(result.failedWrites, of: .storeFault),
        local: locals.intern(snapshot: result.snapshot, inbox: inbox),
        factBatch: result.factBatch, overheard: result.overheard, firstSend: result.firstSend,
        sendCount: result.sendCount, input: event.input, result: UInt32(index),
        node: UInt16(list.nodeIndex), kind: event.kind, store: event.store,
        isFair: !isFault && !isFromByzantineNode && !rules.isByzantine(list.nodeIndex),
        readsClock: result.readsClock,
        isRandom: results.count > 1 && !rules.isByzantine(list.nodeIndex))
      move.leavesGrid = result.leavesGrid && !list.time.isOffGrid
      if !rules.connectedNodes.isEmpty { dropUnconnectedSends(of: &move, leaving: inbox) }
      let isUnseen =
        move.cost == .free && move.sendCount == 0 && move.factBatch == 0 && move.overheard == 0
      let dependsOnTime = rules.bounds.clock != nil && (result.readsClock || !result.edits.isEmpty)
      move.isIdle = isUnseen && move.local == list.local
      move.isSilent =
        isUnseen && !dependsOnTime
        && locals.letters[Int(move.local)] == locals.letters[Int(list.local)]
      if typed.stepMonitor != nil, move.factBatch == 0, !move.isIdle {
        move.factBatch = typed.nodes.internSilentStep(event, at: list.snapshot, result)
      }
      list.moves.append(move)
    }
  }

  private func awaitsWrite(_ snapshot: UInt32) -> Bool {
    !rules.bounds.hasSlowWrites
      && locals.snapshots[Int(snapshot)].pendingWrites.contains { $0 != nil }
  }

  // MARK: Forged messages

  /// Returns the deliveries of forged messages to a node.
  private func forgedMoves(of local: UInt32, under conditions: UInt32) -> MoveRange {
    let snapshot = locals[local].snapshot
    let summary = locals.snapshots[Int(snapshot)]
    if !rules.bounds.adversary.isActive || !summary.isUp || rules.isByzantine(summary.nodeIndex) {
      return MoveRange()
    }
    if awaitsWrite(snapshot) {
      meter.reach(ReachedLimit(.slowWrites))
      return MoveRange()
    }
    let relevant = relevantPart(of: conditions, at: snapshot)
    let key = UInt64(relevant) << 32 | UInt64(local)
    if let known = forgedMoveCache[key] { return known }
    var list = makeMoveList(of: local, at: environments.conditions[relevant].time)
    for input in environments.conditions[relevant].forgeries {
      appendMoves(Event(kind: .deliver, sender: inputs[input].sender, input: input), &list)
    }
    let range = storeMoves(list)
    if !meter.isStopped { forgedMoveCache.insert(key, range) }
    return range
  }

  /// Whether `perTypeViewSlot` lets a node receive a forgery. Records the limit if not.
  func mayReceive(_ forgery: UInt32, at snapshot: UInt32) -> Bool {
    let received = locals.snapshots[Int(snapshot)].receivedForgeries
    guard let key = inputs[forgery].forgeryKey, !received.contains(key),
      received.count(where: { $0.group == key.group }) >= rules.bounds.adversary.perTypeViewSlot
        ?? .max
    else { return true }
    meter.reach(ReachedLimit(.perTypeViewSlot, rules.messageLabels[Int(inputs[forgery].label)]))
    return false
  }

  /// Keeps the forgeries that have an effect on a node and that it may still receive. One without
  /// effect stays too, because its delivery ends a pulse.
  private func relevantPart(of id: UInt32, at snapshot: UInt32) -> UInt32 {
    let key = UInt64(id) << 32 | UInt64(snapshot)
    if let known = relevantConditions[key] { return known }
    let time = environments.conditions[id].time
    var kept = [UInt32]()
    var hasIdle = false
    let before = meter.interruptions
    for input in environments.conditions[id].forgeries where meter.interruptions == before {
      let event = Event(kind: .deliver, sender: inputs[input].sender, input: input)
      let results = symmetry.results(of: event, at: snapshot, tick: time.tick).range
      if results.isEmpty { continue }
      let hasEffect = results.contains {
        steps.results[$0].snapshot != snapshot || !steps.results[$0].hasNoOutput
      }
      if !hasEffect {
        if !hasIdle { kept.append(input) }
        hasIdle = true
      } else if mayReceive(input, at: snapshot) {
        kept.append(input)
      }
    }
    let relevant = environments.internConditions(kept, at: time)
    if !meter.isStopped { relevantConditions.insert(key, relevant) }
    return relevant
  }
}
