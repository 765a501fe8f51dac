import NocturneKit

/// A copy of the part of a replica's state that observers may see. It holds no payload.
@Canonical
package struct ObservedStatus: Hashable, Canonical {
  package var mode: ReplicaMode
  package var epoch: UInt32
  package var view: UInt32
  /// The last durable slot. Observers never see a slot that a crash could undo.
  package var height: UInt64
  /// The execution digest at ``height``; zero if the log does not have it.
  package var execution: Digest
  package var lastFinal: UInt64
  /// The weight of the recent failures; 0 without modes.
  package var failures: UInt32
  package var queuedRequests: Int

  /// A signature would cost the replica time, and so disturb it.
  var checksum: UInt64 { Fingerprint.hash128(canonicalBytes).low }
  var message: OperatorMessage { .status(self, checksum: checksum) }
}

/// An observer (`Protocol.md`, P13). It keeps the latest status of each replica.
///
/// It never sends, so it holds no lock and occupies no replica. A replica sends its status when
/// that changes, without a signature, a timer or any state about its observers.
@Canonical
package struct Shadowcat: Canonical {
  private(set) var replicas = OrderedMap<UInt16, ObservedStatus>()

  mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    guard case .received(.operators(.status(let status, let checksum)), let sender) = input,
      checksum == status.checksum
    else { return }
    replicas[sender.index] = status
    context.observe(.observed(replica: sender.index, height: status.height))
  }
}

extension Replica {
  var observedStatus: ObservedStatus {
    var height = xavier.log.lastDurable
    if setup.mutant(.showsObserversUnstored) { height = xavier.log.lastExecuted }
    return ObservedStatus(
      mode: mode, epoch: epoch, view: xavier.view, height: height,
      execution: xavier.log[height]?.execution ?? .zero, lastFinal: xavier.log.lastFinal,
      failures: modes?.health.weight ?? 0,
      queuedRequests: xavier.application.nightcrawler.pool.count)
  }
}
