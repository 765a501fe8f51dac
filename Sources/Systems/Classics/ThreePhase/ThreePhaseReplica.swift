import NocturneKit

/// A replica of ``ThreePhase``. Replica 0 is the leader.
@Canonical
@frozen
public struct ThreePhaseReplica: Node {
  public typealias S = ThreePhase

  /// The votes of one slot.
  @frozen
  @usableFromInline
  struct SlotState: Canonical {
    @usableFromInline var slot: UInt64 = .max
    /// The digest whose votes are counted: the proposal's, or the first vote's until a proposal
    /// arrives.
    @usableFromInline var digest: UInt64 = 0
    @usableFromInline var prepares = NodeSet()
    @usableFromInline var commits = NodeSet()
    @usableFromInline var prepareCount: UInt16 = 0
    @usableFromInline var commitCount: UInt16 = 0
    @usableFromInline var isProposed = false
    @usableFromInline var isPrepared = false
    @usableFromInline var isDecided = false

    @inlinable
    init() {}

    @usableFromInline
    static var untrustedType: Any.Type? { nil }

    @usableFromInline
    func encode(into writer: inout CanonicalWriter) {
      writer.put(slot)
      writer.put(digest)
      writer.encode(prepares)
      writer.encode(commits)
      writer.encode(isProposed)
      writer.encode(isPrepared)
      writer.encode(isDecided)
    }

    @usableFromInline
    init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
      slot = try reader.take()
      digest = try reader.take()
      prepares = try reader.decode()
      commits = try reader.decode()
      prepareCount = UInt16(prepares.count)
      commitCount = UInt16(commits.count)
      isProposed = try reader.decode()
      isPrepared = try reader.decode()
      isDecided = try reader.decode()
    }
  }

  /// The size of the ring buffer of slots. Votes for older slots are discarded.
  public static let window = 64

  /// The domain separation tag for signatures.
  @inlinable
  static var tag: Tag { Tag("3p") }

  @usableFromInline let id: NodeID
  @usableFromInline let peers: NodeSet
  @usableFromInline let quorum: UInt16
  @usableFromInline let isSigned: Bool
  @usableFromInline let lastSlot: UInt64
  @usableFromInline let timeout: Ticks
  @usableFromInline let payloads: UInt16
  @usableFromInline let payload: [UInt8]
  @usableFromInline let keys: [PublicKey]
  @usableFromInline var nextSlot: UInt64 = 0
  @usableFromInline var slots: [SlotState]

  init(id: NodeID, configuration: ThreePhase.Configuration, keys: [PublicKey], payload: [UInt8]) {
    self.id = id
    peers = NodeSet(0..<configuration.replicas).subtracting([id])
    quorum = UInt16(configuration.quorum)
    isSigned = configuration.isSigned
    lastSlot = configuration.slots
    timeout = configuration.timeout
    payloads = UInt16(configuration.payloads)
    self.payload = payload
    self.keys = keys
    slots = Array(repeating: SlotState(), count: Self.window)
  }

  /// Returns a dummy payload of `count` bytes, whose content depends on `number`.
  @usableFromInline
  static func makeDummyPayload(_ number: Int, count: Int) -> [UInt8] {
    [UInt8](repeating: 7 &+ UInt8(truncatingIfNeeded: number), count: count)
  }

  @inlinable
  public mutating func step(_ input: Input<ThreePhase>, _ context: inout Context<ThreePhase>) {
    switch input {
    case .received(let message, let sender):
      if isSigned, !isAuthentic(message, from: sender, &context) { return }
      receive(message, from: sender, &context)
    case .start: if id == NodeID(0) { propose(&context) }
    case .timerFired(let timer): if isLatestProposal(timer.slot) { propose(&context) }
    case .stored, .storeFailed: break
    }
  }

  @inlinable
  func isAuthentic(
    _ message: ThreePhaseMessage, from sender: NodeID, _ context: inout Context<ThreePhase>
  ) -> Bool {
    context.verify(
      message.signature, of: ThreePhaseMessage.SignedBody(message), Self.tag,
      by: keys[Int(sender.index)])
  }

  @inlinable
  @inline(__always)
  mutating func receive(
    _ message: ThreePhaseMessage, from sender: NodeID, _ context: inout Context<ThreePhase>
  ) {
    let index = Int(message.slot % UInt64(Self.window))
    if slots[index].slot != message.slot {
      // Ignore a slot that a later slot has evicted from the ring buffer.
      guard slots[index].slot == .max || slots[index].slot < message.slot else { return }
      resetSlot(message.slot, message.digest, at: index)
    }
    switch message.phase {
    case .prePrepare: acceptProposal(message, from: sender, index, &context)
    case .prepare:
      if slots[index].digest == message.digest { recordPrepare(by: sender, index, &context) }
    case .commit:
      if slots[index].digest == message.digest { recordCommit(by: sender, index, &context) }
    }
  }

  @inlinable
  mutating func acceptProposal(
    _ message: ThreePhaseMessage, from sender: NodeID, _ index: Int,
    _ context: inout Context<ThreePhase>
  ) {
    guard !slots[index].isProposed, sender == NodeID(0),
      message.digest == Fingerprint.hash64(message.payload)
    else { return }
    // Discard early votes for a different digest. Only a Byzantine node can cause them.
    if slots[index].digest != message.digest { resetSlot(message.slot, message.digest, at: index) }
    slots[index].isProposed = true
    recordPrepare(by: NodeID(0), index, &context)
    recordPrepare(by: id, index, &context)
    broadcast(.prepare, index, payload, &context)
  }

  @inlinable
  @inline(never)
  mutating func resetSlot(_ slot: UInt64, _ digest: UInt64, at index: Int) {
    slots[index] = SlotState()
    slots[index].slot = slot
    slots[index].digest = digest
  }

  @inlinable
  @inline(__always)
  mutating func recordPrepare(by voter: NodeID, _ index: Int, _ context: inout Context<ThreePhase>)
  {
    guard slots[index].prepares.insert(voter) else { return }
    slots[index].prepareCount += 1
    guard slots[index].isProposed, slots[index].prepareCount >= quorum, !slots[index].isPrepared
    else { return }
    slots[index].isPrepared = true
    recordCommit(by: id, index, &context)
    broadcast(.commit, index, payload, &context)
  }

  @inlinable
  mutating func recordCommit(by voter: NodeID, _ index: Int, _ context: inout Context<ThreePhase>) {
    guard slots[index].commits.insert(voter) else { return }
    slots[index].commitCount += 1
    guard slots[index].isPrepared, slots[index].commitCount >= quorum, !slots[index].isDecided
    else { return }
    slots[index].isDecided = true
    let slot = slots[index].slot
    context.observe(.decided(replica: id, slot: slot, payload: slots[index].digest), .latch)
    if id == NodeID(0), isLatestProposal(slot) { propose(&context) }
  }

  /// Whether `slot` is the most recently proposed slot.
  @inlinable
  func isLatestProposal(_ slot: UInt64) -> Bool { nextSlot > 0 && slot == nextSlot - 1 }

  @inlinable
  mutating func propose(_ context: inout Context<ThreePhase>) {
    if nextSlot > 0 { context.cancelTimer(ThreePhaseTimer(slot: nextSlot - 1)) }
    guard nextSlot < lastSlot else { return }
    let slot = nextSlot
    nextSlot += 1
    let index = Int(slot % UInt64(Self.window))
    let payload =
      payloads > 1
      ? Self.makeDummyPayload(context.choose(Int(payloads)), count: payload.count) : payload
    resetSlot(slot, Fingerprint.hash64(payload), at: index)
    slots[index].isProposed = true
    context.observe(.proposed(slot: slot), .pulse)
    recordPrepare(by: id, index, &context)
    broadcast(.prePrepare, index, payload, &context)
    context.setTimer(ThreePhaseTimer(slot: slot), after: timeout)
  }

  @inlinable
  @inline(__always)
  func broadcast(
    _ phase: ThreePhaseMessage.Phase, _ index: Int, _ payload: [UInt8],
    _ context: inout Context<ThreePhase>
  ) {
    var message = ThreePhaseMessage(
      phase: phase, slot: slots[index].slot, digest: slots[index].digest, payload: payload)
    if isSigned {
      message.signature = context.sign(ThreePhaseMessage.SignedBody(message), Self.tag)
    }
    context.broadcast(consume message, to: peers)
  }
}
