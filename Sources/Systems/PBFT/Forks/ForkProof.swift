import NocturneKit

/// Two conflicting quorum certificates. They prove that more than f replicas are faulty.
///
/// - Source: Sheng, Wang, Nayak, Kannan and Viswanath, *BFT Protocol Forensics* (CCS 2021), §4.
@Canonical
package struct ForkProof: Hashable, Canonical {
  package var first: SlotCertificate
  package var second: SlotCertificate
  /// VIEWCHANGEs that show who is at fault, if the certificates are COMMITs of different views.
  package var viewChanges: [ViewChange]

  /// Keeps the VIEWCHANGEs only if they are needed.
  package init(_ one: SlotCertificate, _ other: SlotCertificate, viewChanges: [ViewChange]) {
    (first, second) = one.view <= other.view ? (one, other) : (other, one)
    self.viewChanges = first.view == second.view ? [] : viewChanges
  }

  package var slot: UInt64 { first.slot }

  /// The proof with further evidence.
  package func adding(_ changes: [ViewChange]) -> Self {
    Self(first, second, viewChanges: viewChanges + changes.filter { !viewChanges.contains($0) })
  }
}

extension PBFTConfiguration {
  /// Verifies a proof, and returns the replicas that it shows to be faulty; nil if it is invalid.
  ///
  /// The set has at least 2Q − n replicas. For COMMITs of different views, the proof must hold the
  /// VIEWCHANGEs of the first NEWVIEW that dropped the earlier batch. Without them the set may be
  /// smaller.
  package func culprits(of proof: ForkProof, _ crypto: inout some CryptoVerifier & ~Copyable)
    -> NodeSet?
  {
    let first = proof.first
    let second = proof.second
    guard first.conflicts(with: second), isValid(first, &crypto), isValid(second, &crypto) else {
      return nil
    }
    // A correct replica may commit different batches in different views.
    if first.kind != .commits || first.view == second.view {
      return first.signers.intersection(second.signers)
    }
    var culprits = NodeSet()
    for change in proof.viewChanges where isValid(change, &crypto) {
      for committed in [first, second] {
        culprits = culprits.union(contradictors(of: committed, in: change.body))
      }
    }
    return culprits
  }

  /// The signers of a commit certificate who contradict their COMMIT in a VIEWCHANGE.
  private func contradictors(of committed: SlotCertificate, in change: ViewChangeBody) -> NodeSet {
    guard change.newView > committed.view, change.stableSlot < committed.slot else { return [] }
    guard let prepared = change.prepared.first(where: { $0.body.slot == committed.slot }),
      prepared.body.view >= committed.view
    else {
      // The sender hides that it prepared the batch.
      return committed.signers.intersection([NodeID(Int(change.replica))])
    }
    guard prepared.body.view == committed.view, prepared.body.batch != committed.digest else {
      return []
    }
    // The signers of this prepared certificate voted for another batch in the same view.
    let voters = prepared.endorsements.map(\.replica) + [primary(of: committed.view)]
    return committed.signers.intersection(NodeSet(voters.map { NodeID(Int($0)) }))
  }
}

extension PBFTReplica {
  /// The VIEWCHANGEs that began the current view, as evidence for a ``ForkProof``.
  package var lastViewChanges: [ViewChange] { views.lastNewView?.body.viewChanges ?? [] }

  /// The certificates of one window of slots, up to `slot`. A peer on another history can find the
  /// conflict in them.
  package func certificates(through slot: UInt64) -> [SlotCertificate] {
    (slot - min(slot, configuration.window)..<slot).flatMap {
      log.entryIncludingBeforeGap($0 + 1)?.certificates ?? []
    }
  }

  /// The last slot from before a state transfer, if exactly the next slot is still missing. If that
  /// lasts, the transferred state belongs to another history.
  package var slotBeforeUnclosedGap: UInt64? { firstSlotOfGap == log.base ? log.base - 1 : nil }

  /// Returns a proof from the peer's first certificate that conflicts with this log; nil if there
  /// is none, or if it is invalid.
  package func findFork(
    in certificates: [SlotCertificate], viewChanges: [ViewChange], _ context: inout Context<S>
  ) -> ForkProof? {
    for theirs in certificates {
      let entry = log.entryIncludingBeforeGap(theirs.slot)
      guard let own = entry?.certificates.first(where: theirs.conflicts) else { continue }
      let proof = ForkProof(own, theirs, viewChanges: lastViewChanges + viewChanges)
      // Only a Byzantine peer sends an invalid certificate, so its other ones are skipped.
      return configuration.culprits(of: proof, &context) == nil ? nil : proof
    }
    return nil
  }
}
