import Determinism
import Faults

/// Declares and parses the fields of `check:`.
enum ModelCheckFields {
  private static let with = Field(
    "with", withMap, "{}", "Overrides that apply only to `check`.")
  private static let prefix = Field(
    "prefix", PrefixFields.prefix, "[]",
    "A scripted run. The search starts after it, and the bounds apply from there.")
  private static let network = Field(
    "network", FieldType<NetworkSemantics>.enumKeyword("network"), "bag",
    "`set`: a message can be delivered repeatedly; `bag`: once, in any order; `fifo`: "
      + "once, in order.")
  private static let time = Field(
    "time", timeKind, "untimed", "`untimed`: a timer may fire at any time; or `{ticks: 12}`.")
  private static let commands = Field(
    "commands", FieldType<Int>.integerInRange(0...CheckSettings.maxBound), "1",
    "The total number of commands from all clients.")
  private static let timers = Field(
    "timers", timersKind, "0",
    "How often each node's timers may fire. `{retry: 1}` allows only the named timers, that many times in a row."
  )
  private static let views = Field.optional(
    "views", FieldType<Int>.integerInRange(1...1_000), description: "unlimited",
    "The number of views, counted from 0. Timers do not fire in the last view.")
  private static let budgets = Field(
    "budgets", FaultBudgetFields.kind, "{}", "The maximum number of faults of each kind.")
  private static let crashing = Field(
    "crashing", FieldType<NodeSet>.nodes, "[]", "The nodes that may crash; all nodes if empty.")
  private static let byzantine = Field(
    "byzantine", AdversaryFields.kind, "{}",
    "Byzantine nodes that may send any message they can construct.")
  private static let heals = Field(
    "heals", FieldType<Bool>.boolean, "false",
    """
    Whether the network stabilises when no step is required any more: messages arrive, Byzantine \
    nodes are silent, nodes resend, and pending timeouts fire.
    """
  )
  private static let symmetry = Field(
    "symmetry", FieldType.list(of: FieldType<NodeSet>.nodes), "[]",
    "Sets of interchangeable nodes, for `--reduce symmetry`.")
  private static let reduce = Field.optional(
    "reduce", FieldType<CheckSettings.Reduction>.enumKeyword("reduction"),
    description: "no reduction", "The default of `--reduce`.")
  private static let limits = Field(
    "limits", SearchLimitFields.kind, "{}", "The resource limits of the search.")
  private static let expect = Field(
    "expect", ExpectationParser.forModelChecking, "{}",
    "The expected verdict of a property, or value of a count.")

  static let kind = FieldType<CheckSettings>.mappingWithFields(
    "an exploration",
    [
      with, prefix, network, time, commands, timers, views, budgets, crashing, byzantine, heals,
      symmetry,
      reduce, limits, expect,
    ]
  ) {
    CheckSettings(
      overrides: $0[with], prefix: $0[prefix], network: $0[network], time: $0[time],
      commands: $0[commands],
      timers: $0[timers], views: $0[views], budgets: $0[budgets], crashing: $0[crashing],
      byzantine: $0[byzantine], stabilises: $0[heals], symmetry: $0[symmetry],
      reduction: $0[reduce], limits: $0[limits], expectations: $0[expect]
    )
  }

  private static let withMap = FieldType<[Named<String>]>.dictionary(
    from: "field paths", to: FieldType<String>.rawText
  ) { $1.validateFieldPath($0) }

  private static let timerCount = FieldType<Int>.integerInRange(0...CheckSettings.maxBound)
  private static let timerMap = FieldType<[Named<Int>]>.dictionary(from: "timers", to: timerCount) {
    $1.validateTimerName($0)
  }

  private static let timersKind = FieldType<CheckSettings.TimerBounds>(
    shape: .either([timerCount.shape, timerMap.shape]),
    read: { node, context in
      guard case .mapping = node.content else {
        return timerCount.read(node, context).map { .all($0) }
      }
      return timerMap.read(node, context).map { counts in
        .kinds(
          counts.map { each in
            let label = context.system.timers.firstIndex(of: each.name) ?? 0
            return CheckSettings.TimerLimit(name: each.name, label: UInt8(label), count: each.value)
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
    "ticks", FieldType<Int>.integerInRange(1...1_000_000), absent: .required(placeholder: 1),
    "The maximum number of ticks.")
  private static let ticked = FieldType<CheckSettings.TimeModel>.mappingWithFields(
    "a clock", [ticks]
  ) {
    .ticks($0[ticks])
  }

  private static let timeKind = FieldType<CheckSettings.TimeModel>(
    shape: .either([.words(["untimed"]), ticked.shape]),
    read: { node, context in
      if case .mapping = node.content { return ticked.read(node, context) }
      let word = FieldType<String>.readKeyword(node, context, words: ["untimed"], noun: "clock")
      return word.map { _ in .untimed }
    },
    write: { if case .untimed = $0 { "untimed" } else { nil } })
}

/// Declares and parses the fields of `check: budgets:`.
enum FaultBudgetFields {
  private static func budgetField(_ name: String, _ about: String) -> Field<Int> {
    Field(name, FieldType<Int>.integerInRange(0...CheckSettings.maxBound), "0", about)
  }

  private static let drop = budgetField("drop", "Lost messages.")
  private static let duplicate = budgetField("duplicate", "Messages delivered twice.")
  private static let crash = budgetField("crash", "Crashes.")
  private static let restart = budgetField("restart", "Restarts after a crash.")
  private static let store = budgetField("store", "Store faults.")

  static let kind = FieldType<CheckSettings.FaultBudgets>.mappingWithFields(
    "budgets", [drop, duplicate, crash, restart, store]
  ) {
    CheckSettings.FaultBudgets(
      drop: $0[drop], duplicate: $0[duplicate], crash: $0[crash], restart: $0[restart],
      store: $0[store])
  }
}

/// Declares and parses the fields of `check: byzantine:`.
enum AdversaryFields {
  private static let nodes = Field("nodes", FieldType<NodeSet>.nodes, "[]", "The Byzantine nodes.")
  private static let closure = Field(
    "closure", closureKind, "{}", "Bounds on the messages that Byzantine nodes may send.")
  private static let perTypeViewSlot = Field(
    "perTypeViewSlot", FieldType<Int>.integerInRange(0...1_000), "1",
    "The maximum number of distinct messages with the same type, view and slot.")

  private static let types = Field(
    "types",
    FieldType.list(
      of: FieldType<String>.nameDeclaredBySystem("message", .unknownMessage) { $0.system.messages }),
    "[]", "The allowed message types; all types if empty.")

  private static let closureKind = FieldType<CheckSettings.MessageBounds>.mappingWithFields(
    "a closure", [perTypeViewSlot, types]
  ) {
    CheckSettings.MessageBounds(perTypeViewSlot: $0[perTypeViewSlot], types: $0[types])
  }

  static let kind = FieldType<CheckSettings.Adversary>.mappingWithFields(
    "an adversary", [nodes, closure]
  ) {
    CheckSettings.Adversary(nodes: $0[nodes], messageBounds: $0[closure])
  }
}

/// Declares and parses the fields of `check: limits:`.
enum SearchLimitFields {
  private static let states = Field(
    "states", FieldType<UInt64>.uint64InRange(1...(1 << 53 - 1)), "50M",
    "The maximum number of distinct states.")
  private static let memory = Field(
    "memory", FieldType<UInt64>.memory, "4 GiB", "The memory limit.")

  static let kind = FieldType<CheckSettings.Limits>.mappingWithFields(
    "limits of an exploration", [states, memory]
  ) {
    CheckSettings.Limits(states: $0[states], memory: $0[memory])
  }
}

extension FieldType where Value == String {
  /// Accepts any YAML value, and keeps it as one line of text.
  static var rawText: FieldType {
    FieldType(
      shape: .anything("a value of the field"), read: { node, _ in node.flowText },
      write: { $0 })
  }
}

extension ParseContext {
  /// Returns whether the key names one of the system's timers. Reports an error if not.
  func validateTimerName(_ entry: YAMLEntry) -> Bool {
    if system.isUnknown || system.timers.contains(entry.key) { return true }
    reportUnknownName(
      entry.key, entry.location, noun: "timer", known: system.timers, code: .unknownTimer)
    return false
  }

  /// Returns whether the key is a field path or a `let:` variable. Reports an error if not.
  func validateFieldPath(_ entry: YAMLEntry) -> Bool {
    guard let parts = FieldPath.components(entry.key) else {
      report(
        .badPath, entry.location, "'\(entry.key.prefix(60))' is not the path of a field",
        hint: "join names by dots, as in 'clients.load.rate' or 'crashes.0.at'")
      return false
    }
    let fields = TopLevelFields.all.map(\.name)
    let names = variables.map(\.key)
    guard fields.contains(parts[0]) || (parts.count == 1 && names.contains(parts[0])) else {
      reportUnknownName(
        parts[0], entry.location, noun: "field", of: "a scenario", known: fields + names,
        code: .badPath)
      return false
    }
    return true
  }
}
