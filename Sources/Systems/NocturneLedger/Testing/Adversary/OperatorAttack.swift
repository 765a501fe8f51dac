import NocturneKit

/// The attacks on modes, halts, resurrections and observation.
package enum OperatorAttack: UInt8, Canonical {
  /// A replica sends proofs and comparisons that show no fork, and repeats old proofs.
  case falseHalt
  /// A replica or governor sends resumptions that too few governors have signed.
  case forgeResume
  /// A replica sends false MODEVOTEs and ANCHORs to its peers, and a false status to observers.
  case forgeHealth
  /// An observer answers each status with an unauthenticated request.
  case meddle

  func rewriteEffects(
    _ effects: inout InterceptedEffects<Ledger>, after input: Input<Ledger>, at node: LedgerNode,
    among colluders: NodeSet, _ context: inout Context<Ledger>
  ) {
    switch (self, node) {
    case (.falseHalt, .replica(let replica)) where effects.anchoredSlot != nil:
      replica.value.sendFalseProofs(&effects, colluders, &context)
    case (.forgeResume, .replica(let replica)) where effects.anchoredSlot != nil:
      replica.value.sendFalseResumption(&effects, colluders, &context)
    case (.forgeResume, .governor(let governor)):
      if case .received(.operators(.draft(let draft)), _) = input {
        governor.value.sendRivals(of: draft, &effects, &context)
      }
    case (.forgeHealth, .replica(let replica)):
      Self.forgeHealth(&effects, &context)
      if case .timerFired(.tick) = input { replica.value.sendFalseAnchor(&effects, &context) }
    case (.meddle, .observer):
      guard case .received(_, let replica) = input else { return }
      let command = Command(
        client: PublicKey(bytes: Array(repeating: 0, count: 32)), lane: 0, sequence: 1,
        session: Name(known: "main"), kind: .stateTransition, payload: [])
      effects.send(
        .client(.request(SignedCommand(command: command, signature: .zero))), to: [replica])
    default: break  // The attack is for another role.
    }
  }

  private static func forgeHealth(
    _ effects: inout InterceptedEffects<Ledger>, _ context: inout Context<Ledger>
  ) {
    effects.rewriteMessages { outgoing, effects in
      switch outgoing.message {
      case .operators(.modeVote(let genuine, var stable)):
        stable?.slot &*= 2
        return outgoing.receivers.flatMap { peer in
          var own = genuine.body
          var impersonating = genuine.body
          own.kind = peer.index % 2 == 0 ? .readyForNormal : .alive
          // If accepted, the highest tick would block all later votes of the victim.
          impersonating.replica = peer.index ^ 1
          impersonating.tick = .max
          return [own, impersonating].map {
            effects.forge(
              outgoing.withReceivers([peer]),
              .operators(.modeVote(context.signed($0, .modeVote), stable: stable)))
          }
        }
      case .operators(.status(var status, _)):
        status.height &+= 1
        return [effects.forge(outgoing, .operators(status.message))]
      default: return [outgoing]
      }
    }
  }
}

extension InterceptedEffects<Ledger> {
  /// The slot for which this step sends a genuine ANCHOR. The attacks run once per ANCHOR.
  fileprivate var anchoredSlot: UInt64? {
    guard sendsMessages else { return nil }
    for outgoing in outgoingMessages where outgoing.behaviours.isEmpty {
      if case .consensus(.anchor(let anchor)) = outgoing.message { return anchor.body.slot }
    }
    return nil
  }
}

extension Replica {
  fileprivate func sendFalseAnchor(
    _ effects: inout InterceptedEffects<Ledger>, _ context: inout Context<Ledger>
  ) {
    let body = AnchorBody(
      epoch: epoch, slot: xavier.log.lastDurable, execution: .zero, replica: xavier.id)
    effects.send(.consensus(.anchor(context.signed(body, .anchor))), to: xavier.peers)
  }

  /// Proofs that each fail one check: the signatures, the quorum, the conflict, the slot.
  private func falseProofs(
    at entry: LogEntry<Ledger>, _ colluders: NodeSet, _ context: inout Context<Ledger>
  ) -> [ForkProof] {
    let adversary = ByzantineReplica(xavier, colluders: colluders)
    let genuine = entry.certificates[0]
    var rival = genuine
    rival.digest.corrupt()
    var belowQuorum = rival
    var padded = rival
    belowQuorum.endorsements = adversary.colluderCommits(for: rival, &context)
    padded.endorsements = adversary.paddedWithInvalidSignatures(belowQuorum.endorsements)
    let earlier = xavier.log[genuine.slot - 1]?.certificates ?? []
    return ([rival, belowQuorum, padded, genuine] + earlier).map {
      ForkProof(genuine, $0, viewChanges: [])
    }
  }

  fileprivate func sendFalseProofs(
    _ effects: inout InterceptedEffects<Ledger>, _ colluders: NodeSet,
    _ context: inout Context<Ledger>
  ) {
    guard let slot = effects.anchoredSlot, let entry = xavier.log[slot] else { return }
    for proof in falseProofs(at: entry, colluders, &context) + epochs.resumptions.map(\.proof) {
      effects.send(.operators(.haltProof(proof)), to: xavier.peers)
      effects.send(.operators(.compare([proof.second], viewChanges: [])), to: xavier.peers)
      let report = HaltReport(proof: proof, snapshot: nil, records: [], viewChanges: [])
      effects.send(.operators(.report(report)), to: setup.governors)
    }
  }

  /// Sends a RESUME that cuts all slots. This replica signs in place of the governors.
  fileprivate func sendFalseResumption(
    _ effects: inout InterceptedEffects<Ledger>, _ colluders: NodeSet,
    _ context: inout Context<Ledger>
  ) {
    guard let slot = effects.anchoredSlot, let entry = xavier.log[slot] else { return }
    let batch = Batch<Ledger>(slot: 1, time: 0, epoch: epoch + 1, commands: [])
    let genesis = setup.consensus.genesisExecution
    let body = ResumeBody(
      epoch: batch.epoch, baseSlot: 0, baseExecution: genesis, cut: 0, cutExecution: genesis,
      batch: context.hash(batch, .batch), removed: xavier.peers.map(\.index))
    let signature = context.sign(body, .resume)
    let endorsements = (0..<max(1, setup.genesis.governorThreshold)).map {
      ReplicaSignature(replica: $0, signature: signature)
    }
    let resumption = Resumption(
      certificate: ResumeCertificate(body: body, endorsements: endorsements),
      proof: falseProofs(at: entry, colluders, &context)[0], base: nil,
      records: [SlotRecord(uncertified: batch, outcomes: [])])
    effects.send(.operators(.resume(resumption)), to: xavier.peers.union(setup.governors))
    effects.send(.operators(.draft(resumption)), to: setup.governors)
    effects.send(.operators(.endorse(body, endorsements[0])), to: setup.governors)
    effects.send(.operators(.newEpoch(resumption.certificate)), to: setup.clients)
    effects.send(.operators(.askEpoch(.max)), to: xavier.peers.union(setup.governors))
  }
}

extension Governor {
  /// Sends one replica a valid resumption without receipts, which only this governor has signed.
  fileprivate func sendRivals(
    of draft: Resumption, _ effects: inout InterceptedEffects<Ledger>,
    _ context: inout Context<Ledger>
  ) {
    var rival = draft
    let batch = Batch<Ledger>(
      slot: draft.body.cut + 1, time: 0, epoch: draft.body.epoch, commands: [])
    rival.records = draft.records.dropLast() + [SlotRecord(uncertified: batch, outcomes: [])]
    rival.certificate.body.batch = context.hash(batch, .batch)
    rival.certificate.endorsements = [
      ReplicaSignature(replica: index, signature: context.sign(rival.body, .resume))
    ]
    let members = epochs.setup.consensus(after: draft.body).replicas
    effects.send(.operators(.resume(rival)), to: NodeSet(members.prefix(1)))
  }
}

extension OperatorMessage {
  /// The message with an invalid signature; nil if it has none.
  var withBrokenSignature: Self? {
    switch self {
    case .modeVote(let vote, let stable): return .modeVote(vote.withBrokenSignature, stable: stable)
    case .haltProof(var proof):
      proof.first.endorsements.corrupt()
      return .haltProof(proof)
    case .endorse(let body, var endorsement):
      endorsement.signature.corrupt()
      return .endorse(body, endorsement)
    case .resume(var resumption):
      resumption.certificate.endorsements.corrupt()
      return .resume(resumption)
    case .newEpoch(var certificate):
      certificate.endorsements.corrupt()
      return .newEpoch(certificate)
    case .compare, .report, .draft, .askEpoch, .status: return nil
    }
  }
}

extension [ReplicaSignature] {
  mutating func corrupt() { for index in indices { self[index].signature.corrupt() } }
}
