import NocturneDeterminism
import NocturneDiagnostics
import NocturneMachine
import NocturneShippedSpecs
import NocturneOutcomes
import NocturneScenarios
import NocturneTLAPlus

/// A TLA+ module with a refinement mapping. ``SystemEntry/withSpec(_:)`` adds it to a system.
public struct SpecBinding: Sendable {
  /// The name in reports. A mismatch violates the property `Spec:<name>`.
  public let name: String
  private(set) var compiler: SpecCompiler
  /// A `MappingFactory` for the system's node type.
  private let factory: any Sendable
  /// See ``SpecMapping/applies(to:)``.
  private(set) var applies: @Sendable (Scenario) -> Bool = { _ in true }

  /// The name of the property that a mismatch violates.
  public var property: String { SpecResult.propertyPrefix + name }

  /// Binds a module with a mapping that keeps its own history.
  ///
  /// - Parameters:
  ///   - module: The module's file.
  ///   - name: The name in reports; nil for the name of the file without `.tla`.
  ///   - find: Returns the file of a module that `module` extends or instantiates.
  ///   - mapping: The mapping's type.
  public init<M: SpecMapping>(
    _ module: SourceText, name: String? = nil,
    find: @escaping @Sendable (String) -> SourceText? = { _ in nil }, mapping: M.Type
  ) {
    let factory = MappingFactory<M.N> { cluster throws(SpecRefusal) in
      try M.model(of: cluster)
    } start: {
      MappingWithHistory(history: M($0, &$1))
    }
    self.init(module, name, find, factory)
    applies = { M.applies(to: $0) }
  }

  /// Binds a module of `specs/`. If the module `Run<name>` exists, that is the root module.
  ///
  /// - Precondition: `specs/` has the module.
  public init<M: SpecMapping>(shipped name: String, mapping: M.Type) {
    guard let root = SpecLibrary.module("Run" + name) ?? SpecLibrary.module(name) else {
      preconditionFailure("specs/ has no module \(name)")
    }
    self.init(root, name: name, find: SpecLibrary.module, mapping: mapping)
  }

  /// Binds a module with a function from the correct nodes' states to the module's variables.
  ///
  /// A crashed node keeps its last state until it restarts.
  ///
  /// - Parameters:
  ///   - module: The module's file. It must define `Init` and `Next`.
  ///   - invariants: The module's invariants. They must hold after every step.
  ///   - sequence: Groups of variables, if one step of a node can be several steps of the module.
  ///     Each group changes in a step of its own, in this order. All other variables change last.
  ///   - constants: Returns a value for every constant.
  ///   - variables: Returns a value for every variable.
  public init<N: Node>(
    _ module: SourceText, invariants: [String], sequence: [[String]] = [],
    constants: @escaping @Sendable (MappedCluster<N>) throws(SpecRefusal) -> SpecValues,
    variables: @escaping @Sendable (NodeStates<N>) -> SpecValues
  ) {
    let factory = MappingFactory<N> { cluster throws(SpecRefusal) in
      var model = SpecModel(constants: try constants(cluster))
      model.configuration += invariants.map { " INVARIANT " + $0 }.joined()
      return model
    } start: { cluster, spec in
      let nodes = NodeStates(correct: cluster.correct, states: cluster.members.map(\.node))
      spec.begin(variables(nodes))
      return MappingOfStates(nodes: nodes, sequence: sequence, variables: variables)
    }
    self.init(module, nil, { _ in nil }, factory)
  }

  private init(
    _ module: SourceText, _ name: String?, _ find: @escaping @Sendable (String) -> SourceText?,
    _ factory: any Sendable
  ) {
    let file = module.name.split(separator: "/").last ?? ""
    self.name = name ?? String(file.prefix { $0 != "." })
    compiler = SpecCompiler(module, find: find)
    self.factory = factory
  }

  /// The files of the module and its imports.
  package var files: [SourceText] { compiler.files }

  /// Returns a copy that takes its modules from `find`, if its root is a module of `specs/`.
  ///
  /// - Parameters:
  ///   - find: Returns the file of a module.
  ///   - configurations: The user's configurations of any shipped modules.
  func replacingShippedModules(
    using find: @escaping @Sendable (String) -> SourceText?, configurations: [SourceText]
  ) -> Self {
    guard SpecLibrary.paths.contains(compiler.root.name),
      let file = compiler.root.name.split(separator: "/").last,
      let root = find(String(file.dropLast(".tla".count)))
    else { return self }
    var binding = self
    let module = String(compiler.root.name.split(separator: "/").dropLast().last ?? "")
    let own = configurations.filter { SpecLibrary.module(ofConfiguration: $0.name) == module }
    binding.compiler = SpecCompiler(root, find: find, edits: (compiler, module, own))
    return binding
  }

  func factory<N>(for _: N.Type) -> MappingFactory<N> {
    guard let factory = factory as? MappingFactory<N> else {
      preconditionFailure("the mapping to \(name) is not for the system's node type \(N.self)")
    }
    return factory
  }
}

/// The current states of a cluster's correct nodes.
public struct NodeStates<N: Node>: Sendable {
  /// The nodes that are not Byzantine.
  public let correct: NodeSet
  var states: [N]

  /// The state of a node. A Byzantine node keeps its initial state.
  public subscript(node: NodeID) -> N { states[Int(node.index)] }

  /// Returns a function on the correct nodes, as `[r \in Correct |-> value(r)]`.
  public func each(_ value: (N) -> TLAValue) -> TLAValue { .perNode(correct) { value(self[$0]) } }
}

/// The entry points of a mapping for one node type.
struct MappingFactory<N: Node>: Sendable {
  let model: @Sendable (MappedCluster<N>) throws(SpecRefusal) -> SpecModel
  let start: @Sendable (MappedCluster<N>, inout SpecSteps) -> any RunningMapping<N>
}

/// A mapping during a run: a ``SpecMapping``, or a function of the nodes' states.
protocol RunningMapping<N>: Sendable {
  associatedtype N: Node

  mutating func observe(_ step: NodeStep<N>, _ spec: inout SpecSteps)
  mutating func observeCrash(of node: NodeID, _ spec: inout SpecSteps)
  func encode(into writer: inout CanonicalWriter)
}

private struct MappingWithHistory<M: SpecMapping>: RunningMapping {
  var history: M

  mutating func observe(_ step: NodeStep<M.N>, _ spec: inout SpecSteps) {
    history.observe(step, &spec)
  }

  mutating func observeCrash(of node: NodeID, _ spec: inout SpecSteps) {
    history.observeCrash(of: node, &spec)
  }

  func encode(into writer: inout CanonicalWriter) { writer.encode(history) }
}

private struct MappingOfStates<N: Node>: RunningMapping {
  var nodes: NodeStates<N>
  let sequence: [[String]]
  let variables: @Sendable (NodeStates<N>) -> SpecValues

  mutating func observe(_ step: NodeStep<N>, _ spec: inout SpecSteps) {
    if step.isByzantine || nodes[step.node] == step.state { return }
    nodes.states[Int(step.node.index)] = step.state
    var groups = [[SpecUpdate]](repeating: [], count: sequence.count + 1)
    for (name, value) in variables(nodes).pairs {
      let group = sequence.firstIndex { $0.contains(name) } ?? sequence.count
      groups[group].append(.assign(name, value))
    }
    for updates in groups where !updates.isEmpty { spec.step(updates) }
  }

  func observeCrash(of node: NodeID, _ spec: inout SpecSteps) {}

  func encode(into writer: inout CanonicalWriter) { writer.encode(nodes.states) }
}
