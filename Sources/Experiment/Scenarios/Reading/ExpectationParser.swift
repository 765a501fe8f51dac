import NocturneDiagnostics
import NocturneOutcomes
import NocturneTemporalLogic

/// The parsers for `expect:` sections.
enum ExpectationParser {
  /// Parses the top-level `expect:`.
  static let forSimulation = makeExpectationsFieldType(hasRoles: true) { $0.allFigures }
  /// Parses `check.expect`.
  static let forModelChecking = makeExpectationsFieldType(hasRoles: false) { _ in
    SystemSchema.checkFigures
  }

  private static func makeExpectationsFieldType(
    hasRoles: Bool, _ figures: @escaping @Sendable (SystemSchema) -> [SystemSchema.MetricDefinition]
  ) -> FieldType<Verbatim<[ScenarioExpectation]>> {
    let keys = "properties and figures"
    let words = verdictWords.shape
    let value = ValueSyntax.either(
      [words, .list(words), verdictObject.shape, boundShape] + (hasRoles ? [absences.shape] : []))
    return .verbatim(.map(key: keys, value: value), depth: 1) { node, context in
      // Lazy, because most entries are properties and a system has hundreds of metrics.
      lazy var known = figures(context.system)
      let roles = hasRoles ? context.names.roles.map { "roles." + $0.name } : []
      let hint = "write 'Agreement: holds' or 'completed: at least 10'"
      return context.entries(of: node, from: keys, hint: hint)?.compactMap {
        parseExpectation($0, known, roles: roles, context)
      }
    }
  }

  private static func parseExpectation(
    _ entry: YAMLEntry, _ figures: @autoclosure () -> [SystemSchema.MetricDefinition],
    roles: [String], _ context: ParseContext
  ) -> ScenarioExpectation? {
    guard let value = context.resolveReference(entry.value) else { return nil }
    if value.isNull {
      return context.refuse(.missingValue, value.location, "nothing is expected of '\(entry.key)'")
    }
    if roles.contains(entry.key) {
      return absences.read(value, context).map {
        ScenarioExpectation(subject: entry.key, content: .absence($0))
      }
    }
    let properties = context.system.properties + context.system.specProperties
    if properties.contains(entry.key) {
      return parseVerdict(value, context).map {
        ScenarioExpectation(subject: entry.key, content: $0)
      }
    }
    let figures = figures()
    let isMean = Measurements().total(ofMean: entry.key) != nil
    if let figure = figures.first(where: { $0.name + (isMean ? ".mean" : "") == entry.key }) {
      return parseBound(value, figure.unit, context).map {
        ScenarioExpectation(subject: entry.key, content: .figure(figure.unit, $0))
      }
    }
    // Of a latency's name, the statistic is rarely the wrong part.
    let words = entry.key.split(separator: ".").map(String.init)
    let latencies = figures.map(\.name).filter { $0.hasSuffix(".p50") }.map {
      String($0.dropLast(4))
    }
    if let first = latencies.first, let last = words.last, words.count <= 2,
      LatencyRecord.percentiles.contains(where: { $0.name == last })
    {
      return context.refuse(
        .unknownExpectation, entry.location, "unknown property or figure '\(entry.key.prefix(60))'",
        hint: words.count == 1
          ? "name the latency too, as in '\(first).\(last)'"
          : DidYouMean.hint(for: words[0], among: latencies, kind: "latencies"))
    }
    let known = properties + figures.map(\.name) + roles
    context.reportUnknownName(
      entry.key, entry.location, noun: "property or figure",
      plural: "properties and figures", known: known, code: .unknownExpectation)
    return nil
  }

  private static let absences = FieldType<[ScenarioExpectation.Absence]>.list(
    of: .enumKeyword("expectation of a role"), allowsSingle: true)

  private static var verdictWords: FieldType<Verdict> { FieldType<Verdict>.enumKeyword("verdict") }

  private static func parseVerdict(
    _ node: YAMLNode, _ context: ParseContext
  ) -> ScenarioExpectation.VerdictOrBound? {
    switch node.content {
    case .scalar: return verdictWords.read(node, context).map { .verdict([$0], steps: nil) }
    case .sequence(let items) where items.isEmpty:
      return context.refuse(
        .missingValue, node.location, "the list of verdicts is empty",
        hint: "name at least one verdict, such as 'holds'")
    case .sequence:
      return FieldType<[Verdict]>.list(of: verdictWords).read(node, context)
        .map { .verdict($0, steps: nil) }
    case .mapping:
      return verdictObject.read(node, context).map {
        .verdict([$0.verdict], steps: $0.steps?.value)
      }
    }
  }

  private struct BoundedVerdict: Equatable {
    var verdict = Verdict.violated
    var steps: Verbatim<MetricBound>?
  }

  private static let verdictObject = FieldType.mapping("a verdict", BoundedVerdict()) {
    Field("verdict", \.verdict, verdictWords, .required).about("The verdict.")
    Field(
      "steps", \.steps, .verbatim(boundShape) { parseBound($0, .count, $1) }, ifNil: "any number"
    )
    .about("The length of the counterexample, such as `at most 4`.")
  } check: {
    if $0.verdict != .violated { $1.reject([\.steps], "unless the verdict is 'violated'") }
  }

  private static let boundShape = ValueSyntax.either([
    .scalar(noun: "a value or a bound", example: "at least 10", pattern: nil),
    .object(name: "a value with a tolerance", fields: toleranceFields),
  ])

  private static let toleranceFields = [
    FieldDocumentation(
      name: "value", shape: .scalar(noun: "a value", example: "241 ms", pattern: nil),
      absent: "must be given", isRequired: true, about: "The value, or an expression."),
    FieldDocumentation(
      name: "tolerance", shape: .scalar(noun: "a value", example: "2 ms", pattern: nil),
      absent: "0", isRequired: false, about: "The maximum deviation from the value."),
  ]

  // MARK: Metrics

  static func parseBound(
    _ node: YAMLNode, _ unit: MetricUnit, _ context: ParseContext
  ) -> MetricBound? {
    switch node.content {
    case .scalar(let text, _): return parseBound(text, node.location, unit, context)
    case .sequence:
      return context.refuse(
        .wrongShape, node.location, "expected a value or a bound, found a list",
        hint: "write '160 ms', 'at least 10', or '{value: 241 ms, tolerance: 2 ms}'")
    case .mapping(let entries):
      for entry in entries where !["value", "tolerance"].contains(entry.key) {
        context.reportUnknownName(
          entry.key, entry.location, noun: "field", of: "a figure", known: ["value", "tolerance"],
          code: .unknownField)
      }
      guard let value = node["value"] else {
        return context.refuse(.missingField, node.location, "'value' is missing")
      }
      return parseValue(value, tolerance: node["tolerance"], unit, context)
    }
  }

  static let comparisons: [(String, @Sendable (UInt64) -> MetricBound)] = [
    ("at least ", { .atLeast($0) }), ("at most ", { .atMost($0) }),
    ("above ", { .above($0) }), ("below ", { .below($0) }), (">=", { .atLeast($0) }),
    ("<=", { .atMost($0) }), (">", { .above($0) }), ("<", { .below($0) }),
  ]

  private static func parseBound(
    _ text: String, _ location: SourceRange, _ unit: MetricUnit, _ context: ParseContext
  ) -> MetricBound? {
    func node(_ part: Substring) -> YAMLNode {
      YAMLNode(content: .scalar(String(part), isPlain: false), location: location)
    }
    for (prefix, make) in comparisons where text.hasPrefix(prefix) {
      return evaluate(node(text.dropFirst(prefix.count)), as: "a figure", unit, context).map(make)
    }
    for mark in ["+-", "±"] {
      let parts = text.split(separator: mark, omittingEmptySubsequences: false)
      guard parts.count == 2 else { continue }
      return parseValue(node(parts[0]), tolerance: node(parts[1]), unit, context)
    }
    return parseValue(node(text[...]), tolerance: nil, unit, context)
  }

  private static func parseValue(
    _ value: YAMLNode, tolerance: YAMLNode?, _ unit: MetricUnit, _ context: ParseContext
  ) -> MetricBound? {
    guard let expected = evaluate(value, as: "a figure", unit, context) else { return nil }
    guard let tolerance else { return .equal(expected, tolerance: 0) }
    return evaluate(tolerance, as: "a tolerance", unit, context)
      .map { .equal(expected, tolerance: $0) }
  }

  /// Evaluates an expression that must not be negative. `noun` names it in that error.
  private static func evaluate(
    _ node: YAMLNode, as noun: String, _ unit: MetricUnit, _ context: ParseContext
  ) -> UInt64? {
    guard let node = context.resolveReference(node) else { return nil }
    guard let text = node.text, !node.isNull else {
      return context.refuse(.wrongShape, node.location, "expected a value, found \(node.noun)")
    }
    do throws(ScalarParseError) {
      let value = try ExpressionEvaluator.evaluate(
        of: text, in: unit.dimension, names: context.expressionVariables)
      guard value >= 0 else { throw ScalarParseError(.outOfRange, "\(noun) is not negative") }
      return UInt64(value)
    } catch {
      return context.refuse(error.code, node.location, error.message, hint: error.hint)
    }
  }
}

extension ParseContext {
  /// The variables available in expressions: the scalars of `let:`, then `n` and `f`.
  var expressionVariables: [Named<String>] {
    let own = variables.compactMap { entry -> Named<String>? in
      let node = withoutReporting { resolveReference(entry.value) }
      return node?.text.map { Named(entry.key, $0) }
    }
    return own + names.builtInVariables
  }
}
