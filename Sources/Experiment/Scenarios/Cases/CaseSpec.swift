import NocturneDiagnostics

/// An entry of `cases:`: a named set of overrides.
struct CaseSpec: Equatable, Sendable {
  var name = ""
  var values: [FieldOverride] = []
  /// Additions to the scenario's `expect:`, `paper:` and `scaling:`.
  var expectations, paper, scaling: YAMLNode?

  private static let type = FieldType.mapping("a case", Self()) {
    Field("name", \.name, .name, .required).about("The name of the case.")
    Field("set", \.values, .pathMap()).about("Overrides by field path.")
    Field(
      "expect", \.expectations, .unparsedYAML("expectations, as in 'expect:'"),
      ifNil: "the scenario's"
    )
    .about("Expectations that replace the scenario's own of the same name.")
    Field("paper", \.paper, .unparsedYAML("figures, as in 'paper:'"), ifNil: "the scenario's")
      .about("Figures of a paper. Each field replaces the scenario's own.")
    Field("scaling", \.scaling, .unparsedYAML("fields, as in 'scaling:'"), ifNil: "the scenario's")
      .about("Expected growth. Each field replaces the scenario's own.")
  }

  static let list = FieldType<[Self]>.list(of: type).checked { specs, node, context in
    var seen: Set<String> = []
    for (spec, item) in zip(specs, node.items)
    where node.items.count == specs.count && !spec.name.isEmpty && !seen.insert(spec.name).inserted
    {
      context.report(
        .duplicateCase, item["name"]?.location ?? item.location,
        "two cases are called '\(spec.name)'", hint: "give one another name")
    }
  }
}

/// An override of one field, from a case, a sweep, a draw or `--set`.
struct FieldOverride: Equatable, Sendable {
  /// The field path as written.
  var key: String
  /// The path components. A variable `x` becomes `["let", "x"]`.
  var path: [String]
  /// The source location of the path.
  var location: SourceRange
  var value: YAMLNode

  static func == (left: Self, right: Self) -> Bool {
    (left.key, left.value) == (right.key, right.value)
  }
}

/// An entry of `sweep:`: a field and the values to try for it.
struct SweepAxis: Sendable {
  /// The field path as written.
  var key: String
  /// The path components. A variable `x` becomes `["let", "x"]`.
  var path: [String]
  /// The source location of the path.
  var location: SourceRange
  var values: [YAMLNode]

  /// The maximum number of swept fields.
  private static let maxAxes = 100
  private static let axisValues = FieldType<[YAMLNode]>.list(
    of: .unparsedYAML("a value of the field"))

  static let all = FieldType<Verbatim<[Self]>>.verbatim(
    .map(key: "field paths", value: axisValues.shape)
  ) { node, context in
    guard let entries = context.requireMapping(node) else { return nil }
    guard entries.count <= maxAxes else {
      return context.refuse(
        .tooLarge, node.location, "\(entries.count) fields, more than \(maxAxes)",
        hint: "at most \(maxAxes) fields can be swept")
    }
    return entries.compactMap { entry in
      guard context.validateOverridePath(entry) else { return nil }
      guard let values = context.parseValue(axisValues, entry.value) else { return nil }
      if values.isEmpty {
        return context.refuse(
          .outOfRange, entry.value.location, "'\(entry.key)' has no values to sweep",
          hint: "name one value at least, or leave the field out")
      }
      return SweepAxis(
        key: entry.key, path: context.pathComponents(entry.key), location: entry.location,
        values: values)
    }
  }
}

extension FieldType where Value == [FieldOverride] {
  /// A mapping from field paths to values. It refuses `fixed`, and the fields that all cases share.
  static func pathMap(except fixed: [String] = []) -> FieldType {
    FieldType(
      shape: .map(key: "field paths", value: .anything("a value of the field")),
      read: { node, context in
        context.requireMapping(node)?.compactMap { entry in
          guard context.validateOverridePath(entry, except: fixed) else { return nil }
          return context.makeOverride(entry)
        }
      },
      write: { values, context in .mapping(values.map { ($0.key, context.asOneSetting($0.value)) })
      })
  }
}

extension ParseContext {
  /// Returns whether a case may override this path. Reports an error if not.
  fileprivate func validateOverridePath(_ entry: YAMLEntry, except fixed: [String] = []) -> Bool {
    guard validateFieldPath(entry) else { return false }
    let shared = Scenario.fieldsSharedByAllCases + fixed
    guard let field = firstField(among: shared, changedBy: entry.key) else { return true }
    report(
      .badPath, entry.location, "a case cannot change '\(field)'",
      hint: "write it at the top of the file")
    return false
  }

  fileprivate func requireMapping(_ node: YAMLNode) -> [YAMLEntry]? {
    entries(of: node, from: "field paths", hint: "write each as 'path: value'")
  }

  /// Returns whether the key is a field path or a `let:` variable. Reports an error if not.
  func validateFieldPath(_ entry: YAMLEntry) -> Bool {
    guard let parts = FieldPath.components(entry.key) else {
      report(
        .badPath, entry.location, "'\(entry.key.prefix(60))' is not the path of a field",
        hint: "join names by dots, as in 'clients.load.rate' or 'crashes.0.at'")
      return false
    }
    let fields = Scenario.fieldNames
    let names = variables.map(\.key)
    guard fields.contains(parts[0]) || (parts.count == 1 && names.contains(parts[0])) else {
      reportUnknownName(
        parts[0], entry.location, noun: "field", of: "a scenario", known: fields + names,
        code: .badPath)
      return false
    }
    return true
  }

  func makeOverride(_ entry: YAMLEntry) -> FieldOverride {
    FieldOverride(
      key: entry.key, path: pathComponents(entry.key), location: entry.location, value: entry.value)
  }

  /// Splits a valid path into components. A variable `x` becomes `["let", "x"]`.
  func pathComponents(_ path: String) -> [String] {
    let parts = FieldPath.components(path) ?? [path]
    let isField = Scenario.fieldNames.contains(parts[0])
    return isField ? parts : ["let"] + parts
  }
}
