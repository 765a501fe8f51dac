import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

/// Holds the messages, timers and snapshots behind the IDs, and interns new ones.
final class NodeValues<N: Node>: AnyNodeValues, StepTableUser {
  let setting: ClusterSetting<N>
  let steps: StepTable
  private(set) var snapshots = Interner<NodeSnapshot<N>>()
  var valueNamer = MessageFieldFormatter()
  private var inputValues: [PendingInput<N.S>] = []
  // Stored separately, because reading them through `setting` would copy the whole setting.
  private let views: ViewStructure<N>?
  private let propositions: [ClusterSetting<N>.Proposition]
  private let operatorTimers: [N.S.Timer]

  @_semantics("optimize.sil.specialize.generic.never")
  init(_ setting: ClusterSetting<N>, _ steps: StepTable) {
    self.setting = setting
    self.steps = steps
    views = setting.views
    propositions = setting.propositions
    operatorTimers = setting.operatorRequests.compactMap(N.S.timer)
    steps.log.isOn = setting.testsMergedStates
    steps.log.untrustedType = setting.testsMergedStates ? N.S.Fact.untrustedType : nil
  }

  /// The message or timer of an input. A timer comes without its due time.
  subscript(input: UInt32) -> PendingInput<N.S> { inputValues[Int(inputs[input].valueIndex)] }

  func intern(_ pending: PendingInput<N.S>) -> UInt32 {
    let (id, isNew) = inputs.intern(steps.log.encoding(of: pending))
    guard isNew else { return id }
    let (isMessage, sender, label, view) =
      switch pending {
      case .message(let sender, let message): (true, sender, message.label, message.view)
      case .timer(let timer): (false, UInt16.max, timer.label, timer.view)
      }
    inputs.summaries.append(
      InputSummary(
        isMessage: isMessage, sender: sender, label: label, view: view, identity: id,
        valueIndex: UInt32(inputValues.count)))
    if case .timer(let timer) = pending {
      inputs.summaries[Int(id)].isRequest = operatorTimers.contains(timer)
    }
    inputValues.append(pending)
    return id
  }

  func intern(_ snapshot: NodeSnapshot<N>) -> UInt32 {
    let id = snapshots.intern(bytes: steps.log.encoding(of: snapshot)) { snapshot }
    guard Int(id) == locals.snapshots.count else { return id }
    let index = Int(snapshot.nodeIndex)
    let view = snapshot.node.flatMap { views?.view($0) }
    let mayCrash = rules.bounds.crashing?.contains(rules.routes.nodeID(index)) ?? true
    locals.snapshots.append(
      SnapshotSummary(
        key: snapshots.fingerprintOfValue(id),
        letter: snapshot.node.map { letter(of: $0, at: index) } ?? 0, nodeIndex: index,
        isUp: snapshot.node != nil, mayCrash: rules.bounds.crashes > 0 && mayCrash,
        mayStart: snapshot.mayStart, timerBudgets: snapshot.timerBudgets,
        isInLastView: view.map { $0 >= (rules.bounds.views ?? .max) - 1 } ?? false,
        hasRequest: snapshot.requestsLeft != 0, receivedForgeries: snapshot.receivedForgeries,
        pendingWrites: snapshot.stores.map { $0.pending.first?.ticket }))
    return id
  }

  /// Evaluates all propositions on one node, and returns them as a bit set.
  private func letter(of node: N, at nodeIndex: Int) -> UInt64 {
    var letter: UInt64 = 0
    for (bit, proposition) in propositions.enumerated() where proposition.holds(nodeIndex, node) {
      letter |= 1 << UInt64(bit)
    }
    return letter
  }

  func storeNames(at nodeIndex: Int) -> [String] {
    setting.cluster.members[Int(rules.routes.nodeID(nodeIndex).index)].stores
  }

  func unstartedState(_ nodeIndex: Int) -> UInt32 {
    let trigger = setting.requests.first { $0.node.index == nodeIndex }
    let snapshot = NodeSnapshot<N>(
      nodeIndex: UInt16(nodeIndex), stores: storeNames(at: nodeIndex).map { _ in .init() },
      timerBudgets: rules.bounds.timerBudgets, requestsLeft: trigger == nil ? 0 : trigger?.count)
    return locals.intern(snapshot: intern(snapshot), inbox: [])
  }

  func renewingBudgets(of local: UInt32) -> UInt32 {
    var snapshot = snapshots[locals[local].snapshot]
    snapshot.timerBudgets = rules.bounds.timerBudgets
    snapshot.receivedForgeries = []
    snapshot.mayStart = rules.bounds.restarts > 0
    let inbox = snapshot.node != nil || snapshot.mayStart ? locals.inbox(of: local) : []
    return locals.intern(snapshot: intern(snapshot), inbox: inbox)
  }

  func nodeInput(of event: Event, at id: UInt32) -> Input<N.S> {
    switch event.kind {
    case .deliver, .duplicate, .timer:
      switch self[event.input] {
      case .message(let sender, let message):
        return .received(message, from: rules.routes.nodeID(Int(sender)))
      case .timer(let timer): return .timerFired(timer)
      }
    case .stored, .storeFailed:
      guard let ticket = locals.snapshots[Int(id)].pendingWrites[Int(event.store)] else {
        preconditionFailure("no write is in flight")
      }
      return event.kind == .stored ? .stored(ticket) : .storeFailed(ticket)
    case .request:
      guard let timer = setting.requestTimer else { preconditionFailure("there is no client") }
      return .timerFired(timer)
    case .start: return .start(durable: snapshots[id].durableRecords)
    case .drop, .lose, .crash, .tick, .wait, .round:
      preconditionFailure("\(event.kind) is not a node's input")
    }
  }

  func input(for event: ConnectionEvent, from peer: Int) -> UInt32 {
    guard let message = N.S.message(for: event) else { preconditionFailure("no connections") }
    return intern(.message(from: UInt16(peer), message))
  }

  // MARK: The adversary

  func relayed(_ input: UInt32, by sender: NodeID) -> UInt32 {
    guard case .message(_, let message) = self[input] else { preconditionFailure("not a message") }
    return intern(.message(from: sender.index, message))
  }

  func messageBytes(of input: UInt32) -> [UInt8]? {
    if case .message(_, let message) = self[input] { message.canonicalBytes } else { nil }
  }

  func forgeries(in environment: Environment) -> ([UInt32], knownPartCount: Int?) {
    guard rules.bounds.adversary.isActive, let forge = setting.forge else { return ([], nil) }
    let known = environment.knowledge.compactMap { input -> Envelope<N.S>? in
      guard case .message(let sender, let message) = self[input] else { return nil }
      return Envelope(message, from: rules.routes.nodeID(Int(sender)))
    }
    let list = forge(known, environment.time.tick) {
      // The honest code of a Byzantine node can have as many states as any other.
      meter.onWork?()
      return meter.mustStop()
    }
    meter.record.reached.formUnion(list.limits)
    meter.record.hasForgeries = meter.record.hasForgeries || list.hasForgedAnything
    let ids = list.forgeries.map { envelope, isCounted in
      let message = envelope.message
      let input = intern(.message(from: envelope.sender.index, message))
      if isCounted, rules.bounds.adversary.perTypeViewSlot != nil {
        let group = [
          UInt64(envelope.sender.index), UInt64(message.label), UInt64(message.view), message.slot,
          message.conflictKey,
        ]
        inputs.summaries[Int(input)].forgeryKey = ForgeryKey(
          group: Fingerprint.hash64(group.canonicalBytes),
          message: inputs.encodings.fingerprintOfValue(input).low)
      }
      return input
    }
    return (ids.sorted(by: inputs.precedes), list.knownPartCount)
  }

  // MARK: Checkpoints

  var snapshotBytes: Int { snapshots.canonicalBytes }

  func encodeSnapshots(into writer: inout CanonicalWriter) { writer.encode(snapshots.values) }

  func decode(_ reader: inout CanonicalReader) throws(CanonicalError) -> RestoredIDs? {
    let pending: [PendingInput<N.S>] = try reader.decode()
    let saved: [NodeSnapshot<N>] = try reader.decode()
    let fits = saved.allSatisfy {
      rules.nodeIndices.contains(Int($0.nodeIndex))
        && $0.timerBudgets.count == rules.bounds.timerBudgets.count
    }
    return fits ? (pending.map(intern), saved.map(intern)) : nil
  }
}
