import Diagnostics

extension ScenarioDiagnostic {
  static let caseExplanations: KeyValuePairs<Self, Explanation> = [
    .badExpression: Explanation(
      "An expression cannot be read",
      "Expected figures may be sums of products: quantities with units, numbers, and names of "
        + "let:. A product has one quantity at most.",
      example: "visible.p50: 160 ms * 3 ms\n\n# mended\nvisible.p50: 160 ms + 3 * $replicaDelay"),
    .badPath: Explanation(
      "A path leads to no field",
      "--set, cases: and sweep: name a field by its path, joined by dots: clients.load.rate, "
        + "links.default.delay, crashes.0.at; or a value of let: by its name.",
      example: "--set link.default.delay=5ms\n\n# mended\n--set links.default.delay=5ms"),
    .badDraw: Explanation(
      "Drawn values do not fit the scenario",
      "Every value that draw: may put into a field is tried before the first run: the values of "
        + "oneOf, the ends of ranges, and the ends of neighbouring ranges together.",
      example: "pauses: [{node: replica 0, at: 1 s, until: 3 s}]\n"
        + "draw: {pauses.0.until: {between: [1 s, 5 s]}}\n\n"
        + "# mended\ndraw: {pauses.0.until: {between: [2 s, 5 s]}}"),
    .duplicateCase: Explanation(
      "Two cases have one name",
      "Results are filed under a case's name. Names come from cases: and from the values of "
        + "sweep:, which must differ.",
      example: "sweep: {n: [4, 4]}\n\n# mended\nsweep: {n: [4, 7]}"),
    .tooManyCases: Explanation(
      "The file makes too many cases",
      "Each entry of cases: is combined with every combination of sweep:. The limit is "
        + "10,000 cases, or fewer for a long file. All cases and canaries together may hold "
        + "5,000,000 values, and let: variables may expand to 2,000,000.",
      example: "sweep: {n: [ … 200 values … ], f: [ … 200 values … ]}"),
  ]

  static let validationExplanations: KeyValuePairs<Self, Explanation> = [
    .timesInverted: Explanation(
      "An interval ends before it begins",
      "All times count from the start of the run: `until` and `restart` are moments, not lengths.",
      example: "partitions: [{from: 60 s, until: 30 s, sides: [ … ]}]\n\n# mended\n"
        + "partitions: [{from: 60 s, until: 90 s, sides: [ … ]}]"),
    .overlappingSides: Explanation(
      "A node is on two sides of a partition",
      "Sides cannot reach each other, so they must not overlap. A node on no side is not "
        + "affected at all.",
      example: "sides: [replicas 0..2, replicas 2..3]\n\n# mended\n"
        + "sides: [replicas 0..1, replicas 2..3]"),
    .overlappingFaults: Explanation(
      "Two faults of a node exclude each other",
      "A periodic crash must end before it repeats. A node has at most one second copy.",
      example: "crashes: [{node: replica 0, at: 1 s, restart: 9 s, every: 5 s}]\n\n"
        + "# mended\ncrashes: [{node: replica 0, at: 1 s, restart: 3 s, every: 5 s}]"),
    .tooFewReplicas: Explanation(
      "There are fewer than 3f + 1 replicas",
      "With fewer, f Byzantine nodes can make two honest replicas decide differently (Pease, Shostak and "
        + "Lamport, 1980). To study that, set unsafe: true.",
      example: "n: 3\nf: 1\n\n# mended\nn: 4\nf: 1"),
    .quorumTooSmall: Explanation(
      "Two quorums may share no honest replica",
      "Two sets of Q out of n replicas share at least 2Q - n; agreement needs more than f. To "
        + "study a smaller quorum, set unsafe: true.",
      example: "n: 5\nf: 1\nquorum: 3\n\n# mended\nn: 5\nf: 1\nquorum: 4"),
    .tooManyByzantineNodes: Explanation(
      "More replicas are Byzantine than the system tolerates",
      "Its guarantees hold for f Byzantine nodes. To study more, set unsafe: true.",
      example: "n: 4\nbyzantine: [{nodes: replicas 2..3, behaviours: [silent]}]"),
    .misplacedBehaviour: Explanation(
      "The behaviour does not fit the node's role",
      """
      Many behaviours need one role: a client has no proposals to equivocate about. It is an \
      error if the behaviour fits none of the nodes, and a warning if it fits only some.
      """,
      example: "byzantine: [{nodes: client 0, behaviours: [equivocatePrePrepare]}]\n\n# mended\n"
        + "byzantine: [{nodes: replica 0, behaviours: [equivocatePrePrepare]}]"),
    .systemCheck: Explanation(
      "The system refuses a combination of values",
      "The system has a condition of its own on its parameters; the message says which.",
      example: "parameters: {checkpoint: 10, window: 64}\n\n# mended\n"
        + "parameters: {checkpoint: 16, window: 64}"),
    .notYetExecutable: Explanation(
      "The scenario is valid, but the engine cannot do this yet",
      "The system does not support this feature. This is a warning if a run can ignore the "
        + "feature, and an error otherwise.",
      example: "liveness: {after: 60 s, within: 10 s}"),
  ]
}
