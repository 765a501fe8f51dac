import NocturneKit

/// A gateway's events in their order of arrival, and the state that they fold to (§4.2).
@Canonical
struct EventLog: Canonical {
  private(set) var events: [SignedEvent] = []
  private(set) var hashes: [Digest] = []
  /// The last event of each session.
  private(set) var heads: [Head]
  /// The states of two virtual nodes. An event adds 1 to the first, and teleports copy them.
  var registers: [UInt64] = [0, 1_000_000]

  init(sessions: Int) { heads = Array(repeating: Head(), count: sessions) }

  /// Skips each event that does not continue its session.
  init(_ events: [SignedEvent], sessions: Int, _ context: inout Context<Published>) {
    self.init(sessions: sessions)
    for event in events { append(event, &context) }
  }

  /// Returns false, and changes nothing, if the event does not continue its session.
  @discardableResult
  mutating func append(_ event: SignedEvent, _ context: inout Context<Published>) -> Bool {
    let session = Int(event.body.session)
    guard session < heads.count, heads[session].isFollowed(by: event.body) else { return false }
    let hash = event.body.hash(&context)
    heads[session] = Head(sequence: event.body.sequence, hash: hash, time: event.body.time)
    events.append(event)
    hashes.append(hash)
    registers[0] &+= 1
    return true
  }

  /// The hash of all events. It does not depend on how the sessions were interleaved.
  func digest(_ context: inout Context<Published>) -> Digest { context.hash(heads, .state) }
}
