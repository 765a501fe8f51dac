import NocturneKit

/// Identifies a lane: one of a client's independent sequences of numbered commands.
@Canonical
public struct LaneKey: Hashable, Comparable, Canonical {
  public let client: PublicKey
  public let lane: UInt16

  public init(client: PublicKey, lane: UInt16) {
    self.client = client
    self.lane = lane
  }

  public static func < (left: Self, right: Self) -> Bool {
    left.client == right.client ? left.lane < right.lane : left.client < right.client
  }
}

/// A client's command, numbered within its lane.
public protocol LaneCommand: PBFTCommand {
  var laneKey: LaneKey { get }
  /// The command's sequence number in its lane, from 1.
  var sequence: UInt64 { get }
}

/// A request that is not executed yet.
@Canonical
public struct QueuedRequest<Command: LaneCommand>: Canonical {
  public let hash: Digest
  public let command: Command
  /// The request's position in the order of arrival.
  var arrival: UInt64 = 0
  var isProposed = false

  public init(hash: Digest, command: Command) {
    self.hash = hash
    self.command = command
  }
}
