public import NocturneKit

extension LedgerProjection {
  /// Indices into the propositions of ``schema``.
  enum PropositionID: Int {
    case joined, submitted, rejected, ordered, executed, bound, accepted, outcome, final, discarded
    case shown, shownFinal, delivered, cluster, view, healed
    case stored, finalSlot, coreHeight, summary, submitting, height
    case candidate, resolved, chose, claimed, missed, voted, prepared, abandoned
  }

  /// Indices into the parameters of ``schema``.
  enum ParameterID: Int { case within, replicas, quorum, lag }

  /// The propositions and parameters that formulas can name.
  public static let schema = FactSchema(
    corePropositions + OperatorFact.propositions + ReadFact.propositions,
    parameters: ["within", "replicas", "quorum", "lag"])

  static let corePropositions = [
    Proposition(
      "joined", [.init("client", .digest)], "A correct client with this key exists."),
    Proposition(
      "submitted", [.init("command", .digest), .init("request", .number)],
      "A correct client signed the command of a request."),
    Proposition(
      "rejected", [.init("replica", .number), .init("command", .digest)],
      "A replica rejected a request."),
    Proposition(
      "ordered",
      [.init("replica", .number), .init("slot", .number), .init("batch", .digest)],
      "A replica saw a batch decided for a slot.", slot: 1, verb: "decided"),
    Proposition(
      "exec",
      [.init("replica", .number), .init("slot", .number), .init("execution", .digest)],
      "A replica executed a slot.", slot: 1, verb: "computed"),
    Proposition(
      "bound",
      [
        .init("replica", .number), .init("slot", .number), .init("session", .name),
        .init("sequence", .number), .init("event", .digest), .init("previous", .digest),
        .init("time", .time),
      ], "An event of a session is durable with a replica.", slot: 1),
    Proposition(
      "accepted",
      [
        .init("replica", .number), .init("slot", .number), .init("client", .digest),
        .init("lane", .number), .init("number", .number), .init("place", .number),
        .init("command", .digest),
      ],
      "A command is accepted and durable with a replica; `place` is its position in the log.",
      slot: 1),
    Proposition(
      "outcome",
      [
        .init("replica", .number), .init("slot", .number), .init("command", .digest),
        .init("outcome", .digest),
      ], "The event or receipt of a command is durable with a replica.", slot: 1, verb: "stored"),
    Proposition(
      "final", [.init("replica", .number), .init("command", .digest)],
      "A replica holds the proof that a command's event is final."),
    Proposition(
      "discarded", [.init("replica", .number), .init("command", .digest)],
      "A replica holds the proof that a command's receipt is final."),
    Proposition(
      "shown",
      [
        .init("client", .number), .init("slot", .number), .init("command", .digest),
        .init("outcome", .digest),
      ], "A client accepts an outcome as committed.", lifetime: .pulsed),
    Proposition(
      "shownFinal",
      [
        .init("client", .number), .init("slot", .number), .init("command", .digest),
        .init("outcome", .digest), .init("needed", .number),
      ],
      "A client accepts an outcome as final; `needed` correct replicas must store it.",
      lifetime: .pulsed),
    Proposition(
      "delivered",
      [
        .init("client", .number), .init("session", .name), .init("sequence", .number),
        .init("event", .digest), .init("before", .digest),
      ], "An event was delivered to a subscriber; `before` is the previous event, or 0."),
    Proposition(
      "cluster",
      [.init("replicas", .number), .init("faults", .number), .init("quorum", .number)],
      "The sizes of the cluster, as a client has them."),
    Proposition(
      "view",
      [.init("replica", .number), .init("view", .number), .init("before", .number)],
      "A replica has entered a view; `before` is its previous view."),
    Proposition(
      "healed", [], "GST has passed; progress is required within the bound."),
    Proposition(
      "stored", [.init("replica", .number), .init("outcome", .digest)],
      "A replica stores an outcome, in a slot record or in a snapshot.", lifetime: .revocable),
    Proposition(
      "finalSlot", [.init("replica", .number), .init("slot", .number)],
      "A replica holds the proof that an outcome of a slot is final.", slot: 1),
    Proposition(
      "coreHeight", [.init("replica", .number), .init("slot", .number)],
      "After GST, a replica of the core has executed all slots up to this one.",
      lifetime: .revocable),
    Proposition(
      "summary",
      [
        .init("replica", .number), .init("interval", .number), .init("first", .number),
        .init("counted", .number), .init("rejected", .number), .init("time", .time),
        .init("end", .time),
      ],
      "A replica summarises an interval. `first` is the earliest interval allowed, `counted` is the "
        + "count in the summary, `rejected` the true count, and `end` the earliest time allowed.",
      lifetime: .pulsed),
    Proposition(
      "submitting", [.init("command", .digest)], "A correct client signs a command.",
      lifetime: .pulsed),
    Proposition(
      "height", [.init("replica", .number), .init("slot", .number)],
      "A replica has executed all slots up to this one.", lifetime: .revocable),
    Proposition(
      "candidate",
      [
        .init("replica", .number), .init("view", .number), .init("slot", .number),
        .init("batch", .digest), .init("utility", .number),
      ],
      "A replica chooses among batches for a slot of a new view; its utility is the view that a batch is prepared in.",
      lifetime: .pulsed),
    Proposition(
      "resolved",
      [
        .init("replica", .number), .init("view", .number), .init("slot", .number),
        .init("batch", .digest),
      ], "A replica has chosen this batch for a slot of a new view.", lifetime: .pulsed),
    Proposition(
      "chose", [.init("replica", .number), .init("candidates", .digest), .init("batch", .digest)],
      "A replica chose among different batches; `candidates` identifies them, with their slot and views."
    ),
    Proposition(
      "claimed",
      [
        .init("client", .digest), .init("lane", .number), .init("number", .number),
        .init("command", .digest),
      ], "A client gave a command this sequence number, whether or not it was accepted."),
    Proposition(
      "missed", [.init("replica", .number), .init("proposals", .number)],
      "The number of proposals since a replica of the core last voted.", lifetime: .revocable),
    Proposition("voted", voteFields, "A replica has sent its PREPREPARE or PREPARE.", slot: 3),
    Proposition("prepared", voteFields, "A replica has a prepared certificate.", slot: 3),
    Proposition(
      "abandoned", [.init("command", .digest)],
      "A client has stopped for good with this command open."),
  ]

  private static let voteFields =
    ["replica", "epoch", "view", "slot"].map { Proposition.Field($0, .number) }
    + [.init("batch", .digest)]
}
