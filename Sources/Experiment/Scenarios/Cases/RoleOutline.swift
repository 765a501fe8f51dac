import NocturneDiagnostics
import NocturneTemporalLogic

/// What the roles of a scenario say about their system, for servers that declare nothing.
///
/// It is read before that system exists, so it skips mistakes. Loading the scenario reports them.
package struct RoleOutline: Sendable {
  /// Each fact with one of its patterns.
  package private(set) var patterns: [Named<LinePattern>] = []
  /// Whether some case has, or assumes, a Byzantine node.
  package private(set) var isByzantine: Bool = false

  package init() {}

  /// Adds all cases of a scenario file.
  package mutating func add(_ text: SourceText, overrides: [CommandLineOverride]) {
    var loader: ScenarioLoader = ScenarioLoader(text: text, systems: []) { _ in nil }
    for tree in loader.caseTrees(overrides) { add(tree.removingDisabledFields()) }
  }

  private mutating func add(_ tree: YAMLNode) {
    let scope: ParseContext = ParseContext(tree: tree)
    func field(_ key: String, of node: YAMLNode?) -> YAMLNode? {
      node.flatMap(scope.resolveReference)?[key].flatMap(scope.resolveReference)
    }
    for role in field("roles", of: tree)?.entries ?? [] {
      if field("byzantine", of: role.value)?.boolean == true { isByzantine = true }
      for fact in field("facts", of: role.value)?.entries ?? [] {
        let text: YAMLNode? = field("pattern", of: fact.value) ?? scope.resolveReference(fact.value)
        let word: String? = field("lifetime", of: fact.value)?.text
        let pattern: Named<LinePattern> = Named(
          fact.key,
          LinePattern(text: text?.text ?? "", lifetime: word.flatMap(Proposition.Lifetime.init)))
        if !patterns.contains(pattern) { patterns.append(pattern) }
      }
    }
    let others: [YAMLEntry] = field("others", of: tree["assumes"])?.entries ?? []
    for bounds in [field("replicas", of: tree["assumes"])] + others.map(\.value)
    where field("byzantine", of: bounds)?.text ?? "0" != "0" {
      isByzantine = true
    }
    if case .sequence(let entries) = field("byzantine", of: tree)?.content, !entries.isEmpty {
      isByzantine = true
    }
  }
}
