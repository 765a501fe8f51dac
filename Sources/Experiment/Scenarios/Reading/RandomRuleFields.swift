import Determinism
import Diagnostics

/// Declares and parses the fields of `draw:`.
enum RandomRuleFields {
  private static let chance = Field(
    "chance", FieldType<Probability>.probability, "100 %",
    "The probability of drawing a value; otherwise the file's value applies. If there is "
      + "nothing to draw from, the probability that the field is kept.")
  private static let oneOf = Field(
    "oneOf", FieldType.list(of: FieldType<String>.rawText), "[]", "The values, each equally likely."
  )
  private static let between = Field(
    "between", FieldType.list(of: FieldType<String>.rawText), "[]",
    "An inclusive range to draw from: numbers with a unit, or nodes such as `replica 0`.")
  private static let some = Field.optional(
    "some", FieldType<NodeSet>.nodes, description: "none", "Draws `count` of these nodes.")
  private static let count = Field(
    "count", FieldType<[Int]>.list(of: .integerInRange(0...1_024), maxCount: 2, allowsSingle: true),
    "[1]", "With `some`: the number of nodes, or `[min, max]`.")
  private static let split = Field.optional(
    "split", FieldType<NodeSet>.nodes, description: "none",
    "Splits these nodes into two random sides.")
  private static let each = Field(
    "each",
    FieldType.list(
      of: FieldType<ClosedRange<UInt64>>.numbers(in: 0...1_000), maxCount: 1_000,
      allowsSingle: true), "[]",
    "For `rounds`: draws a leader and a partition for each round of a range such as `1..7`, or "
      + "for each item of a list such as `[1..3, 4]`.")
  private static let enumerate = Field(
    "enumerate", FieldType<Bool>.boolean, "false",
    "With `each`: the seeds from 1 on take every combination once.")

  private static let drawRule = FieldType<RandomFieldRule>.mappingWithFields(
    "a draw", [chance, oneOf, between, some, count, split, each, enumerate]
  ) { reader in
    RandomFieldRule(chance: reader[chance], source: readValueDistribution(reader))
  }

  private static func readValueDistribution(_ reader: MappingReader)
    -> RandomFieldRule.ValueDistribution
  {
    let context = reader.context
    let (values, ends) = (reader[oneOf], reader[between])
    let (pool, numbers, splitNodes) = (reader[some], reader[count], reader[split])
    let (rounds, isEnumerated) = (reader[each], reader[enumerate])
    let given = [!values.isEmpty, !ends.isEmpty, pool != nil, splitNodes != nil, !rounds.isEmpty]
    if given.count(where: { $0 }) > 1 {
      context.report(
        .conflictingFields, reader.node.location,
        "a draw has one of 'oneOf', 'between', 'some', 'split' and 'each'",
        hint: "write 'oneOf: [0 %, 1 %]' or 'between: [0 %, 5 %]'")
    }
    for field in [oneOf, between]
    where !given.contains(true) && reader.hasField(field) && !context.diagnostics.hasErrors {
      context.report(
        .missingValue, reader.location(of: field), "'\(field.name)' has no value to draw",
        hint: "write '\(field.name): [0 %, 1 %]'")
    }
    if !reader.hasField(some) { reader.rejectAndHideFields([count], "without 'some'") }
    if rounds.isEmpty {
      reader.rejectAndHideFields([each, enumerate], "without rounds under 'each'")
    }
    if isEnumerated { reader.rejectIfSet([chance], "with 'enumerate'") }
    if let first = rounds.first {
      let isOneRange = reader.node[each.name].flatMap(context.resolveReference)?.text != nil
      return .rounds(isOneRange ? first.map { $0...$0 } : rounds, isEnumerated: isEnumerated)
    }
    if !values.isEmpty { return .oneOf(values) }
    if let first = ends.first {
      if ends.count != 2 {
        context.report(
          .outOfRange, reader.location(of: between), "a range has two ends, not \(ends.count)",
          hint: "write 'between: [0 %, 5 %]'")
      }
      return .between(first, ends[ends.count - 1])
    }
    if let pool {
      let (minCount, maxCount) = (numbers.min() ?? 1, numbers.max() ?? 1)
      if maxCount > pool.count, !context.system.isUnknown {
        context.report(
          .outOfRange, reader.location(of: count),
          "\(maxCount) of \(pool.count) nodes cannot be chosen", hint: "at most \(pool.count)")
      }
      return .some(pool, minCount...maxCount)
    }
    guard let splitNodes else { return .asWritten }
    if splitNodes.count < 2, !context.system.isUnknown {
      context.report(
        .outOfRange, reader.location(of: split), "two sides need two nodes at least",
        hint: "write 'split: all'")
    }
    return .split(splitNodes)
  }

  /// The fields that must be the same for all seeds, and so cannot be drawn.
  private static let undrawableFields =
    TopLevelFields.sharedByAllCases + [
      "system", "variant", "crypto", "formulas", "properties", "draw", "canary", "schedule",
      "check",
      "expect", "paper", "scaling",
    ]

  /// Accepts a mapping from field paths to draw rules.
  static let draws = FieldType<[Named<RandomFieldRule>]>.dictionary(
    from: "field paths", to: drawRule
  ) {
    entry, context in
    guard context.validateFieldPath(entry) else { return false }
    guard let field = context.firstField(among: undrawableFields, changedBy: entry.key) else {
      return true
    }
    context.report(
      .badPath, entry.location, "'\(field)' cannot be drawn",
      hint: "it is the same for all seeds of a case")
    return false
  }
}
