import Determinism

/// The fields of `limits:`.
enum LimitFields {
  private static let events = Field(
    "events", Kind<UInt64>.largeCount(1...(1 << 53 - 1)), "20M",
    "The most events in one run: inputs of nodes, and planned faults.")
  private static let memory = Field(
    "memory", Kind<UInt64>.memory, "4 GiB",
    """
    The most memory for one run: queue, tables, messages in flight, stores, nodes and monitors. It \
    is counted the same way on every machine.
    """)
  private static let virtualTime = Field(
    "virtualTime", Kind<Ticks>.durationOrNever, "never", "Virtual time.")

  static let kind = Kind<RunLimits>.object("limits", [events, memory, virtualTime]) {
    RunLimits(events: $0[events], memory: $0[memory], virtualTime: $0[virtualTime])
  }
}
