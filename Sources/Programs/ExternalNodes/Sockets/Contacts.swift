import NocturneKit
import NocturneOutcomes

/// Which programs have tried to reach a server, and which of them one has accepted.
struct Contacts: Equatable {
  /// The nodes that have opened a connection, or sent a datagram, to anything but their own server.
  var callers: NodeSet = NodeSet()
  /// The nodes from which another node's program has accepted a connection, or got a datagram.
  var accepted: NodeSet = NodeSet()

  mutating func merge(_ other: Self) {
    callers = callers.union(other.callers)
    accepted = accepted.union(other.accepted)
  }

  /// One for each client that has called.
  func sightings(of roles: [NodeRole]) -> [Sighting] {
    roles.enumerated().filter { $1.settings.isClient && callers.contains(NodeID($0)) }.map {
      Sighting(
        .connection, $1.name, path: "roles.\($1.name)", isSeen: accepted.contains(NodeID($0)))
    }
  }
}
