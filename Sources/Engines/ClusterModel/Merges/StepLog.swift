import NocturneDeterminism

/// The first steps that the nodes took in a search, for a ``MergeTest``.
struct StepLog {
  /// One outcome of an event, between two snapshots.
  struct Step {
    let source: UInt32
    let target: UInt32
    let event: Event
    let tick: UInt32
    let choices: [Int]
  }

  private(set) var steps: [Step] = []
  /// A type in a state or in an input whose encoding may leave something out.
  var untrustedType: Any.Type?
  /// False if the nodes' states are in another process, which tests them itself.
  var isOn = true

  /// The limit on the steps. It bounds the memory at about 50 MB.
  static let maxSteps = 1_000_000

  private var capacity: Int { untrustedType == nil ? 20_000 : Self.maxSteps }

  mutating func add(_ results: [StepResult], of event: Event, at source: UInt32, tick: UInt32) {
    guard isOn, steps.count < capacity, event.kind != .crash else { return }
    for result in results {
      steps.append(
        Step(
          source: source, target: result.snapshot, event: event, tick: tick,
          choices: result.choices))
    }
  }

  /// Encodes a value that the search will identify by its bytes, and notes an untrusted part.
  mutating func encoding(of value: some Canonical) -> [UInt8] {
    var writer = CanonicalWriter()
    writer.notesUntrustedTypes = isOn && untrustedType == nil
    value.encode(into: &writer)
    if let type = writer.untrustedType { untrustedType = type }
    return writer.bytes
  }
}
