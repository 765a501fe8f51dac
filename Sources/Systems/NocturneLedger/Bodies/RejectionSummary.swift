import NocturneKit

/// A replica's signed summary of the unauthenticated requests that it dropped in one interval.
///
/// One record covers any number of requests, so that spam cannot fill the ledger.
package typealias RejectionSummary = Signed<RejectionSummaryBody>

/// The signed part of a ``RejectionSummary``.
@Canonical
package struct RejectionSummaryBody: Hashable, Canonical {
  package var epoch: UInt32
  package var replica: UInt16
  /// The interval, counted from 0 by the replica's clock.
  package var interval: UInt64
  /// The number of dropped requests.
  package var count: UInt64
  /// The Merkle root over SHA-256(reason ‖ hash of the command), in the order of arrival.
  package var root: Digest
}
