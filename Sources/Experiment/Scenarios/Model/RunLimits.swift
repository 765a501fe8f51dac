import NocturneDeterminism

/// The resource limits of a run. Reaching a limit makes the run inconclusive.
package struct RunLimits: Hashable, Sendable {
  /// The maximum number of events, such as deliveries and timeouts.
  package var events: UInt64 = 20_000_000
  /// The memory limit in bytes.
  package var memory: UInt64 = 4 << 30
  package var virtualTime = Ticks.never

  package init() {}

  /// The most events while virtual time stands still. A scenario that changes ``events`` has no
  /// such limit.
  package func eventsInOneInstant(nodes: Int) -> UInt64 {
    events == Self().events ? 250_000 + 8 * UInt64(nodes * nodes) : .max
  }

  static let type = FieldType.mapping("limits", Self()) {
    Field("events", \.events, .uint64InRange(1...(1 << 53 - 1)), .text("20M"))
      .about("The maximum number of events in a run: node inputs and planned faults.")
    Field("memory", \.memory, .memory)
      .about(
        "The memory limit of one run: queue, tables, messages in flight, stores, nodes and",
        "monitors. It is counted the same way on every machine.")
    Field("virtualTime", \.virtualTime, .durationOrNever).about("The maximum virtual time.")
  }
}
