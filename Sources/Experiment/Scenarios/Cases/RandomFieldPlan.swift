import NocturneDeterminism

/// The rules of `draw:`, by which each seed selects faults and their intensity.
///
/// A drawn value is applied and validated like a `--set` override.
///
/// - Source: Groce et al., *Swarm Testing* (ISSTA 2012): omitting features at random finds more
///   bugs.
struct RandomFieldPlan: Sendable {
  /// The rule for drawing one field.
  struct FieldSamplingRule: Sendable {
    /// The field path as written in the file.
    let key: String
    let path: [String]
    let keyLocation: SourceRange
    let location: SourceRange
    let chance: Probability
    let source: ValueSource
  }

  /// The set of values from which a field is drawn.
  enum ValueSource: Sendable {
    case presence
    case values([YAMLNode])
    case range(SamplingRange)
    case some([String], ClosedRange<Int>)
    case split([String])
    case rounds(RoundCombinations, isEnumerated: Bool)
  }

  /// The keyword that removes a field or a list item.
  static let off = "off"

  /// The case's YAML tree without `draw:` and `canary:`.
  var tree: YAMLNode
  let rules: [FieldSamplingRule]
  /// The `$name` references that each seed must resolve again; none if it draws no variable.
  let references: [FieldOverride]
  /// Whether editing the scenario's values gives the same result as editing ``tree``.
  let canEditValues: Bool

  /// Returns the overrides that a seed draws, in file order. Skips children of removed fields.
  ///
  /// Each path has its own random stream, so adding a rule does not change the other draws.
  func sampleOverrides(seed: UInt64) -> [FieldOverride] {
    var drawn: [FieldOverride] = []
    var absent: [[String]] = []
    for rule in rules {
      var stream = RandomStream(
        seed: seed, name: "draw." + rule.path.joined(separator: "."), index: 0)
      let isHit = stream.randomBool(rule.chance)
      if case .presence = rule.source {
        guard !isHit else { continue }
        absent.append(rule.path)
        drawn.append(rule.makeOverride(rule.makeScalar(Self.off)))
      } else if isHit {
        drawn.append(rule.makeOverride(rule.sampleValue(seed: seed, from: &stream)))
      }
    }
    guard !absent.isEmpty else { return drawn }
    return drawn.filter { value in
      !absent.contains { $0.count < value.path.count && value.path.starts(with: $0) }
    }
  }

  /// Sets the drawn values in the case's scenario, without reading any other field again.
  ///
  /// - Returns: Nil if the result is invalid, or if only reading the whole case can give it.
  func applying(_ values: [FieldOverride], to original: Scenario) -> Scenario? {
    guard canEditValues else { return nil }
    var scenario = original
    var variables = YAMLNode.mapping([("let", tree["let"] ?? .mapping([]))])
    var edits = references
    var removals = [FieldOverride]()
    for var value in values {
      value.path = tree.pathAmongEnabled(value.path)
      if value.path[0] == "let" {
        guard !value.value.isDisabled, variables.applyOverride(value, ParseContext()) else {
          return nil
        }
      } else if value.value.isDisabled {
        removals.append(value)
      } else {
        edits.append(value)
      }
    }
    // Items go last and from the end, so that the indices in the paths stay valid.
    removals.sort { $1.path.lexicographicallyPrecedes($0.path) { ($0.count, $0) < ($1.count, $1) } }
    let context = ParseContext(scenario.names, tree: variables)
    let mapping = Scenario.mapping(for: context.system)
    for edit in edits + removals {
      let node = edit.value.removingDisabledFields()
      guard mapping.set(&scenario, at: edit.path[...], to: node, context) else { return nil }
    }
    scenario.draw = []
    scenario.canaries = []
    if !references.isEmpty, !scenario.variables.isEmpty {
      _ = mapping.set(&scenario, at: ["let"], to: variables.entries[0].value, context)
    }
    return context.hasErrors ? nil : try? scenario.validated()
  }

  /// Returns the tree with the drawn values applied; nil after reporting an invalid path.
  func treeWithOverrides(_ values: [FieldOverride], _ context: ParseContext) -> YAMLNode? {
    var tree = tree
    for value in values where !tree.applyOverride(value, context) { return nil }
    return tree
  }
}

extension RandomFieldPlan.FieldSamplingRule {
  /// Returns an override that sets this rule's field to `node`.
  func makeOverride(_ node: YAMLNode) -> FieldOverride {
    FieldOverride(key: key, path: path, location: keyLocation, value: node)
  }

  /// Creates a YAML scalar at this rule's source location.
  func makeScalar(_ text: String) -> YAMLNode {
    YAMLNode(content: .scalar(text, isPlain: true), location: location)
  }

  func makeList(_ items: [YAMLNode]) -> YAMLNode {
    YAMLNode(content: .sequence(items), location: location)
  }

  func sampleValue(seed: UInt64, from stream: inout RandomStream) -> YAMLNode {
    switch source {
    case .presence: makeScalar(RandomFieldPlan.off)
    case .values(let values): values[Int(stream.randomBelow(UInt64(values.count)))]
    case .range(let range): makeScalar(range.sampleValue(from: &stream))
    case .some(let names, let count): sampleNodeSubset(names, count, from: &stream)
    case .split(let names): samplePartitionSides(names, from: &stream)
    case .rounds(let all, isEnumerated: true): all.yaml(number: seed &- 1)
    case .rounds(let all, isEnumerated: false): all.yaml { stream.randomBelow($0) }
    }
  }

  private func sampleNodeSubset(
    _ names: [String], _ count: ClosedRange<Int>, from stream: inout RandomStream
  ) -> YAMLNode {
    let size = count.lowerBound + Int(stream.randomBelow(UInt64(count.count)))
    var order = Array(names.indices)
    stream.shuffle(&order)
    let chosen = order.prefix(size).sorted().map { makeScalar(names[$0]) }
    return chosen.count == 1 ? chosen[0] : makeList(chosen)
  }

  private func samplePartitionSides(_ names: [String], from stream: inout RandomStream) -> YAMLNode
  {
    var sides: [[YAMLNode]] = [[], []]
    for name in names { sides[Int(stream.randomBelow(2))].append(makeScalar(name)) }
    // Both sides of a partition need at least one node.
    if let empty = sides.firstIndex(where: \.isEmpty) {
      let other = 1 - empty
      sides[empty].append(
        sides[other].remove(at: Int(stream.randomBelow(UInt64(sides[other].count)))))
    }
    return makeList(sides.map(makeList))
  }
}

extension YAMLNode {
  /// Returns the tree without the fields and list items whose value is an unquoted `off`.
  func removingDisabledFields() -> YAMLNode {
    guard containsDisabledField else { return self }
    var node = self
    switch content {
    case .scalar: break
    case .sequence(let items):
      node.content = .sequence(items.filter { !$0.isDisabled }.map { $0.removingDisabledFields() })
    case .mapping(let entries):
      node.content = .mapping(
        entries.filter { !$0.value.isDisabled }.map { entry in
          YAMLEntry(
            key: entry.key, location: entry.location, value: entry.value.removingDisabledFields())
        })
    }
    return node
  }

  /// Returns the mapping without the given keys.
  func removingKeys(_ keys: [String]) -> YAMLNode {
    var node = self
    if case .mapping(let entries) = content {
      node.content = .mapping(entries.filter { !keys.contains($0.key) })
    }
    return node
  }

  var isDisabled: Bool {
    if case .scalar(RandomFieldPlan.off, isPlain: true) = content { true } else { false }
  }

  /// Returns the path that a descendant has once the disabled items of lists are gone.
  fileprivate func pathAmongEnabled(_ path: [String]) -> [String] {
    var node: YAMLNode? = self
    return path.map { component in
      defer { node = node?.descendant([component]) }
      guard case .sequence(let items)? = node?.content,
        let index = FieldPath.parseListIndex(component)
      else { return component }
      return String(index - items.prefix(index).count(where: \.isDisabled))
    }
  }

  var containsDisabledField: Bool {
    switch content {
    case .scalar: isDisabled
    case .sequence(let items): items.contains(where: \.containsDisabledField)
    case .mapping(let entries): entries.contains { $0.value.containsDisabledField }
    }
  }
}
