import Cryptography
import Determinism
import Machine

/// P1 and P2: requests come in, and the primary frames them into batches.
extension Replica {
  /// P1, CH.receive.
  mutating func receive(
    request signed: SignedCommand, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    let command = signed.command
    let isRelayed = Int(sender.index) < setup.replicas
    let hash = context.hash(command, .command)
    guard command.lane < parameters.lanes, command.payload.count <= Command.payloadLimit else {
      return refuse(hash, .malformed, to: sender, isRelayed, &context)
    }
    guard state.keys[command.client] != nil else {
      return refuse(hash, .unknownKey, to: sender, isRelayed, &context)
    }
    let lane = LaneKey(command)
    if answerIfKnown(hash, of: lane, from: sender, &context) { return }
    guard command.sequence > state.lanes[lane]?.floor ?? 0 else { return }  // Past answering.
    if setup.rules.verifiesCommands,
      !context.verify(signed.signature, of: command, .command, by: command.client)
    {
      return refuse(hash, .badSignature, to: sender, isRelayed, &context)
    }
    if !isRelayed { remember(sender, as: command.client) }
    guard requests.hasRoom(for: lane) else {
      return refuse(hash, .busy, to: sender, isRelayed, &context)
    }
    let request = QueuedRequest(hash: hash, signed: signed)
    requests.append(request)
    if !isRelayed {
      relay(request, &context)
      keepTime(for: request, &context)
    }
    frame(&context)
  }

  /// Handles a request that is executed or queued already. Returns false for any other.
  mutating func answerIfKnown(
    _ hash: Digest, of lane: LaneKey, from sender: NodeID, _ context: inout Context<Ledger>
  ) -> Bool {
    let client = Int(sender.index) < setup.replicas ? nil : sender
    if let known = state.lanes[lane], known.lastCommand == hash {
      repeatOutcome(known.lastOutcome, for: lane.client, of: lane, askedBy: client, &context)
    } else if let judged = state.findJudged(hash) {
      // If the outcome is no longer archived, send nothing. Ordering the request again would waste a slot.
      guard let place = archived(judged.slot),
        case .some(.some(let outcome)) = archive[place].bodies.element(at: Int(judged.index))
      else { return true }
      repeatOutcome(outcome, for: lane.client, of: nil, askedBy: client, &context)
    } else {
      guard let request = requests.request(hash, of: lane) else { return false }
      if client != nil, request.signed.command.sequence > state.lanes[lane]?.floor ?? 0 {
        // The primary may not know it. And if a peer's copy came first, no timer runs for it yet.
        relay(request, &context)
        keepTime(for: request, &context)
      }
    }
    return true
  }

  /// Passes a client's request on to the primary. A backup keeps it too, in case the view changes.
  func relay(_ request: QueuedRequest, _ context: inout Context<Ledger>) {
    if isPrimary || !views.isActive { return }
    context.send(served.repeating(request.signed, request.hash), to: NodeID(Int(primary)))
  }

  /// P2, NC.frame: proposes what waits, as far as the window allows.
  mutating func frame(_ context: inout Context<Ledger>) {
    guard isPrimary, views.isActive, !requests.isEmpty else { return }
    // Slots that were proposed before a crash, or adopted, are taken.
    while !requests.isEmpty, let place = nextToAccept() {
      let room = proposalRoom
      if room <= 0 { break }
      acceptedThrough += 1
      if slots[place].stage != .open { continue }
      let chosen = requests.take(Int(parameters.batchLimit), bytes: room).sorted {
        $0.hash < $1.hash
      }
      let batch = Batch(
        slot: acceptedThrough, time: context.now.microseconds, epoch: state.epoch,
        commands: chosen.map(\.signed))
      let body = Proposal.Body(
        epoch: state.epoch, view: view, slot: acceptedThrough, batch: context.hash(batch, .batch))
      let signature = context.sign(body, .prePrepare)
      slots[place].hashes = chosen.map(\.hash)
      accept(Proposal(body: body, signature: signature, batch: batch), at: place, &context)
    }
    context.measure(.full("window", !requests.isEmpty))
  }

  /// Slow start: the bytes of large payloads that the primary may still propose.
  ///
  /// A new primary has a backlog. Sent at once, it would delay the votes until this view fails too.
  /// The room doubles with every second new slot that the view executes.
  private var proposalRoom: Int {
    let done = max(state.slot, stable, views.base)
    guard view > 0, done - views.base < 32 else { return .max }
    var room = 16_384 << Int((done - views.base) / 2)
    for slot in done..<max(done, acceptedThrough) {
      for signed in known(slot + 1)?.proposal?.batch.commands ?? [] { room -= signed.largeBytes }
    }
    return room
  }

  /// Tells the client why its request was not taken, unless a peer relayed it.
  private mutating func refuse(
    _ hash: Digest, _ reason: Refusal.Reason, to sender: NodeID, _ isRelayed: Bool,
    _ context: inout Context<Ledger>
  ) {
    context.observe(.rejected(replica: index, command: hash, reason: reason), .latch)
    note(rejected: hash, reason, &context)
    if isRelayed { return }
    context.send(.refusal(refusal(of: hash, reason, &context)), to: sender)
  }

  /// The word that a request was not taken.
  func refusal(
    of command: Digest, _ reason: Refusal.Reason, _ context: inout Context<Ledger>
  ) -> Refusal {
    let body = Refusal.Body(
      epoch: state.epoch, command: command, reason: reason, mode: 0, replica: index)
    return Refusal(body: body, signature: context.sign(body, .refusal))
  }

  /// Where the owner of a key is: a client of the genesis, or who has last used the key.
  func address(of client: PublicKey) -> NodeID? {
    setup.clientIndex(of: client).map(setup.node(ofClient:)) ?? addresses[client]
  }

  private mutating func remember(_ sender: NodeID, as client: PublicKey) {
    if setup.clientIndex(of: client) == nil, addresses[client] != sender {
      addresses[client] = sender
    }
  }
}

extension Array {
  /// The element at a position; nil when there is none.
  func element(at position: Int) -> Element? { indices.contains(position) ? self[position] : nil }
}
