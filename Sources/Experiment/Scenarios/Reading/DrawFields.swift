import Determinism

/// Declares and parses the fields of `draw:`.
enum DrawFields {
  private static let chance = Field(
    "chance", Kind<Probability>.probability, "100 %",
    "The probability of drawing a value; otherwise the file's value applies. If there is "
      + "nothing to draw from, the probability that the field is kept.")
  private static let oneOf = Field(
    "oneOf", Kind.list(of: Kind<String>.rawText), "[]", "The values, each equally likely.")
  private static let between = Field(
    "between", Kind.list(of: Kind<String>.rawText), "[]",
    "An inclusive range to draw from: numbers with a unit, or nodes such as `replica 0`.")
  private static let some = Field.optional(
    "some", Kind<NodeSet>.nodes, saying: "none",
    "Draws `count` of these nodes.")
  private static let count = Field(
    "count", Kind<[Int]>.list(of: .count(0...1_024), maxCount: 2, allowsSingle: true), "[1]",
    "With `some`: the number of nodes, or `[min, max]`.")
  private static let split = Field.optional(
    "split", Kind<NodeSet>.nodes, saying: "none",
    "Splits these nodes into two random sides.")

  private static let drawRule = Kind<Draw>.object(
    "a draw", [chance, oneOf, between, some, count, split]
  ) { reader in
    Draw(chance: reader[chance], source: readSource(reader))
  }

  private static func readSource(_ reader: ObjectReader) -> Draw.Source {
    let reading = reader.reading
    let (values, ends) = (reader[oneOf], reader[between])
    let (pool, numbers, splitNodes) = (reader[some], reader[count], reader[split])
    let given = [!values.isEmpty, !ends.isEmpty, pool != nil, splitNodes != nil]
    if given.count(where: { $0 }) > 1 {
      reading.report(
        .conflictingFields, reader.node.place,
        "a draw has one of 'oneOf', 'between', 'some' and 'split'",
        hint: "write 'oneOf: [0 %, 1 %]' or 'between: [0 %, 5 %]'")
    }
    if !reader.has(some) { reader.rejectAndOmit([count], "without 'some'") }
    if !values.isEmpty { return .oneOf(values) }
    if let first = ends.first {
      if ends.count != 2 {
        reading.report(
          .outOfRange, reader.place(of: between), "a range has two ends, not \(ends.count)",
          hint: "write 'between: [0 %, 5 %]'")
      }
      return .between(first, ends[ends.count - 1])
    }
    if let pool {
      let (minCount, maxCount) = (numbers.min() ?? 1, numbers.max() ?? 1)
      if maxCount > pool.count, !reading.system.isStandIn {
        reading.report(
          .outOfRange, reader.place(of: count),
          "\(maxCount) of \(pool.count) nodes cannot be chosen",
          hint: "at most \(pool.count)")
      }
      return .some(pool, minCount...maxCount)
    }
    guard let splitNodes else { return .asWritten }
    if splitNodes.count < 2, !reading.system.isStandIn {
      reading.report(
        .outOfRange, reader.place(of: split), "two sides need two nodes at least",
        hint: "write 'split: all'")
    }
    return .split(splitNodes)
  }

  /// The fields that must be the same for all seeds, and so cannot be drawn.
  private static let undrawableFields =
    TopFields.sharedByAllCases + [
      "variant", "crypto", "formulas", "properties", "draw", "canary", "schedule", "check",
      "expect",
    ]

  /// Accepts a mapping from field paths to draw rules.
  static let draws = Kind<[Named<Draw>]>.map(from: "field paths", to: drawRule) { entry, reading in
    guard reading.checkPath(entry) else { return false }
    guard let field = reading.field(among: undrawableFields, changedBy: entry.key) else {
      return true
    }
    reading.report(
      .badPath, entry.place, "'\(field)' cannot be drawn",
      hint: "it is the same for all seeds of a case")
    return false
  }
}
