import NocturneDeterminism
import NocturneFaults

extension CheckSettings {
  static let type: FieldType<Self> = {
    var type = FieldType.mapping("an exploration", Self()) {
      fields
    }
    type.read = { [read = type.read] node, context in
      var check = read(node, context)
      check?.statedFields = limitPaths(in: node, context).sorted()
      return check
    }
    return type
  }()

  private static let bound = FieldType<Int>.integerInRange(0...maxBound)

  private static let fields: [Field<Self>] = [
    Field(
      "with", \.overrides,
      .dictionary(from: "field paths", to: .rawText) { $1.validateFieldPath($0) }
    )
    .about("Overrides that apply only to `check`."),
    Field("prefix", \.prefixItems, .list(of: PrefixItem.step))
      .about("A scripted run. The search starts after it, and the bounds apply from there."),
    Field("consensus", \.consensus, .enumKeyword("choice"))
      .about(
        "For an application of the ledger. `assumed`: try each order of the events, and trust the",
        "replicas to agree on it. `explored`: run the whole ledger, which is far slower."),
    Field("network", \.network, .enumKeyword("network"))
      .about(
        "`set`: a message can be delivered repeatedly; `bag`: once, in any order; `fifo`:",
        "once, in order."),
    Field("clock", \.clock, ClockSteps.orFrozen)
      .about(
        "`frozen`: clocks read 0, and a timer may fire at any moment. `{step: 100 ms, until:",
        "1 s}`: time passes in steps, and no timer fires early."),
    Field("commands", \.commands, bound).about("The total number of commands from all clients."),
    Field("timers", \.chosenTimers, timerBounds, ifNil: "0")
      .about(
        "How often each node's timers may fire. `{retry: 1}` allows only the named timers,",
        "that many times in a row. With a `clock` in steps, the default is `unlimited`."),
    Field("views", \.views, .integerInRange(1...1_000), ifNil: "unlimited")
      .about("The number of views, counted from 0. Timers do not fire in the last view."),
    Field("undelivered", \.undelivered, .list(of: .message))
      .about("The types of message that stay in flight for ever, to check one part of a protocol."),
    Field("slowWrites", \.hasSlowWrites, .boolean)
      .about("If false, a node's writes end before it takes its next message, timer or request."),
    Field("budgets", \.writtenBudgets, budgetsType).about(
      "The maximum number of faults of each kind."),
    Field("crashing", \.crashing, .nodes).about("The nodes that may crash; all nodes if empty."),
    Field("byzantine", \.byzantine, AdversaryBounds.type)
      .about("Byzantine nodes that may send any message they can construct."),
    Field("heals", \.stabilises, .boolean)
      .about(
        "Whether the network stabilises when no step is required any more: messages arrive,",
        "Byzantine nodes are silent, nodes resend, and pending timeouts fire."),
    Field("files", \.files, .enumKeyword("coverage"), ifNil: "such a search is inconclusive")
      .about("Accepts a proof that has tried only some outcomes of a large power loss or listing."),
    Field("symmetry", \.symmetry, .list(of: .nodes))
      .about("Sets of interchangeable nodes, for `--reduce symmetry`."),
    Field("reduce", \.reduction, .enumKeyword("reduction"), ifNil: "`sets` if the search is large")
      .about("The default of `--reduce`."),
    Field("limits", \.limits, limitsType, .text("{}")).about("The resource limits of the search."),
    Field("expect", \.expected, ExpectationParser.forModelChecking)
      .about("The expected verdict of a property, or value of a count."),
  ]

  private static let budgetsType = FieldType.mapping("budgets", FaultBudgets()) {
    Field("drop", \.drop, bound).about("Lost messages.")
    Field("duplicate", \.duplicate, bound, .described("1 if links may duplicate, else 0")).about(
      "Messages delivered twice.")
    Field("crash", \.crash, bound).about("Crashes.")
    Field("restart", \.restart, bound).about("Restarts after a crash.")
    Field("store", \.store, bound).about("Store faults.")
  }

  private static let limitsType = FieldType.mapping("limits of an exploration", Limits()) {
    Field("states", \.states, .uint64InRange(1...(1 << 53 - 1)), .text("50M"))
      .about("The maximum number of distinct states.")
    Field("memory", \.memory, .memory).about("The memory limit.")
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

  private static let timerCounts = FieldType<[Named<Int>]>.dictionary(from: "timers", to: bound) {
    $1.system.isUnknown || $1.validateKey($0, "timer", among: $1.system.timers, .unknownTimer)
  }

  private static let timerBounds = FieldType<TimerBounds>(
    shape: .either([bound.shape, timerCounts.shape, .words(["unlimited"])]),
    read: { node, context in
      if node.flowText.first?.isLetter == true {
        return FieldType<String>.readKeyword(
          node, context, words: ["unlimited"], noun: "timer bound"
        ).map { _ in .unlimited }
      }
      guard case .mapping = node.content else { return bound.read(node, context).map { .all($0) } }
      let limits = timerCounts.read(node, context)?.map { each in
        let label = context.system.timers.firstIndex(of: each.name) ?? 0
        return TimerLimit(name: each.name, label: UInt8(label), count: each.value)
      }
      return limits.map { .kinds($0) }
    },
    write: { timers, context in
      switch timers {
      case .unlimited: .scalar("unlimited")
      case .all(let count): bound.write(count, context)
      case .kinds(let limits):
        context.asOneSetting(.mapping(limits.map { ($0.name, .scalar("\($0.count)")) }))
      }
    })
}

/// The fields of `check: clock:`. Unlike a `SteppedClock`, they may be invalid.
private struct ClockSteps: Equatable {
  var step = Ticks(1)
  var until = Ticks(1)

  var isValid: Bool {
    step > .zero && until.microseconds.isMultiple(of: step.microseconds)
      && (1...SteppedClock.maxTicks).contains(until.microseconds / step.microseconds)
  }

  static let type = FieldType.mapping("a clock", Self()) {
    Field("step", \.step, .duration, .required)
      .about("The time between two readings. A timer's delay is rounded up to a multiple of it.")
    Field("until", \.until, .duration, .required).about("The time at which the clock stops.")
  } check: { clock, section in
    guard !clock.isValid, section.has(\.step), section.has(\.until) else { return }
    section.report(
      .outOfRange, "a clock must have 1 to \(SteppedClock.maxTicks) whole steps",
      hint: "write, for example, '{step: 100 ms, until: 1 s}'")
  }

  static let orFrozen = FieldType<SteppedClock?>(
    shape: .either([.words(["frozen"]), type.shape]),
    read: { node, context in
      if node.flowText == "frozen" { return .some(nil) }
      if case .mapping = node.content, let steps = type.read(node, context) {
        return steps.isValid ? SteppedClock(step: steps.step, until: steps.until) : .none
      }
      context.report(
        .wrongShape, node.location, "expected a clock, found \(node.noun)",
        hint: "write 'frozen', or steps such as '{step: 100 ms, until: 1 s}'")
      return nil
    },
    write: { clock, context in
      clock.map { type.write(Self(step: $0.step, until: $0.until), context) } ?? .scalar("frozen")
    })
}

extension AdversaryBounds {
  /// All bounds but the nodes.
  private var closure: Self {
    get {
      var closure = self
      closure.nodes = []
      return closure
    }
    set {
      let kept = nodes
      self = newValue
      nodes = kept
    }
  }

  private var listedTypes: [UInt8] {
    get { types ?? [] }
    set { types = newValue.isEmpty ? nil : newValue }
  }

  fileprivate static let type = FieldType.mapping("an adversary", Self()) {
    Field("nodes", \.nodes, .nodes).about("The Byzantine nodes.")
    Field("closure", \.closure, closureType)
      .about("Bounds on the messages that Byzantine nodes may send.")
  } check: { _, section in
    guard section.has(\.closure), !section.has(\.nodes) else { return }
    section.report(.missingField, "the adversary has no nodes", hint: "add 'nodes: replica 0'")
  }

  private static let closureType = FieldType.mapping("a closure", Self()) {
    Field("perTypeViewSlot", \.perTypeViewSlot, .integerInRange(0...1_000), ifNil: "unlimited")
      .about(
        "The most messages with the same type, view and slot that one receiver gets. With 0,",
        "the nodes are silent.")
    Field("types", \.listedTypes, .list(of: .message))
      .about("The allowed message types; all types if empty.")
    Field("slots", \.lastSlot, .uint64InRange(0...1_000), ifNil: "unlimited")
      .about("The last slot that a message may name.")
    Field("values", \.values, .integerInRange(1...16))
      .about(
        "How many values a forged field takes if it could have any, such as the time of a",
        "batch.")
    Field("steps", \.honestSteps, .integerInRange(0...1_000))
      .about("The most steps that a Byzantine node's own code takes, to learn what it can send.")
    Field("early", \.sendsEarly, .boolean)
      .about(
        "If false, a forgery arrives only when it has an effect at once, as the last vote of a",
        "quorum does.")
    Field("relay", \.relays, .boolean).about("Whether they pass on the messages that they receive.")
  }
}
