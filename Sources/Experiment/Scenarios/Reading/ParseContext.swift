import NocturneDeterminism
import NocturneDiagnostics

/// The shared state for reading, validating or writing one case: its names and its diagnostics.
final class ParseContext {
  /// The number of errors after which parsing stops.
  static let maxDiagnostics = 200
  /// The maximum number of warnings and notes. Further ones are dropped, and parsing continues.
  static let maxWarnings = 100
  /// The maximum length of a chain of variables that refer to each other.
  static let maxReferenceChain = 16
  /// The maximum number of `let:` variables.
  static let maxVariables = 1_000
  /// The location of values that are not in any source text, such as defaults.
  static let noLocation = SourceRange(text: -1, range: 0..<0)

  /// The source texts: the file, then each `--set` override.
  let texts: [SourceText]
  /// The `let:` variables, in file order.
  let variables: [YAMLEntry]
  /// The `let:` variables, indexed by name.
  private let values: [String: YAMLNode]
  /// The names that fields may use. They are known before the first field is read.
  var names: ScenarioNames
  /// The names of all registered systems.
  let systemNames: [String]
  private(set) var diagnostics: [Diagnostic] = []
  /// Whether to warn about fields without effect. A file needs that once, and not for each seed.
  var warnsOfIdleFields = false
  /// Whether writing gives the effective value of every field, and not a file.
  var listsSettings = false
  /// The paths of the fields that are written even if they have their defaults.
  var statedPaths: [String] = []
  /// The paths that the case, the sweep and the command line set.
  var overriddenPaths: [[String]] = []
  /// The keys of the mappings around the current value.
  var path: [String] = []
  private let tree: YAMLNode
  private var suppressionDepth = 0
  /// The `$name` reference through which the current value was reached, if any.
  private var origin: YAMLNode?

  var system: SystemSchema { names.system }
  var groups: [NodeGroup] { names.groups }

  /// Creates the context for a tree, and selects the schema that `system:` and `variant:` name.
  convenience init(_ tree: YAMLNode, texts: [SourceText], systems: Registry<SystemSchema>) {
    // Parsing the field `variant` reports its errors.
    let scope = ParseContext(tree: tree)
    let variant = tree["variant"].flatMap(scope.resolveReference)
    let system = tree["system"]?.text.flatMap { systems[named: $0] }?
      .selectingVariant((variant?["default"].flatMap(scope.resolveReference) ?? variant)?.text)
    self.init(system.map { ScenarioNames($0) } ?? .none, tree: tree, texts, systems.names)
  }

  /// Creates the context for values that have no source text. `tree` gives only the variables.
  init(
    _ names: ScenarioNames = .none, tree: YAMLNode = .mapping([]), _ texts: [SourceText] = [],
    _ systemNames: [String] = []
  ) {
    self.names = names
    self.tree = tree
    self.systemNames = systemNames
    self.texts = texts.isEmpty ? Self.noTexts : texts
    variables = Array((tree["let"]?.entries ?? []).prefix(Self.maxVariables))
    values = Dictionary(variables.map { ($0.key, $0.value) }) { first, _ in first }
  }

  private static let noTexts = [SourceText(name: "", text: " ")]

  /// False for a default, and for a value that an edited scenario has kept from its file.
  func hasText(at location: SourceRange) -> Bool {
    texts.indices.contains(location.text)
      && location.range.upperBound <= texts[location.text].bytes.count
  }

  var hasErrors: Bool { errorCount > 0 }

  /// Whether the error limit is reached, so that further diagnostics are dropped.
  var hasTooManyErrors: Bool { errorCount >= Self.maxDiagnostics }
  private var errorCount = 0

  /// Adds a prebuilt diagnostic, unless diagnostics are suppressed or at their limit.
  func appendDiagnostic(_ diagnostic: Diagnostic) {
    if countDiagnosticIfAllowed(diagnostic.severity) { diagnostics.append(diagnostic) }
  }

  /// Counts a new diagnostic towards the limits. Returns false if it must be dropped.
  private func countDiagnosticIfAllowed(_ severity: Severity) -> Bool {
    guard suppressionDepth == 0, !hasTooManyErrors else { return false }
    if severity == .error { errorCount += 1 }
    return severity == .error || diagnostics.count - errorCount < Self.maxWarnings
  }

  /// Reports a diagnostic, unless diagnostics are suppressed or at their limit.
  func report(
    _ code: ScenarioDiagnostic, _ location: SourceRange, severity: Severity = .error,
    _ message: @autoclosure () -> String, hint: @autoclosure () -> String? = nil
  ) {
    guard countDiagnosticIfAllowed(severity) else { return }
    let location = hasText(at: location) ? location : SourceRange(text: 0, range: 0..<1)
    var diagnostic = Diagnostic(
      in: texts[location.text], at: location.range, code: code, severity: severity,
      message: message(), hint: hint())
    if code != .unknownLet, code != .circularLet, texts[location.text].isQuotable,
      let origin = origin.flatMap(variableDefinitionHint)
    {
      diagnostic.hint = (diagnostic.hint.map { "\($0); " } ?? "") + origin
    }
    diagnostics.append(diagnostic)
  }

  /// Reports an error, and returns nil as the result of reading.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func refuse<Value>(
    _ code: ScenarioDiagnostic, _ location: SourceRange, _ message: String, hint: String? = nil
  ) -> Value? {
    report(code, location, message, hint: hint)
    return nil
  }

  /// Reports an unknown name, with a suggestion. Skips system-specific names if the system is
  /// unknown.
  func reportUnknownName(
    _ name: String, _ location: SourceRange, noun: String, plural: String? = nil,
    of owner: String? = nil, known: [String], code: ScenarioDiagnostic
  ) {
    guard !(system.isUnknown && code.dependsOnSystemSchema) else { return }
    // A behaviour's option has the same code as a parameter, and may share its name.
    let others = noun == "option" ? [] : system.otherVariants(declaring: name, refusedWith: code)
    if !others.isEmpty {
      return report(
        code, location, "\(system.title) has no \(noun) '\(name)'",
        hint: "it belongs to: \(others.joined(separator: ", ")); "
          + "a case or --set removes a field with the value 'off'")
    }
    let plural = plural ?? (noun.hasSuffix("y") ? "\(noun.dropLast())ies" : noun + "s")
    let whose = owner.map { " of \($0)" } ?? ""
    report(
      code, location, "unknown \(noun) '\(name.prefix(60))'\(whose)",
      hint: DidYouMean.hint(for: name, among: known, kind: plural))
  }

  /// Reports a diagnostic if the selected system does not support `feature`.
  func reportIfUnsupported(_ feature: ScenarioFeature, _ location: SourceRange, _ what: String) {
    guard !system.supportedFeatures.contains(feature) else { return }
    let isIgnorable = feature.isIgnorable
    report(
      .notYetExecutable, location, severity: isIgnorable ? .warning : .error,
      "\(what) cannot be executed yet for the system '\(system.name)'",
      hint: isIgnorable ? "a run ignores it" : "leave it out until it can be")
  }

  /// Parses a node, resolving `$name` references.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func parseValue<Value>(_ kind: FieldType<Value>, _ node: YAMLNode) -> Value? {
    let outer = origin
    defer { origin = outer }
    if node.variableName != nil { origin = node }
    guard let node = resolveReference(node) else { return nil }
    if node.isNull {
      return refuse(
        .missingValue, node.location, "a value is missing", hint: "expected \(kind.shape.noun)")
    }
    return kind.read(node, self)
  }

  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func parseDefaultValue<Value>(_ kind: FieldType<Value>, _ text: String) -> Value {
    guard let value = YAMLNode(parsing: text).flatMap({ parseValue(kind, $0) }) else {
      preconditionFailure("the default '\(text)' of \(path.joined(separator: ".")) is not one")
    }
    return value
  }

  /// Returns the entries of a mapping from `keys`. Reports an error for any other node.
  func entries(of node: YAMLNode, from keys: String, hint: String) -> [YAMLEntry]? {
    if case .mapping(let entries) = node.content { return entries }
    return refuse(
      .wrongShape, node.location, "expected a mapping from \(keys), found \(node.noun)", hint: hint)
  }

  /// In a list of settings, joins the parts of a node below `depth` mappings into one text.
  func asOneSetting(_ node: YAMLNode, below depth: Int = 0) -> YAMLNode {
    guard listsSettings else { return node }
    guard depth > 0, !node.entries.isEmpty else { return .scalar(node.flowText) }
    return .mapping(node.entries.map { ($0.key, asOneSetting($0.value, below: depth - 1)) })
  }

  /// Whether a field of the current mapping is at one of `paths`, or holds one of them.
  func isField(_ name: String, among paths: [String]) -> Bool {
    let own = (path + [name, ""]).joined(separator: ".")
    return paths.contains { ($0 + ".").hasPrefix(own) }
  }

  /// Runs `body` with `name` appended to the current field path.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func inField<Value>(_ name: String, _ body: () -> Value) -> Value {
    path.append(name)
    defer { path.removeLast() }
    return body()
  }

  /// Runs `body` without recording diagnostics.
  @_semantics("optimize.sil.specialize.generic.never")
  @inline(never)
  func withoutReporting<Value>(_ body: () -> Value) -> Value {
    suppressionDepth += 1
    defer { suppressionDepth -= 1 }
    return body()
  }

  /// Resolves a `$name` reference, keeping the reference's location. Returns other nodes unchanged.
  func resolveReference(_ node: YAMLNode) -> YAMLNode? {
    var node = node
    let location = node.location
    for _ in 0...Self.maxReferenceChain {
      guard let name = node.variableName else { return node }
      guard let found = values[name] else {
        reportUnknownName(
          name, location, noun: "name", of: "let", known: variables.map(\.key), code: .unknownLet)
        return nil
      }
      node = found
      node.location = location
    }
    return refuse(
      .circularLet, location,
      "'\(node.text ?? "")' refers to itself, or through too many variables",
      hint: "at most \(Self.maxReferenceChain) variables may form a chain")
  }

  /// Follows a chain of references to its last variable; nil if it is undefined or too long.
  func resolveVariable(_ name: String) -> (name: String, value: YAMLNode)? {
    var name = name
    for _ in 0...Self.maxReferenceChain {
      guard let node = values[name] else { return nil }
      guard let next = node.variableName else { return (name, node) }
      name = next
    }
    return nil
  }

  /// Returns the first of `fields` that overriding `key` would change, even through a variable.
  func firstField(among fields: [String], changedBy key: String) -> String? {
    let path = pathComponents(key)
    guard path[0] == "let" else { return fields.first { $0 == path[0] } }
    return fields.first { field in
      var node = tree[field]
      for _ in 0...Self.maxReferenceChain {
        guard let text = node?.text, text.hasPrefix("$") else { break }
        if path.count == 1 || path[1] == text.dropFirst() { return true }
        node = values[String(text.dropFirst())]
      }
      return false
    }
  }

  /// Describes where the variable of a `$name` reference is defined, for a hint.
  private func variableDefinitionHint(of node: YAMLNode) -> String? {
    guard let name = node.variableName, let found = values[name], hasText(at: found.location)
    else { return nil }
    let source = texts[found.location.text]
    let position = source.position(at: found.location.range.lowerBound)
    return "$\(name) is \(found.noun) at \(source.name):\(position)"
  }

  /// Returns whether the key is one of the `known` names. Reports an error if not.
  func validateKey(
    _ entry: YAMLEntry, _ noun: String, among known: [String], _ code: ScenarioDiagnostic
  ) -> Bool {
    if known.contains(entry.key) { return true }
    reportUnknownName(entry.key, entry.location, noun: noun, known: known, code: code)
    return false
  }

  /// Returns whether the key is a valid user-defined name. Reports an error if not.
  func validateName(_ entry: YAMLEntry) -> Bool {
    if FieldPath.isValidName(entry.key) { return true }
    report(
      .badName, entry.location, "'\(entry.key.prefix(60))' cannot be a name",
      hint: "a name is at most 64 letters, digits, '-' and '_', and begins with a letter")
    return false
  }
}
