import NocturneOutcomes

/// An entry of `paper:`, before its figure is known.
struct PaperEntry: Equatable, Sendable {
  private var says: YAMLNode?
  private var source = ""
  private var mark = PaperFigure.Mark.chosen
  private var quote, why: String?

  static let all = FieldType<Verbatim<[PaperFigure]>>.byFigure(type) { figure, entry, context in
    let bound = entry.says.flatMap { ExpectationParser.parseBound($0, figure.unit, context) }
    return PaperFigure(
      name: figure.name, unit: figure.unit.rawValue, says: bound ?? .atLeast(0),
      source: entry.source, quote: entry.quote, mark: entry.mark, why: entry.why ?? "")
  }

  private static let type = FieldType.mapping("a paper's figure", Self()) {
    Field(
      "says", \.says,
      FieldType<YAMLNode>.unparsedYAML("a value or a bound, as in 'expect:'").optional, .required
    )
    .about("The values that agree with the paper.")
    Field("source", \.source, .textWithMaxLength(100), .required)
      .about("The paper and its section.")
    Field("quote", \.quote, .textWithMaxLength(200), ifNil: "none")
      .about("The paper's own words, if `says` is derived from them.")
    Field("mark", \.mark, .keyword("mark") { "\($0)" }, .required)
      .about(
        "With `chosen` and `emerges` the run must agree with `says`; with `contradicted` it",
        "must not.")
    Field("why", \.why, FieldType<String>.textWithMaxLength(1_000).optional, .required)
      .about("The reason for the mark.")
  } check: { entry, section in
    guard entry.why == "" else { return }
    section.report(
      .missingValue, at: \.why, "the reason is empty", hint: "say why the figure has this mark")
  }
}

extension FieldType {
  /// Accepts a mapping with an entry for each of some figures. `make` joins a figure and its entry.
  static func byFigure<Entry, Result>(
    _ entry: FieldType<Entry>,
    make: @escaping @Sendable (SystemSchema.MetricDefinition, Entry, ParseContext) -> Result
  ) -> FieldType where Value == Verbatim<[Result]> {
    let entries = FieldType<[Named<Entry>]>.dictionary(from: "figures", to: entry) {
      $1.validateKey($0, "figure", among: $1.system.allFigures.map(\.name), .unknownExpectation)
    }
    return verbatim(entries.shape, depth: 2) { node, context in
      entries.read(node, context)?.compactMap { named in
        context.system.figure(named: named.name).map { make($0, named.value, context) }
      }
    }
  }
}
