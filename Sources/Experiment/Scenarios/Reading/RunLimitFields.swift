import Determinism

/// Declares and parses the fields of `limits:`.
enum RunLimitFields {
  private static let events = Field(
    "events", FieldType<UInt64>.uint64InRange(1...(1 << 53 - 1)), "20M",
    "The maximum number of events in a run: node inputs and planned faults.")
  private static let memory = Field(
    "memory", FieldType<UInt64>.memory, "4 GiB",
    """
    The memory limit of one run: queue, tables, messages in flight, stores, nodes and monitors. It \
    is counted the same way on every machine.
    """)
  private static let virtualTime = Field(
    "virtualTime", FieldType<Ticks>.durationOrNever, "never", "The maximum virtual time.")

  static let kind = FieldType<RunLimits>.mappingWithFields("limits", [events, memory, virtualTime])
  {
    RunLimits(events: $0[events], memory: $0[memory], virtualTime: $0[virtualTime])
  }
}
