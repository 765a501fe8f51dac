public import Determinism
public import Faults

/// How much may happen to a cluster besides what its nodes do: budgets, so that what is within them is explored whole.
///
/// A message to a node that is down waits until it restarts; to lose it is a drop.
public struct ClusterBounds: Hashable, Sendable {
  /// What becomes of messages.
  public var network: ClusterNetwork
  /// How often timers may fire at each node; nil for as often as they are set.
  public var timers: Int?
  /// How often timers of some kinds may run out at each node in a row, until it stops one, while those of no other kind ever
  /// do; nil for all kinds alike, as ``timers`` says.
  public var timerKinds: [TimerBound]?
  /// How many views there are: in the last one timers of nodes that have a view do not run out. Nil for no end of them.
  public var views: UInt32?
  /// How many messages may be lost. A `set` of messages needs none: what is not delivered is lost.
  public var drops = 0
  /// How many deliveries may leave a copy in flight. In a `set` all do.
  public var duplicates = 0
  /// How many crashes there may be.
  public var crashes = 0
  /// Who may crash; nil for anyone.
  public var crashing: NodeSet?
  /// How many times a node may restart.
  public var restarts = 0
  /// How many writes may fail.
  public var storeFaults = 0
  /// How many requests may become due at clients, all together.
  public var requests = 0

  /// The most that each of the budgets may be.
  public static let most = Budgets.most

  /// Nothing besides what nodes do.
  public init(network: ClusterNetwork, timers: Int? = nil) {
    (self.network, self.timers) = (network, timers)
  }
}

/// How often timers of a kind may run out at each node in a row, until it stops one: what it waited for has come then.
public struct TimerBound: Hashable, Sendable {
  /// The kind's label.
  public let label: UInt8
  /// The most that one node sees of it in a row.
  public let count: UInt8

  /// Bounds a kind of timers.
  public init(_ label: UInt8, _ count: UInt8) { (self.label, self.count) = (label, count) }
}

extension ClusterBounds {
  /// The counts that a node begins with: one for each kind, one for all, or none where timers are free.
  var timerCounts: [UInt8] { timerKinds?.map(\.count) ?? timers.map { [UInt8($0)] } ?? [] }

  /// Which of the counts a timer takes from; nil for none. Of a kind that has none it never runs out.
  func timerCount(of label: UInt8) -> (place: Int?, exists: Bool) {
    guard let timerKinds else { return (timers == nil ? nil : 0, true) }
    let place = timerKinds.firstIndex { $0.label == label }
    return (place, place != nil)
  }

  /// Whether a timer may fire where some counts are left.
  func canRunOut(_ label: UInt8, with left: [UInt8]) -> Bool {
    let (place, exists) = timerCount(of: label)
    return exists && (place.map { left[$0] > 0 } ?? true)
  }

  /// What makes no difference to honest nodes that do not crash, given the timers by which they repeat what they have said.
  func omissions(repeating: [UInt8]) -> Omissions {
    let repeats = repeating.contains { canRunOut($0, with: timerCounts) }
    let always: Omissions = [.evidence, .recovery, .patience]
    return repeats ? always : always.union(.repetition)
  }
}

/// Where a state keeps what is left of the budgets, five bits each, and in the last two what Byzantine nodes have overheard.
struct Budgets {
  /// What costs something.
  enum Cost: UInt8, CaseIterable, Sendable {
    case nothing, drop, duplicate, crash, restart, storeFault, request
    /// Nothing, but somebody has to have said something before.
    case firstOverheard, secondOverheard

    /// What can be said once so many messages were overheard.
    static let overheard: [Self] = [.nothing, .firstOverheard, .secondOverheard]

    /// By how much the word becomes less.
    var price: UInt32 {
      switch self {
      case .nothing, .firstOverheard, .secondOverheard: 0
      case .drop: 1
      case .duplicate: 1 << 5
      case .crash: 1 << 10
      case .restart: 1 << 15
      case .storeFault: 1 << 20
      case .request: 1 << 25
      }
    }

    /// The bits of the word that must not all be 0.
    var mask: UInt32 {
      switch self {
      case .firstOverheard: 1 << 30
      case .secondOverheard: 1 << 31
      default: price * 31
      }
    }
  }

  /// The most that a budget may be.
  static let most = 31

  /// The word of a beginning.
  static func word(_ bounds: ClusterBounds) -> UInt32 {
    let counts: [(Cost, Int)] = [
      (.drop, bounds.drops), (.duplicate, bounds.duplicates), (.crash, bounds.crashes),
      (.restart, bounds.restarts), (.storeFault, bounds.storeFaults),
      (.request, bounds.requests),
    ]
    return counts.reduce(0) { word, part in
      precondition((0...most).contains(part.1), "a budget of \(part.1)")
      return word + part.0.price * UInt32(part.1)
    }
  }

  /// How many messages Byzantine nodes have overheard.
  static func overheard(_ word: UInt32) -> Int { (word >> 30).nonzeroBitCount }

  /// What is left, by the names of scenario files.
  static func text(_ word: UInt32) -> String {
    let names: [(Cost, String)] = [
      (.drop, "drop"), (.duplicate, "duplicate"), (.crash, "crash"), (.restart, "restart"),
      (.storeFault, "store"), (.request, "request"),
    ]
    let parts = names.compactMap { cost, name in
      word & cost.mask == 0 ? nil : "\(name) \((word & cost.mask) / cost.price)"
    }
    return parts.isEmpty ? "none" : parts.joined(separator: ", ")
  }
}
