/// Computes the size of a tree after `$name` substitution, without building it. This guards against
/// exponential expansion ("billion laughs").
struct VariableExpansionCheck {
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
  static let maxValues = YAMLLimits.nodes

  private let context: ParseContext
  private var cachedSizes: [String: TreeSize] = [:]
  /// The variables being expanded, for cycle detection.
  private var inProgress: Set<String> = []

  private init(_ context: ParseContext) { self.context = context }

  /// Returns the number of nodes that substitution adds; nil after reporting an error.
  static func countAddedNodes(in tree: YAMLNode, _ context: ParseContext) -> Int? {
    var expansion = VariableExpansionCheck(context)
    return expansion.measureSize(of: tree, level: 0)?.expanded
  }

  /// Returns nil after reporting an expansion that is too large, too deep or circular.
  private mutating func measureSize(of node: YAMLNode, level: Int) -> TreeSize? {
    if let name = node.variableName {
      return measureSize(named: name, at: node.location, level: level)
    }
    if node.text != nil { return TreeSize(values: node.weight) }
    let children =
      if case .sequence(let items) = node.content { items } else { node.entries.map(\.value) }
    var whole = TreeSize(values: 1 + node.entries.count)
    for child in children {
      guard let part = measureSize(of: child, level: level + 1) else { return nil }
      whole.values += part.values
      whole.expanded += part.expanded
      whole.levels = max(whole.levels, part.levels + 1)
      guard whole.expanded <= Self.maxValues else {
        return context.refuse(
          .tooLarge, child.location,
          "with the values of 'let:' in their places there are more than \(Self.maxValues) values",
          hint: "nest fewer variables: every use of a variable counts at its full size")
      }
    }
    return whole
  }

  /// Returns the size of a variable's value.
  private mutating func measureSize(named name: String, at location: SourceRange, level: Int)
    -> TreeSize?
  {
    // An unresolvable reference is reported later, when its field is parsed.
    guard let (name, node) = context.resolveVariable(name) else { return TreeSize() }
    guard level <= YAMLLimits.depth else { return refuseDepth(at: location) }
    if inProgress.contains(name) {
      return context.refuse(
        .circularLet, location, "'$\(name)' contains a reference to itself",
        hint: "a value may hold other names, but not its own")
    }
    inProgress.insert(name)
    defer { inProgress.remove(name) }
    guard let extent = cachedSizes[name] ?? measureSize(of: node, level: level) else { return nil }
    cachedSizes[name] = extent
    guard level + extent.levels <= YAMLLimits.depth else { return refuseDepth(at: location) }
    return TreeSize(values: 1, expanded: extent.values + extent.expanded, levels: extent.levels)
  }

  private func refuseDepth(at location: SourceRange) -> TreeSize? {
    context.refuse(
      .tooDeep, location,
      "with the values of 'let:' in their places they are nested more than \(YAMLLimits.depth) "
        + "levels deep",
      hint: "no field needs more than ten levels")
  }
}
