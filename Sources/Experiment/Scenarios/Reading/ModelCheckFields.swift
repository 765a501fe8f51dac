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
  private static let clock = Field(
    "clock", SearchClockFields.kind, "frozen",
    """
    `frozen`: clocks read 0, and a timer may fire at any moment. `{step: 100 ms, until: 1 s}`: time \
    passes in steps, and no timer fires early.
    """)
  private static let commands = Field(
    "commands", FieldType<Int>.integerInRange(0...CheckSettings.maxBound), "1",
    "The total number of commands from all clients.")
  private static let timers = Field(
    "timers", timersKind, "0",
    "How often each node's timers may fire. `{retry: 1}` allows only the named timers, that many times in a row. With a `clock` in steps, the default is `unlimited`."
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
      with, prefix, network, clock, commands, timers, views, budgets, crashing, byzantine, heals,
      symmetry,
      reduce, limits, expect,
    ]
  ) {
    let (firings, isTimed) = ($0[timers], $0[clock] != nil && !$0.hasField(timers))
    return CheckSettings(
      overrides: $0[with], prefix: $0[prefix], network: $0[network], clock: $0[clock],
      commands: $0[commands], timers: isTimed ? .unlimited : firings, views: $0[views],
      budgets: $0[budgets], crashing: $0[crashing], byzantine: $0[byzantine], stabilises: $0[heals],
      symmetry: $0[symmetry], reduction: $0[reduce], limits: $0[limits], expectations: $0[expect],
      statedFields: limitPaths(in: $0.node, $0.context))
  }

  /// The fields that the file gives, with those of the budgets and the closure.
  private static func limitPaths(in node: YAMLNode, _ context: ParseContext) -> [String] {
    func resolved(_ node: YAMLNode?) -> YAMLNode? {
      guard let text = node?.text, text.hasPrefix("$") else { return node }
      return context.resolveVariable(String(text.dropFirst()))?.value
    }
    func paths(in node: YAMLNode?, under prefix: String) -> [String] {
      (resolved(node)?.entries ?? []).map { prefix + $0.key }
    }
    return paths(in: node, under: "") + paths(in: node["budgets"], under: "budgets.")
      + paths(in: resolved(node["byzantine"])?["closure"], under: "byzantine.closure.")
  }

  private static let withMap = FieldType<[Named<String>]>.dictionary(
    from: "field paths", to: FieldType<String>.rawText
  ) { $1.validateFieldPath($0) }

  private static let timerCount = FieldType<Int>.integerInRange(0...CheckSettings.maxBound)
  private static let timerMap = FieldType<[Named<Int>]>.dictionary(from: "timers", to: timerCount) {
    $1.validateTimerName($0)
  }

  private static let timersKind = FieldType<CheckSettings.TimerBounds>(
    shape: .either([timerCount.shape, timerMap.shape, .words(["unlimited"])]),
    read: { node, context in
      if node.flowText == "unlimited" { return .unlimited }
      if node.flowText.first?.isLetter == true {
        _ = FieldType<String>.readKeyword(node, context, words: ["unlimited"], noun: "timer bound")
        return nil
      }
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
      case .unlimited: "unlimited"
      case .all(let count): "\(count)"
      case .kinds(let counts):
        "{\(counts.map { "\($0.name): \($0.count)" }.joined(separator: ", "))}"
      }
    })
}

/// Declares and parses `check: clock:`.
enum SearchClockFields {
  private static let step = Field(
    "step", FieldType<Ticks>.duration, absent: .required(placeholder: Ticks(1)),
    "The time between two readings. A timer's delay is rounded up to a multiple of it.")
  private static let until = Field(
    "until", FieldType<Ticks>.duration, absent: .required(placeholder: Ticks(1)), "The end of time."
  )

  private static let stepped = FieldType<SteppedClock>.mappingWithFields("a clock", [step, until]) {
    let (size, end) = ($0[step], $0[until])
    if size > .zero, (1...SteppedClock.maxTicks).contains(end.microseconds / size.microseconds),
      end.microseconds.isMultiple(of: size.microseconds)
    {
      return SteppedClock(step: size, until: end)
    }
    if $0.hasField(step), $0.hasField(until) {
      $0.context.report(
        .outOfRange, $0.node.location,
        "a clock must have 1 to \(SteppedClock.maxTicks) whole steps",
        hint: "write, for example, '{step: 100 ms, until: 1 s}'")
    }
    return SteppedClock(step: Ticks(1), until: Ticks(1))
  }

  static let kind = FieldType<SteppedClock?>(
    shape: .either([.words(["frozen"]), stepped.shape]),
    read: { node, context in
      if case .mapping = node.content { return stepped.read(node, context).map(Optional.some) }
      if node.flowText == "frozen" { return .some(nil) }
      context.report(
        .wrongShape, node.location, "expected a clock, found \(node.noun)",
        hint: "write 'frozen', or steps such as '{step: 100 ms, until: 1 s}'")
      return nil
    },
    write: { $0 == nil ? "frozen" : nil })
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
  private static let perTypeViewSlot = Field.optional(
    "perTypeViewSlot", FieldType<Int>.integerInRange(0...1_000), description: "unlimited",
    "The most messages with the same type, view and slot that one receiver gets. With 0, the nodes are silent."
  )
  private static let types = Field(
    "types",
    FieldType.list(
      of: FieldType<String>.nameDeclaredBySystem("message", .unknownMessage) { $0.system.messages }),
    "[]", "The allowed message types; all types if empty.")
  private static let slots = Field.optional(
    "slots", FieldType<Int>.integerInRange(0...1_000), description: "unlimited",
    "The last slot that a message may name.")
  private static let values = Field(
    "values", FieldType<Int>.integerInRange(1...16), "\(AdversaryBounds().values)",
    "How many values a forged field takes if it could have any, such as the time of a batch.")
  private static let steps = Field(
    "steps", FieldType<Int>.integerInRange(0...1_000), "\(AdversaryBounds().honestSteps)",
    "The most steps that a Byzantine node's own code takes, to learn what it can send.")
  private static let relay = Field(
    "relay", FieldType<Bool>.boolean, "true", "Whether they pass on the messages that they receive."
  )

  private static let closureKind = FieldType<AdversaryBounds>.mappingWithFields(
    "a closure", [perTypeViewSlot, types, slots, values, steps, relay]
  ) { reader in
    var bounds = AdversaryBounds()
    bounds.perTypeViewSlot = reader[perTypeViewSlot]
    let labels = reader[types].compactMap(reader.context.system.messages.firstIndex)
    bounds.types = labels.isEmpty ? nil : labels.map { UInt8($0) }
    bounds.lastSlot = reader[slots].map { UInt64($0) }
    (bounds.values, bounds.honestSteps) = (reader[values], reader[steps])
    bounds.relays = reader[relay]
    return bounds
  }

  static let kind = FieldType<AdversaryBounds>.mappingWithFields("an adversary", [nodes, closure]) {
    let byzantine = $0[nodes]
    var bounds = $0[closure]
    bounds.nodes = byzantine
    if $0.hasField(closure), !$0.hasField(nodes) {
      $0.context.report(
        .missingField, $0.node.location, "the adversary has no nodes",
        hint: "add 'nodes: replica 0'")
    }
    return bounds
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
