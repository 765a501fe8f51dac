import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneMachine
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic

// The steps of `check.prefix`, after which a search starts.
extension SearchSetup {
  /// Compiles the `until` formulas of `check.prefix`.
  @_semantics("optimize.sil.specialize.generic.never")
  func compilePrefixGoals() throws(ModelCheckError) -> [Property<N.S.Fact>] {
    var goals: [Property<N.S.Fact>] = []
    for (index, item) in check.prefix.enumerated() {
      guard let text = item.value.goal, let facts = blueprint.facts else { continue }
      let formula = PropertyFormula.read(
        name: "until", SourceText(name: "until", text: text), facts)
      // A monitor state has one bit for each formula.
      guard let goal = blueprint.compileFormulas([formula.formula].compactMap(\.self)).first,
        goal.formula?.isSafety == true, goals.count < 64
      else {
        throw .unsupported(
          "check.prefix.\(index)",
          "'until' must not refer to later steps, and a prefix can use it at most 64 times")
      }
      goals.append(goal)
    }
    return goals
  }

  /// Makes `system` start in the states after `check.prefix`.
  @_semantics("optimize.sil.specialize.generic.never")
  func applyPrefix(to system: inout ClusterSystem) throws(ModelCheckError) {
    if check.prefix.isEmpty { return }
    let items = check.prefix.map { item -> PrefixStep in
      guard case .single(let step) = item.value, let signed = signingInjection(step)
      else { return item.value }
      return .single(signed)
    }
    do {
      try system.start(after: items)
    } catch {
      throw .unsupported(
        "check.prefix.\(error.item)", "item \(error.item + 1) of the prefix: \(error.reason)")
    }
  }

  /// Signs the step's injected message again, if it has one, with the search's signer. Returns nil
  /// if the sender cannot sign the message.
  @_semantics("optimize.sil.specialize.generic.never")
  private func signingInjection(_ step: Schedule.Step) -> Schedule.Step? {
    guard case .inject(let label, let forger, let receiver, let bytes) = step.action else {
      return step
    }
    let cryptographer = CryptoProvider(mode: .ideal, seed: CheckOutcome.seed)
    let member = blueprint.cluster(scenario, cryptographer).members[Int(forger.index)]
    var context = Context<N.S>(
      cryptographer: cryptographer, costs: CostModel(),
      choices: .scripted(answers: [], alternatives: []))
    context.beginStep(as: forger, at: .zero, key: member.key, nextTicket: 0)
    guard let message = try? N.S.Message(canonicalBytes: bytes),
      let signed = blueprint.byzantine?.signAgain(message, by: member.node, &context)
    else { return nil }
    var step = step
    step.action = .inject(label: label, from: forger, to: receiver, message: signed.canonicalBytes)
    return step
  }
}
