import NocturneKit

/// The auditor's copy of the replicated state, with the rules of `Protocol.md`.
struct AuditedState {
  let genesis: GenesisFile
  let hasher: ChainHasher
  /// The entries of each domain, in the order of the genesis.
  var domains: [StateMap<EntryKey, EntryValue>] = []
  var keys = StateMap<PublicKey, KeyEntry>()
  /// The index of each session's domain.
  var domainOfSession: [Identifier: Int] = [:]
  var application = AuditedApplication()
  private(set) var slot: UInt64 = 0
  private var epoch: UInt32 = 0
  private var lanes = StateMap<Lane, LaneEntry>()
  /// The time of the slot's first command, in microseconds.
  private var slotTime: UInt64 = 0
  private var lastTime: UInt64 = 0
  private var executed: [Digest: ExecutedEntry] = [:]
  private var executedInSlot: [ExecutedEntry] = []
  private var executedDigest = Digest.zero

  init(_ genesis: GenesisFile, _ hasher: ChainHasher) {
    self.genesis = genesis
    self.hasher = hasher
    for domain in genesis.domains.items {
      var entries = StateMap<EntryKey, EntryValue>()
      entries[.header(domain: domain.name)] = .header(
        nodes: domain.nodes, lag: domain.lag, isQuarantined: false, version: 0)
      domains.append(entries)
    }
    // Insertions in ascending order take constant time.
    for session in genesis.sessions.items {
      guard let domain = genesis.domains.position(of: session.domain) else { continue }
      openSession(session.name, in: domain, access: session.access)
    }
    for (index, domain) in genesis.domains.items.enumerated() {
      for object in domain.objects.items {
        domains[index][.object(object.name)] = .object(
          node: object.node, version: 0, movedBy: .zero)
      }
    }
    for key in (genesis.clientKeys + genesis.governorKeys).sorted() {
      keys[key] = KeyEntry(addedSlot: 0)
    }
  }

  mutating func openSession(_ name: Identifier, in domain: Int, access: SortedList<PublicKey>) {
    domainOfSession[name] = domain
    domains[domain][.session(name)] = .session(
      SessionEntry(isOpen: true, access: access, head: firstHead(of: name)))
  }

  private func firstHead(of session: Identifier) -> SessionHead {
    SessionHead(sequence: 0, hash: hasher.hash(Tag("session")) { $0.encode(session) })
  }

  // MARK: Slots

  mutating func begin(_ batch: StoredSlot.Batch) {
    slot = batch.slot
    epoch = batch.epoch
    slotTime = max(batch.time, lastTime.saturatingSum(with: 1))
    lastTime = slotTime.saturatingSum(with: UInt64(batch.commands.count))
  }

  /// Ends the slot, and returns the state digest.
  mutating func finishSlot() -> Digest {
    if !executedInSlot.isEmpty {
      executedInSlot.sort { $0.index < $1.index }
      extendExecutedDigest(with: executedInSlot)
      executedInSlot.removeAll(keepingCapacity: true)
    }
    if slot % UInt64(genesis.checkpointInterval) == 0 { forgetAtCheckpoint() }
    var parts = domains.indices.map { domains[$0].root(hasher) }
    parts += [keys.root(hasher), lanes.root(hasher)]
    parts.append(hasher.hash(Tag("global")) { $0.encode(all: epoch, lastTime, executedDigest) })
    return hasher.merkleRoot(of: parts)
  }

  private mutating func extendExecutedDigest(with entries: [ExecutedEntry]) {
    executedDigest = hasher.hash(Tag("judged")) { $0.encode(all: executedDigest, entries) }
  }

  private mutating func forgetAtCheckpoint() {
    for index in lanes.values.indices where lanes.values[index].floor < lanes.values[index].last {
      lanes.update(at: index) { $0.floor = $0.last }
    }
    for index in keys.values.indices where keys.values[index].receipts > 0 {
      keys.update(at: index) { $0.receipts = 0 }
    }
    executed = executed.filter { $0.value.sequence > lanes[$0.value.lane]?.floor ?? 0 }
    executedDigest = .zero
    extendExecutedDigest(with: executed.values.sorted { $0.hash < $1.hash })
  }

  // MARK: Commands

  /// Whether the command has an outcome already, or its number is at or below its lane's `floor`.
  func isRepeated(_ request: Request, hash: Digest) -> Bool {
    executed[hash] != nil || request.sequence <= lanes[request.lane]?.floor ?? 0
  }

  /// Executes the command at `index` of the slot's batch. A resume slot supersedes it instead.
  mutating func execute(_ request: Request, hash: Digest, index: Int, isSuperseded: Bool)
    -> (body: OutcomeBody, hash: OutcomeHash)
  {
    guard request.lane.number < genesis.lanes, let key = keys[request.client], key.addedSlot < slot,
      !isRepeated(request, hash: hash)
    else { return (.skipped, .skipped) }
    let (last, floor) = lanes[request.lane].map { ($0.last, $0.floor) } ?? (0, 0)
    let isNext = request.sequence - 1 == last
    let time = slotTime.saturatingSum(with: UInt64(index))
    let index = UInt32(index)
    let body: OutcomeBody
    do throws(Refusal) {
      if isSuperseded { throw Refusal(reason: .epochSuperseded, rule: 0) }
      if !isNext {
        if key.receipts >= genesis.receiptLimit { return (.skipped, .skipped) }
        keys[request.client]?.receipts += 1
        throw request.sequence <= last
          ? Refusal(reason: .duplicateSequence, rule: 2) : Refusal(reason: .outOfOrder, rule: 3)
      }
      let head = try checkAndPerform(request, hash: hash, time: time, key)
      body = .event(
        Event(
          epoch: epoch, slot: slot, index: index, session: request.session,
          sequence: head.sequence + 1, previous: head.hash, command: hash, client: request.client,
          kind: request.kind, payload: hasher.hash(Tag("payload")) { $0.encode(request.payload) },
          time: time))
    } catch {
      body = .receipt(
        Receipt(
          epoch: epoch, slot: slot, index: index, command: hash, lane: request.lane,
          sequence: request.sequence, session: request.session, refusal: error, time: time))
    }
    let outcome = body.hash(hasher)
    if case .event(let event) = body {
      let head = SessionHead(sequence: event.sequence, hash: outcome.hash)
      updateSession(request.session) { $0.head = head }
    }
    if isNext {
      lanes[request.lane] = LaneEntry(
        last: request.sequence, floor: floor, command: hash, outcome: body)
    }
    let entry = ExecutedEntry(
      hash: hash, lane: request.lane, sequence: request.sequence, slot: slot, index: index)
    executed[hash] = entry
    executedInSlot.append(entry)
    return (body, outcome)
  }

  /// Applies rules 4 to 9, and returns the session's head before the command.
  private mutating func checkAndPerform(
    _ request: Request, hash: Digest, time: UInt64, _ key: KeyEntry
  )
    throws(Refusal) -> SessionHead
  {
    if key.revokedSlot ?? .max < slot { throw Refusal(reason: .keyRevoked, rule: 4) }
    if request.expireSlot ?? .max < slot { throw Refusal(reason: .expired, rule: 5) }
    var domain = domainOfSession[request.session]
    let head: SessionHead
    if let domain, case .session(let session) = domains[domain][.session(request.session)] {
      guard session.isOpen else { throw Refusal(reason: .sessionClosed, rule: 6) }
      guard session.access.items.isEmpty || session.access.contains(request.client) else {
        throw Refusal(reason: .forbidden, rule: 6)
      }
      head = session.head
    } else {
      guard request.kind == .openSession else { throw Refusal(reason: .unknownSession, rule: 6) }
      domain = (try? Opening(canonicalBytes: request.payload))
        .flatMap { genesis.domains.position(of: $0.domain) }
      head = firstHead(of: request.session)
    }
    let isExempt =
      request.kind == .registerKey || request.kind == .revokeKey || request.kind == .quarantine
    // The header is the first entry of its domain.
    if !isExempt, let domain, case .header(_, _, true, _) = domains[domain].values[0] {
      throw Refusal(reason: .domainQuarantined, rule: 7)
    }
    let attempted = head.sequence + 1
    guard request.expectedHead ?? head == head else {
      throw Refusal(attempted: attempted, reason: .staleHead, rule: 8)
    }
    var note: String?
    let reason =
      request.kind == .application
      ? fold(request, time: time, note: &note) : perform(request, hash: hash, in: domain)
    if let reason {
      throw Refusal(attempted: attempted, reason: reason, rule: 9, note: note)
    }
    return head
  }

  mutating func updateSession(_ name: Identifier, _ change: (inout SessionEntry) -> Void) {
    guard let domain = domainOfSession[name],
      case .session(var session) = domains[domain][.session(name)]
    else { return }
    change(&session)
    domains[domain][.session(name)] = .session(session)
  }
}
