import Determinism
package import Outcomes
import TemporalLogic

extension Horizon: JSONRecord {}

extension Horizon.PendingInput: JSONRecord {
  /// A further sentence for a verdict that this input may change.
  package var caveat: String { ". Not awaited: '\(input)', due at \(NumberFormat.seconds(dueUs))" }
}

extension [Horizon] {
  /// Says how far every run has tested these properties; empty if there are none.
  var text: String {
    guard let time = map(\.untilUs).min() else { return "" }
    return "\(subject) tested until at least \(NumberFormat.seconds(time)); "
      + "raise 'duration' to test further" + (firstPendingInput?.caveat ?? "") + cuts
  }

  /// One sentence for each limit that has ended a test early.
  private var cuts: String {
    flatMap(\.cutAt).withoutDuplicates.map { limit in
      ". \(filter { $0.cutAt.contains(limit) }.subject) still changing when the test stopped at "
        + "\(limit), so a longer cycle would be missed"
    }.joined()
  }

  /// The properties with a verb, as in `Stable, Served were`.
  private var subject: String {
    let names = map(\.property).withoutDuplicates
    let more = names.count > 3 ? " and \(names.count - 3) more" : ""
    return names.prefix(3).joined(separator: ", ") + more + (names.count > 1 ? " were" : " was")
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
