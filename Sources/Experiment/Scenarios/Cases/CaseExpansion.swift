import NocturneDiagnostics

/// Builds the YAML tree of each case. Applies overrides from `cases:`, then `sweep:`, then `--set`.
struct CaseExpansion {
  /// The YAML tree of one case, with overrides applied but not yet validated.
  struct ExpandedCase {
    var name: String
    var parameters: [Named<String>]
    var tree: YAMLNode
    /// The paths of the overridden fields. They are excluded from random draws.
    var overriddenPaths: [[String]]
    /// The swept fields, each with its label in the case's name and its value in this case.
    var swept: [(axis: SweepAxis, label: String, value: YAMLNode)]
  }

  static let maxCases = 10_000
  /// The file without `cases` and `sweep`.
  private var base: YAMLNode
  private var specs: [CaseSpec?]
  private var axes: [SweepAxis]
  private let overrides: [FieldOverride]
  private let context: ParseContext
  /// Whether a case or the sweep sets `system`. Every case then has it among its parameters.
  private var comparesSystems = false

  /// Parses `cases:` and `sweep:`, and reports their errors.
  init(_ tree: YAMLNode, overrides: [FieldOverride], context: ParseContext) {
    self.context = context
    self.overrides = overrides.filter { !["cases", "sweep"].contains($0.path[0]) }
    base = tree.removingKeys(["cases", "sweep"])
    specs = tree["cases"].flatMap { context.parseValue(CaseSpec.list, $0) } ?? []
    axes = tree["sweep"].flatMap { context.parseValue(SweepAxis.all, $0) }?.value ?? []
    if specs.isEmpty { specs = [nil] }
    let paths = specs.flatMap { $0?.values ?? [] }.map(\.path) + axes.map(\.path)
    comparesSystems = paths.contains(["system"])
    // A `--set` override fixes a swept field to a single value.
    for index in axes.indices {
      if let pin = self.overrides.last(where: { $0.path == axes[index].path }) {
        axes[index].values = [pin.value]
      }
      reportDuplicateValues(of: axes[index])
    }
  }

  /// Reports overrides that a later override replaces, or that set an unused `let:` variable.
  ///
  /// A variable counts as used even if `--set` has removed its only use from the `original` tree.
  func reportUnusedOverrides(in tree: YAMLNode, original: YAMLNode) {
    let used = Set(tree.referencedVariables() + original.referencedVariables())
    func reportIfUnused(_ path: [String], _ location: SourceRange, before later: [[String]]) {
      if path.count == 2, path[0] == "let", !used.contains(path[1]) {
        context.report(
          .noEffect, location, "no field uses '\(path[1])'",
          hint: "write '$\(path[1])' as the value of a field")
      } else if let other = later.first(where: { path.starts(with: $0) }) {
        context.report(
          .noEffect, location,
          "this value has no effect: '\(other.joined(separator: "."))' is set again after it",
          hint: "a case's values apply first, then those of 'sweep:', then those of --set")
      }
    }
    let swept = axes.map(\.path)
    for values in specs.compactMap({ $0?.values }) {
      for value in values { reportIfUnused(value.path, value.location, before: swept) }
    }
    for (index, axis) in axes.enumerated() {
      reportIfUnused(
        axis.path, axis.location,
        before: swept[(index + 1)...] + overrides.map(\.path).filter { $0 != axis.path })
    }
    for entry in tree["draw"]?.entries ?? [] where context.resolveVariable(entry.key) != nil {
      reportIfUnused(["let", entry.key], entry.location, before: [])
    }
    for value in overrides { reportIfUnused(value.path, value.location, before: []) }
  }

  private func reportDuplicateValues(of axis: SweepAxis) {
    var seen: Set<String> = []
    for (position, value) in axis.values.enumerated() {
      guard !seen.insert(Self.caseNameComponent(of: value, at: position)).inserted else { continue }
      context.report(
        .duplicateCase, value.location, "two cases have the value '\(value.flowText.prefix(60))'",
        hint: "the values of a sweep must differ")
    }
  }

  /// Returns whether the number of cases is within the limit. Reports an error if not.
  func checkCaseCount(at location: SourceRange) -> Bool {
    var count = specs.count
    for axis in axes {
      let (product, overflow) = count.multipliedReportingOverflow(by: axis.values.count)
      count = overflow ? Int.max : product
    }
    let maxCount = min(
      Self.maxCases, CaseSizeBudget.maxValues / (base.size + 100 + maxOverrideSize))
    guard count <= maxCount else {
      context.report(
        .tooManyCases, location,
        "the file makes \(count == Int.max ? "very many" : "\(count)") cases",
        hint: "at most \(maxCount) for a file of this size")
      return false
    }
    return true
  }

  /// The maximum size that overrides add to one case.
  private var maxOverrideSize: Int {
    let sets = specs.map { ($0?.values ?? []).reduce(0) { $0 + $1.value.weight } }
    return axes.reduce(sets.max() ?? 0) { $0 + ($1.values.map(\.weight).max() ?? 0) }
  }

  /// Calls `body` for each case, varying the last sweep axis fastest. `expand` builds the case's
  /// tree on demand, and returns nil after reporting an error.
  func forEachCase(_ body: (_ name: String, _ expand: () -> ExpandedCase?) -> Void) {
    let labels = labels
    for spec in specs {
      var position = Array(repeating: 0, count: axes.count)
      repeat {
        if context.hasTooManyErrors { return }
        let name = caseName(spec, position, labels)
        body(name) { buildCase(spec, position, labels, name) }
      } while advanceToNextCombination(&position)
    }
  }

  private func advanceToNextCombination(_ position: inout [Int]) -> Bool {
    for axis in axes.indices.reversed() {
      position[axis] += 1
      if position[axis] < axes[axis].values.count { return true }
      position[axis] = 0
    }
    return false
  }

  private func caseName(_ spec: CaseSpec?, _ position: [Int], _ labels: [String]) -> String {
    let ofSweep = zip(axes.indices, labels).map { axis, label in
      let value = axes[axis].values[position[axis]]
      return "\(label)=\(Self.caseNameComponent(of: value, at: position[axis]))"
    }
    let parts = (spec.map { [$0.name] } ?? []) + ofSweep
    return parts.isEmpty ? "default" : parts.joined(separator: ",")
  }

  private func buildCase(
    _ spec: CaseSpec?, _ position: [Int], _ labels: [String], _ name: String
  ) -> ExpandedCase? {
    let swept = axes.indices.map {
      (axis: axes[$0], label: labels[$0], value: axes[$0].values[position[$0]])
    }
    let ofCase = spec?.values ?? []
    let ofSweep = swept.map { axis, _, value in
      FieldOverride(key: axis.key, path: axis.path, location: axis.location, value: value)
    }
    var tree = base
    let isValid = tree.applyOverrides(ofCase + ofSweep, context)
    merge(spec?.expectations, under: "expect", depth: 1, into: &tree)
    merge(spec?.paper, under: "paper", depth: 2, into: &tree)
    merge(spec?.scaling, under: "scaling", depth: 3, into: &tree)
    guard tree.applyOverrides(overrides, context), isValid else { return nil }
    var parameters = ofCase.map { Named($0.key, $0.value.flowText) }
    parameters += swept.map { Named($0.label, $0.value.flowText) }
    if comparesSystems, let system = tree["system"]?.text {
      parameters = [Named("system", system)] + parameters.filter { $0.name != "system" }
    }
    return ExpandedCase(
      name: name, parameters: parameters, tree: tree,
      overriddenPaths: (ofCase + ofSweep + overrides).map(\.path), swept: swept)
  }

  /// Merges a case's section into the scenario's section `key`, through `depth` levels of mappings.
  private func merge(_ own: YAMLNode?, under key: String, depth: Int, into tree: inout YAMLNode) {
    guard let own else { return }
    // Either section may be a `$name` reference. Parsing the case reports an undefined variable.
    let scope = ParseContext(tree, texts: context.texts, systems: [])
    func merged(_ own: YAMLNode, _ written: YAMLNode?, _ depth: Int) -> YAMLNode {
      guard depth > 0, let written,
        case .mapping(var entries)? = scope.resolveReference(own)?.content
      else { return own }
      guard var node = scope.resolveReference(written) else { return written }
      for (index, entry) in entries.enumerated() {
        entries[index].value = merged(entry.value, node[entry.key], depth - 1)
      }
      node.content = .mapping(node.removingKeys(entries.map(\.key)).entries + entries)
      return node
    }
    tree.setValue(merged(own, tree[key], depth), under: key)
  }

  /// The label of each sweep axis: the last path component if unique, otherwise the whole path.
  private var labels: [String] {
    axes.map { axis in
      let last = axis.path.last ?? axis.key
      let isUnique = axes.filter { $0.path.last == axis.path.last }.count == 1
      return isUnique && FieldPath.parseListIndex(last) == nil ? last : axis.key
    }
  }

  /// Formats a swept value for a case name, using only characters safe in file names and shells.
  private static func caseNameComponent(of value: YAMLNode, at position: Int) -> String {
    guard let text = value.text, !text.isEmpty, text.utf8.count <= 40 else {
      return "value-\(position + 1)"
    }
    var name = ""
    for scalar in text.unicodeScalars where scalar != " " {
      let isSafe =
        ("a"..."z").contains(scalar) || ("A"..."Z").contains(scalar)
        || ("0"..."9").contains(scalar) || [".", "-", "_", "+", "%"].contains(scalar)
      name.unicodeScalars.append(isSafe ? scalar : "-")
    }
    return name
  }
}

extension YAMLNode {
  /// Returns the words that may refer to `let:` variables. In expectations `$` is optional, and `-`
  /// may be a minus sign.
  fileprivate func referencedVariables(isExpectation: Bool = false) -> [String] {
    switch content {
    case .scalar(let text, _):
      guard isExpectation || text.utf8.contains(UInt8(ascii: "$")) else { return [] }
      let words = text.split { !$0.isLetter && !$0.isNumber && $0 != "_" && $0 != "-" }
      return (words + words.flatMap { $0.split(separator: "-") }).map(String.init)
    case .sequence(let items):
      return items.flatMap { $0.referencedVariables(isExpectation: isExpectation) }
    case .mapping(let entries):
      return entries.flatMap {
        $0.value.referencedVariables(
          isExpectation: isExpectation || $0.key.contains("expect") || $0.key.hasSuffix("says"))
      }
    }
  }

  /// Applies all overrides, even after an error. Returns false if there was one.
  mutating func applyOverrides(_ values: [FieldOverride], _ context: ParseContext) -> Bool {
    values.reduce(true) { isValid, value in applyOverride(value, context) && isValid }
  }

  /// Applies an override. Reports an error and returns false if its path does not exist.
  mutating func applyOverride(_ target: FieldOverride, _ context: ParseContext) -> Bool {
    do throws(PathError) {
      try setValue(target.value, at: target.path[...], keyLocation: target.location)
      return true
    } catch {
      let position = error.position
      let found = error.found
      let parts = target.path[..<position].joined(separator: ".")
      context.report(
        .badPath, target.location, "there is no '\(target.path[position])' in \(found)",
        hint: parts.isEmpty ? nil : "'\(parts)' is \(found)")
      return false
    }
  }

  mutating func setValue(_ value: YAMLNode, under key: String) {
    guard case .mapping(var entries) = content else { return }
    if let index = entries.firstIndex(where: { $0.key == key }) {
      entries[index].value = value
    } else {
      entries.append(YAMLEntry(key: key, location: value.location, value: value))
    }
    content = .mapping(entries)
  }
}
