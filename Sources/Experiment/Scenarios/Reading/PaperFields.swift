import Outcomes

/// Declares and parses the fields of `paper:`.
enum PaperFields {
  private static let says = Field(
    "says", FieldType<YAMLNode>.unparsedYAML("a value or a bound, as in 'expect:'").optional,
    absent: .required(placeholder: nil), "The values that agree with the paper.")
  private static let source = Field(
    "source", FieldType<String>.textWithMaxLength(100), absent: .required(placeholder: ""),
    "The paper and its section.")
  private static let quote = Field.optional(
    "quote", FieldType<String>.textWithMaxLength(200), description: "none",
    "The paper's own words, if `says` is derived from them.")
  private static let mark = Field(
    "mark", FieldType<PaperFigure.Mark>.keyword("mark") { "\($0)" },
    absent: .required(placeholder: .chosen),
    "With `chosen` and `emerges` the run must agree with `says`; with `contradicted` it must not.")
  private static let why = Field(
    "why", FieldType<String>.textWithMaxLength(1_000), absent: .required(placeholder: ""),
    "The reason for the mark.")

  static let figures = FieldType<[PaperFigure]>.byFigure(
    "a paper's figure", [says, source, quote, mark, why]
  ) { figure, reader in
    let bound = reader[says].flatMap { node in
      reader.context.withPathComponent(says.name) {
        reader.context.withSettingsCollapsed(to: node.flowText) {
          ExpectationParser.parseBound(node, figure.unit, reader.context)
        }
      }
    }
    let (reason, isGiven) = reader.read(why)
    if isGiven, reason.isEmpty {
      reader.context.report(
        .missingValue, reader.location(of: why), "the reason is empty",
        hint: "say why the figure has this mark")
    }
    return PaperFigure(
      name: figure.name, unit: figure.unit.rawValue, says: bound ?? .atLeast(0),
      source: reader[source], quote: reader[quote], mark: reader[mark], why: reason)
  }
}

extension FieldType {
  /// Accepts a mapping from the names of figures to mappings with the declared fields.
  static func byFigure<Entry: Sendable>(
    _ name: String, _ fields: [any AnyField],
    make: @escaping @Sendable (SystemSchema.MetricDefinition, MappingReader) -> Entry
  ) -> FieldType where Value == [Entry] {
    let entries = FieldType<[Named<YAMLNode>]>.dictionary(
      from: "figures", to: .unparsedYAML("a mapping")
    ) { entry, context in
      if context.system.figure(named: entry.key) != nil { return true }
      context.reportUnknownName(
        entry.key, entry.location, noun: "figure", known: context.system.allFigures.map(\.name),
        code: .unknownExpectation)
      return false
    }
    return FieldType(
      shape: .map(key: "figures", value: .object(name: name, fields: fields.map(\.summary))),
      read: { node, context in
        entries.read(node, context)?.compactMap { entry in
          guard let figure = context.system.figure(named: entry.name) else { return nil }
          return context.withPathComponent(entry.name) {
            FieldType<Entry>.mappingWithFields(name, fields) { make(figure, $0) }
              .read(entry.value, context)
          }
        }
      },
      write: { _ in nil })
  }
}
