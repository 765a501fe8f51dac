public import Determinism

/// Clients that share one load and one request mix.
public struct ClientGroup: Hashable, Sendable {
  /// The key under `clients.groups`; nil if the scenario does not divide its clients.
  public internal(set) var name: String?
  public internal(set) var nodes = NodeSet()
  public internal(set) var count: Int
  /// The maximum number of requests that one client has in flight.
  public internal(set) var lanes: Int
  public internal(set) var payloadBytes: Int
  public internal(set) var load: ClientLoadSettings
  /// The weight of each request kind, in the order of ``SystemSchema/requestKinds``.
  public internal(set) var mix: [Int]

  /// The path of the group's fields, as `--set` writes it.
  public var path: String { name.map { "clients.groups.\($0)" } ?? "clients" }

  /// The fields that counterexample shrinking may reduce, with their values. An unlimited number of
  /// commands counts as 2^20.
  public var sizes: [(path: String, value: Int)] {
    [("count", count), ("lanes", lanes), ("load.commands", load.commands ?? 1 << 20)]
      .map { ("\(path).\($0)", $1) }
  }
}

extension Scenario {
  /// The groups that have at least one client.
  public var activeClientGroups: [ClientGroup] { clientGroups.filter { $0.count > 0 } }

  /// The requests of all clients with this kind of load; nil if one has no limit.
  public func offeredCommands(_ model: ClientLoadSettings.LoopKind) -> Int? {
    let groups = activeClientGroups.filter { $0.load.model == model }
    let counts = groups.compactMap { group in group.load.commands.map { $0 * group.count } }
    return counts.count == groups.count ? counts.reduce(0, +) : nil
  }

  /// `open`, `closed`, or `mixed` if the client groups differ.
  public var loadModelName: String {
    let models = activeClientGroups.map(\.load.model)
    return models.contains(.closed) ? (models.contains(.open) ? "mixed" : "closed") : "open"
  }

  /// The time at which the last open-loop load ends; nil if any client is closed-loop.
  public var loadEnd: Ticks? {
    let ends = activeClientGroups.map { plannedEndTime(of: $0.load) }
    return ends.contains(nil) ? nil : ends.compactMap(\.self).max()
  }

  /// Returns the time at which an open-loop load stops; nil for a closed-loop load.
  func plannedEndTime(of load: ClientLoadSettings) -> Ticks? {
    guard load.model == .open else { return nil }
    let length = load.commands.map { commands in
      let rounds = UInt128((commands + load.batchSize - 1) / load.batchSize)
      return Ticks(
        UInt64(clamping: rounds * UInt128(load.rate.span.microseconds) / UInt128(load.rate.count)))
    }
    return min(load.start + (length ?? .never), duration - (load.drainTime ?? .zero))
  }
}
