import Determinism

/// Assigns a bit index to each input that appears in one node's inbox during the search.
///
/// If an inbox holds identical messages, each copy has its own index.
struct Post: Sendable {
  private(set) var inputs: [UInt32] = []
  /// Each input's sort key, which does not depend on the order of discovery.
  private(set) var ranks: [UInt64] = []
  /// The inputs that are messages, not timers.
  private(set) var messages = InputSet()
  private var places = LookupTable<UInt64, Int>()
  /// For each message, the index of its next identical copy; 0 if there is none yet.
  private var nextCopies: [Int] = []
  /// The messages that stay in the inbox after delivery.
  private var keeps = InputSet()
  /// The second and later copies of identical messages.
  private(set) var copies = InputSet()
  /// Whether the table has overflowed.
  private(set) var isFull = false

  /// Returns an input's index, and adds the input if it is new.
  mutating func place(of input: UInt32, _ traits: () -> InputTraits) -> Int {
    if let known = places[UInt64(input)] { return known }
    let traits = traits()
    let place = add(input, rank: traits.rank)
    if traits.isMessage { messages = messages | InputSet(place) }
    if traits.isKept { keeps = keeps | InputSet(place) }
    places.insert(UInt64(input), place)
    return place
  }

  private mutating func add(_ input: UInt32, rank: UInt64) -> Int {
    if inputs.count == InputSet.room {
      isFull = true
      return InputSet.room - 1
    }
    inputs.append(input)
    ranks.append(rank)
    nextCopies.append(0)
    return inputs.count - 1
  }

  /// Adds a message to an inbox, as another copy if the inbox already has it.
  mutating func insert(_ place: Int, into waiting: inout InputSet) {
    var place = place
    while waiting.contains(place), !keeps.contains(place), !isFull {
      if nextCopies[place] == 0 {
        let copy = add(inputs[place], rank: ranks[place])
        nextCopies[place] = copy
        (messages, copies) = (messages | InputSet(copy), copies | InputSet(copy))
      }
      place = nextCopies[place]
    }
    waiting = waiting | InputSet(place)
  }

  /// Removes one copy of an input from an inbox.
  func remove(_ place: Int, from waiting: inout InputSet) {
    var last = place
    while nextCopies[last] != 0, waiting.contains(nextCopies[last]) { last = nextCopies[last] }
    waiting = waiting - InputSet(last)
  }
}
