import ClusterModel
import Cryptography
import Diagnostics
import Faults
import Machine
import Scenarios
import TemporalLogic

extension Blueprint {
  /// Compiles the `until` formulas of `check.prefix`.
  @_semantics("optimize.sil.specialize.generic.never")
  func prefixGoals(_ check: CheckSettings) throws(ModelCheckError) -> [Property<N.S.Fact>] {
    var goals: [Property<N.S.Fact>] = []
    for (index, item) in check.prefix.enumerated() {
      guard let text = item.value.goal, let facts else { continue }
      let formula = PropertyFormula.read(
        name: "until", SourceText(name: "until", text: text), facts)
      // A monitor state has 64 bits, and each formula takes two.
      guard let goal = compileFormulas([formula.formula].compactMap(\.self)).first,
        !goal.isLiveness, goals.count < 32
      else {
        throw .unsupported(
          UnsupportedField(
            "check.prefix.\(index)",
            "'until' must not refer to later steps, and a prefix can use it at most 32 times"))
      }
      goals.append(goal)
    }
    return goals
  }

  /// Makes `system` start in the states after `check.prefix`.
  @_semantics("optimize.sil.specialize.generic.never")
  func applyPrefix(_ scenario: Scenario, _ check: CheckSettings, to system: inout ClusterSystem)
    throws(ModelCheckError)
  {
    if check.prefix.isEmpty { return }
    let items = check.prefix.map { item -> PrefixStep in
      guard case .single(let step) = item.value, let signed = signingInjection(step, scenario)
      else { return item.value }
      return .single(signed)
    }
    do {
      try system.start(after: items)
    } catch {
      throw .unsupported(
        UnsupportedField(
          "check.prefix.\(error.item)", "item \(error.item + 1) of the prefix: \(error.reason)"))
    }
  }
}
