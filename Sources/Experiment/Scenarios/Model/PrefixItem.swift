import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneTemporalLogic

/// An item of `check: prefix:` that stands for many steps.
struct PrefixItem: Equatable, Sendable {
  /// The fields of `run:`, `lose:` and `forge:`.
  private struct Messages: Equatable {
    var from, to: NodeSet?
    var types = [UInt8]()
    var except = [UInt8]()
    var timers = [UInt8]()
    var goal: String?

    func selection(_ system: SystemSchema) -> PrefixStep.Selection {
      let named = types.isEmpty ? system.messages.indices.map { UInt8($0) } : types
      return .init(from: from, to: to, labels: named.filter { !except.contains($0) })
    }
  }

  private var run, lose, forge: Messages?

  /// Accepts an item, or a step of a schedule.
  static let step = FieldType<Verbatim<PrefixStep>>.verbatim(
    .either([type.shape, .anything("a step, as under `schedule`")]), depth: 2
  ) { node, context in
    if node["run"] == nil, node["lose"] == nil, node["forge"] == nil {
      return singleStep(node, context)
    }
    let item = type.read(node, context)
    return item?.run.map { .run($0.selection(context.system), timers: $0.timers, until: $0.goal) }
      ?? item?.lose.map { .lose($0.selection(context.system)) }
      ?? item?.forge.map { .forge($0.selection(context.system)) }
  }

  private static let type = FieldType.mapping("many steps", Self()) {
    Field("run", \.run, runType, ifNil: "no run")
      .about("Delivers messages and completes the writes of their receivers, oldest first.")
    Field("lose", \.lose, .mapping("a loss", Messages()) { selection }, ifNil: "no loss")
      .about("Loses messages that are in flight.")
    Field("forge", \.forge, .mapping("a forgery", Messages()) { selection }, ifNil: "no forgery")
      .about("Sends the receivers a forgery. Each forgery that changes them all is tried.")
  } check: {
    if $1.has(\.run) { $1.reject([\.lose, \.forge], "together with 'run'") }
    if $1.has(\.lose) { $1.reject([\.forge], "together with 'lose'") }
  }

  private static let selection: [Field<Messages>] = [
    Field("from", \.from, .nodes, ifNil: "all nodes").about("The senders of the messages."),
    Field("to", \.to, .nodes, ifNil: "all nodes").about("The receivers of the messages."),
    Field("types", \.types, .list(of: .message)).about("The message types; all if empty."),
    Field("except", \.except, .list(of: .message)).about("The message types to leave out."),
  ]

  private static let runType = FieldType.mapping("a run", Messages()) {
    selection
    Field("timers", \.timers, .list(of: .timer))
      .about("The receivers' timers that fire, oldest first, when nothing else is left.")
    Field("until", \.goal, goal, ifNil: "until nothing is left")
      .about("A condition on facts. The item ends with the step that makes it true.")
  } check: {
    if !$1.has(\.goal) { $1.reject([\.timers], "without 'until'") }
  }

  private static func singleStep(_ node: YAMLNode, _ context: ParseContext) -> PrefixStep? {
    guard let item = ScheduleItem.type.read(node, context) else { return nil }
    if let step = item.step,
      step.isFirstStart || !step.choices.isEmpty || step.fails || !step.survivingWrites.isEmpty
    {
      return context.refuse(
        .noEffect, node.location, "a prefix cannot use 'start', 'choices', 'fails' or 'surviving'",
        hint: "remove it: a prefix tries all choices, and has no store faults")
    }
    if let step = item.step, step.at == nil, step.flippedBit == nil, step.action.node != nil {
      return .single(step)
    }
    if item.step != nil || item.ending != nil {
      context.report(
        .noEffect, node.location, "a prefix cannot use 'at', 'flip', 'reset', 'heal' or 'then'",
        hint: "remove it: a search has no clock, and corrupts no message")
    }
    return nil
  }

  /// Accepts a condition, and returns the formula which says that the condition never holds.
  private static let goal = FieldType<String>.scalar(
    "a condition", example: "ordered(replica: 1, slot: 2)",
    parse: { (text, context) throws(ScalarParseError) in
      let never = "G !(\(text))"
      if context.system.isUnknown { return never }
      guard let facts = context.system.facts else {
        throw ScalarParseError(.badValue, "the system emits no facts for formulas", hint: nil)
      }
      let (formula, diagnostics) = PropertyFormula.read(
        name: "until", SourceText(name: "until", text: never), facts)
      if formula != nil { return never }
      throw ScalarParseError(
        .badValue, diagnostics.first?.message ?? "this is not a condition",
        hint: diagnostics.first?.hint)
    }, write: { $0 })
}
