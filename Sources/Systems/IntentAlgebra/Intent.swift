import NocturneKit

/// An intent of Definition 2.1. `effect` stands for its type, target and parameters.
struct Intent: Operand, Equatable {
  /// The domain of the laws: the effects x, y and z, each with the timestamps 1 to 3.
  static let all = (1...3).flatMap { time in (0..<3).map { Intent(effect: $0, timestamp: time) } }
  static let effectNames = ["x", "y", "z"]

  let effect, timestamp: Int
  let hash: UInt64

  init(effect: Int, timestamp: Int) {
    self.effect = effect
    self.timestamp = timestamp
    hash = Hashing.blake2b([UInt8(effect), UInt8(timestamp)]).raw.word0
  }

  var size: Int { effect + timestamp }
  var description: String { "\(Self.effectNames[effect])@\(timestamp)" }
}

/// The timestamp of a composition or a sum. Definition 2.2 needs one, and the paper gives none.
@Canonical
enum Reading: CaseIterable, Canonical {
  case min, max, left, right

  func timestamp(_ left: Int, _ right: Int) -> Int {
    switch self {
    case .min: Swift.min(left, right)
    case .max: Swift.max(left, right)
    case .left: left
    case .right: right
    }
  }

  /// Tries a law on all tuples of `count` intents. Returns a smallest counterexample, or nil.
  func search(_ count: Int, _ failure: ([Element]) -> String?) -> String? {
    Intent.all.smallestCounterexample(of: count) { failure($0.map { Element($0, self) }) }
  }
}

/// An element of the paper's ring: a set of effects at each instant, and a timestamp.
struct Element {
  static let instants = 0...3

  let reading: Reading
  let timestamp: Int
  /// Four bits for each instant, with one bit for each effect.
  let effects: UInt16

  /// The null intent, which has no effect at any time.
  static func null(_ reading: Reading) -> Element {
    Element(reading: reading, timestamp: 0, effects: 0)
  }

  /// Parallel execution: the effects of both operands.
  static func + (left: Element, right: Element) -> Element {
    left.combined(with: right, effects: left.effects | right.effects)
  }

  /// Definition 2.2: the left operand until the timestamp of the right one, then the right one.
  static func * (left: Element, right: Element) -> Element {
    let late = UInt16.max << (4 * right.timestamp)
    return left.combined(with: right, effects: left.effects & ~late | right.effects & late)
  }

  private func combined(with right: Element, effects: UInt16) -> Element {
    Element(
      reading: reading, timestamp: reading.timestamp(timestamp, right.timestamp), effects: effects)
  }

  /// The effects at an instant, such as `x and y`.
  func text(at instant: Int) -> String {
    let names = Intent.effectNames.indices.filter { effects >> (4 * instant + $0) & 1 == 1 }
    return names.isEmpty
      ? "nothing" : names.map { Intent.effectNames[$0] }.joined(separator: " and ")
  }
}

extension Element {
  /// An intent has its effect from its timestamp on.
  init(_ intent: Intent, _ reading: Reading) {
    self.init(
      reading: reading, timestamp: intent.timestamp,
      effects: 0x1111 << (4 * intent.timestamp + intent.effect))
  }
}

/// A planted bug in ``IntentLog``.
@Canonical
enum PlantedBug: CaseIterable, Canonical {
  /// Arrival decides between equal timestamps, as in the code of the paper's appendix A.
  case ordersByTimeOnly
  case keepsDuplicates
}

/// A set of intents, sorted by Definition 2.4. Logs and their union replace the ring.
struct IntentLog: Operand {
  private(set) var intents: [Intent] = []
  private let bug: PlantedBug?

  /// Receives the intents in the given order.
  init(_ arrivals: [Intent], bug: PlantedBug?) {
    self.bug = bug
    for intent in arrivals { insert(intent) }
  }

  /// The domain of the laws of union: the 16 subsets of x and y at the timestamps 1 and 2.
  static func all(bug: PlantedBug?) -> [IntentLog] {
    Intent.all.filter { $0.effect < 2 && $0.timestamp < 3 }
      .reduce([[]]) { sets, intent in sets + sets.map { $0 + [intent] } }
      .map { IntentLog($0, bug: bug) }
  }

  private func mutant(_ candidate: PlantedBug) -> Bool { bug == candidate }

  private func precedes(_ left: Intent, _ right: Intent) -> Bool {
    if mutant(.ordersByTimeOnly) { return left.timestamp < right.timestamp }
    return (left.timestamp, left.hash) < (right.timestamp, right.hash)
  }

  private mutating func insert(_ intent: Intent) {
    var isKnown = intents.contains(intent)
    if mutant(.keepsDuplicates) { isKnown = false }
    if isKnown { return }
    intents.insert(intent, at: intents.firstIndex { precedes(intent, $0) } ?? intents.count)
  }

  /// The union of two logs.
  static func | (left: IntentLog, right: IntentLog) -> IntentLog {
    var union = left
    for intent in right.intents { union.insert(intent) }
    return union
  }

  /// The fold of the log, where each intent appends its effect to a text. No two effects commute.
  var state: String { intents.map { Intent.effectNames[$0.effect] }.joined() }

  /// The fold of the log, where x, y and z write 1, 2 and 3 to a register that starts at 0.
  var register: Int { intents.reduce(0) { _, intent in intent.effect + 1 } }

  var size: Int { intents.reduce(0) { $0 + $1.size } }
  var description: String { "[\(intents.map(\.description).joined(separator: ", "))]" }
}
