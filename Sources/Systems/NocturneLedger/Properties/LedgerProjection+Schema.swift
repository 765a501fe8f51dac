import NocturneKit
import NocturneDiagnostics

extension LedgerProjection {
  /// Indices into the propositions of ``schema``.
  enum PropositionID: Int {
    case joined, submitted, rejected, ordered, executed, bound, accepted, outcome, final, discarded
    case shown, shownFinal, delivered, cluster, view, healed
    case stored, finalSlot, coreHeight, summary, submitting, height
    case candidate, resolved, chose, claimed, missed, voted, prepared, abandoned, durable, anchored
  }

  /// Indices into the parameters of ``schema``.
  enum ParameterID: Int { case within, replicas, quorum, lag }

  /// The propositions and parameters that formulas can name.
  package static let schema = FactSchema(
    corePropositions + OperatorFact.propositions + ReadFact.propositions,
    parameters: ["within", "replicas", "quorum", "lag"])

  static let corePropositions = [
    Proposition("joined", [.clientKey], "A correct client with this key exists."),
    Proposition(
      "submitted", [.command, .init("request", .number)],
      "A correct client signed the command of a request."),
    Proposition("rejected", [.replica, .command], "A replica rejected a request."),
    Proposition(
      "ordered", [.replica, .slot, .batch],
      "A replica saw a batch decided for a slot.", slot: 1, verb: "decided"),
    Proposition(
      "exec", [.replica, .slot, .init("execution", .digest)],
      "A replica executed a slot.", slot: 1, verb: "computed"),
    Proposition(
      "bound",
      [
        .replica, .slot, .init("session", .name), .init("sequence", .number),
        .init("event", .digest), .init("previous", .digest), .init("time", .time),
      ],
      "An event of a session is durable with a replica.", slot: 1),
    Proposition(
      "accepted",
      [
        .replica, .slot, .clientKey, .init("lane", .number), .init("number", .number),
        .init("place", .number), .command,
      ],
      "A command is accepted and durable with a replica; `place` is its position in the log.",
      slot: 1),
    Proposition(
      "outcome", [.replica, .slot, .command, .outcome],
      "The event or receipt of a command is durable with a replica.", slot: 1, verb: "stored"),
    Proposition(
      "final", [.replica, .command], "A replica holds the proof that a command's event is final."),
    Proposition(
      "discarded", [.replica, .command],
      "A replica holds the proof that a command's receipt is final."),
    Proposition(
      "shown", [.client, .slot, .command, .outcome],
      "A client accepts an outcome as committed.", lifetime: .pulsed),
    Proposition(
      "shownFinal", [.client, .slot, .command, .outcome, .init("needed", .number)],
      "A client accepts an outcome as final; `needed` correct replicas must store it.",
      lifetime: .pulsed),
    Proposition(
      "delivered",
      [
        .client, .init("session", .name), .init("sequence", .number), .init("event", .digest),
        .init("before", .digest),
      ],
      "An event was delivered to a subscriber; `before` is the previous event, or 0."),
    Proposition(
      "cluster", [.init("replicas", .number), .init("faults", .number), .init("quorum", .number)],
      "The sizes of the cluster, as a client has them."),
    Proposition(
      "view", [.replica, .view, .init("before", .number)],
      "A replica has entered a view; `before` is its previous view."),
    Proposition("healed", [], "The liveness phase has begun."),
    Proposition(
      "stored", [.replica, .outcome],
      "A replica stores an outcome, in a slot record or in a snapshot.", lifetime: .durable),
    Proposition(
      "finalSlot", [.replica, .slot],
      "A replica holds the proof that an outcome of a slot is final.", slot: 1),
    Proposition(
      "coreHeight", [.replica, .slot],
      "After GST, a replica of the core has executed all slots up to this one.",
      lifetime: .durable),
    Proposition(
      "summary",
      [
        .replica, .init("interval", .number), .init("first", .number), .init("counted", .number),
        .init("rejected", .number), .init("time", .time), .init("end", .time),
      ],
      "A replica summarises an interval. `first` is the earliest interval allowed, `counted` is the "
        + "count in the summary, `rejected` the true count, and `end` the earliest time allowed.",
      lifetime: .pulsed),
    Proposition("submitting", [.command], "A correct client signs a command.", lifetime: .pulsed),
    Proposition(
      "height", [.replica, .slot],
      "A replica has executed all slots up to this one.", lifetime: .durable),
    Proposition(
      "candidate", [.replica, .view, .slot, .batch, .init("utility", .number)],
      "A replica chooses among batches for a slot of a new view; its utility is the view that a batch is prepared in.",
      lifetime: .pulsed),
    Proposition(
      "resolved", [.replica, .view, .slot, .batch],
      "A replica has chosen this batch for a slot of a new view.", lifetime: .pulsed),
    Proposition(
      "chose", [.replica, .init("candidates", .digest), .batch],
      "A replica chose among different batches; `candidates` identifies them, with their slot and views."
    ),
    Proposition(
      "claimed", [.clientKey, .init("lane", .number), .init("number", .number), .command],
      "A client gave a command this sequence number, whether or not it was accepted."),
    Proposition(
      "missed", [.replica, .init("proposals", .number)],
      "The number of proposals since a replica of the core last voted.", lifetime: .durable),
    Proposition("voted", voteFields, "A replica has sent its PREPREPARE or PREPARE.", slot: 3),
    Proposition("prepared", voteFields, "A replica has a prepared certificate.", slot: 3),
    Proposition("abandoned", [.command], "A client has stopped for good with this command open."),
    Proposition(
      "durable", [.replica, .slot, .init("execution", .digest)],
      "A replica has stored the record of a slot.", slot: 1, verb: "stored"),
    Proposition(
      "anchored", [.replica, .slot, .init("execution", .digest)],
      "A replica has sent its ANCHOR for a slot.", slot: 1),
  ]

  private static let voteFields: [Proposition.Field] = [
    .replica, .init("epoch", .number), .view, .slot, .batch,
  ]
}

// The fields that several propositions have.
extension Proposition.Field {
  fileprivate static let clientKey = Self("client", .digest)
  fileprivate static let command = Self("command", .digest)
  fileprivate static let replica = Self("replica", .number)
  fileprivate static let slot = Self("slot", .number)
  fileprivate static let batch = Self("batch", .digest)
  fileprivate static let outcome = Self("outcome", .digest)
  fileprivate static let client = Self("client", .number)
  fileprivate static let view = Self("view", .number)
}

extension Ledger {
  static let propertyTexts = [
    ("NocturneLedger", PackageResources.NocturneLedger_properties),
    ("Operators", PackageResources.Operators_properties),
    ("Reads", PackageResources.Reads_properties),
  ].map { SourceText(name: $0 + ".properties", bytes: $1) }

  /// The parsed formulas of the `.properties` files.
  static let propertyFiles = propertyTexts.map { PropertyFile<LedgerProjection>($0) }

  /// The ledger's properties. Those that end in `_pub` are the forms published in the paper.
  package static let properties = propertyFiles.flatMap(\.all)
}
