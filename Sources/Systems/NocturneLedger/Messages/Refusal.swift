public import Cryptography
public import Determinism
public import Machine
public import PBFT

/// A NACK: a replica did not queue a request. It is only advice; the client retries anyway.
public typealias Refusal = Signed<RefusalBody>

/// The signed part of a NACK.
@Canonical
public struct RefusalBody: Hashable, Canonical {
  /// The reason for a NACK.
  public enum Reason: UInt8, CaseIterable, Canonical {
    /// The request pool, or the lane's share of it, is full.
    case busy
    /// The replica's mode accepts no requests.
    case modeBlocked
    case rateLimited
    case badSignature
    /// A field exceeds its limit.
    case malformed
    case unknownKey

    /// Whether the request was refused before its author was established.
    var isUnauthenticated: Bool {
      self == .badSignature || self == .malformed || self == .unknownKey
    }
  }

  public var epoch: UInt32
  public var command: Digest
  public var reason: Reason
  /// The replica's mode; 0 is normal operation.
  public var mode: UInt8
  public var replica: UInt16
}

extension Signed where Content == RefusalBody {
  public typealias Reason = RefusalBody.Reason
}
