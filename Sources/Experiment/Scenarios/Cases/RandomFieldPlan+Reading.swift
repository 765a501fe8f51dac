import NocturneDeterminism
import NocturneDiagnostics

extension RandomFieldPlan {
  /// Builds the rules from a case's `draw:` section, and reports invalid rules.
  ///
  /// - Parameter overriddenPaths: The paths of overridden fields, which are not drawn.
  init(
    _ tree: YAMLNode, _ scenario: Scenario, overriddenPaths: [[String]],
    _ context: ParseContext
  ) {
    self.tree = tree.removingKeys(["draw", "canary"])
    let entries = tree["draw"].flatMap(context.resolveReference)?.entries ?? []
    let rules: [FieldSamplingRule] = scenario.draw.compactMap { draw in
      let path = context.pathComponents(draw.name)
      // Skip a rule whose random value would overwrite a field set by a case, a sweep or `--set`.
      let replaces = !draw.value.drawsPresence
      guard
        !overriddenPaths.contains(where: {
          path.starts(with: $0) || replaces && $0.starts(with: path)
        }),
        let entry = entries.first(where: { $0.key == draw.name }),
        let node = context.resolveReference(entry.value)
      else { return nil }
      if !replaces, tree.descendant(path[...]) == nil {
        return context.refuse(
          .badPath, entry.location, "there is no '\(draw.name)' that could be left out",
          hint: "write it in the file, or draw its value by 'oneOf' or 'between'")
      }
      if !draw.value.rounds.isEmpty, path != ["rounds"] {
        return context.refuse(
          .badPath, entry.location, "'each' draws only 'rounds'",
          hint: "write 'draw: {rounds: {each: 1..7}}'")
      }
      guard let source = Self.parseValueSource(draw.value, node, scenario, context) else {
        return nil
      }
      return FieldSamplingRule(
        key: draw.name, path: path, keyLocation: entry.location, location: node.location,
        chance: draw.value.chance, source: source)
    }
    self.rules = rules
    let unaffected = ["let", "expect", "paper", "scaling", "check"]
    references =
      rules.contains { $0.path[0] == "let" }
      ? self.tree.removingKeys(unaffected).references(at: []) : []
    // A schedule numbers its twins by `byzantine:`.
    let defaults = context.system.defaults.compactMap { FieldPath.components($0.name) }
    // Other fields may name a region, and so depend on its nodes.
    let movesNodes = (rules.map(\.path) + references.map(\.path)).contains { $0[0] == "regions" }
    canEditValues =
      scenario.script == nil && !movesNodes
      && rules.indices.allSatisfy { index in
        let rule = rules[index]
        let holdsDisabled = tree.descendant(rule.path[...])?.containsDisabledField == true
        // An item of `rounds:` is stored in two parts, so half an edit could lose a field.
        if rule.path[0] == "rounds", rule.path.count > 2 { return false }
        // The names of client groups are also names of stages.
        return !holdsDisabled && !["clients", "groups"].starts(with: rule.path)
          && !defaults.contains { $0.starts(with: rule.path) || rule.path.starts(with: $0) }
          && !rules[..<index].contains { replaces(rule, $0) }
      }
    func replaces(_ later: FieldSamplingRule, _ earlier: FieldSamplingRule) -> Bool {
      if case .presence = later.source { false } else { earlier.path.starts(with: later.path) }
    }
  }

  private static func parseValueSource(
    _ rule: RandomFieldRule, _ node: YAMLNode, _ scenario: Scenario,
    _ context: ParseContext
  ) -> ValueSource? {
    func nodeNames(_ nodes: some Sequence<NodeID>) -> [String] {
      nodes.map { context.groups.name(of: $0) }
    }
    if !rule.rounds.isEmpty {
      let servers = nodeNames(scenario.serverNodes)
      let twins = context.names.twins.filter(scenario.serverNodes.contains)
      let all = RoundCombinations(
        rounds: rule.rounds, leaders: context.system.implements.contains(.leaders) ? servers : [],
        nodes: servers + twins.map { "twin \($0.index)" })
      if rule.isEnumerated { checkSeedsCover(all, scenario.seeds, at: node.location, context) }
      return .rounds(all, isEnumerated: rule.isEnumerated)
    }
    if !rule.values.isEmpty {
      return node["oneOf"].flatMap(context.resolveReference).map { .values($0.items) }
    }
    if !rule.ends.isEmpty {
      guard let list = node["between"].flatMap(context.resolveReference),
        case .sequence(let items) = list.content
      else { return nil }
      let ends = items.compactMap { context.resolveReference($0)?.text }
      guard ends.count == 2 else { return nil }
      guard let range = SamplingRange(from: ends[0], to: ends[1]) else {
        return context.refuse(
          .badValue, list.location,
          "'\(ends[0].prefix(30))' and '\(ends[1].prefix(30))' are not the ends of a range",
          hint: "two values of one kind, the lesser first, as in '[1 ms, 20 ms]'")
      }
      return .range(range)
    }
    if let pool = rule.pool {
      let count = (rule.counts.min() ?? 1)...(rule.counts.max() ?? 1)
      return count.upperBound > pool.count ? nil : .some(nodeNames(pool), count)
    }
    guard let nodes = rule.split else { return .presence }
    return nodes.count < 2 ? nil : .split(nodeNames(nodes))
  }

  /// Warns unless the file's seeds take every combination, so that a sample is not read as a proof.
  private static func checkSeedsCover(
    _ all: RoundCombinations, _ seeds: SeedRange, at location: SourceRange, _ context: ParseContext
  ) {
    guard let count = all.count else {
      return context.report(
        .tooLarge, location, "these rounds have more combinations than there are seeds",
        hint: "enumerate fewer rounds, or leave out 'enumerate' to draw them at random")
    }
    guard seeds.count < count else { return }
    context.report(
      .badDraw, location, severity: .warning,
      "'seeds' covers only \(seeds.count) of the \(count) combinations",
      hint: "write 'seeds: 1..\(count)'")
  }

  /// A combination of drawn values, used to validate `draw:` before any seed runs.
  struct BoundaryValueCombination {
    /// The values under test.
    var tried: [FieldOverride]
    /// Fixed values for the remaining random fields, so that the scenario is complete.
    var others: [FieldOverride]
  }

  /// The boundary cases to validate: each listed value and range bound alone, and pairs of bounds
  /// of sibling fields, such as a partition's start and end.
  var boundarySamples: [BoundaryValueCombination] {
    let extremes = rules.map { rule in rule.boundaryValues.map(rule.makeOverride) }
    func makeCombination(_ tried: (rule: Int, value: FieldOverride)...) -> BoundaryValueCombination
    {
      let others = rules.indices.filter { index in
        rules[index].isAlwaysDrawn && !tried.contains { $0.rule == index }
      }
      return BoundaryValueCombination(
        tried: tried.map(\.value), others: others.map { extremes[$0][0] })
    }
    var samples: [BoundaryValueCombination] = []
    for index in rules.indices {
      for value in extremes[index] { samples.append(makeCombination((index, value))) }
    }
    for (index, rule) in rules.enumerated() where rule.isRange {
      for other in rules.indices.dropFirst(index + 1)
      where rules[other].isRange && rules[other].path.dropLast() == rule.path.dropLast() {
        for value in extremes[index] {
          for neighbour in extremes[other] {
            samples.append(makeCombination((index, value), (other, neighbour)))
          }
        }
      }
    }
    return samples
  }
}

extension RandomFieldPlan.FieldSamplingRule {
  /// Whether every seed draws a value.
  fileprivate var isAlwaysDrawn: Bool {
    if case .presence = source { false } else { chance == .always }
  }

  fileprivate var isRange: Bool { if case .range = source { true } else { false } }

  /// All listed values, or the boundary values of a range or a node selection.
  fileprivate var boundaryValues: [YAMLNode] {
    switch source {
    case .presence: [makeScalar(RandomFieldPlan.off)]
    case .values(let values): values
    case .range(let range):
      [range.steps.lowerBound, range.steps.upperBound].map {
        makeScalar(range.formattedValue(of: $0))
      }
    case .some(let names, let count):
      [names.prefix(count.lowerBound), names.prefix(count.upperBound)].map(makeList)
        + [makeList(names.suffix(count.upperBound))]
    case .split(let names):
      [makeList([makeList(names.prefix(1)), makeList(names.dropFirst())])]
    case .rounds(let all, _): [all.yaml { $0 - 1 }]
    }
  }

  private func makeList(_ names: some Sequence<String>) -> YAMLNode {
    makeList(names.map(makeScalar))
  }
}

extension YAMLNode {
  /// Returns each `$name` reference in the tree, with its path.
  fileprivate func references(at path: [String]) -> [FieldOverride] {
    switch content {
    case .scalar:
      variableName == nil
        ? [] : [FieldOverride(key: "", path: path, location: location, value: self)]
    case .sequence(let items):
      items.filter { !$0.isDisabled }.enumerated().flatMap { $1.references(at: path + ["\($0)"]) }
    case .mapping(let entries): entries.flatMap { $0.value.references(at: path + [$0.key]) }
    }
  }
}
