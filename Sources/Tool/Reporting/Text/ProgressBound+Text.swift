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
        "all pending work was done by \(NumberFormat.seconds(needed.microseconds)); the time limit is \(endText)"
      )
    }
    if !steadyProperties.isEmpty {
      parts.append("\(steadyProperties.joined(separator: ", ")) held \(secondHalfText)")
    }
    return parts.isEmpty
      ? "nothing was still pending at \(durationText(duration)); raise 'duration' to test progress for longer"
      : parts.joined(separator: ". ")
  }
}

extension [CaseReport] {
  /// The bound on progress, over the cases that have passed it.
  var progressText: String {
    ProgressBound.merging(map(\.measured.progress).filter { $0?.isMet == true })?.text ?? ""
  }
}
