/// The kind of an event of class `fault`. The raw value is part of the trace digest.
///
/// A queue entry stores the kind in `from`. Its `slot` is a host index or an index into the fault
/// plan.
enum FaultAction: UInt8 {
  case start
  case crash
  case pause
  case resume
  case beginPartition
  case endPartition
  /// A crashed node restarts. The trace records this as `start`.
  case restart
  /// The liveness phase begins.
  case beginLivenessPhase
  /// The first byte of a message reaches a node with limited bandwidth. Traces do not show it.
  case reachDownlink

  /// The name of the action in traces.
  var traceName: String {
    switch self {
    case .start: "start"
    case .crash: "crash"
    case .pause: "pause"
    case .resume: "resume"
    case .beginPartition: "cut"
    case .endPartition: "heal"
    case .restart: "restart"
    case .beginLivenessPhase: "heal core"
    case .reachDownlink: "arrival"
    }
  }
}
