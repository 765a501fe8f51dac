import NocturneDeterminism

/// A transition of one node's local state, with its effects on the rest of the cluster.
struct Move: Sendable {
  /// The action's index in the `ActionTable`.
  var action: UInt32
  var cost = Budgets.free
  /// The ID of the local state after the move.
  var local: UInt32
  /// The ID of the emitted facts, or of the event if the search checks steps; 0 for none.
  var factBatch: UInt32 = 0
  /// The ID of the messages that the move sends to the adversary; 0 for none.
  var overheard: UInt32 = 0
  /// The index of the move's first message in the shared table of sent messages.
  var firstSend: UInt32 = 0
  var sendCount: UInt32 = 0
  /// The ID of the message or timer; `.max` for other moves.
  var input: UInt32 = .max
  /// The index of the move's entry in `StepTable.results`; `.max` if it has none.
  var result: UInt32 = .max
  /// If this move joins several single moves, their start index in `CompoundMoves.parts`.
  var firstPart: UInt32 = 0
  /// The number of single moves that this move consists of.
  var length: UInt32 = 1
  /// The index of the node that moves.
  var node: UInt16
  var kind: ActionTable.Kind
  /// The store of a write. For a reset, the index of the connection's other node.
  var store: UInt8 = 0
  /// Whether the move is invisible: it sends no message, emits no fact, spends no budget, changes
  /// no proposition and does not depend on the time.
  var isSilent = false
  /// Whether the move changes nothing. It matters only for fairness, and because it ends a pulse.
  var isIdle = false
  /// Whether fairness demands that the move's input is taken.
  var isFair = false
  var readsClock = false
  /// Whether the move is one of several outcomes of a correct node's random choices.
  var isRandom = false
  /// Whether the run is on the clock's grid before this move, and not after it; see ``Deadline``.
  var leavesGrid = false

  /// Whether the move resets a connection. It costs as much as a lost message.
  var isReset: Bool { kind == .drop && input == .max }
  var sends: Range<Int> { Int(firstSend)..<Int(firstSend + sendCount) }

  /// Whether both moves give the same input to the same node.
  func hasSameEvent(as other: Move) -> Bool {
    (node, kind, input, store) == (other.node, other.kind, other.input, other.store)
  }
}

/// The moves that belong to no node. Their raw values are their IDs.
enum GlobalMove: Int, CaseIterable {
  case tick, wait, round

  var kind: ActionTable.Kind { [.tick, .wait, .round][rawValue] }
}

/// A change to a node's inbox, by input ID.
enum InboxEdit: Sendable {
  /// The node sends itself a message.
  case send(UInt32)
  /// The delay is 0 if the search has neither a clock nor GST.
  case setTimer(UInt32, delay: Ticks)
  case cancelTimer(UInt32)

  var input: UInt32 {
    switch self {
    case .send(let input), .setTimer(let input, _), .cancelTimer(let input): input
    }
  }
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

  var range: Range<Int> { Int(first)..<Int(first) + Int(count) }
}

/// The IDs of some moves from a local state. The idle moves come last.
struct MoveRange: Sendable {
  var first: UInt32 = 0
  var activeCount: UInt32 = 0
  var idleCount: UInt32 = 0
  /// Whether a timer is set that may fire only after GST.
  var awaitsGST = false
  /// Whether a limit withholds another input that fairness demands.
  var isCut = false

  /// Marks a cache entry that has not been computed.
  static let unknown = MoveRange(activeCount: .max)

  var active: Range<Int> { Int(first)..<Int(first) + Int(activeCount) }
  var all: Range<Int> { Int(first)..<Int(first) + Int(activeCount) + Int(idleCount) }
}

/// The moves from a local state in one environment.
struct LocalMoves: Sendable {
  var own = MoveRange()
  /// The deliveries of forged messages.
  var forged = MoveRange()
}

/// Names and numbers the actions that the bounds allow: one per kind and node, or kind and link.
struct ActionTable: Sendable {
  enum Kind: UInt8, CaseIterable, Sendable {
    // The kinds that have a sender must come first, and those without a node last.
    case deliver, drop, duplicate
    /// A message arrives at a crashed node.
    case lose
    case timer, request, stored, storeFailed, crash, start
    /// The clock advances.
    case tick
    /// Nothing is pending, and the pulses of the last step end.
    case wait
    /// After GST, time passes until the next timers are due.
    case round

    /// Whether this is a step of a run, which has a letter of its own and ends all pulses.
    var isStep: Bool { self != .drop && self != .lose && self != .tick && self != .round }
    var isGlobal: Bool { rawValue >= Self.tick.rawValue }
    /// Whether the move runs a node's code.
    var runsNode: Bool { isStep && self != .crash && self != .wait }
  }

  let nodeNames: [String]
  private(set) var names: [String] = []
  /// The action index for each kind, sender and node. Kinds without a sender use sender 0.
  private var indices: [UInt32]

  init(nodeNames: [String], isPossible: (_ kind: Kind, _ node: Int, _ sender: Int) -> Bool) {
    self.nodeNames = nodeNames
    let verbs = [
      "deliver", "drop", "deliver and keep", "lose at the crashed receiver", "timer of",
      "request of", "stored at", "write fails at", "crash of", "restart of", "time passes",
      "nothing happens", "after GST, timers become due",
    ]
    indices = Array(repeating: 0, count: Kind.allCases.count * nodeNames.count * nodeNames.count)
    for kind in Kind.allCases {
      let verb = verbs[Int(kind.rawValue)]
      let hasSender = kind.rawValue < Kind.timer.rawValue
      for sender in nodeNames.indices.prefix(hasSender ? .max : 1) {
        for node in nodeNames.indices.prefix(kind.isGlobal ? 1 : .max)
        where isPossible(kind, node, sender) {
          indices[tableOffset(kind, node, sender)] = UInt32(names.count)
          let link = "\(nodeNames[sender]) -> \(nodeNames[node])"
          names.append(kind.isGlobal ? verb : "\(verb) \(hasSender ? link : nodeNames[node])")
        }
      }
    }
  }

  private func tableOffset(_ kind: Kind, _ node: Int, _ sender: Int) -> Int {
    (Int(kind.rawValue) * nodeNames.count + sender) * nodeNames.count + node
  }

  /// Returns the index of an action at a node, or on the link from `sender` to the node.
  func actionIndex(_ kind: Kind, at node: Int, from sender: Int = 0) -> UInt32 {
    indices[tableOffset(kind, node, sender)]
  }
}
