import NocturneCryptography
import NocturneDiagnostics

/// One configuration from a scenario file, after expanding `cases:` and `sweep:`.
public struct ScenarioCase: Sendable {
  /// The unique name: `default`, a name from `cases:`, swept values such as `n=4,f=1`, or both.
  public let name: String
  /// The overrides that distinguish this case from the others.
  public let parameters: [Named<String>]
  /// The validated scenario, before any random draws.
  public internal(set) var scenario: Scenario
  /// The variations of this case that are known to fail.
  package internal(set) var canaries: [PlantedBugCase] = []
  /// The case's YAML, for source locations.
  let tree: YAMLNode
  /// The rules of `draw:`, if any.
  var drawPlan: RandomFieldPlan?
  /// The source texts, for diagnostics.
  let texts: [SourceText]
  let systems: Registry<SystemSchema>
  /// The case's place on the curves of `scaling:`; nil without that field.
  package internal(set) var scalingPosition: ScalingPosition?

  /// The effective value of every field, including defaults, by path.
  package var settings: [Named<String>] { scenario.settings }

  /// Returns the source location of a schedule step. Steps are counted from 0.
  package func location(ofStep step: Int) -> (text: SourceText, range: Range<Int>)? {
    let steps = substitutedTree["schedule"]?.items.filter { $0["then"] == nil }
    return sourceTextAndRange(at: steps?.dropFirst(step).first?.location)
  }

  /// Returns the source location of a field or its nearest ancestor; nil if neither is written.
  package func location(of path: [String]) -> (text: SourceText, range: Range<Int>)? {
    sourceTextAndRange(at: substitutedTree.location(of: path))
  }

  /// Whether the case sets or draws a field, such as `clients.lanes`.
  package func sets(_ field: String) -> Bool {
    let path = field.split(separator: ".").map(String.init)
    return path.reduce(substitutedTree) { (node: YAMLNode?, key) in node?[key] } != nil
      || scenario.draw.contains { $0.name == field }
  }

  /// The delays and costs that the case does not set, with their values.
  package var defaultTimes: [Named<String>] {
    let tree = substitutedTree
    let stores = scenario.stores.filter {
      $0.value.delay != .none && tree["stores"]?[$0.name]?["delay"] == nil
    }.map { "stores.\($0.name).delay" }
    var times = stores.isEmpty ? [] : settings.filter { stores.contains($0.name) }
    if tree["links"]?["default"]?["delay"] == nil,
      scenario.links.allSatisfy({ $0.delay ?? Delay.none == Delay.none })
    {
      times.append(Named("links.default.delay", "0 ms"))
    }
    if tree["costs"] == nil, scenario.classes.isEmpty, !scenario.names.declared.computesInNoTime,
      scenario.costs.allSatisfy({ $0.value == .zero })
    {
      times.append(Named("costs", "0 ms"))
    }
    return times
  }

  /// The tree without disabled fields, and with the values of its variables in their places.
  private var substitutedTree: YAMLNode {
    let context = ParseContext(tree: tree)
    func substituted(_ node: YAMLNode) -> YAMLNode {
      var node = context.resolveReference(node) ?? node
      if case .sequence(let items) = node.content {
        node.content = .sequence(items.map(substituted))
      }
      for entry in node.entries { node.setValue(substituted(entry.value), under: entry.key) }
      return node
    }
    return substituted(tree.removingDisabledFields())
  }

  private func sourceTextAndRange(at location: SourceRange?) -> (
    text: SourceText, range: Range<Int>
  )? {
    guard let location, texts.indices.contains(location.text) else { return nil }
    return (texts[location.text], location.range)
  }
}
