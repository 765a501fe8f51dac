/// Computes the size of a tree after `$name` substitution, without building it. This guards against
/// exponential expansion ("billion laughs").
struct VariableExpansionCheck {
  /// An error for an expansion that is too large, too deep or circular.
  struct ExpansionError: Error {
    var code: ScenarioDiagnostic
    /// The location of the reference that caused the error.
    var location: SourceRange
    var message: String
    var hint: String
  }

  /// The size of a tree.
  private struct TreeSize {
    /// The number of nodes before substitution, plus one per 64 bytes of text.
    var values = 1
    /// The number of nodes that substitution adds.
    var expanded = 0
    /// The nesting depth after substitution.
    var levels = 0
  }

  /// The maximum number of nodes that substitution may add to one case.
  static let maxValues = YAMLLimits.standard.nodes

  private let context: ParseContext
  private var cachedSizes: [String: TreeSize] = [:]
  /// The variables being expanded, for cycle detection.
  private var inProgress: Set<String> = []

  private init(_ context: ParseContext) { self.context = context }

  /// Returns the number of nodes that substitution adds; nil after reporting an error.
  static func countAddedNodes(in tree: YAMLNode, _ context: ParseContext) -> Int? {
    var expansion = VariableExpansionCheck(context)
    do throws(ExpansionError) {
      return try expansion.measureSize(of: tree, level: 0).expanded
    } catch {
      context.report(error.code, error.location, error.message, hint: error.hint)
      return nil
    }
  }

  private mutating func measureSize(of node: YAMLNode, level: Int) throws(ExpansionError)
    -> TreeSize
  {
    switch node.content {
    case .scalar(let text, let isPlain):
      if isPlain, text.hasPrefix("$") {
        return try measureSize(named: text.dropFirst(), at: node.location, level: level)
      }
      return TreeSize(values: 1 + text.utf8.count / 64)
    case .sequence(let items):
      var whole = TreeSize()
      for item in items { try addChildSize(item, to: &whole, level: level) }
      return whole
    case .mapping(let entries):
      var whole = TreeSize(values: 1 + entries.count)
      for entry in entries { try addChildSize(entry.value, to: &whole, level: level) }
      return whole
    }
  }

  private mutating func addChildSize(
    _ node: YAMLNode, to whole: inout TreeSize, level: Int
  ) throws(ExpansionError) {
    let part = try measureSize(of: node, level: level + 1)
    whole.values += part.values
    whole.expanded += part.expanded
    whole.levels = max(whole.levels, part.levels + 1)
    guard whole.expanded > Self.maxValues else { return }
    throw ExpansionError(
      code: .tooLarge, location: node.location,
      message: "with the values of 'let:' in their places there are more than \(Self.maxValues) "
        + "values",
      hint: "nest fewer variables: every use of a variable counts at its full size")
  }

  /// Returns the size of a variable's value.
  private mutating func measureSize(
    named name: Substring, at location: SourceRange, level: Int
  ) throws(ExpansionError) -> TreeSize {
    // An unresolvable reference is reported later, when its field is parsed.
    guard let (name, node) = context.resolveVariable(String(name)) else { return TreeSize() }
    let maxDepth = YAMLLimits.standard.depth
    let tooDeep = ExpansionError(
      code: .tooDeep, location: location,
      message: "with the values of 'let:' in their places they are nested more than \(maxDepth) "
        + "levels deep",
      hint: "no field needs more than ten levels")
    guard level <= maxDepth else { throw tooDeep }
    if inProgress.contains(name) {
      throw ExpansionError(
        code: .circularLet, location: location,
        message: "'$\(name)' contains a reference to itself",
        hint: "a value may hold other names, but not its own")
    }
    var inner = cachedSizes[name]
    if inner == nil {
      inProgress.insert(name)
      inner = try measureSize(of: node, level: level)
      inProgress.remove(name)
      cachedSizes[name] = inner
    }
    let extent = inner ?? TreeSize()
    guard level + extent.levels <= maxDepth else { throw tooDeep }
    return TreeSize(values: 1, expanded: extent.values + extent.expanded, levels: extent.levels)
  }
}
