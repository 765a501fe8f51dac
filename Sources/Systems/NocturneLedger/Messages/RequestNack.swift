import NocturneKit

/// A NACK: a replica did not queue a request. It is only advice; the client retries anyway.
package typealias RequestNack = Signed<RequestNackBody>

/// The signed part of a NACK.
@Canonical
package struct RequestNackBody: Hashable, Canonical {
  /// The reason for a NACK.
  package enum Reason: UInt8, CaseIterable, Canonical {
    /// The request pool is full, or holds too many requests of this client's lane.
    case busy
    /// The replica's mode accepts no requests.
    case modeBlocked
    case rateLimited
    case badSignature
    /// A field exceeds its limit.
    case malformed
    case unknownKey

    /// Whether the request was refused before its client was authenticated.
    var isUnauthenticated: Bool {
      self == .badSignature || self == .malformed || self == .unknownKey
    }
  }

  package var epoch: UInt32
  package var command: Digest
  package var reason: Reason
  /// The raw value of the replica's ``ReplicaMode``.
  package var mode: UInt8
  package var replica: UInt16
}

extension Signed where Content == RequestNackBody {
  package typealias Reason = RequestNackBody.Reason
}
