/// A way to choose the faults of one run of a hunt.
public enum HuntStrategy: String, CaseIterable, Sendable {
  /// The scenario as it is written, with its own `draw:`.
  case seeds
  /// A random subset of all kinds of faults, at random times.
  ///
  /// - Source: Groce et al., *Swarm Testing* (ISSTA 2012).
  case swarm
  /// Messages get long-tailed delays or priorities, and timeouts overtake them.
  case delays
  /// Byzantine nodes run as two copies. Each round has its own leader and partition; programs
  /// are split by time.
  case twins
  /// Byzantine nodes make small changes to their messages. Some rounds are partitioned.
  case mutations
  /// Byzantine nodes of every role send forgeries, also out of turn.
  case forgeries
  /// Whoever leads is crashed, paused or isolated, again and again.
  case leaders
  /// Faults hit the node that has just emitted a fact, sent a message or begun a write.
  case triggers
  /// Long outages, clock steps, store faults, bursts, and clients that reach only some servers.
  case operation
  /// Writes fail, and the same nodes restart several times, also in the middle of their writes.
  case storage
  /// Nodes crash and never return, often in the middle of a broadcast or beside other faults.
  case deaths
  /// One classic schedule, such as a leader that sleeps through a failover, or a power loss.
  case stories
  /// Nothing is lost, delays are random, and nobody resends. Everything must complete all the same.
  case calm
}
