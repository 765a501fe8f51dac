import NocturneKit

/// Filters out the `submitted` facts that a restarted client repeats from its log.
struct DuplicateSubmissionFilter: Sendable {
  /// The highest submitted request ID, by client. A client's IDs increase.
  private var highestID = OrderedMap<UInt64, UInt64>()

  func encode(into writer: inout CanonicalWriter) {
    writer.encode(highestID)
  }

  /// Records a submission, and returns false if it is a repetition.
  mutating func recordIfNew(_ request: UInt64, again: Bool) -> Bool {
    let client = ClientLoad.clientIndex(ofRequest: request)
    if again, let known = highestID[client], request <= known { return false }
    highestID[client] = request
    return true
  }
}
