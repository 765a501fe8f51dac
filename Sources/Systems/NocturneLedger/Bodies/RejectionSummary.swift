public import NocturneKit

/// A replica's signed summary of the unauthenticated requests that it dropped in one interval.
///
/// One record covers any number of requests, so that spam cannot fill the ledger.
public typealias RejectionSummary = Signed<RejectionSummaryBody>

/// The signed part of a ``RejectionSummary``.
@Canonical
public struct RejectionSummaryBody: Hashable, Canonical {
  public var epoch: UInt32
  public var replica: UInt16
  /// The interval, counted from 0 by the replica's clock.
  public var interval: UInt64
  /// The number of dropped requests.
  public var count: UInt64
  /// The Merkle root over SHA-256(reason ‖ hash of the command), in the order of arrival.
  public var root: Digest
}
