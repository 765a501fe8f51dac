import NocturneCryptography
import NocturneDeterminism
import NocturneOutcomes

/// Hashes the events of a run as they happen.
///
/// Each event is four little-endian words: time; class, label, receiver and sender; view and
/// length; the payload's fingerprint. The trace digest is BLAKE2b-256 over these words. The shape
/// digest uses the slot number in place of the payload.
@safe
struct TraceRecorder: ~Copyable {
  /// The number of events between two snapshots of the running digest.
  static var snapshotInterval: UInt64 { 4_096 }
  static var bufferedRecords: Int { 128 }

  var isOn: Bool
  var digest = BLAKE2bStream()
  var shape = FingerprintAccumulator()
  let buffer: UnsafeMutablePointer<UInt64>
  var buffered = 0
  /// The number of events so far.
  var events: UInt64 = 0
  var digestSnapshots: [UInt64] = []

  init(isOn: Bool) {
    self.isOn = isOn
    // Safe: the recorder owns this buffer, and `deinit` frees it.
    unsafe buffer = .allocate(capacity: Self.bufferedRecords * 4)
  }

  deinit {
    // Safe: words are trivial and need no deinitialisation.
    unsafe buffer.deallocate()
  }

  /// Counts an event and adds it to the digests.
  @inline(__always)
  mutating func recordEvent(
    time: UInt64, class kind: EventClass, label: UInt8, to: UInt16, from: UInt16, view: UInt32,
    length: UInt32, slot: UInt64, payload: UInt64
  ) {
    events += 1
    guard isOn else { return }
    let head = kind.rawValue << 40 | UInt64(label) << 32 | UInt64(to) << 16 | UInt64(from)
    let extent = UInt64(view) << 32 | UInt64(length)
    // Safe: `flush` leaves room for a whole record.
    unsafe buffer[buffered] = time.littleEndian
    unsafe buffer[buffered + 1] = head.littleEndian
    unsafe buffer[buffered + 2] = extent.littleEndian
    unsafe buffer[buffered + 3] = payload.littleEndian
    buffered += 4
    shape.combine(time)
    shape.combine(head)
    shape.combine(extent)
    shape.combine(slot)
    if buffered == Self.bufferedRecords * 4 { flush() }
  }

  @inline(never)
  mutating func flush() {
    hashBuffer()
    if events % Self.snapshotInterval == 0 {
      digestSnapshots.append(digest.currentDigest().raw.word0)
    }
  }

  private mutating func hashBuffer() {
    // Safe: the first `buffered` words are initialised.
    unsafe digest.update(UnsafeRawBufferPointer(start: buffer, count: buffered * 8))
    buffered = 0
  }

  /// Adds a node's final state to the trace digest, but not to the shape digest.
  mutating func addFinalStateToDigest(_ fingerprint: UInt64, host: Int) {
    // Safe: `flush` leaves room for a whole record.
    unsafe buffer[buffered] = UInt64.max
    unsafe buffer[buffered + 1] = UInt64(host).littleEndian
    unsafe buffer[buffered + 2] = 0
    unsafe buffer[buffered + 3] = fingerprint.littleEndian
    buffered += 4
    if buffered == Self.bufferedRecords * 4 { hashBuffer() }
  }

  /// Ends the recording and writes the digests into a record.
  mutating func finish(into run: inout RunRecord) {
    if buffered > 0 { hashBuffer() }
    run.events = events
    run.traceDigest = digest.currentDigest().description
    run.shapeDigest = shape.value.description
    run.digestCheckpoints = digestSnapshots
  }
}
