import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The nodes of a run, with the typed values that the simulator refers to by index.
@usableFromInline
final class SimulatedNodes<N: Node> {
  typealias S = N.S

  let cluster: Cluster<N>
  let driver: NodeDriver<N>
  /// The state of each host's node.
  var states: ContiguousArray<N>
  /// The signing key of each node.
  let keys: ContiguousArray<SigningKey?>
  var context: Context<S>

  /// Indexed like the simulator's `MessageSlab`. A dropped message stays until its index is reused.
  var messages: ContiguousArray<S.Message?> = []
  /// Indexed like the slots of the simulator's `TimerTable`.
  var timers: ContiguousArray<S.Timer> = []
  /// The timer of each load.
  let requestTimers: ContiguousArray<S.Timer>
  /// Indexed like the simulator's deferred steps.
  var deferredEffects: ContiguousArray<ContiguousArray<Effect<S>>> = []
  /// The messages that other nodes have sent to Byzantine nodes, while a schedule injects.
  private var overheard: [Envelope<S>] = []

  /// The value of `factsWhenStopped` at each host's latest crash. It may stop for good while down.
  var factsAtCrash = OrderedMap<Int, [S.Fact]>()
  /// During a crash, what is left of the node. Its effects wait in the context.
  private var kernel: N?
  var monitors: PropertyMonitors<S.Fact>
  var specs: SpecMonitors<N>
  var signatures: SignatureWatch?
  /// Whether the next step is traced, may trap, or is checked against a module or for signatures.
  var isStepWatched: Bool
  private var stateBeforeStep: (host: Int, state: N)?

  @_semantics("optimize.sil.specialize.generic.never")
  init(
    _ cluster: Cluster<N>, _ driver: NodeDriver<N>, _ cryptographer: CryptoProvider,
    _ plan: SimulationPlan, _ properties: [Property<S.Fact>], _ stepMonitors: [any StepMonitor<N>]
  ) {
    let members = cluster.members
    let faults = plan.faults
    self.cluster = cluster
    self.driver = driver
    let identities = members.indices + faults.twins.map { Int($0.node.index) }
    states = ContiguousArray(identities.map { members[$0].node })
    keys = ContiguousArray(members.map { $0.key })
    requestTimers = ContiguousArray(plan.loads.compactMap { $0.timer as? S.Timer })
    precondition(requestTimers.count == plan.loads.count, "a load has another system's timer")
    monitors = PropertyMonitors(properties, known: plan.known)
    specs = SpecMonitors(stepMonitors, canEndRun: properties.isEmpty)
    signatures = properties.firstIndex {
      $0.name == SignaturesVerified.property && $0.formula == nil
    }.map(SignatureWatch.init)
    isStepWatched = !stepMonitors.isEmpty || plan.trappingStep != nil
    context = Context(
      cryptographer: cryptographer, costs: plan.costs,
      choices: .randomPerNode(seed: plan.seed, nodes: members.count))
    context.collectsMetrics = true
    context.takeSizesOfStores { [profile = plan.stores] in profile($0, $1).size }
    monitors.beginRun(nodeCount: members.count, byzantine: faults.byzantine)
    for sender in faults.byzantine {
      let role = members[Int(sender.index)].group
      let accomplices = NodeSet(faults.byzantine.filter { members[Int($0.index)].group != role })
      for other in accomplices { context.addAccomplice(other, of: sender) }
      for other in faults.colluders(of: sender).union(accomplices) where other != sender {
        if let key = keys[Int(other.index)] { context.grantKey(key, of: other, to: sender) }
      }
    }
  }
}

extension SimulatedNodes: NodeRunner {
  func step(_ entry: EventQueue.Entry, _ simulator: Simulator) {
    driver.step(self, entry, simulator)
  }

  func performEffects(ofDeferred index: Int, _ work: DeferredStep, _ simulator: Simulator) {
    driver.performDeferred(self, (index, work), simulator)
  }

  func checkFacts(ofDeferred index: Int, _ simulator: Simulator) {
    driver.checkDeferred(self, index, simulator)
  }

  func discardEffects(ofDeferred index: Int) { deferredEffects[index] = [] }

  func nodeWillStart(_ node: NodeID, _ simulator: Simulator) {
    specs.observe(.crash(node), simulator)
  }

  func nodeWillCrash(_ host: Int, _ simulator: Simulator) {
    beginStep(of: host, simulator)
    context.logLines = []
    kernel = states[host].kernelAfterCrash(&context)
    simulator.addToTrace(log: context.logLines.take() ?? [], of: host)
    // The kernel still sends what the steps in progress have written, so their facts count.
    if kernel != nil { simulator.checkFacts(of: host, before: .max) }
  }

  func resetState(of host: Int, _ simulator: Simulator) {
    factsAtCrash[host] = states[host].factsWhenStopped
    simulator.hosts[host].hasKernel = kernel != nil
    states[host] = kernel.take() ?? cluster.members[Int(simulator.hosts[host].identity.index)].node
    performEffects(of: host, due: simulator.now, step: simulator.recorder.events, simulator)
  }

  func isForKernel(message index: UInt32) -> Bool { S.isForKernel(storedMessage(index)) }

  func encodeState(of host: Int, forDigest: Bool, into writer: inout CanonicalWriter) {
    guard forDigest, let digest = driver.digestState else { return writer.encode(states[host]) }
    digest(states[host], &writer)
  }

  func message(at index: UInt32) -> any Labelled { storedMessage(index) }
  func timer(at index: UInt32) -> any Labelled { timers[Int(index)] }

  func storeMessage(decoding bytes: [UInt8], _ simulator: Simulator) -> UInt32? {
    guard let message = try? S.Message(canonicalBytes: bytes) else { return nil }
    return store(message, simulator)
  }

  func storeMessage(for event: ConnectionEvent, _ simulator: Simulator) -> UInt32 {
    guard let message = S.message(for: event) else { preconditionFailure("no connections") }
    return store(message, simulator)
  }

  func storeInjectedMessage(
    _ bytes: [UInt8], label: UInt8, by sender: NodeID, _ simulator: Simulator
  ) -> UInt32? {
    guard let inject = driver.messageInjector, let wanted = try? S.Message(canonicalBytes: bytes)
    else { return nil }
    beginStep(of: Int(sender.index), simulator)
    let signed = inject(Envelope(wanted, from: sender), overheard, &context)
    _ = context.removeEffects(since: 0)
    guard let signed, signed.label == label else { return nil }
    noteSignatures(inForgery: signed)
    return store(signed, simulator)
  }

  func overhear(message index: UInt32, from sender: NodeID) {
    overheard.append(Envelope(storedMessage(index), from: sender))
  }

  func beginTracedStep(of host: Int) {
    context.logLines = []
    isStepWatched = true
    if driver.diffStates != nil { stateBeforeStep = (host, states[host]) }
  }

  func describeState(of host: Int) -> [ValuePart] { driver.describe?(states[host]) ?? [] }

  func describeMessage(at index: UInt32) -> [ValuePart] {
    driver.describe?(storedMessage(index)) ?? []
  }

  func takeStateChanges() -> [StateChange]? {
    stateBeforeStep.take().flatMap { driver.diffStates?($0.state, states[$0.host]) }
  }

  func connectStoreFaults(of simulator: Simulator) {
    context.drawOutcomes { [unowned simulator] node, store, access in
      simulator.drawOutcome(of: access, to: store, at: node)
    }
  }

  func withChoices(_ answers: [Int], _ event: () -> Void) -> [Int] {
    let random = context.replaceChoices(with: .scripted(answers: answers, alternatives: []))
    defer { _ = context.replaceChoices(with: random) }
    event()
    return context.alternatives
  }

  func beginLivenessPhase(core: NodeSet, within bound: UInt64, at moment: RunPosition) {
    monitors.beginLivenessPhase(core: core, within: bound, at: moment)
  }

  func verdicts(end: RunPosition, _ ending: RunRecord.EndReason, names: [String])
    -> [PropertyRunResult]
  {
    var results = monitors.verdicts(end: end, ending)
    if let signatures, !signatures.targets.isEmpty,
      results[signatures.index].result.verdict == .vacuous
    {
      results[signatures.index].result = MonitorResult(.holds)
    }
    for index in results.indices { results[index].result.violation?.substituteNodeNames(names) }
    return results + specs.verdicts(ending)
  }

  func progressKind(of property: Int) -> ProgressKind { monitors.progressKind(of: property) }
  func advanceMonitors(to moment: RunPosition) { monitors.advance(to: moment) }

  func oldestWait(of property: Int, at moment: RunPosition) -> (whole: UInt64, stage: UInt64)? {
    monitors.oldestWait(of: property, at: moment)
  }

  func steadyResult(of property: Int, at moment: RunPosition) -> MonitorResult {
    monitors.steadyResult(of: property, at: moment)
  }

  var specResults: [SpecResult] { specs.results }
  var monitorMemory: MonitorMemoryUsage { monitors.memory }

  func payloadBytes(messages: Int, records: Int) -> Int {
    messages * MemoryLayout<S.Message>.stride + records * MemoryLayout<S.Record>.stride + timers
      .count * MemoryLayout<S.Timer>.stride
      + deferredEffects.reduce(0) { $0 + $1.count } * MemoryLayout<Effect<S>>.stride
  }
}
