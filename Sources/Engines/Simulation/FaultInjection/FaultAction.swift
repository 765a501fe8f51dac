/// The kind of a fault event. The raw value is part of the trace digest.
///
/// `EventQueue.Entry.from` holds the kind, and `slot` holds a host index or a fault plan index.
enum FaultAction: UInt8 {
  case start
  case crash
  case pause
  case resume
  case beginPartition
  case endPartition
  /// A crashed node restarts. The trace records this as `start`.
  case restart
  case beginLivenessPhase
  /// The first byte of a message reaches a node with limited bandwidth. Traces do not show it.
  case reachDownlink
  /// A connection is reset. `slot` holds both ends, 16 bits each.
  case reset
  /// GST ends the partitions of connections and reliable links. Traces do not show it.
  case reconnect
  /// `slot` holds the index of the pause.
  case pauseTask, resumeTask

  var traceName: String {
    switch self {
    case .start, .crash, .pause, .resume, .restart, .reset, .reconnect: "\(self)"
    case .pauseTask: "pause a task"
    case .resumeTask: "resume a task"
    case .beginPartition: "cut"
    case .endPartition: "heal"
    case .beginLivenessPhase: "heal core"
    case .reachDownlink: "arrival"
    }
  }
}
