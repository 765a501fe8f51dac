import Determinism
import Machine

// Verifies the declared symmetry. Each transition is repeated with two nodes swapped, and must give
// the swapped result. Pairing the results also defines how a swap maps states, messages and facts,
// so a system needs no code to rename nodes.
extension ClusterCore {
  /// A transition that must commute with every swap of interchangeable nodes.
  enum Deed {
    case take(Cause, at: UInt32)
    case crash(UInt32)
    case tell(UInt32, to: UInt32)

    var key: Fingerprint128 {
      var writer = CanonicalWriter(capacity: 16)
      switch self {
      case .take(let cause, let seat):
        // The receiver cannot distinguish a duplicate from a normal delivery.
        let kind: ActionNames.Kind = cause.kind == .duplicate ? .deliver : cause.kind
        writer.put(UInt8(kind.rawValue))
        writer.put(cause.store)
        writer.encode(cause.cost == .restart)
        writer.put(cause.pending)
        writer.put(seat)
      case .crash(let seat):
        writer.put(UInt8.max)
        writer.put(seat)
      case .tell(let told, let state):
        writer.put(UInt8.max - 1)
        writer.put(told)
        writer.put(state)
      }
      return Fingerprint.hash128(writer.bytes)
    }
  }

  /// Repeats a transition under every swap, and records the images of its results or an asymmetry.
  ///
  /// - Precondition: The images of the transition's source state and input are already recorded.
  func mirror(_ deed: Deed) {
    if symmetry.exchanges.isEmpty || symmetry.unlike != nil { return }
    var waiting = [deed]
    while let deed = waiting.popLast() {
      if symmetry.done.insert(deed.key, true) != nil { continue }
      for number in symmetry.exchanges.indices {
        guard let other = image(of: deed, by: number), agree(deed, other, by: number) else {
          return refuse(symmetry.exchanges[number])
        }
        waiting.append(other)
      }
    }
  }

  private func image(of deed: Deed, by number: Int) -> Deed? {
    let exchange = symmetry.exchanges[number]
    switch deed {
    case .take(var cause, let seat):
      if cause.pending != .max {
        guard let pending = exchange.inputs[cause.pending] else { return nil }
        cause = Cause(
          kind: cause.kind, cost: cause.cost, sender: sender(pending), pending: pending,
          store: cause.store)
      }
      return exchange.seats[seat].map { .take(cause, at: $0) }
    case .crash(let seat): return exchange.seats[seat].map { .crash($0) }
    case .tell(let told, let state):
      guard let told = exchange.told[told] else { return nil }
      return exchange.facts[state].map { .tell(told, to: $0) }
    }
  }

  /// Pairs the results of a transition and its image. Returns false if they are not symmetric.
  private func agree(_ deed: Deed, _ image: Deed, by number: Int) -> Bool {
    switch (deed, image) {
    case (.take(let cause, let seat), .take(let otherCause, let otherSeat)):
      let ours = plainResults(of: cause, at: seat)
      let theirs = plainResults(of: otherCause, at: otherSeat)
      return ours.count == theirs.count
        && zip(ours.range, theirs.range).allSatisfy {
          pair(results[$0], results[$1], by: number)
        }
    case (.crash(let seat), .crash(let other)):
      return pair(seat: plainCrashed(seat), plainCrashed(other), by: number)
    case (.tell(let told, let state), .tell(let otherTold, let other)):
      return pair(
        facts: facts.tell(told, to: state), facts.tell(otherTold, to: other), by: number)
    default: return false
    }
  }

  // MARK: Pairs

  private func pair(_ one: Result, _ other: Result, by number: Int) -> Bool {
    guard one.overheard == other.overheard, one.edits.count == other.edits.count,
      one.sendCount == other.sendCount, (one.told == 0) == (other.told == 0)
    else { return false }
    let edits = zip(one.edits, other.edits).allSatisfy { one, other in
      switch (one, other) {
      case (.insert(let one), .insert(let other)), (.remove(let one), .remove(let other)):
        pair(input: one, other, by: number)
      default: false
      }
    }
    // Sort by receiver, since the order of sends to different nodes is irrelevant.
    func sent(_ result: Result, _ place: (Int) -> Int) -> [Sending] {
      let all = sendings[Int(result.firstSend)..<Int(result.firstSend + result.sendCount)]
      let placed = all.map { Sending(place: UInt32(place(Int($0.place))), input: $0.input) }
      return members.indices.flatMap { place in placed.filter { Int($0.place) == place } }
    }
    let ours = sent(one, symmetry.exchanges[number].place)
    let sends = zip(ours, sent(other) { $0 }).allSatisfy { one, other in
      one.place == other.place && pair(input: one.input, other.input, by: number)
    }
    return edits && sends && symmetry.exchanges[number].told.pair(one.told, other.told)
      && pair(seat: one.seat, other.seat, by: number)
  }

  func pair(input: UInt32, _ other: UInt32, by number: Int) -> Bool {
    let (one, image) = (marks[Int(input)], marks[Int(other)])
    guard one.isMessage == image.isMessage, one.timer == image.timer,
      !one.isMessage || symmetry.exchanges[number].place(Int(one.sender)) == Int(image.sender)
    else { return false }
    return symmetry.exchanges[number].inputs.pair(input, other)
  }

  func pair(seat: UInt32, _ other: UInt32, by number: Int) -> Bool {
    let (one, image) = (seatMarks[Int(seat)], seatMarks[Int(other)])
    guard symmetry.exchanges[number].place(one.place) == image.place, one.isUp == image.isUp,
      one.mayCrash == image.mayCrash, one.timers == image.timers, one.heard == image.heard,
      one.viewsLeft == image.viewsLeft,
      one.pending.map({ $0 == nil }) == image.pending.map({ $0 == nil }),
      (requests[one.place] == nil) == (requests[image.place] == nil),
      seatLetters[Int(seat)] == seatLetters[Int(other)]
    else { return false }
    return symmetry.exchanges[number].seats.pair(seat, other)
  }

  private func pair(facts one: UInt32, _ other: UInt32, by number: Int) -> Bool {
    facts.letters[Int(one)] == facts.letters[Int(other)]
      && symmetry.exchanges[number].facts.pair(one, other)
  }

  /// Records the first images under each swap: unstarted nodes and the adversary's messages.
  func beginExchanges() {
    if symmetry.exchanges.isEmpty { return }
    let numbers = members.indices.map { number(blank: $0) }
    let blanks = numbers.map { locals[Int($0)].seat }
    for number in symmetry.exchanges.indices {
      var agrees =
        symmetry.exchanges[number].told.pair(0, 0) && symmetry.exchanges[number].facts.pair(0, 0)
      for input in inputs.things.indices {
        agrees = agrees && pair(input: UInt32(input), UInt32(input), by: number)
      }
      for place in members.indices {
        let other = symmetry.exchanges[number].place(place)
        agrees = agrees && pair(seat: blanks[place], blanks[other], by: number)
      }
      if !agrees { return refuse(symmetry.exchanges[number]) }
    }
  }

  private func refuse(_ exchange: Exchange) {
    symmetry.unlike = (names.members[exchange.one], names.members[exchange.other])
  }

  // MARK: States

  var permutations: Permutations { symmetry.permutations }

  var asymmetry: (String, String)? { locked { symmetry.unlike } }

  /// Returns the ID of a local state's image under each permutation.
  func images(of local: UInt32) -> [UInt32] {
    locked {
      if let known = symmetry.images[UInt64(local)] { return known }
      let images = images(of: local) { local, number in
        let (exchange, known) = (symmetry.exchanges[number], locals[Int(local)])
        guard let seat = exchange.seats[known.seat] else { return nil }
        var waiting: [UInt32] = []
        for input in inbox(known.inbox) {
          guard let image = exchange.inputs[input] else { return nil }
          insert(image, into: &waiting)
        }
        let place = seatMarks[Int(seat)].place
        return self.number(seat: seat, inbox: self.number(ofInbox: waiting, at: place))
      }
      symmetry.images.insert(UInt64(local), images)
      return images
    }
  }

  /// Returns the ID of a monitor state's image under each permutation.
  func images(ofFacts state: UInt32) -> [UInt32] {
    locked { images(of: state) { symmetry.exchanges[$1].facts[$0] } }
  }

  /// - Returns: An empty array if an image is missing because the symmetry check failed.
  private func images(
    of number: UInt32, by exchange: (UInt32, Int) -> UInt32?
  ) -> [UInt32] {
    var images = [number]
    for permutation in symmetry.permutations.all.dropFirst() {
      guard let image = exchange(images[permutation.before], permutation.exchange) else {
        return []
      }
      images.append(image)
    }
    return images
  }

  /// Returns the monitor state after observing a batch of facts.
  func tell(_ told: UInt32, to state: UInt32) -> UInt32 {
    locked {
      mirror(.tell(told, to: state))
      return facts.tell(told, to: state)
    }
  }
}
