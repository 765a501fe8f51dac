import Determinism
import Faults

/// Declares and parses the fields of `check:`.
enum CheckFields {
  private static let with = Field(
    "with", withMap, "{}", "Overrides that apply only to `check`.")
  private static let network = Field(
    "network", Kind<ClusterNetwork>.keyword("network"), "bag",
    "`set`: a message can be delivered repeatedly; `bag`: once, in any order; `fifo`: "
      + "once, in order.")
  private static let time = Field(
    "time", timeKind, "untimed", "`untimed`: a timer may fire at any time; or `{ticks: 12}`.")
  private static let commands = Field(
    "commands", Kind<Int>.count(0...Check.most), "1",
    "The total number of commands from all clients.")
  private static let timers = Field(
    "timers", timersKind, "0",
    "How often each node's timers may fire. `{retry: 1}` allows only the named timers, that many times in a row."
  )
  private static let views = Field.optional(
    "views", Kind<Int>.count(1...1_000), saying: "unlimited",
    "The number of views, counted from 0. Timers do not fire in the last view.")
  private static let budgets = Field(
    "budgets", BudgetFields.kind, "{}", "The maximum number of faults of each kind.")
  private static let crashing = Field(
    "crashing", Kind<NodeSet>.nodes, "[]", "The nodes that may crash; all nodes if empty.")
  private static let byzantine = Field(
    "byzantine", AdversaryFields.kind, "{}",
    "Byzantine nodes that may send any message they can construct.")
  private static let heals = Field(
    "heals", Kind<Bool>.boolean, "false",
    """
    Whether the network stabilises when no step is required any more: messages arrive, Byzantine \
    nodes are silent, nodes resend, and pending timeouts fire.
    """
  )
  private static let symmetry = Field(
    "symmetry", Kind.list(of: Kind<NodeSet>.nodes), "[]",
    "Sets of interchangeable nodes, for `--reduce symmetry`.")
  private static let reduce = Field.optional(
    "reduce", Kind<Check.Reduction>.keyword("reduction"), saying: "no reduction",
    "The default of `--reduce`.")
  private static let limits = Field(
    "limits", CheckLimitFields.kind, "{}", "The resource limits of the search.")
  private static let expect = Field(
    "expect", ExpectationParser.forModelChecking, "{}",
    "The expected verdict of a property, or value of a count.")

  static let kind = Kind<Check>.object(
    "an exploration",
    [
      with, network, time, commands, timers, views, budgets, crashing, byzantine, heals, symmetry,
      reduce, limits, expect,
    ]
  ) {
    Check(
      with: $0[with], network: $0[network], time: $0[time], commands: $0[commands],
      timers: $0[timers], views: $0[views], budgets: $0[budgets], crashing: $0[crashing],
      byzantine: $0[byzantine], heals: $0[heals], symmetry: $0[symmetry], reduction: $0[reduce],
      limits: $0[limits],
      expectations: $0[expect]
    )
  }

  private static let withMap = Kind<[Named<String>]>.map(
    from: "field paths", to: Kind<String>.rawText
  ) { $1.checkPath($0) }

  private static let timerCount = Kind<Int>.count(0...Check.most)
  private static let timerMap = Kind<[Named<Int>]>.map(from: "timers", to: timerCount) {
    $1.checkTimer($0)
  }

  private static let timersKind = Kind<Check.Timers>(
    shape: .either([timerCount.shape, timerMap.shape]),
    read: { node, reading in
      guard case .mapping = node.content else {
        return timerCount.read(node, reading).map { .all($0) }
      }
      return timerMap.read(node, reading).map { counts in
        .kinds(
          counts.map { each in
            let label = reading.system.timers.firstIndex(of: each.name) ?? 0
            return Check.TimerCount(name: each.name, label: UInt8(label), count: each.value)
          })
      }
    },
    write: { timers in
      switch timers {
      case .all(let count): "\(count)"
      case .kinds(let counts):
        "{\(counts.map { "\($0.name): \($0.count)" }.joined(separator: ", "))}"
      }
    })

  private static let ticks = Field(
    "ticks", Kind<Int>.count(1...1_000_000), absent: .required(placeholder: 1),
    "The maximum number of ticks.")
  private static let ticked = Kind<Check.Time>.object("a clock", [ticks]) { .ticks($0[ticks]) }

  private static let timeKind = Kind<Check.Time>(
    shape: .either([.words(["untimed"]), ticked.shape]),
    read: { node, reading in
      if case .mapping = node.content { return ticked.read(node, reading) }
      let word = Kind<String>.readKeyword(node, reading, words: ["untimed"], noun: "clock")
      return word.map { _ in .untimed }
    },
    write: { if case .untimed = $0 { "untimed" } else { nil } })
}

/// Declares and parses the fields of `check: budgets:`.
enum BudgetFields {
  private static func budgetField(_ name: String, _ about: String) -> Field<Int> {
    Field(name, Kind<Int>.count(0...Check.most), "0", about)
  }

  private static let drop = budgetField("drop", "Lost messages.")
  private static let duplicate = budgetField("duplicate", "Messages delivered twice.")
  private static let crash = budgetField("crash", "Crashes.")
  private static let restart = budgetField("restart", "Restarts after a crash.")
  private static let store = budgetField("store", "Store faults.")

  static let kind = Kind<Check.Budgets>.object(
    "budgets", [drop, duplicate, crash, restart, store]
  ) {
    Check.Budgets(
      drop: $0[drop], duplicate: $0[duplicate], crash: $0[crash], restart: $0[restart],
      store: $0[store])
  }
}

/// Declares and parses the fields of `check: byzantine:`.
enum AdversaryFields {
  private static let nodes = Field("nodes", Kind<NodeSet>.nodes, "[]", "The Byzantine nodes.")
  private static let closure = Field(
    "closure", closureKind, "{}", "Bounds on the messages that Byzantine nodes may send.")
  private static let perTypeViewSlot = Field(
    "perTypeViewSlot", Kind<Int>.count(0...1_000), "1",
    "The maximum number of distinct messages with the same type, view and slot.")

  private static let types = Field(
    "types",
    Kind.list(of: Kind<String>.declaredName("message", .unknownMessage) { $0.system.messages }),
    "[]",
    "The allowed message types; all types if empty.")

  private static let closureKind = Kind<Check.Closure>.object(
    "a closure", [perTypeViewSlot, types]
  ) {
    Check.Closure(perTypeViewSlot: $0[perTypeViewSlot], types: $0[types])
  }

  static let kind = Kind<Check.Adversary>.object("an adversary", [nodes, closure]) {
    Check.Adversary(nodes: $0[nodes], closure: $0[closure])
  }
}

/// Declares and parses the fields of `check: limits:`.
enum CheckLimitFields {
  private static let states = Field(
    "states", Kind<UInt64>.largeCount(1...(1 << 53 - 1)), "50M",
    "The maximum number of distinct states.")
  private static let memory = Field("memory", Kind<UInt64>.memory, "4 GiB", "The memory limit.")

  static let kind = Kind<Check.Limits>.object("limits of an exploration", [states, memory]) {
    Check.Limits(states: $0[states], memory: $0[memory])
  }
}

extension Kind where Value == String {
  /// Accepts any YAML value, and keeps it as one line of text.
  static var rawText: Kind {
    Kind(
      shape: .anything("a value of the field"), read: { node, _ in node.flowText },
      write: { $0 })
  }
}

extension Reading {
  /// Returns whether the key names one of the system's timers. Reports an error if not.
  func checkTimer(_ entry: YAMLEntry) -> Bool {
    if system.isStandIn || system.timers.contains(entry.key) { return true }
    reportUnknown(
      entry.key, entry.place, noun: "timer", known: system.timers, code: .unknownTimer)
    return false
  }

  /// Returns whether the key is a field path or a `let:` variable. Reports an error if not.
  func checkPath(_ entry: YAMLEntry) -> Bool {
    guard let parts = FieldPath.components(entry.key) else {
      report(
        .badPath, entry.place, "'\(entry.key.prefix(60))' is not the path of a field",
        hint: "join names by dots, as in 'clients.load.rate' or 'crashes.0.at'")
      return false
    }
    let fields = TopFields.all.map(\.name)
    let names = variables.map(\.key)
    guard fields.contains(parts[0]) || (parts.count == 1 && names.contains(parts[0])) else {
      reportUnknown(
        parts[0], entry.place, noun: "field", of: "a scenario", known: fields + names,
        code: .badPath)
      return false
    }
    return true
  }
}
