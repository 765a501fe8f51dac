import ClusterModel
import Cryptography
import Determinism
import Faults
import Machine
import Scenarios
import Simulation

extension Blueprint {
  /// Restricts `system` to the steps of the scenario's schedule, in any order (`--around`).
  @_semantics("optimize.sil.specialize.generic.never")
  func restrictToSchedule(
    _ scenario: Scenario, _ system: ClusterSystem
  ) throws(ModelCheckError) -> ClusterSystem {
    guard let script = scenario.schedule else {
      throw .unsupported(UnsupportedField("schedule", "there is no schedule to look around"))
    }
    var taken = script.steps
    for (number, step) in script.steps.enumerated() {
      let unsupported = UnsupportedField(
        "schedule.\(number)", "a step like this one is not explored")
      if step.flippedBit != nil || step.action == .heal { throw .unsupported(unsupported) }
      guard let signed = signingInjection(step, scenario) else { throw .unsupported(unsupported) }
      taken[number] = signed
    }
    var system = system
    do {
      return try system.restrictedToScript(taken)
    } catch {
      throw .unsupported(
        UnsupportedField(
          "schedule.\(error.step)",
          "this step cannot happen in exploration, where messages arrive in the order of the steps alone"
        ))
    }
  }

  /// Returns an adversary that can send only the schedule's injected messages, at any time. Returns
  /// nil if the schedule injects none, or if a Byzantine node has other behaviours.
  ///
  /// - Throws: `unsupported` if an injected message reuses a signature made during the run.
  @_semantics("optimize.sil.specialize.generic.never")
  func scriptedAdversary(
    _ scenario: Scenario, _ cluster: Cluster<N>, _ cryptographer: CryptoProvider
  ) throws(ModelCheckError) -> Adversary? {
    var injected: [(forger: NodeID, message: N.S.Message)] = []
    // A forgery may reuse only signatures made at start-up. A reordered run may lack later ones.
    let table = CryptoProvider(mode: .ideal, seed: CheckOutcome.seed)
    table.trackIssuedSignatures()
    let beginning = self.cluster(scenario, table)
    for (index, member) in beginning.members.enumerated() {
      var node = member.node
      var context = beginning.makeInitialContext(of: NodeID(index), table)
      node.step(.start(durable: []), &context)
    }
    for (number, step) in (scenario.schedule?.steps ?? []).enumerated() {
      guard case .inject(_, let forger, _, let bytes) = step.action else { continue }
      guard let message = signInjectedMessage(bytes, by: forger, cluster, cryptographer) else {
        return nil
      }
      guard signInjectedMessage(bytes, by: forger, beginning, table) != nil else {
        throw .unsupported(
          UnsupportedField(
            "schedule.\(number)",
            "a Byzantine node reuses signatures that others may not have made in a reordered run"
          ))
      }
      injected.append((forger, message))
    }
    let isSilent = scenario.byzantine.flatMap(\.behaviours).allSatisfy {
      $0.kind == "silent" && $0.options.nodes("to")?.isEmpty ?? true
    }
    if injected.isEmpty || !isSilent { return nil }
    return Adversary(
      forgers: scenario.byzantineNodes.map { forger in
        (forger, ForgeableMessages(injected.filter { $0.forger == forger }.map(\.message)))
      }, perSlot: injected.count)
  }

  /// Signs the step's injected message again, if it has one, with the search's signer. Returns nil
  /// if the sender cannot sign the message.
  @_semantics("optimize.sil.specialize.generic.never")
  func signingInjection(_ step: Schedule.Step, _ scenario: Scenario) -> Schedule.Step? {
    guard case .inject(let label, let forger, let receiver, let bytes) = step.action else {
      return step
    }
    let cryptographer = CryptoProvider(mode: .ideal, seed: CheckOutcome.seed)
    var step = step
    guard
      let message = signInjectedMessage(
        bytes, by: forger, cluster(scenario, cryptographer), cryptographer)
    else { return nil }
    step.action = .inject(label: label, from: forger, to: receiver, message: message.canonicalBytes)
    return step
  }

  private func signInjectedMessage(
    _ bytes: [UInt8], by forger: NodeID, _ cluster: Cluster<N>, _ cryptographer: CryptoProvider
  ) -> N.S.Message? {
    guard let inject = injector?(cluster), let message = try? N.S.Message(canonicalBytes: bytes)
    else { return nil }
    var context = cluster.makeInitialContext(of: forger, cryptographer)
    return inject(forger, message, &context)
  }
}
