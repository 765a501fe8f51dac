import Determinism
import Diagnostics
import Faults
import TemporalLogic

/// Declares and parses the items of `check: prefix:`.
enum PrefixFields {
  private static let from = Field.optional(
    "from", FieldType<NodeSet>.nodes, description: "all nodes", "The senders of the messages.")
  private static let to = Field.optional(
    "to", FieldType<NodeSet>.nodes, description: "all nodes", "The receivers of the messages.")
  private static let typeNames = FieldType.list(
    of: FieldType<String>.nameDeclaredBySystem("message", .unknownMessage) { $0.system.messages })
  private static let types = Field("types", typeNames, "[]", "The message types; all if empty.")
  private static let except = Field("except", typeNames, "[]", "The message types to leave out.")
  private static let timers = Field(
    "timers",
    FieldType.list(
      of: FieldType<String>.nameDeclaredBySystem("timer", .unknownTimer) { $0.system.timers }),
    "[]", "The receivers' timers that fire, oldest first, when nothing else is left.")
  private static let until = Field.optional(
    "until", goal, description: "until nothing is left",
    "A condition on facts. The item ends with the step that makes it true.")

  private static let run = Field.optional(
    "run",
    FieldType<PrefixStep>.mappingWithFields("a run", [from, to, types, except, timers, until]) {
      reader in
      if !reader.hasField(until) { reader.rejectIfSet([timers], "without 'until'") }
      return .run(
        selection(reader), timers: reader[timers].map(reader.context.system.timers.indexOrZero),
        until: reader[until])
    }, description: "no run",
    "Delivers messages and completes the writes of their receivers, oldest first.")
  private static let lose = Field.optional(
    "lose",
    FieldType<PrefixStep>.mappingWithFields("a loss", [from, to, types, except]) {
      .lose(selection($0))
    }, description: "no loss", "Loses messages that are in flight.")

  private static let manySteps = FieldType<PrefixStep?>.mappingWithFields(
    "many steps", [run, lose]
  ) { reader in
    if reader.hasField(run) { reader.rejectIfSet([lose], "together with 'run'") }
    return [reader[run], reader[lose]].compactMap(\.self).first
  }

  /// Parses the items. Each is named by its text, for reports.
  static let prefix = FieldType<[Named<PrefixStep>]>.list(
    of: FieldType<Named<PrefixStep>>(
      shape: .either([manySteps.shape, .anything("a step, as under `schedule`")]),
      read: { node, context in
        let isSingle = node[run.name] == nil && node[lose.name] == nil
        let item = isSingle ? singleStep(node, context) : manySteps.read(node, context) ?? nil
        return item.map { Named(node.flowText, $0) }
      }, write: { _ in nil }))

  private static func singleStep(_ node: YAMLNode, _ context: ParseContext) -> PrefixStep? {
    guard let item = ScheduleFields.item.read(node, context) else { return nil }
    if let step = item.step,
      step.isFirstStart || !step.choices.isEmpty || step.fails || !step.survivingWrites.isEmpty
    {
      context.report(
        .noEffect, node.location, "a prefix cannot use 'start', 'choices', 'fails' or 'surviving'",
        hint: "remove it: a prefix tries all choices, and has no store faults")
      return nil
    }
    if let step = item.step, step.at == nil, step.flippedBit == nil, step.action != .heal {
      return .single(step)
    }
    if item.step != nil || item.ending != nil {
      context.report(
        .noEffect, node.location, "a prefix cannot use 'at', 'flip', 'heal' or 'then'",
        hint: "remove it: a search has no clock, and corrupts no message")
    }
    return nil
  }

  private static func selection(_ reader: MappingReader) -> PrefixStep.Selection {
    let (all, named, excluded) = (reader.context.system.messages, reader[types], reader[except])
    let chosen = (named.isEmpty ? all : named).filter { !excluded.contains($0) }
    return .init(from: reader[from], to: reader[to], labels: chosen.map(all.indexOrZero))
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
        .badValue, diagnostics.first?.message ?? "this is no condition",
        hint: diagnostics.first?.hint)
    }, write: { $0 })
}
