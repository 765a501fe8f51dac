import NocturneDeterminism
import NocturneDiagnostics
import NocturneMachine
import NocturneOutcomes
import NocturneTLAPlus

/// Passes an engine's events through a refinement mapping, and checks the resulting steps.
///
/// `N` is the engine's node type, which may wrap the mapping's node type `Inner`.
struct MappingMonitor<N: Node, Inner: Node>: StepMonitor where N.S == Inner.S {
  private(set) var initialResult: SpecResult
  private(set) var mismatch: SpecMismatch?
  private var mapping: any RunningMapping<Inner>
  /// Nil if the module cannot be compiled.
  private var instances: SpecInstances?
  private let members: [Cluster<Inner>.Member]
  private let unwrap: (N) -> Inner

  init(_ binding: SpecBinding, _ cluster: MappedCluster<Inner>, unwrap: @escaping (N) -> Inner)
    throws(SpecRefusal)
  {
    let factory = binding.factory(for: Inner.self)
    let model = try factory.model(cluster)
    var steps = SpecSteps()
    var result = SpecResult(binding.name)
    result.runs = 1
    result.omissions = model.omissions.sorted()
    mapping = factory.start(cluster, &steps)
    members = cluster.members
    self.unwrap = unwrap
    switch Result(catching: { () throws(SpecError) in try binding.compiler.lease(for: model) }) {
    case .success(let lease):
      // A hunt or the shrinker can change the constants. The module says nothing about such a run.
      if let place = lease.falseAssumption {
        throw SpecRefusal("the ASSUME at \(place.file):\(place.line) is false")
      }
      result.omissions = (model.omissions + lease.omissions).withoutDuplicates.sorted()
      instances = SpecInstances(lease, &result)
      mismatch = instances?.take(steps, &result)
    case .failure(let error):
      mismatch = SpecMismatch(error)
    }
    mismatch?.action = "the run begins"
    result.texts = binding.compiler.texts
    initialResult = result
  }

  mutating func observe(_ event: NodeEvent<N>, _ result: inout SpecResult) {
    if mismatch != nil { return }
    var steps = SpecSteps()
    switch event {
    case .crash(let node): mapping.observeCrash(of: node, &steps)
    case .step(let step):
      let inner = NodeStep(
        node: step.node, isByzantine: step.isByzantine, state: unwrap(step.state),
        input: step.input, effects: step.effects)
      mapping.observe(inner, &steps)
    }
    result.nodeSteps += 1
    guard !steps.items.isEmpty, var found = instances?.take(steps, &result) else { return }
    found.action = describe(event)
    mismatch = found
  }

  func encode(into writer: inout CanonicalWriter) {
    mapping.encode(into: &writer)
    instances?.encode(into: &writer)
  }

  private func describe(_ event: NodeEvent<N>) -> String {
    func name(_ node: NodeID) -> String { members[Int(node.index)].name }
    switch event {
    case .crash(let node): return "\(name(node)) crashes"
    case .step(let step):
      let verb =
        switch step.input {
        case .start: "starts"
        case .received(let message, let sender):
          "receives \(message.labelText) from \(name(sender))"
        case .timerFired(let timer): "handles the timer \(timer.labelText)"
        case .stored: "completes a write"
        case .storeFailed: "handles a failed write"
        }
      return "\(name(step.node)) \(verb)"
    }
  }
}
