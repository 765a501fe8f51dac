import NocturneKit

/// The commands that a client sends, and their timing. The default is one addition to a counter.
@Canonical
package struct LedgerWorkload: Hashable, Canonical {
  /// The change that each command makes.
  package enum Operation: UInt8, CaseIterable, Canonical {
    /// Adds 1 to a counter.
    case add
    /// Sets a value of ``LedgerWorkload/valueBytes`` bytes.
    case put
  }

  package var arrivals = Arrivals.closed(outstanding: 1, think: .zero, commands: 1)
  /// The sessions that the commands use, round robin.
  package var sessions = [Name(known: "main")]
  package var operation = Operation.add
  /// The number of keys that the commands use, round robin; at least 1.
  package var keys: UInt32 = 16
  package var valueBytes: UInt32 = 16
  /// The number of independent command streams; at least 1.
  package var lanes: UInt16 = 16
  /// The number of requests in flight per lane. The protocol allows 1; more tests the replicas'
  /// sequence number checks.
  package var perLane: UInt16 = 1
  /// Whether new requests go to all replicas, instead of one that forwards them to the primary.
  package var sendsToAllReplicas = false
  /// Whether the client uses `CongestionControl`.
  package var controlsCongestion = true
  /// With the value k, every k-th command is a teleport; 0 for none.
  package var teleportEvery: UInt16 = 0
  /// With the value k, every k-th command opens a session; 0 for none. Overrides `teleportEvery`.
  package var openEvery: UInt16 = 0
  /// The number of times that the client reads back each write; at most 255.
  package var reads: UInt16 = 0
  package var trust = TrustLevel.local

  var learnsFromOutcomes: Bool { teleportEvery > 0 || reads > 0 }

  /// The payload of a client's `number`-th command, from 1. `seed` generates the value of a `put`.
  func payload(number: UInt64, seed: UInt64) -> [UInt8] {
    let key = Name(known: "k\((number - 1) % UInt64(keys))")
    if operation == .add { return [StateOperation.add(key, 1)].canonicalBytes }
    var generator = SplitMix64(state: seed)
    let value = (0..<valueBytes).map { _ in UInt8(truncatingIfNeeded: generator.next()) }
    return [StateOperation.put(key, value)].canonicalBytes
  }
}
