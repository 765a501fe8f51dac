import NocturneDeterminism

/// An entry of `draw:`: the rule by which each seed picks a random value for a field.
package struct RandomFieldRule: Hashable, Sendable {
  var chance = Probability.always
  var values: [String] = []
  var ends: [String] = []
  var pool: NodeSet?
  var counts = [1]
  var split: NodeSet?
  var rounds: [ClosedRange<UInt64>] = []
  var isEnumerated = false

  private var sources: Int {
    [!values.isEmpty, !ends.isEmpty, pool != nil, split != nil, !rounds.isEmpty].count { $0 }
  }

  /// Whether the rule only keeps or removes its field.
  var drawsPresence: Bool { sources == 0 }

  /// Accepts a mapping from field paths to rules.
  static let all = FieldType<[Named<Self>]>.dictionary(from: "field paths", to: type) {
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

  /// The fields that must be the same for all seeds, and so cannot be drawn.
  private static let undrawableFields =
    Scenario.fieldsSharedByAllCases + [
      "system", "variant", "crypto", "formulas", "properties", "draw", "canary", "schedule",
      "check", "expect", "paper", "scaling",
    ]

  private static let type = FieldType.mapping("a draw", Self()) {
    Field("chance", \.chance, .probability)
      .about(
        "The probability of drawing a value; otherwise the file's value applies. If there is",
        "nothing to draw from, the probability that the field is kept.")
    Field("oneOf", \.values, .list(of: .rawText)).about("The values, each equally likely.")
    Field("between", \.ends, .list(of: .rawText))
      .about("An inclusive range to draw from: numbers with a unit, or nodes such as `replica 0`.")
    Field("some", \.pool, .nodes, ifNil: "none").about("Draws `count` of these nodes.")
    Field(
      "count", \.counts, .list(of: .integerInRange(0...1_024), maxCount: 2, allowsSingle: true),
      .text("[1]")
    )
    .about("With `some`: the number of nodes, or `[min, max]`.")
    Field("split", \.split, .nodes, ifNil: "none")
      .about("Splits these nodes into two random sides.")
    Field("each", \.rounds, roundRanges)
      .about(
        "For `rounds`: draws a leader and a partition for each round of a range such as",
        "`1..7`, or for each item of a list such as `[1..3, 4]`.")
    Field("enumerate", \.isEnumerated, .boolean)
      .about("With `each`: the seeds from 1 on take every combination once.")
  } check: {
    $0.check($1)
  }

  /// Accepts a list of ranges, or one range that stands for each of its rounds.
  private static var roundRanges: FieldType<[ClosedRange<UInt64>]> {
    let range = FieldType<ClosedRange<UInt64>>.numbers(in: 0...1_000)
    let list = FieldType<[ClosedRange<UInt64>]>.list(of: range, maxCount: 1_000)
    return FieldType(
      shape: .either([range.shape, list.shape]),
      read: { node, context in
        if case .sequence = node.content { return list.read(node, context) }
        return range.read(node, context)?.map { $0...$0 }
      }, write: list.write)
  }

  private func check(_ section: Section<Self>) {
    if sources > 1 {
      section.report(
        .conflictingFields, "a draw has one of 'oneOf', 'between', 'some', 'split' and 'each'",
        hint: "write 'oneOf: [0 %, 1 %]' or 'between: [0 %, 5 %]'")
    }
    for list in [\Self.values, \.ends]
    where sources == 0 && section.has(list) && !section.context.hasErrors {
      let name = section.name(of: list)
      section.report(
        .missingValue, at: list, "'\(name)' has no value to draw",
        hint: "write '\(name): [0 %, 1 %]'")
    }
    if !section.has(\.pool) { section.rejectAndHide([\.counts], "without 'some'") }
    if rounds.isEmpty {
      section.rejectAndHide([\.rounds, \.isEnumerated], "without rounds under 'each'")
    }
    if isEnumerated { section.reject([\.chance], "with 'enumerate'") }
    guard sources == 1 else { return }
    if !ends.isEmpty, ends.count != 2 {
      section.report(
        .outOfRange, at: \.ends, "a range has two ends, not \(ends.count)",
        hint: "write 'between: [0 %, 5 %]'")
    }
    if section.context.system.isUnknown { return }
    if let pool, case let most = counts.max() ?? 1, most > pool.count {
      section.report(
        .outOfRange, at: \.counts, "\(most) of \(pool.count) nodes cannot be chosen",
        hint: "at most \(pool.count)")
    }
    if let split, split.count < 2 {
      section.report(
        .outOfRange, at: \.split, "two sides need two nodes at least", hint: "write 'split: all'")
    }
  }
}
