import NocturneDeterminism

/// The liveness phase of a run: a quorum of correct nodes stabilises and must then make progress.
///
/// At ``at``, the nodes of ``core`` and ``clients`` restart or resume, and their store and clock
/// faults end. Links between them deliver within ``bound``. No planned fault affects them again.
/// A crashed client without a store stays down. All other crashes, pauses and partitions become
/// permanent.
package struct LivenessPhase: Equatable, Sendable {
  /// The quorum of correct replicas that must make progress.
  package var core: NodeSet
  /// The correct clients, whose faults also end at GST.
  package var clients: NodeSet
  /// The nodes that the phase does not restart.
  package var staysDown = NodeSet()
  /// The members of ``nodes`` that leave it if they stop for good. The others are brought back.
  package var leavesIfStopped = NodeSet()
  /// The stabilisation time (GST). A schedule's `heal` step overrides it.
  package var at: Ticks
  /// The deadline for completing every request, measured from stabilisation.
  package var within: Ticks
  /// The maximum message delay after stabilisation, Δ.
  package var bound: Ticks

  package init(core: NodeSet, clients: NodeSet, at time: Ticks, within: Ticks, bound: Ticks) {
    self.core = core
    self.clients = clients
    self.at = time
    self.within = within
    self.bound = bound
  }

  /// The replicas and clients that are free of faults after GST.
  package var nodes: NodeSet { core.union(clients) }
  /// Returns the bound on message delays between ``nodes``, with `time` as GST.
  package func partialSynchrony(gst time: Ticks) -> PartialSynchrony {
    PartialSynchrony(from: time, bound: bound, among: nodes)
  }
}
