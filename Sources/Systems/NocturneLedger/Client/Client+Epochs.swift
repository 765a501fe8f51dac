import NocturneKit

// A client trusts the signatures of one epoch only. The replicas that forked an earlier epoch could
// sign anything for it.
extension Client {
  var epoch: UInt32 { resumption?.epoch ?? 0 }

  /// The fault bound f and the quorum size in the client's epoch.
  var thresholds: (faults: Int, quorum: Int) {
    guard let resumption else { return (setup.faults, setup.quorum) }
    let configuration = setup.consensus(after: resumption)
    return (configuration.faults, configuration.quorum)
  }

  /// The key of a member of the client's epoch.
  func key(of replica: UInt16) -> PublicKey? {
    resumption?.removed.contains(replica) == true
      ? nil : setup.genesis.replicaKeys.element(at: Int(replica))
  }

  mutating func receive(_ certificate: ResumeCertificate, _ context: inout Context<Ledger>) {
    let removed = certificate.body.removed
    guard certificate.body.epoch > epoch, removed.isStrictlyAscending(by: { $0 }),
      removed.count < setup.replicas, removed.last ?? 0 < setup.replicas,
      certificate.isSigned(setup, &context)
    else { return }
    resumption = certificate.body
    contact = setup.consensus(after: resumption).primary(of: 0)
    forgetSlots(after: certificate.body.cut)
    for lane in lanes.indices {
      for position in lanes[lane].open.indices {
        lanes[lane].open[position].tally = ReplyTally()
        lanes[lane].open[position].attempt = 0
      }
      if !lanes[lane].open.isEmpty { setRetryTimer(lane: lane, attempt: 0, &context) }
    }
  }

  /// Drops what the client may have learned from slots that a resumption has cut.
  private mutating func forgetSlots(after cut: UInt64) {
    sessionToken = min(sessionToken, cut)
    placements = OrderedMap()
    for session in cursors.keys { cursors[session]?.buffered = OrderedMap() }
    for read in reads {
      reads[read.key]?.token = min(read.value.token, cut)
      reads[read.key]?.answers = OrderedMap()
    }
  }

  /// Asks for the certificate of a later epoch, if a report was signed in one.
  func askForEpoch(of report: OutcomeReport, from sender: NodeID, _ context: inout Context<Ledger>)
  {
    var signed = report.header
    if case .proof(let proof) = report.backing, let last = proof.chain.last { signed = last }
    askForEpoch(of: signed, from: sender, &context)
  }

  func askForEpoch(
    of signed: ExecutionHeader, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    if signed.epoch > epoch { context.send(operators: .askEpoch(epoch), to: sender) }
  }
}
