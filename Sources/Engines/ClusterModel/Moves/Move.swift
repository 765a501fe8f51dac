import Determinism

/// A transition of one node's local state, with its effects on the rest of the cluster.
struct Move: Sendable {
  /// The action's index in the `ActionTable`.
  var action: UInt32
  var cost = Budgets.Cost.free
  /// The ID of the local state after the move.
  var local: UInt32
  /// The ID of the emitted facts, or of the event if the search checks steps; 0 for none.
  var factBatch: UInt32 = 0
  /// Flags for the messages that the adversary overhears in this move; see `Budgets`.
  var overheard: UInt32 = 0
  /// The index of the move's first message in the shared table of sent messages.
  var firstSend: UInt32 = 0
  var sendCount: UInt32 = 0
  /// The ID of the message or timer; `.max` for other moves.
  var input: UInt32 = .max
  var kind: ActionTable.Kind
  var store: UInt8 = 0
  /// Whether the move is invisible: it sends no message, emits no fact, spends no budget and
  /// changes no proposition.
  var isSilent = false
  /// The index of the node's combination of nondeterministic choices.
  var choice: UInt32 = 0
  /// If this move joins several single moves, their start index in `ClusterCore.compoundParts`.
  var firstPart: UInt32 = 0
  /// The number of single moves that this move consists of.
  var length: UInt32 = 1

  var sends: Range<Int> { Int(firstSend)..<Int(firstSend + sendCount) }
}

/// A change to a node's inbox, by input ID.
enum InboxEdit: Sendable {
  case insert(UInt32)
  case remove(UInt32)
}

/// Identifies a move across the reduced and unreduced systems, whose IDs differ.
struct MoveFingerprint {
  /// The fingerprint of the action and its input.
  let event: Fingerprint128
  /// The fingerprint of the node's next state and sent messages.
  let effect: Fingerprint128
}

/// A sent message, as the receiver's node index and the message's interned ID.
struct SentMessage: Equatable, Sendable {
  var receiver: UInt32
  var input: UInt32
}

/// A compact range of array indices.
struct IndexRange: Sendable {
  var first: UInt32
  var count: UInt32

  /// Marks a cache entry that has not been computed.
  static let unknown = IndexRange(first: 0, count: .max)

  var range: Range<Int> { Int(first)..<Int(first) + Int(count) }
}

/// Names and numbers the actions that the bounds allow: one per kind and node, or kind and link.
struct ActionTable: Sendable {
  enum Kind: Int, CaseIterable, Sendable {
    // The kinds that have a sender must come first.
    case deliver, drop, duplicate
    case timer, request, stored, storeFailed, crash, start
  }

  let nodeNames: [String]
  private(set) var names: [String] = []
  /// The action index for each kind, sender and node. Kinds without a sender use sender 0.
  private var indices: [UInt32]

  init(
    nodeNames: [String], isPossible: (_ kind: Kind, _ node: Int, _ sender: Int) -> Bool
  ) {
    self.nodeNames = nodeNames
    let verbs = [
      "deliver", "drop", "deliver and keep", "timer of", "request of", "stored at",
      "write fails at", "crash of", "restart of",
    ]
    indices = Array(repeating: 0, count: Kind.allCases.count * nodeNames.count * nodeNames.count)
    for kind in Kind.allCases {
      let hasSender = kind.rawValue < Kind.timer.rawValue
      for sender in nodeNames.indices.prefix(hasSender ? nodeNames.count : 1) {
        for node in nodeNames.indices where isPossible(kind, node, sender) {
          indices[tableOffset(kind, node, sender)] = UInt32(names.count)
          let link = "\(nodeNames[sender]) -> \(nodeNames[node])"
          names.append("\(verbs[kind.rawValue]) \(hasSender ? link : nodeNames[node])")
        }
      }
    }
  }

  private func tableOffset(_ kind: Kind, _ node: Int, _ sender: Int) -> Int {
    (kind.rawValue * nodeNames.count + sender) * nodeNames.count + node
  }

  /// Returns the index of an action at a node, or on the link from `sender` to the node.
  func actionIndex(_ kind: Kind, at node: Int, from sender: Int = 0) -> UInt32 {
    indices[tableOffset(kind, node, sender)]
  }
}
