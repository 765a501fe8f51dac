import Determinism

/// Assigns a bit index to each input that appears in one node's inbox during the search.
///
/// If an inbox holds identical messages, each copy has its own index.
struct InputTable: Sendable {
  private(set) var inputs: [UInt32] = []
  /// Each input's sort key, which does not depend on the order of discovery.
  private(set) var ranks: [UInt64] = []
  /// The inputs that are messages, not timers.
  private(set) var messages = InputSet()
  private var indices = LookupTable<UInt64, Int>()
  /// For each message, the index of its next identical copy; 0 if there is none yet.
  private var nextCopies: [Int] = []
  /// The messages that stay in the inbox after delivery.
  private var retained = InputSet()
  /// The second and later copies of identical messages.
  private(set) var copies = InputSet()
  private(set) var isFull = false

  /// Returns an input's index, and adds the input if it is new.
  mutating func internInput(of input: UInt32, _ traits: () -> InputTraits) -> Int {
    if let known = indices[UInt64(input)] { return known }
    let traits = traits()
    let bit = appendInput(input, rank: traits.rank)
    if traits.isMessage { messages = messages | InputSet(bit) }
    if traits.staysInInbox { retained = retained | InputSet(bit) }
    indices.insert(UInt64(input), bit)
    return bit
  }

  private mutating func appendInput(_ input: UInt32, rank: UInt64) -> Int {
    if inputs.count == InputSet.capacity {
      isFull = true
      return InputSet.capacity - 1
    }
    inputs.append(input)
    ranks.append(rank)
    nextCopies.append(0)
    return inputs.count - 1
  }

  /// Adds a message to an inbox, as another copy if the inbox already has it.
  mutating func addCopyToInbox(_ bit: Int, into waiting: inout InputSet) {
    var bit = bit
    while waiting.contains(bit), !retained.contains(bit), !isFull {
      if nextCopies[bit] == 0 {
        let copy = appendInput(inputs[bit], rank: ranks[bit])
        nextCopies[bit] = copy
        (messages, copies) = (messages | InputSet(copy), copies | InputSet(copy))
      }
      bit = nextCopies[bit]
    }
    waiting = waiting | InputSet(bit)
  }

  func removeCopyFromInbox(_ bit: Int, from waiting: inout InputSet) {
    var last = bit
    while nextCopies[last] != 0, waiting.contains(nextCopies[last]) { last = nextCopies[last] }
    waiting = waiting - InputSet(last)
  }
}
