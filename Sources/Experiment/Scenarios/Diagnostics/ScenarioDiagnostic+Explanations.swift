import NocturneDiagnostics

extension ScenarioDiagnostic {
  /// The text that `nocturne explain` prints. A test checks that every code has one.
  package var explanation: Explanation {
    guard let entry = Self.entries.first(where: { $0.code == self }) else {
      preconditionFailure("\(rawValue) has no explanation")
    }
    return entry.explanation
  }

  static let entries: [(code: ScenarioDiagnostic, explanation: Explanation)] =
    [
      syntaxExplanations, fieldExplanations, nameExplanations, caseExplanations,
      validationExplanations,
    ].joined().map { ($0, $1) }

  private static let syntaxExplanations: KeyValuePairs<Self, Explanation> = [
    .fileTooLarge: Explanation(
      "The file is larger than 8 MiB",
      "Scenario files and recorded commands are normally far smaller. Check that the path "
        + "names the right file.",
      example: "nocturne run results/trace.bin"),
    .notUTF8: Explanation(
      "The file is not UTF-8",
      "Scenario files are text in UTF-8. Save the file in that encoding; the place shown is the "
        + "first byte that does not fit.",
      example: "about: caf\\xe9"),
    .controlCharacter: Explanation(
      "The file holds a control character",
      "The only control characters allowed are tab, newline and carriage return. Others are"
        + " invisible and can change a value.",
      example: "name: noc\\x00happy"),
    .yamlSyntax: Explanation(
      "The file is not YAML 1.2",
      "The structure cannot be read: a bracket or quote is open, the indentation changes within "
        + "a mapping, a tab indents, or the space after a colon is missing. A value that begins "
        + "with one of > | & * ! % @ or with a quote needs quotes around it.",
      example: "links:\n  all: {delay: 25 ms\n\n# mended\nlinks:\n  all: {delay: 25 ms}"),
    .yamlAlias: Explanation(
      "Anchors and aliases are not allowed",
      "YAML can name a value with & and repeat it with *. Scenarios do that with let: instead, "
        + "so that the name can be swept and set from the command line.",
      example: "delay: &d 25 ms\n\n# mended\nlet: {d: 25 ms}\n… delay: $d"),
    .yamlTag: Explanation(
      "YAML tags are not allowed",
      "A tag such as !!int sets a value's type. In a scenario, the field determines the "
        + "type.",
      example: "n: !!int 4\n\n# mended\nn: 4"),
    .severalDocuments: Explanation(
      "A file holds one scenario",
      "A line with three dashes begins another document. Use one file for each scenario, or "
        + "cases: for variations of one.",
      example: "name: a\n---\nname: b"),
    .duplicateKey: Explanation(
      "A field is given twice", "A duplicate key is ambiguous. Remove one of the two.",
      example: "n: 4\nf: 1\nn: 7"),
    .keyNotText: Explanation(
      "The key of a mapping is not a string",
      "YAML allows lists and mappings as keys, but scenarios do not. An extra brace is a "
        + "common cause.",
      example: "{[a, b]: 1}"),
    .tooDeep: Explanation(
      "Values are nested too deeply",
      "No field needs more than ten levels; the limit is 64, with the values of let: in their "
        + "places.", example: "[[[[[[[[[[ … ]]]]]]]]]]"),
    .tooLarge: Explanation(
      "A size limit is exceeded",
      "A file may hold 200,000 values, and let: variables may expand to as many again. A "
        + "list may hold 10,000 items, and a schedule 100,000 steps. Split the scenario, or "
        + "generate the cases with sweep:.",
      example: "crashes: [ … 20,000 items … ]"),
  ]

  private static let fieldExplanations: KeyValuePairs<Self, Explanation> = [
    .unknownField: Explanation(
      "A mapping has no field of this name",
      "The hint lists the fields that are known here. The indentation decides to which mapping a "
        + "line belongs.",
      example: "client: {count: 2}\n\n# mended\nclients: {count: 2}"),
    .missingField: Explanation(
      "A field that must be given is missing",
      "Most fields have a default; this one has none, because no value would suit every scenario.",
      example: "crashes:\n  - {node: replica 0}\n\n# mended\ncrashes:\n"
        + "  - {node: replica 0, at: 2 s}"),
    .missingValue: Explanation(
      "A field is given without a value",
      "An empty value, ~ and null all mean nothing. Leave the whole field out to get its default.",
      example: "n:\n\n# mended\nn: 4"),
    .wrongShape: Explanation(
      "A value has the wrong shape for its field",
      "The value is a scalar where a list or mapping is expected, or the reverse.",
      example: "clients: 5\n\n# mended\nclients: {count: 5}"),
    .badValue: Explanation(
      "A value is invalid for its field", "The hint shows how a value is written.",
      example: "duration: soon\n\n# mended\nduration: 60 s"),
    .badUnit: Explanation(
      "A unit is missing or unknown",
      "Every duration, size, rate and probability needs a unit: 25 ms, 500 B, 200/s, 0.5 %.",
      example: "delay: 25\n\n# mended\ndelay: 25 ms"),
    .notWhole: Explanation(
      "A value is finer than its field's resolution",
      "Time runs in whole microseconds, sizes in bytes, and so on; nothing is rounded, so what is "
        + "written is what runs.",
      example: "delay: 1.5 us\n\n# mended\ndelay: 2 us"),
    .outOfRange: Explanation(
      "A value is outside of what its field allows",
      "The hint says what is allowed.", example: "loss: 120 %\n\n# mended\nloss: 20 %"),
    .badName: Explanation(
      "The text is not a valid name",
      "Names appear in field paths, file names and commands. A name has at most 64 letters, "
        + "digits, '-' and '_', and begins with a letter; a name under let: is not also a field.",
      example: "name: my scenario!\n\n# mended\nname: my-scenario"),
    .unknownWord: Explanation(
      "The field does not accept this word",
      "The field takes one of a few words; the hint lists them.",
      example: "crypto: fast\n\n# mended\ncrypto: ideal"),
    .noEffect: Explanation(
      "A field would not change the run",
      "The system does not implement it, it needs another field, or a later value replaces it.",
      example: "load: {think: 5 ms}\n\n# mended\nload: {model: closed, think: 5 ms}"),
    .conflictingFields: Explanation(
      "Two fields exclude each other",
      "The fields set the same thing in two ways, or cannot be combined.",
      example: "load: {rate: 200/s, every: 1 s}\n\n# mended\nload: {rate: 200/s}"),
  ]

  private static let nameExplanations: KeyValuePairs<Self, Explanation> = [
    .unknownSystem: Explanation(
      "There is no system of this name",
      "`nocturne list --systems` shows the systems. One in another language needs `--node COMMAND`.",
      example: "system: noctrune\n\n# mended\nsystem: nocturne"),
    .unknownParameter: Explanation(
      "The system has no parameter of this name",
      "Parameters belong to the system; the hint lists them. Options of a Byzantine behaviour "
        + "are parameters of the behaviour.",
      example: "parameters: {windows: 64}\n\n# mended\nparameters: {window: 64}"),
    .unknownOperator: Explanation(
      "The system has no operator of this name",
      "Only a system that declares `operators` can have a variant for each, as `flatnet` does.",
      example: "variant: {xavier: published}\n\n# mended\nvariant: published"),
    .unknownNode: Explanation(
      "There is no such node",
      "Nodes are named by group and number, from 0: replica 0, replicas 0..2, clients, all. How "
        + "many there are follows from n, clients: and the system's parameters.",
      example: "n: 4\ncrashes: [{node: replica 4, at: 1 s}]\n\n# mended\n… node: replica 3"),
    .unknownStore: Explanation(
      "The system's nodes have no such store", "The hint lists the stores.",
      example: "stores: {disk: {delay: 1 ms}}\n\n# mended\nstores: {ledger: {delay: 1 ms}}"),
    .unknownTimer: Explanation(
      "The system has no timer of this name", "The hint lists the timers.",
      example: "schedule:\n  - timer: {node: replica 1, name: overdue}"),
    .unknownMessage: Explanation(
      "The system has no message type of this name", "The hint lists the types.",
      example: "schedule:\n  - deliver: {type: PREPREPAR, from: replica 0, to: replica 1}"),
    .unknownOperation: Explanation(
      "The system has no operation of this name",
      "Only operations of the system have costs; the hint lists them.",
      example: "costs: {sing: 64 us}\n\n# mended\ncosts: {sign: 64 us}"),
    .unknownBehaviour: Explanation(
      "The system has no Byzantine behaviour of this name", "The hint lists the behaviours.",
      example: "behaviours: [equivocates]\n\n# mended\nbehaviours: [equivocate]"),
    .unknownProperty: Explanation(
      "The system has no property of this name",
      "`nocturne list --systems` shows them; so does the hint.",
      example: "properties: [Agrement]\n\n# mended\nproperties: [Agreement]"),
    .unknownExpectation: Explanation(
      "Neither a property nor a figure has this name",
      "An expectation names a property of the system, such as Agreement, or a figure, such as "
        + "visible.p50 or completed.",
      example: "expect: {visible.p55: 160 ms}\n\n# mended\nexpect: {visible.p50: 160 ms}"),
    .unknownMutant: Explanation(
      "The system has no mutant of this name", "`nocturne list --mutants` shows them.",
      example: "mutant: noPreparedCary"),
    .unknownLet: Explanation(
      "A variable is not defined under let:",
      "$name stands for a value of let:. Expectations can also use the names n and f.",
      example: "let: {replicaDelay: 25 ms}\n… delay: $replicaDelai"),
    .circularLet: Explanation(
      "A let: variable refers to itself",
      "A variable may refer to other variables, but not to itself, even indirectly.",
      example: "let: {a: $b, b: $a}"),
  ]

  private static let caseExplanations: KeyValuePairs<Self, Explanation> = [
    .badExpression: Explanation(
      "An expression cannot be read",
      "Expected figures may be sums of products: quantities with units, numbers, and names of "
        + "let:. A product has one quantity at most.",
      example: "visible.p50: 160 ms * 3 ms\n\n# mended\nvisible.p50: 160 ms + 3 * $replicaDelay"),
    .badPath: Explanation(
      "The path does not name a field",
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
      "Two cases have the same name",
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

  private static let validationExplanations: KeyValuePairs<Self, Explanation> = [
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
      "There are too few replicas for f",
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
