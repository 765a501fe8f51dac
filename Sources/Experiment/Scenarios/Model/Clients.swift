/// The `clients:` section of a scenario: the number of clients and their workload.
public struct Clients: Hashable, Sendable {
  public internal(set) var count: Int
  /// How many commands one client can have open, each on a lane of its own.
  public internal(set) var lanes: Int
  /// The size of a command's payload in bytes.
  public internal(set) var payloadBytes: Int
  public internal(set) var load: Load
}
