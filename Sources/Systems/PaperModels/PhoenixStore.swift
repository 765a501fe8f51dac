public import ModelChecking
import TemporalLogic

/// The durability of events that clients see, under crashes and faulty stores.
///
/// A replica sends an ANCHOR when its store acknowledges an event. All ledgers are prefixes of one
/// sequence, so a ledger is represented by its length.
///
/// A port of `PhoenixStore.tla`. Claims NOC-021 and NOC-038; flaw FN-12 (see `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, operator Phoenix and invariant S2.
@frozen
public struct PhoenixStore: CompiledModel {
  /// The rules for acknowledging a write and for showing an event to a client.
  public enum Variant: String, CaseIterable, Sendable {
    /// Stores acknowledge from their cache. One acknowledgement makes an event visible, and later
    /// final.
    case published
    /// Stores acknowledge from disk. An event is visible after F + 1 replicas confirm that they
    /// have stored it, and final after a quorum does.
    case repaired
    /// A planted bug: the replica shows an event before its store acknowledges it.
    case showFirst
  }

  /// The bounds of the model.
  public struct Bounds: Hashable, Sendable {
    /// The number of correct replicas, from 1 to 4.
    public var correct: Int
    /// The number of correct replicas, counted from the first, whose stores may lose acknowledged
    /// data.
    public var faultyStores = 0
    /// The number of Byzantine replicas, in addition to the correct ones.
    public var byzantine = 0
    /// F: the total number of Byzantine replicas and faulty stores that the protocol tolerates.
    public var faults: Int
    public var quorum: Int
    /// The number of events to decide, from 1 to 3.
    public var events = 1
    /// The maximum total number of crashes, from 0 to 7.
    public var crashes = 1

    public init(correct: Int, faults: Int, quorum: Int) {
      (self.correct, self.faults, self.quorum) = (correct, faults, quorum)
    }
  }

  public let size: Bounds
  public let variant: Variant
  public let fairness: [ActionFairness]
  public let hasSymmetry: Bool

  public init(_ size: Bounds, variant: Variant, isFair: Bool = true, isSymmetric: Bool = false) {
    precondition(
      (1...4).contains(size.correct) && (0...size.correct).contains(size.faultyStores)
        && size.byzantine >= 0 && (1...3).contains(size.events) && (0...7).contains(size.crashes),
      "\(size)")
    (self.size, self.variant, hasSymmetry) = (size, variant, isSymmetric)
    let fairActions = [("Persist", 0), ("Flush", 1), ("Anchor", 2), ("Restart", 6)]
    let perReplica = (0..<size.correct).flatMap { replica in
      fairActions.map { name, kind in
        ActionFairness(.weak("WF \(name)(r\(replica + 1))"), actions: [3 + 7 * replica + kind])
      }
    }
    fairness =
      isFair
      ? [
        ActionFairness(.weak("WF Show"), actions: [1]),
        ActionFairness(.weak("WF ShowFinal"), actions: [2]),
      ] + perReplica : []
  }

  // State layout:
  // - Word 0, 8 bits per replica: the numbers of events cached, on disk and anchored (2 bits each),
  //   and whether the replica is up.
  // - Word 1: the numbers of events certified, shown, and shown as final (2 bits each), then the
  //   crashes left.
  @inlinable public var width: Int { 2 }
  public var actions: [String] {
    ["Decide", "Show", "ShowFinal"]
      + (1...size.correct).flatMap { replica in
        ["Persist", "Flush", "Anchor", "CacheAck", "Truncate", "Crash", "Restart"].map {
          "\($0)(r\(replica))"
        }
      }
  }
  public var propositions: [String] {
    [
      "shownAnchored", "shownStored", "finalStored", "finalDurable", "finalOnAll", "lostAndFinal",
    ]
      + events.map { "decided\($0)" } + events.map { "final\($0)" }
  }
  public var mayTerminate: Bool { true }

  private var events: ClosedRange<Int> { 1...size.events }

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "S2pub", .always, "shownAnchored", about: "some store has acknowledged every visible event",
        tla: "PhoenixStore!S2_pub"),
      ModelProperty(
        "S2", .always, "shownStored", about: "every visible event is durable at a correct replica",
        tla: "PhoenixStore!S2"),
      ModelProperty(
        "S2f", .always, "finalStored",
        about: "every final event is durable at Q - F correct replicas", tla: "PhoenixStore!S2f"),
      ModelProperty(
        "Durability", .always, "finalDurable",
        about: "every quorum has a durable copy of every final event",
        tla: "PhoenixStore!Durability"),
      ModelProperty(
        "Finalises", .temporal,
        events.map { "G (decided\($0) -> F final\($0))" }.joined(separator: " & "),
        about: "every decided event is eventually final", tla: "PhoenixStore!Finalises"),
      ModelProperty(
        "FinalOnAll", .sometimes, "finalOnAll",
        about: "all events can be final after all crashes, with all replicas up",
        tla: "PhoenixStore!NeverFinalOnAll"),
      ModelProperty(
        "LostAndFinal", .sometimes, "lostAndFinal",
        about: "a faulty store can lose a final event", tla: "PhoenixStore!NeverLostAndFinal"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    let up = (0..<size.correct).reduce(0 as UInt32) { $0 | 64 << UInt32(8 * $1) }
    buffer.emit(0, [up, UInt32(size.crashes) << 6])
  }

  @inlinable
  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let (certs, shown, final) = (row[1] & 3, row[1] >> 2 & 3, row[1] >> 4 & 3)
    if certs < size.events { buffer.emit(0, copying: row) { $0[1] += 1 } }
    if shown < size.events {
      // TLC generates one successor per witness of `\E r`. Do the same, so that the counts agree.
      for _ in 0..<countShowToClientSteps(row, certs, shown) {
        buffer.emit(1, copying: row) { $0[1] += 4 }
      }
    }
    if final < shown, variant != .repaired || storageAckCount(row, final + 1) >= size.quorum {
      buffer.emit(2, copying: row) { $0[1] += 16 }
    }
    for replica in 0..<size.correct { appendReplicaSteps(of: row, replica, certs, &buffer) }
  }

  @inlinable
  func countShowToClientSteps(_ row: Span<UInt32>, _ certs: UInt32, _ shown: UInt32) -> Int {
    switch variant {
    case .published:
      var count = 0
      for replica in 0..<UInt32(size.correct) {
        let state = row[0] >> (8 * replica)
        if state & 64 != 0 && state >> 4 & 3 > shown { count += 1 }
      }
      return count
    case .showFirst: return certs > shown && row[0] & 0x4040_4040 != 0 ? 1 : 0
    case .repaired: return storageAckCount(row, shown + 1) >= size.faults + 1 ? 1 : 0
    }
  }

  /// Counts the replicas that claim to have stored at least `height` events, Byzantine ones
  /// included.
  @inlinable
  func storageAckCount(_ row: Span<UInt32>, _ height: UInt32) -> Int {
    var count = size.byzantine
    for replica in 0..<UInt32(size.correct) where row[0] >> (8 * replica + 4) & 3 >= height {
      count += 1
    }
    return count
  }

  /// Emits the steps of one replica and its store, including faults.
  @inlinable
  func appendReplicaSteps(
    of row: Span<UInt32>, _ replica: Int, _ certs: UInt32, _ buffer: inout SuccessorBuffer
  ) {
    let (shift, action) = (UInt32(8 * replica), 3 + 7 * replica)
    let state = row[0] >> shift & 255
    let (cache, disk, anchored) = (state & 3, state >> 2 & 3, state >> 4 & 3)
    let isUp = state & 64 != 0
    let hasFaultyStore = replica < size.faultyStores
    if isUp, cache < certs { buffer.emit(action, copying: row) { $0[0] += 1 << shift } }
    if disk < cache { buffer.emit(action + 1, copying: row) { $0[0] += 4 << shift } }
    if isUp, anchored < disk {
      buffer.emit(action + 2, copying: row) { $0[0] += (disk - anchored) << (shift + 4) }
    }
    if isUp, anchored < cache, variant != .repaired || hasFaultyStore {
      buffer.emit(action + 3, copying: row) { $0[0] += (cache - anchored) << (shift + 4) }
    }
    if hasFaultyStore, disk > 0 {
      buffer.emit(action + 4, copying: row) { $0[0] -= (4 + cache - (disk - 1)) << shift }
    }
    if isUp, row[1] >> 6 != 0 {
      buffer.emit(action + 5, copying: row) {
        $0[0] -= (64 + cache - disk) << shift
        $0[1] -= 64
      }
    }
    if !isUp { buffer.emit(action + 6, copying: row) { $0[0] += 64 << shift } }
  }

  /// The number of replicas, from index `first`, with at least `height` events on disk.
  @inlinable
  func durableCopyCount(_ row: Span<UInt32>, _ height: UInt32, from first: Int) -> Int {
    var count = 0
    for replica in first..<size.correct where row[0] >> UInt32(8 * replica + 2) & 3 >= height {
      count += 1
    }
    return count
  }

  @inlinable
  public func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let (certs, shown, final) = (row[1] & 3, row[1] >> 2 & 3, row[1] >> 4 & 3)
    let (sound, all) = (size.faultyStores, size.correct + size.byzantine)
    var letter: UInt64 = shown == 0 || storageAckCount(row, shown) > size.byzantine ? 1 : 0
    if shown == 0 || durableCopyCount(row, shown, from: sound) > 0 { letter |= 2 }
    if final == 0 || durableCopyCount(row, final, from: sound) >= size.quorum - size.faults {
      letter |= 4
    }
    if final == 0 || durableCopyCount(row, final, from: 0) > all - size.quorum { letter |= 8 }
    let up = (row[0] & 0x4040_4040).nonzeroBitCount
    if final == size.events, row[1] >> 6 == 0, up == size.correct { letter |= 16 }
    for replica in 0..<size.faultyStores {
      let state = row[0] >> UInt32(8 * replica)
      if state >> 2 & 3 < state >> 4 & 3, state & 3 < final { letter |= 32 }
    }
    for event in 0..<UInt32(size.events) {
      if certs > event { letter |= 64 << UInt64(event) }
      if final > event { letter |= 64 << UInt64(event + UInt32(size.events)) }
    }
    return letter
  }

  /// Symmetry reduction: sorts the replicas with faulty stores, and separately the other replicas.
  @inlinable
  public func canonicalise(_ row: inout MutableSpan<UInt32>) {
    row[0] = sortedReplicaStates(
      sortedReplicaStates(row[0], 0..<size.faultyStores), size.faultyStores..<size.correct)
  }

  @inlinable
  func sortedReplicaStates(_ word: UInt32, _ replicas: Range<Int>) -> UInt32 {
    var word = word
    for end in replicas.dropFirst() {
      for position in (replicas.lowerBound..<end).reversed() {
        let shift = UInt32(8 * position)
        let (low, high) = (word >> shift & 255, word >> (shift + 8) & 255)
        if low <= high { break }
        word ^= (low ^ high) << shift | (low ^ high) << (shift + 8)
      }
    }
    return word
  }

  /// Every action except `Decide`, `CacheAck`, `Truncate` and `Crash` has its own fairness
  /// constraint.
  @inlinable
  public func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    if fairness.isEmpty || action == 0 { return 0 }
    if action < 3 { return 1 << UInt64(action - 1) }
    let (replica, kind) = ((action - 3) / 7, (action - 3) % 7)
    switch kind {
    case 0...2: return 4 << UInt64(4 * replica + kind)
    case 6: return 4 << UInt64(4 * replica + 3)
    default: return 0
    }
  }

  public func describeVariables(of row: Span<UInt32>) -> [ModelVariable] {
    let replicas = (0..<size.correct).map { (number: $0 + 1, state: row[0] >> UInt32(8 * $0)) }
    let up = replicas.reduce(0 as UInt32) { up, replica in
      up | (replica.state >> 6 & 1) << UInt32(replica.number - 1)
    }
    return [ModelVariable("certs", "\(row[1] & 3)")]
      + replicas.map { ModelVariable("cache[r\($0)]", "\($1 & 3)") }
      + replicas.map { ModelVariable("disk[r\($0)]", "\($1 >> 2 & 3)") }
      + replicas.map { ModelVariable("anchored[r\($0)]", "\($1 >> 4 & 3)") }
      + [
        ModelVariable("shown", "\(row[1] >> 2 & 3)"),
        ModelVariable("shownFinal", "\(row[1] >> 4 & 3)"),
        ModelVariable(
          "up", TLASyntax.formatSet(up, of: TLASyntax.numberedNames("r", size.correct))),
        ModelVariable("crashes", "\(row[1] >> 6)"),
      ]
  }
}
