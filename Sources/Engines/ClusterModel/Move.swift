import Determinism

/// A transition of one node's local state, with its effects on the rest of the cluster.
struct Move: Sendable {
  /// The action's index in the `ActionTable`.
  var action: UInt32
  var cost = Budgets.Cost.nothing
  /// The ID of the local state after the move.
  var local: UInt32
  /// The ID of the emitted facts; 0 for none.
  var told: UInt32 = 0
  /// The bits to set in the budget word for messages that the adversary overhears.
  var overheard: UInt32 = 0
  /// The index of the move's first message in the shared table of sent messages.
  var firstSend: UInt32 = 0
  var sendCount: UInt32 = 0
  /// The ID of the message or timer; `.max` for other moves.
  var input: UInt32 = .max
  var kind: ActionNames.Kind
  var store: UInt8 = 0
  /// Whether the move is invisible: it sends no message, emits no fact, spends no budget and
  /// changes no proposition.
  var isSilent = false
  /// For a compound move, the index of its first single move in `compoundParts`.
  var firstPart: UInt32 = 0
  /// The number of single moves that this move consists of.
  var length: UInt32 = 1
}

/// A change to a node's inbox, by input ID.
enum InboxEdit: Sendable {
  case insert(UInt32)
  case remove(UInt32)
}

/// Identifies a move across the reduced and unreduced systems, whose IDs differ.
struct MoveLikeness {
  /// The fingerprint of the action and its input.
  let cause: Fingerprint128
  /// The fingerprint of the node's next state and sent messages.
  let effect: Fingerprint128
}

/// A message to another node.
struct Sending: Sendable {
  /// The receiver's index.
  var place: UInt32
  /// The message's ID.
  var input: UInt32
}

/// A compact range of array indices.
struct Part: Sendable {
  var first: UInt32
  var count: UInt32

  /// Marks a cache entry that has not been computed.
  static let unknown = Part(first: 0, count: .max)

  var range: Range<Int> { Int(first)..<Int(first) + Int(count) }
}

/// Names and numbers the actions that the bounds allow: one per kind and node, or kind and link.
struct ActionNames: Sendable {
  enum Kind: Int, CaseIterable, Sendable {
    // The kinds that have a sender must come first.
    case deliver, drop, duplicate
    case timer, request, stored, storeFailed, crash, boot
  }

  let members: [String]
  /// The action names, by index.
  private(set) var all: [String] = []
  /// The action index for each kind, sender and node. Kinds without a sender use sender 0.
  private var numbers: [UInt32]

  init(
    members: [String], isPossible: (_ kind: Kind, _ member: Int, _ sender: Int) -> Bool
  ) {
    self.members = members
    let verbs = [
      "deliver", "drop", "deliver and keep", "timer of", "request of", "stored at",
      "write fails at", "crash of", "restart of",
    ]
    numbers = Array(repeating: 0, count: Kind.allCases.count * members.count * members.count)
    for kind in Kind.allCases {
      let isOfLinks = kind.rawValue < Kind.timer.rawValue
      for sender in members.indices.prefix(isOfLinks ? members.count : 1) {
        for member in members.indices where isPossible(kind, member, sender) {
          numbers[place(kind, member, sender)] = UInt32(all.count)
          let link = "\(members[sender]) -> \(members[member])"
          all.append("\(verbs[kind.rawValue]) \(isOfLinks ? link : members[member])")
        }
      }
    }
  }

  private func place(_ kind: Kind, _ member: Int, _ sender: Int) -> Int {
    (kind.rawValue * members.count + sender) * members.count + member
  }

  /// Returns the index of an action at a node, or on the link from `sender` to the node.
  func number(_ kind: Kind, at member: Int, from sender: Int = 0) -> UInt32 {
    numbers[place(kind, member, sender)]
  }
}
