public import Determinism

/// The timing of a client's commands.
public struct ClientLoadSettings: Hashable, Sendable {
  /// Open-loop or closed-loop load.
  public enum LoopKind: String, CaseIterable, Sendable {
    /// The client sends at a given rate, regardless of replies.
    case open
    /// The client sends the next command when it gets a reply.
    case closed
  }

  /// The arrival process of an open-loop load.
  public enum ArrivalProcess: String, CaseIterable, Sendable {
    /// Commands are evenly spaced.
    case constant
    case poisson
    /// Bursts of simultaneous commands are evenly spaced.
    case burst
  }

  public internal(set) var model: LoopKind
  public internal(set) var pattern: ArrivalProcess
  /// The rate of one client's commands, or of its bursts.
  public internal(set) var rate: Rate
  /// The number of commands in a burst.
  public internal(set) var burst: Int
  /// The number of commands that a closed-loop client keeps in flight.
  public internal(set) var outstanding: Int
  /// A closed-loop client's think time between a reply and its next command.
  public internal(set) var thinkTime: Delay
  /// The number of commands per client; nil means unlimited.
  public internal(set) var commands: Int?
  /// When the load begins.
  public internal(set) var start: Ticks
  /// Whether all clients send at the same instants.
  public internal(set) var isInPhase: Bool
  /// The drain time: an open-loop load stops this long before the end of the run.
  public internal(set) var drainTime: Ticks?

  /// The number of open-loop commands that become due simultaneously.
  var batchSize: Int { pattern == .burst ? burst : 1 }
}
