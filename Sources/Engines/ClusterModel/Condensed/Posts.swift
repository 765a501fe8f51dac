import Determinism

/// All that has ever waited for a member, by places in the order in which it came.
///
/// Of several equal messages at once each further one has a place of its own.
struct Post: Sendable {
  private(set) var inputs: [UInt32] = []
  /// The order of what waits, whenever it came first.
  private(set) var ranks: [UInt64] = []
  /// Which places are those of messages.
  private(set) var messages = InputSet()
  private var places = LookupTable<UInt64, Int>()
  /// The place of the next one of equal messages; 0 for none yet, as none is first.
  private var nextCopies: [Int] = []
  /// Which places are those of messages that wait on once they were taken.
  private var keeps = InputSet()
  /// Which places are those of further ones.
  private(set) var copies = InputSet()
  /// Whether something had no place any more.
  private(set) var isFull = false

  /// The place of an input.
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

  /// Adds a message to what waits, whether or not an equal one does.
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

  /// Takes one of equal inputs out of what waits.
  func remove(_ place: Int, from waiting: inout InputSet) {
    var last = place
    while nextCopies[last] != 0, waiting.contains(nextCopies[last]) { last = nextCopies[last] }
    waiting = waiting - InputSet(last)
  }
}
