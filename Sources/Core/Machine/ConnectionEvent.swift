/// A change of the connection between two servers, as in TCP.
///
/// For each peer a node gets `connected`, some messages, `disconnected`, and so on. These messages
/// are the first few that the peer has sent on that connection, in order and each once. What a node
/// sends without a connection is lost.
///
/// Two servers connect whenever both are up and no partition is between them. A crash, a partition
/// or a lost message resets the connection. Each end learns of that in its own time, and an end
/// that has not yet learned of the connection never does. Links to clients carry datagrams.
public enum ConnectionEvent: CaseIterable, Sendable {
  case connected, disconnected
}

/// The labels of the messages that report a system's connection events.
package struct ConnectionLabels: Sendable {
  private let connected: UInt8
  private let disconnected: UInt8

  /// Returns nil if the system has no connections.
  package init?<S: System>(of system: S.Type) {
    let labels = ConnectionEvent.allCases.compactMap { S.message(for: $0)?.label }
    if labels.isEmpty { return nil }
    precondition(
      labels.count == 2 && labels[0] != labels[1], "each connection event needs its own message")
    connected = labels[0]
    disconnected = labels[1]
  }

  /// The event that a message reports; nil for a message that nodes send.
  package func event(of label: UInt8) -> ConnectionEvent? {
    label == connected ? .connected : label == disconnected ? .disconnected : nil
  }
}
