public import ModelChecking
import TemporalLogic

/// The gossip protocol that spreads intents (client operations) in MTOR FLATNET.
///
/// A port of `MtorGossip.tla`. Claims MTR-012 to MTR-014 and MTR-023; flaws FM-04 and FM-08 (see
/// `Guides/Claims.md`).
///
/// - Source: The MTOR FLATNET paper, algorithm 3.1.
@frozen
public struct MtorGossip: CompiledModel {
  /// The algorithm for handling a received intent.
  public enum Variant: String, CaseIterable, Sendable {
    /// Log the intent, forward it, and apply it in a separate step. Signatures are not checked.
    case published
    /// Drop duplicates and forgeries, log and apply atomically, and pull missing intents.
    case repaired
  }

  /// The network topology: a complete graph or a line.
  public enum Topology: Sendable {
    case full, line
  }

  /// The bounds of the model.
  public struct Bounds: Hashable, Sendable {
    /// The number of nodes, from 2 to 4.
    public var nodes = 3
    public var links = Topology.full
    /// The number of genuine intents, 1 or 2. Node `i` issues intent `i`.
    public var intents = 2
    /// The number of forged intents, 0 or 1.
    public var forged = 0
    /// The maximum number of lost messages, from 0 to 3.
    public var losses = 0
    /// The maximum total number of crashes, from 0 to 3.
    public var crashes = 0

    public init() {}
  }

  public let size: Bounds
  public let variant: Variant
  public let fairness: [ActionFairness]
  /// The adjacency matrix, with 4 bits per node.
  @usableFromInline let neighbours: UInt32

  public init(_ size: Bounds, variant: Variant) {
    precondition(
      (2...4).contains(size.nodes) && (1...2).contains(size.intents)
        && (0...1).contains(size.forged) && (0...3).contains(size.losses)
        && (0...3).contains(size.crashes), "\(size)")
    (self.size, self.variant) = (size, variant)
    neighbours = (0..<size.nodes).reduce(0) { masks, node in
      let others = (0..<size.nodes).filter {
        size.links == .full ? $0 != node : abs($0 - node) == 1
      }
      return masks | others.reduce(0) { $0 | 1 << UInt32(4 * node + $1) }
    }
    let first = size.intents + size.forged
    fairness = (0..<size.nodes).flatMap { node in
      [("Recv", 0), ("Update", 1), ("Pull", 2), ("Restart", 4)].map { name, kind in
        ActionFairness(
          .weak("WF \(name)(\(Self.names[node]))"), actions: [first + 5 * node + kind])
      }
    }
  }

  // State layout:
  // - Words 0–1, 16 bits per node: how often each intent was logged (2 bits each) and applied (from
  //   bit 6), the intent still to apply (12–13), and whether the node is up (14). No count exceeds
  //   3, because a node has at most three neighbours.
  // - Words 2–3, 16 bits per intent: the messages in transit, by receiver and sender.
  // - Word 3, from bit 16: the issued intents, the losses left and the crashes left, 2 bits each.
  @inlinable public var width: Int { 4 }
  public var actions: [String] {
    (1...size.intents).map { "Submit(i\($0))" } + (0..<size.forged).map { _ in "Inject(x)" }
      + (0..<size.nodes).flatMap { node in
        ["Recv", "Update", "Pull", "Crash", "Restart"].map { "\($0)(\(Self.names[node]))" }
      } + ["Drop"]
  }
  public var propositions: [String] {
    [
      "exactlyOnce", "applied", "noForge", "equal", "allEverywhere", "duplicateAtReceiver",
      "lostAndDelivered",
    ] + (1...size.intents).map { "issued\($0)" } + (1...size.intents).map { "delivered\($0)" }
  }
  public var mayTerminate: Bool { true }

  static let names = ["a", "b", "c", "d"]

  public var properties: [ModelProperty] {
    [
      ModelProperty(
        "ExactlyOnce", .always, "exactlyOnce",
        about: "an intent is at most once in a log, and applied at most once",
        tla: "MtorGossip!ExactlyOnce"),
      ModelProperty(
        "Applied", .always, "applied",
        about: "an intent is applied as often as it is logged, unless it is in progress",
        tla: "MtorGossip!Applied"),
      ModelProperty(
        "NoForge", .always, "noForge", about: "every stored intent was issued",
        tla: "MtorGossip!NoForge"),
      ModelProperty(
        "SetConvergence", .temporal, "F G equal", about: "the stores are eventually equal",
        tla: "MtorGossip!SetConvergence"),
      ModelProperty(
        "Delivery", .temporal,
        (1...size.intents).map { "G (issued\($0) -> F delivered\($0))" }.joined(separator: " & "),
        about: "every issued intent reaches every node", tla: "MtorGossip!Delivery"),
      ModelProperty(
        "AllEverywhere", .sometimes, "allEverywhere",
        about: "all nodes can have all intents, with no message in transit",
        tla: "MtorGossip!NeverAllEverywhere"),
      ModelProperty(
        "DuplicateAtReceiver", .sometimes, "duplicateAtReceiver",
        about: "an intent can be on its way to a node that has it",
        tla: "MtorGossip!NeverDuplicateAtReceiver"),
      ModelProperty(
        "LostAndDelivered", .sometimes, "lostAndDelivered",
        about: "all intents can be delivered despite all losses and crashes",
        tla: "MtorGossip!NeverLostAndDelivered"),
    ]
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    var row: [UInt32] = [0, 0, 0, UInt32(size.losses) << 18 | UInt32(size.crashes) << 20]
    for node in 0..<size.nodes { row[node >> 1] |= 0x4000 << UInt32(16 * (node & 1)) }
    buffer.emit(0, row)
  }

  // MARK: State accessors

  @inlinable
  @inline(__always)
  func packedNodeState(_ row: Span<UInt32>, _ node: Int) -> UInt32 {
    row[node >> 1] >> UInt32(16 * (node & 1)) & 0xFFFF
  }

  /// The messages in transit for an intent. Each is the bit `4 * receiver + sender`.
  @inlinable
  @inline(__always)
  func messagesInTransit(_ row: Span<UInt32>, _ intent: Int) -> UInt32 {
    row[2 + intent >> 1] >> UInt32(16 * (intent & 1)) & 0xFFFF
  }

  @inlinable
  @inline(__always)
  func updateMessagesInTransit(
    _ row: inout MutableSpan<UInt32>, _ intent: Int, removing old: UInt32, adding new: UInt32
  ) {
    let (word, shift) = (2 + intent >> 1, UInt32(16 * (intent & 1)))
    row[word] = row[word] & ~(old << shift) | new << shift
  }

  @inlinable
  @inline(__always)
  func hasLogged(_ node: UInt32, _ intent: Int) -> Bool { node >> UInt32(2 * intent) & 3 != 0 }
}
