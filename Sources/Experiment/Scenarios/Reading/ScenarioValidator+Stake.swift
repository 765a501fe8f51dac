import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults

extension ScenarioValidator {
  func checkStake() {
    let size: ClusterSize = scenario.cluster
    section.reject(
      [\.chosenFaults, \.chosenQuorum], "with 'stake'",
      hint: "remove it; both follow from the stake and 'assumes.resilience'")
    section.reject([\.spares], "with 'stake', which is fixed for the whole run")
    checkBoundsOnStake()
    // A weight with an error of its own is missing from the list.
    if context.hasErrors,
      section.locations(ofItems: \.cluster.stake, count: size.stake.count) == nil
    {
      return
    }
    if size.stake.count != size.replicas {
      section.report(
        .conflictingFields, at: \.cluster.stake,
        "'stake' has \(size.stake.count) weights for \(size.replicas) replicas",
        hint: "give one weight for each replica, or write 'n: \(size.stake.count)'; "
          + "to vary n, set both in each of the 'cases'")
    } else if size.totalStake == 0 {
      section.report(
        .outOfRange, at: \.cluster.stake, "no replica has any stake", hint: "raise a weight")
    } else if let search = scenario.check, search.overrides.isEmpty {
      checkStake(in: search)
    }
  }

  /// A number of faulty nodes would let a hunt take the largest holders, and f is no such number.
  private func checkBoundsOnStake() {
    let role: FaultModel.Role = scenario.faultModel.replicas
    for (name, bound) in [("byzantine", role.byzantine), ("dead", role.dead)] {
      guard case .count(1...) = bound else { continue }
      section.report(
        .conflictingFields, at: \.faultModel,
        "'assumes.replicas.\(name)' counts nodes, but with 'stake' the bound is a weight",
        hint: "write f or 0 there; for a smaller f, raise 'assumes.resilience', as to '5f + 1'")
    }
    guard role.down == .f else { return }
    section.report(
      .conflictingFields, at: \.faultModel,
      "'assumes.replicas.down' counts nodes, but with 'stake' f is a weight",
      hint: "write the number of replicas that may be down at once")
  }

  private func checkStake(in search: CheckSettings) {
    func weight(_ node: NodeID) -> Int { scenario.cluster.stake(of: [node]) }
    if search.symmetry.contains(where: { $0.map(weight).min() != $0.map(weight).max() }) {
      section.report(
        .conflictingFields, at: \.check, part: "symmetry",
        "replicas with different weights are not interchangeable",
        hint: "list only nodes of equal stake together")
    }
  }
}
