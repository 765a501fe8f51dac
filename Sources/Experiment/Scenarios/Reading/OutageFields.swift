import Determinism
import Faults

/// Declares and parses the fields of `crashes:`.
enum CrashFields {
  private static let node = Field(
    "node", FieldType<NodeSet>.nodes, absent: .required(placeholder: []), "The nodes that crash."
  )
  private static let at = Field(
    "at", FieldType<Ticks>.duration, absent: .required(placeholder: .zero), "The time of the crash."
  )
  private static let restart = Field(
    "restart", FieldType<Ticks>.durationOrNever, "never",
    "The time at which the nodes restart from their stores.")

  private static let every = Field.optional(
    "every", FieldType<Ticks>.positiveDuration, description: "once",
    "Repeats the crash with this period.")

  static let kind = FieldType<Outage>.mappingWithFields("a crash", [node, at, restart, every]) {
    reader in
    let (start, end) = reader.readInterval(at, restart)
    let period = reader[every]
    if let period, end - start >= period {
      reader.context.report(
        .overlappingFaults, reader.location(of: every),
        "the node is down for longer than the \(durationText(period)) after which it crashes again",
        hint: "let it restart before")
    }
    return Outage(nodes: reader[node], from: start, until: end, every: period ?? .never)
  }
}

/// Declares and parses the fields of `pauses:`.
enum PauseFields {
  private static let node = Field(
    "node", FieldType<NodeSet>.nodes, absent: .required(placeholder: []), "The nodes that pause.")
  private static let at = Field(
    "at", FieldType<Ticks>.duration, absent: .required(placeholder: .zero), "The start time.")
  private static let until = Field(
    "until", FieldType<Ticks>.durationOrNever, absent: .required(placeholder: .never),
    "The end time.")

  static let kind = FieldType<Outage>.mappingWithFields("a pause", [node, at, until]) { reader in
    let (start, end) = reader.readInterval(at, until)
    return Outage(nodes: reader[node], from: start, until: end)
  }
}
