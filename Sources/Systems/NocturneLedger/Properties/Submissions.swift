import Determinism

/// Filters out the `submitted` facts that a restarted client repeats from its log.
struct Submissions: Sendable {
  /// The highest submitted request ID, by client. A client's IDs increase.
  private var greatest = OrderedMap<UInt64, UInt64>()

  func encode(into writer: inout CanonicalWriter) {
    writer.encode(greatest)
  }

  /// Records a submission, and returns false if it is a repetition.
  mutating func isNew(_ request: UInt64, again: Bool) -> Bool {
    let client = request >> 40
    if again, let known = greatest[client], request <= known { return false }
    greatest[client] = request
    return true
  }
}
