import NocturneDiagnostics

/// Loads a scenario file: parses the YAML, applies overrides, then expands and validates the cases.
struct ScenarioLoader {
  private let systems: Registry<SystemSchema>
  private var texts: [SourceText]
  private var diagnostics: [Diagnostic] = []
  private var known: Set<Diagnostic> = []
  private var errorCount = 0
  private var hasTooManyErrors: Bool { errorCount >= ParseContext.maxDiagnostics }
  private var canonicalText = ""
  private var caseNames: [String] = []
  /// The contents of the valid files of events so far.
  private var eventFiles: [[UInt8]] = []
  /// Whether to load only the first case, and to skip `canary:` and the validation of `draw:`.
  var isOutline = false
  /// Whether to try the boundary values of `draw:`. Each seed still checks its own values.
  var validatesDraws = true
  private let files: ReferencedFiles
  private var reader: CaseReader { CaseReader(texts: texts, systems: systems) }
  private var budget = CaseSizeBudget()
  /// The size limit for validating `draw:`. Once it is reached, further combinations are skipped.
  private var sampleBudget = CaseSizeBudget()
  /// The number of combinations of random field values validated so far.
  private var samples = 0

  init(
    text: SourceText, systems: Registry<SystemSchema>, readFile: @escaping (String) -> SourceText?
  ) {
    texts = [text]
    self.systems = systems
    files = ReferencedFiles(read: readFile)
  }

  /// Loads the named cases, or all cases if none of these exists.
  mutating func load(_ overrides: [CommandLineOverride], only names: [String]) -> ScenarioFile {
    let cases = readCases(overrides, only: names)
    let order = texts.map(\.name)
    let ranked = diagnostics.map { (rank: order.firstIndex(of: $0.file) ?? 0, diagnostic: $0) }
    let sorted = ranked.sorted {
      ($0.rank, $0.diagnostic.position) < ($1.rank, $1.diagnostic.position)
    }
    return ScenarioFile(
      cases: diagnostics.hasErrors ? [] : cases, caseNames: caseNames,
      diagnostics: sorted.map(\.diagnostic), canonicalText: canonicalText)
  }

  /// Returns the tree of each case, without reading its fields.
  mutating func caseTrees(_ overrides: [CommandLineOverride]) -> [YAMLNode] {
    texts += overrides.map(\.source)
    guard var tree = YAMLParser.parse(texts[0], textIndex: 0).0 else { return [] }
    let values: [FieldOverride] = applyOverrides(overrides, to: &tree)
    let context: ParseContext = ParseContext(tree, texts: texts, systems: systems)
    guard VariableExpansionCheck.countAddedNodes(in: tree, context) != nil else { return [] }
    let expansion: CaseExpansion = CaseExpansion(tree, overrides: values, context: context)
    var trees: [YAMLNode] = [tree]
    guard expansion.checkCaseCount(at: tree.location) else { return trees }
    expansion.forEachCase { _, expand in trees += expand().map { [$0.tree] } ?? [] }
    return trees
  }

  private mutating func readCases(_ overrides: [CommandLineOverride], only names: [String])
    -> [ScenarioCase]
  {
    texts += overrides.map(\.source)
    let (parsed, problems) = YAMLParser.parse(texts[0], textIndex: 0)
    appendUniqueDiagnostics(problems)
    guard var tree = parsed else { return [] }
    guard case .mapping = tree.content else {
      appendUniqueDiagnostics([
        Diagnostic(
          in: texts[0], at: tree.location.range, code: ScenarioDiagnostic.wrongShape,
          message: "a scenario is a mapping, found \(tree.noun)",
          hint: "begin with 'name: my-experiment'")
      ])
      return []
    }
    let original = tree
    var values = applyOverrides(overrides, to: &tree)
    guard inlineLatencyTable(in: &tree) else { return [] }
    for index in values.indices where ["regions", "table"].starts(with: values[index].path) {
      values[index].value = tree.descendant(values[index].path[...]) ?? values[index].value
    }
    canonicalText = tree.flowText
    let context = ParseContext(tree, texts: texts, systems: systems)
    defer { appendUniqueDiagnostics(context.diagnostics) }
    guard VariableExpansionCheck.countAddedNodes(in: tree, context) != nil else { return [] }
    let expansion = CaseExpansion(tree, overrides: values, context: context)
    let location = ["sweep", "cases"].lazy.compactMap { tree[$0]?.location }.first ?? tree.location
    guard expansion.checkCaseCount(at: location) else { return [] }
    expansion.reportUnusedOverrides(in: tree, original: original)
    expansion.forEachCase { each, _ in caseNames.append(each) }
    let only = Set(names).intersection(caseNames)
    var cases: [ScenarioCase] = []
    expansion.forEachCase { each, expand in
      if isOutline, !cases.isEmpty { return }
      guard !hasTooManyErrors, !budget.isExceeded, only.isEmpty || only.contains(each),
        let expanded = expand(),
        let read = readCase(expanded, at: location)
      else { return }
      cases.append(read)
    }
    return cases
  }

  /// Replaces the path in `regions.table` with the file's rows, so that the digest covers them.
  private mutating func inlineLatencyTable(in tree: inout YAMLNode) -> Bool {
    guard let node = tree["regions"]?["table"], let path = node.text, !node.isDisabled else {
      return true
    }
    let context = ParseContext(tree, texts: texts, systems: systems)
    defer { appendUniqueDiagnostics(context.diagnostics) }
    guard let file = files.open(path, for: .table, at: node.location, context) else { return false }
    let lines = CSVTable.lines(of: file.text)
    do throws(LatencyTable.ParseError) {
      _ = try LatencyTable(lines)
    } catch {
      context.appendDiagnostic(
        Diagnostic(
          file: file.name, position: SourcePosition(line: error.line + 1, column: 1),
          code: ScenarioDiagnostic.badValue,
          message: error.message, hint: LatencyTable.ParseError.hint))
      return false
    }
    var rows = node
    rows.content = .sequence(
      lines.filter { !$0.isEmpty }.map {
        YAMLNode(content: .scalar($0, isPlain: false), location: node.location)
      })
    return tree.applyOverride(
      FieldOverride(
        key: "regions.table", path: ["regions", "table"], location: node.location, value: rows),
      context)
  }

  /// Replaces the path in `events` with the file's text. So the digest and a saved failure include
  /// it. An invalid file may be a private one, so its text goes no further.
  private mutating func inlineEvents(in tree: inout YAMLNode) -> Bool {
    let context = ParseContext(tree, texts: texts, systems: systems)
    defer { appendUniqueDiagnostics(context.diagnostics) }
    guard let node = tree["events"].flatMap(context.resolveReference), !node.isDisabled,
      !node.isNull, let path = node.text, !path.hasPrefix("{"), !path.utf8.contains(0x0A)
    else { return true }
    guard let file = files.open(path, for: .events, at: node.location, context) else {
      return false
    }
    if !eventFiles.contains(file.bytes) {
      let errors = ClientEvent.errors(in: file)
      errors.forEach(context.appendDiagnostic)
      guard errors.isEmpty else { return false }
      eventFiles.append(file.bytes)
      canonicalText += file.text
    }
    let lines = YAMLNode(
      content: .scalar(String(file.text.trimmingPrefix("\u{FEFF}")), isPlain: false),
      location: node.location)
    return tree.applyOverride(
      FieldOverride(key: "events", path: ["events"], location: node.location, value: lines), context
    )
  }

  /// Parses the `--set` overrides and applies them to the tree.
  private mutating func applyOverrides(_ overrides: [CommandLineOverride], to tree: inout YAMLNode)
    -> [FieldOverride]
  {
    let context = ParseContext(tree, texts: texts, systems: systems)
    var values: [FieldOverride] = []
    for (index, override) in overrides.enumerated() {
      let keyLocation = SourceRange(text: index + 1, range: 0..<override.key.utf8.count)
      let (value, problems) = override.parseValue(textIndex: index + 1)
      appendUniqueDiagnostics(problems)
      guard let value else { continue }
      let entry = YAMLEntry(key: override.key, location: keyLocation, value: value)
      guard context.validateFieldPath(entry) else { continue }
      let target = context.makeOverride(entry)
      if tree.applyOverride(target, context) { values.append(target) }
    }
    appendUniqueDiagnostics(context.diagnostics)
    return values
  }

  /// Parses a case and its canaries. If the size budget is exceeded, reports that at `location`.
  private mutating func readCase(
    _ expanded: CaseExpansion.ExpandedCase, at location: SourceRange
  ) -> ScenarioCase? {
    guard var read = parseCase(expanded, at: location) else { return nil }
    if !isOutline {
      if let drawPlan = read.drawPlan, validatesDraws, errorCount == 0 {
        validateRandomFields(drawPlan, of: read.scenario)
      }
      read.canaries = read.scenario.canaries.compactMap { readPlantedBugCase($0, of: expanded) }
    }
    if let field = read.scenario.scaling?.against, !field.isEmpty {
      let context = ParseContext(expanded.tree, texts: texts, systems: systems)
      read.scalingPosition = expanded.scalingPosition(against: field, context)
      appendUniqueDiagnostics(context.diagnostics)
    }
    return read
  }

  private mutating func parseCase(
    _ expanded: CaseExpansion.ExpandedCase, at location: SourceRange
  ) -> ScenarioCase? {
    var expanded = expanded
    guard inlineEvents(in: &expanded.tree) else { return nil }
    let outcome = reader.parseCase(expanded, &budget, at: location)
    appendUniqueDiagnostics(outcome.diagnostics)
    guard let scenario = outcome.scenario else { return nil }
    return ScenarioCase(
      name: expanded.name, parameters: expanded.parameters, scenario: scenario, tree: expanded.tree,
      drawPlan: outcome.drawPlan, texts: texts, systems: systems)
  }

  /// Builds the variation of a case that has a planted bug, from an entry of `canary:`.
  private mutating func readPlantedBugCase(
    _ spec: PlantedBugEntry, of expanded: CaseExpansion.ExpandedCase
  ) -> PlantedBugCase? {
    guard !budget.isExceeded else { return nil }
    var expanded = expanded
    let context = ParseContext(expanded.tree, texts: texts, systems: systems)
    let isValid = expanded.tree.applyOverrides(spec.values, context)
    appendUniqueDiagnostics(context.diagnostics)
    guard isValid else { return nil }
    expanded.overriddenPaths += spec.values.map(\.path)
    let location = expanded.tree["canary"]?.location ?? expanded.tree.location
    guard let one = parseCase(expanded, at: location) else { return nil }
    return PlantedBugCase(
      values: spec.values.map { Named($0.key, $0.value.flowText) }, scenarioCase: one,
      seeds: spec.seeds, breaks: spec.breaks)
  }

  /// The maximum number of combinations of random field values to validate at load time.
  private static let maxSamples = 2_000

  /// Validates the boundary values of the case's random fields, before any seed runs.
  private mutating func validateRandomFields(_ drawPlan: RandomFieldPlan, of scenario: Scenario) {
    var seen = [Diagnostic]()
    var readKeys = Set<String>()
    for sample in drawPlan.boundarySamples {
      guard samples < Self.maxSamples, !hasTooManyErrors, !sampleBudget.isExceeded else { return }
      samples += 1
      let values = sample.others + sample.tried
      // Reading the case again is slow. It is needed to place an error, and to check a path or a
      // structure against the file: so once for each field, and for each value that is no scalar.
      let isNew = sample.tried.contains { readKeys.insert($0.key).inserted || $0.value.text == nil }
      guard isNew || drawPlan.applying(values, to: scenario) == nil else {
        sampleBudget.addCaseSize(drawPlan.tree, addedNodes: 0)
        continue
      }
      let outcome = reader.parseSampledCase(drawPlan, values)
      sampleBudget.addCaseSize(drawPlan.tree, addedNodes: outcome.expanded)
      guard let diagnostic = outcome.diagnostics.first(where: { $0.severity == .error }),
        !seen.contains(diagnostic)
      else { continue }
      seen.append(diagnostic)
      appendUniqueDiagnostics([Self.relocatedDiagnostic(diagnostic, to: sample.tried, texts)])
    }
  }

  /// Moves a diagnostic to the `draw:` entry that caused it, unless it already points there.
  private static func relocatedDiagnostic(
    _ diagnostic: Diagnostic, to values: [FieldOverride], _ texts: [SourceText]
  ) -> Diagnostic {
    guard let last = values.last, texts.indices.contains(last.location.text) else {
      return diagnostic
    }
    let source = texts[last.location.text]
    let isAtDraw = values.contains { value in
      [value.location, value.value.location].contains { location in
        texts.indices.contains(location.text) && texts[location.text].name == diagnostic.file
          && texts[location.text].position(at: location.range.lowerBound) == diagnostic.position
      }
    }
    if isAtDraw { return diagnostic }
    let words = values.map { "'\($0.key)' drawn as '\($0.value.flowText.prefix(60))'" }
    return Diagnostic(
      in: source, at: last.location.range, code: ScenarioDiagnostic.badDraw,
      message: "with \(words.joined(separator: " and ")): \(diagnostic.message)",
      hint: diagnostic.hint)
  }

  /// Adds diagnostics without duplicates, since many cases report the same error.
  private mutating func appendUniqueDiagnostics(_ more: [Diagnostic]) {
    for diagnostic in more {
      let isError = diagnostic.severity == .error
      guard isError ? !hasTooManyErrors : diagnostics.count - errorCount < ParseContext.maxWarnings
      else { continue }
      guard known.insert(diagnostic).inserted else { continue }
      diagnostics.append(diagnostic)
      if isError { errorCount += 1 }
    }
  }
}
