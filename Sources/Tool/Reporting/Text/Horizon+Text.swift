import Determinism
package import Outcomes
import TemporalLogic

extension Horizon: JSONRecord {}
extension Horizon.PendingInput: JSONRecord {}

extension [Horizon] {
  /// Says how far every run has tested these properties; empty if there are none.
  var text: String {
    guard let time = map(\.untilUs).min() else { return "" }
    let names = map(\.property).withoutDuplicates
    let more = names.count > 3 ? " and \(names.count - 3) more" : ""
    let pending = firstPendingInput.map {
      ". Not awaited: '\($0.input)', due at \(NumberFormat.seconds($0.dueUs))"
    }
    return names.prefix(3).joined(separator: ", ") + more + (names.count > 1 ? " were" : " was")
      + " tested until at least \(NumberFormat.seconds(time)); raise 'duration' to test further"
      + (pending ?? "")
  }
}

extension CaseReport {
  /// The horizons of the properties that no seed has failed or left undecided.
  var horizonsOfPasses: [Horizon] {
    let others = properties.filter { ![.holds, .presumablyHolds, .vacuous].contains($0.verdict) }
      .map(\.name)
    return measured.horizons.filter { !others.contains($0.property) }
  }
}
