import Determinism
import Faults
import Machine

/// The part of a state that belongs to no node: the time, and the adversary's knowledge.
@Canonical
struct Environment: Canonical {
  var tick: UInt32 = 0
  /// The IDs of the messages that Byzantine nodes have received, in canonical order.
  var knowledge: [UInt32] = []
}

/// The interned environments, and what they let the nodes do.
struct EnvironmentTables {
  /// The time and the available forgeries. Environments with equal conditions allow the same moves.
  struct Conditions {
    let tick: UInt32
    /// The IDs of the forged messages, in canonical order.
    let forgeries: [UInt32]
  }

  /// ID 0 is the initial environment.
  var states = Interner<Environment>()
  /// The ID of each environment's conditions.
  var conditionIDs: [UInt32] = []
  /// Each environment's ``ForgeryList/knownPartCount``.
  var knownPartCounts: [Int?] = []
  /// ID 0 is time 0 without forgeries.
  var conditions = Interner<Conditions>()
  /// The messages that one step sends to the adversary. ID 0 is the empty list.
  var overheard = Interner<[UInt32]>()
  /// The conditions cut down to the forgeries that matter to a snapshot, by both their IDs.
  var relevantConditions = LookupTable<UInt64, UInt32>()
  var forgedMoves = LookupTable<UInt64, MoveRange>()

  init() { _ = overheard.intern(bytes: [UInt32]().canonicalBytes) { [] } }

  func conditions(of environment: UInt32) -> Conditions {
    conditions[conditionIDs[Int(environment)]]
  }
}

extension ClusterCore {
  /// Returns the environment after the adversary has received a batch of messages.
  func overhear(_ batch: UInt32, in id: UInt32) -> UInt32 {
    withLock {
      var environment = environments.states[id]
      for input in environments.overheard[batch] where !environment.knowledge.contains(input) {
        environment.knowledge.append(input)
      }
      let next = internEnvironment(environment)
      if let count = environments.knownPartCounts[Int(id)],
        count == environments.knownPartCounts[Int(next)],
        environments.conditionIDs[Int(id)] == environments.conditionIDs[Int(next)]
      {
        return id
      }
      // The adversary learns at once. That is its best strategy only if learning loses nothing.
      var later = environments.conditions(of: next).forgeries[...]
      for input in environments.conditions(of: id).forgeries where !record.isStopped {
        later = later.drop { $0 != input }
        guard later.isEmpty else { continue }
        let type = N.S.Message.labels[Int(inputSummaries[Int(input)].label)]
        record.reached.insert(
          ReachedLimit(.forge, "a forged \(type) is no longer listed once more messages are seen"))
        break
      }
      return next
    }
  }

  func advanceClock(in id: UInt32) -> UInt32 {
    withLock {
      var environment = environments.states[id]
      environment.tick += 1
      return internEnvironment(environment)
    }
  }

  /// Interns an environment, and lists its forgeries if it is new.
  @_semantics("optimize.sil.specialize.generic.never")
  func internEnvironment(_ unsorted: Environment) -> UInt32 {
    var environment = unsorted
    environment.knowledge.sort(by: precedes)
    // The tag differs from those of inboxes, because a state's fingerprint is a sum.
    let bytes = encoding(of: environment.knowledge, tag: ~environment.tick)
    let id = environments.states.intern(bytes: bytes) { environment }
    guard Int(id) == environments.conditionIDs.count else { return id }
    if id == 0 { _ = internConditions([], atTick: 0) }
    if bounds.clock != nil, environment.tick == lastTick { record.reached.insert(.init(.clock)) }
    let (forgeries, knownPartCount) = listForgeries(in: environment)
    environments.conditionIDs.append(internConditions(forgeries, atTick: environment.tick))
    environments.knownPartCounts.append(knownPartCount)
    verifySymmetry(ofEnvironment: id)
    return id
  }

  private func internConditions(_ forgeries: [UInt32], atTick tick: UInt32) -> UInt32 {
    environments.conditions.intern(bytes: (forgeries + [tick]).canonicalBytes) {
      .init(tick: tick, forgeries: forgeries)
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func listForgeries(in environment: Environment) -> ([UInt32], knownPartCount: Int?) {
    guard bounds.adversary.isActive, let forge = setting.forge else { return ([], nil) }
    let known = environment.knowledge.compactMap { input -> Envelope<N.S>? in
      guard case .message(let sender, let message) = inputs[input] else { return nil }
      return Envelope(message, from: routes.nodeID(Int(sender)))
    }
    let list = forge(known, environment.tick, mustStop)
    record.reached.formUnion(list.limits)
    record.hasForgeries = record.hasForgeries || list.hasForgedAnything
    let ids = list.forgeries.map { envelope, isCounted in
      let message = envelope.message
      let input = intern(.message(from: envelope.sender.index, message))
      if isCounted, bounds.adversary.perTypeViewSlot != nil {
        let group = [
          UInt64(envelope.sender.index), UInt64(message.label), UInt64(message.view), message.slot,
          message.conflictKey,
        ]
        inputSummaries[Int(input)].forgeryKey = ForgeryKey(
          group: Fingerprint.hash64(group.canonicalBytes),
          message: inputs.fingerprintOfValue(input).low)
      }
      return input
    }
    return (ids.sorted(by: precedes), list.knownPartCount)
  }

  /// Returns the deliveries of forged messages to a node.
  func forgedMoves(of local: UInt32, under conditions: UInt32) -> MoveRange {
    let snapshot = locals[Int(local)].snapshot
    let summary = snapshotSummaries[Int(snapshot)]
    if !bounds.adversary.isActive || !summary.isUp || isByzantine(summary.nodeIndex) {
      return MoveRange()
    }
    let relevant = relevantConditions(conditions, at: snapshot)
    let key = UInt64(relevant) << 32 | UInt64(local)
    if let known = environments.forgedMoves[key] { return known }
    var list = makeMoveList(of: local, atTick: environments.conditions[relevant].tick)
    for input in environments.conditions[relevant].forgeries {
      appendMoves(Event(kind: .deliver, sender: senderOfInput(input), input: input), &list)
    }
    let range = storeMoves(list)
    if !record.isStopped { environments.forgedMoves.insert(key, range) }
    return range
  }

  /// Keeps the forgeries that have an effect on a node and that it may still receive. One without
  /// effect stays too, because its delivery ends a pulse.
  private func relevantConditions(_ id: UInt32, at snapshot: UInt32) -> UInt32 {
    let key = UInt64(id) << 32 | UInt64(snapshot)
    if let known = environments.relevantConditions[key] { return known }
    let (tick, received) = (
      environments.conditions[id].tick, snapshotSummaries[Int(snapshot)].receivedForgeries
    )
    var (kept, hasIdle) = ([UInt32](), false)
    let before = interruptions
    for input in environments.conditions[id].forgeries where interruptions == before {
      let event = Event(kind: .deliver, sender: senderOfInput(input), input: input)
      let hasEffect = stepResults(of: event, at: snapshot, tick: tick).range.contains {
        results[$0].snapshot != snapshot || !results[$0].hasNoOutput
      }
      if !hasEffect {
        if !hasIdle { kept.append(input) }
        hasIdle = true
      } else if let key = inputSummaries[Int(input)].forgeryKey, !received.contains(key),
        received.count(where: { $0.group == key.group }) >= bounds.adversary.perTypeViewSlot ?? .max
      {
        let type = N.S.Message.labels[Int(inputSummaries[Int(input)].label)]
        record.reached.insert(ReachedLimit(.perTypeViewSlot, type))
      } else {
        kept.append(input)
      }
    }
    let relevant = internConditions(kept, atTick: tick)
    if !record.isStopped { environments.relevantConditions.insert(key, relevant) }
    return relevant
  }
}
