import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

/// The names that the fields of a scenario may use.
///
/// Some fields declare names: `n` those of nodes, `formulas` those of properties. They are
/// collected before any field is read, so the order of fields does not matter.
struct ScenarioNames: Equatable, Sendable {
  /// A class, because each run copies its scenario and a schema is large.
  private final class Schemas: Sendable {
    let declared, extended: SystemSchema

    init(_ declared: SystemSchema, _ extended: SystemSchema) {
      self.declared = declared
      self.extended = extended
    }
  }

  private var schemas: Schemas
  var groups: [NodeGroup] = []
  var regions: [Named<NodeSet>] = []
  /// The entries of `roles:`, as they were read.
  private(set) var roles: [Named<ProgramRole>] = []
  /// The name of the part of each kind of request; empty if the system has only one kind.
  private(set) var requestParts: [String] = []
  /// The figures of parts that the file names. Only validation knows whether the parts exist.
  private(set) var boundedParts: [Named<SourceRange>] = []
  /// The nodes that run as two copies.
  var twins: [NodeID] = []
  /// The variables `n` and `f`, for expressions.
  private(set) var builtInVariables: [Named<String>] = []

  /// The names of an unknown system.
  static let none = ScenarioNames(SystemSchema(name: "", about: ""))

  init(_ system: SystemSchema) { schemas = Schemas(system, system) }

  /// The schema as the system declares it.
  var declared: SystemSchema { schemas.declared }
  /// The same, with the scenario's formulas as properties, and the parts of its runs as stages.
  var system: SystemSchema { schemas.extended }

  static func == (left: Self, right: Self) -> Bool {
    (left.groups, left.twins) == (right.groups, right.twins)
  }

  /// Collects the names that a tree declares. Errors in those fields are reported later.
  static func declare(in tree: YAMLNode, _ context: ParseContext) {
    var outline = Scenario()
    var system = context.system
    let fields = Scenario.mapping(for: system).fields
    func peek(_ names: String...) {
      for field in fields where names.contains(field.name) {
        guard let node = tree[field.name] else { continue }
        _ = context.withoutReporting { field.set(&outline, [], node, context) }
      }
    }
    context.names.roles = ProgramRole.peek(in: tree, context)
    peek("n", "f", "stake", "clients", "assumes")
    context.names.groups = makeGroups(outline, tree, context)
    peek("regions")
    context.names.regions = outline.regions
    peek("byzantine")
    context.names.twins = outline.byzantine.flatMap(\.twins).map(\.node)
    if system.hasNodeGroup(.replicas) {
      let size = outline.completedCluster(of: system)
      context.names.builtInVariables = [
        Named("n", "\(size.replicas)"), Named("f", "\(size.faults)"),
      ]
    }
    let loads = [outline.clients] + outline.clients.groups.map(\.value)
    system.parts =
      outline.clients.groups.map(\.name) + outline.regions.map(\.name)
      + loads.flatMap { $0.load.stages.map(\.name) }.withoutDuplicates
    context.names.requestParts = system.namesOfRequestParts
    system.parts += context.names.requestParts
    context.names.boundedParts = system.parts(boundedIn: tree, context)
    let bounded = context.names.boundedParts.map { String($0.name.prefix { $0 != "." }) }
    system.parts += bounded.withoutDuplicates.filter { !system.parts.contains($0) }
    system.stages += system.parts
    // A formula has its name even if it is invalid, to avoid follow-up errors.
    let formulas = context.withoutReporting { tree["formulas"].flatMap(context.resolveReference) }
    system.properties += (formulas?.entries ?? []).map(\.key).filter {
      context.system.facts != nil && FieldPath.isValidName($0)
        && !context.system.properties.contains($0)
    }
    context.names.schemas = Schemas(context.system, system)
  }

  /// Assigns node IDs to the groups. Reports an error if the nodes exceed `NodeSet.capacity`.
  private static func makeGroups(_ outline: Scenario, _ tree: YAMLNode, _ context: ParseContext)
    -> [NodeGroup]
  {
    var first = 0
    var groups = context.system.groups
    // Without Nocturne's load, the programs of the clients decide for themselves what to do.
    let programs = context.names.roles.nodeCount(ofClients: true)
    if programs > 0, !context.system.hasNodeGroup(.clients) {
      groups.append(.init("client", "clients", count: .fixed(programs)))
    }
    return groups.map { group in
      let (count, node): (Int, YAMLNode?) =
        switch group.count {
        case .fixed(let count): (count, nil)
        case .replicas: (outline.cluster.replicas, tree["n"])
        case .clients: (outline.clients.total, tree["clients"] ?? tree["n"])
        case .parameter(let name): (countParameter(name, tree, context), tree["parameters"])
        }
      let room = NodeSet.capacity - first
      if count > room {
        context.report(
          .outOfRange, (node ?? tree).location,
          (count == 1 ? "1 \(group.singular) is" : "\(count) \(group.plural) are")
            + " too many" + (first == 0 ? "" : " beside \(first) other nodes"),
          hint: "all groups together have at most \(NodeSet.capacity) nodes")
      }
      let size = max(0, min(count, room))
      defer { first += size }
      return NodeGroup(
        singular: group.singular, plural: group.plural, role: group.count, first: NodeID(first),
        count: size)
    }
  }

  private static func countParameter(_ name: String, _ tree: YAMLNode, _ context: ParseContext)
    -> Int
  {
    context.withoutReporting {
      let text = context.system.parameters.first { $0.name == name }?.defaultValue
      guard let other = text.flatMap(YAMLNode.init(parsing:)) else { return 0 }
      let node = tree["parameters"].flatMap(context.resolveReference)?[name] ?? other
      return context.parseValue(.integerInRange(0...65_535), node) ?? 0
    }
  }
}
