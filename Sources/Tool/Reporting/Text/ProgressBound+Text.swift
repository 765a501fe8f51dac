import NocturneDeterminism
import NocturneOutcomes

extension ProgressBound {
  var json: JSONObject {
    ["settle": settle, "boundUs": end.microseconds, "neededUs": needed.microseconds]
  }

  /// Says how far the runs were tested; empty after a stall, which names the bound itself.
  var text: String {
    guard isMet else { return "" }
    var parts: [String] = []
    if needed > .zero {
      parts.append(
        "the last wait ended at \(NumberFormat.seconds(needed.microseconds)); the bound is \(endText)"
      )
    }
    if !steadyProperties.isEmpty {
      parts.append("\(steadyProperties.joined(separator: ", ")) held \(secondHalfText)")
    }
    return parts.isEmpty
      ? "no wait was open at \(durationText(duration)); raise 'duration' to test later waits"
      : parts.joined(separator: ". ")
  }
}

extension [CaseReport] {
  /// The bound on progress, over the cases that have passed it.
  var progressText: String {
    ProgressBound.merging(map(\.measured.progress).filter { $0?.isMet == true })?.text ?? ""
  }
}
