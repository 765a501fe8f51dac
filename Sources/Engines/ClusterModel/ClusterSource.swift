import Determinism
import Machine
import ModelChecking

/// What a ``ClusterSystem`` asks of the cluster, whatever its nodes are, besides ``ClusterSteps``.
protocol ClusterSource: AnyObject, Sendable {
  /// The moves that a run stands for, by number.
  func parts(of run: Move) -> [UInt32]
  /// What makes no difference where states are told apart.
  var omissions: Omissions { get }
  /// What happens by a move, and what the member is afterwards, but for what makes no difference.
  func likeness(of move: Move, without omissions: Omissions) -> MoveLikeness
  /// How a member begins.
  func boots(of place: Int) -> Part
  /// A member once what has waited for it before waits for it, too.
  func add(waitingFor local: UInt32, to other: UInt32) -> UInt32
  /// What properties know of members, with what waits for them, once all is healed.
  func healed(_ members: [(local: UInt32, waiting: [UInt32])], _ facts: UInt32) -> UInt32
  /// What a member is before it starts.
  func blank(_ place: Int) -> UInt32

  /// The members that can be exchanged.
  var permutations: Permutations { get }
  /// What a member, with what waits for it, and what properties know are by each permutation; nothing where members cannot be
  /// exchanged after all.
  func images(of local: UInt32) -> [UInt32]
  func images(ofFacts state: UInt32) -> [UInt32]
  /// Two members that were said to be interchangeable, and are not.
  var asymmetry: (String, String)? { get }

  /// The label, view and slot of an input.
  func marks(of input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64)
  /// What tells a move of a member from others, but for what exactly is in a message or timer.
  func kind(of move: Move, at place: Int) -> Fingerprint128
  /// Lets nothing happen from now on but moves of some kinds, starts in the beginning aside.
  func restrict(to kinds: LookupTable<Fingerprint128, Bool>)
  /// Whether a move is the arrival of a message that a Byzantine node has constructed.
  func isConstructed(_ move: Move) -> Bool
  /// Whether a member says whatever it can construct.
  func canConstruct(_ place: UInt16) -> Bool
  /// The canonical bytes of a message, and its sender.
  func message(of input: UInt32) -> (bytes: [UInt8], sender: NodeID)
  /// A move in words.
  func text(of move: Move) -> String?
  /// What a member is, and what waits for it.
  func text(local: UInt32) -> (seat: String, inbox: String)
  /// What tells two states of a member apart, part by part; nil where nobody can say.
  func differences(from local: UInt32, to other: UInt32) -> [ModelVariable]?
  /// What waits for a member and did not before.
  func news(from local: UInt32, to other: UInt32) -> [String]
  /// The canonical bytes of all that words of states stand for, and back to the same numbers.
  func encodeMemory() -> [UInt8]
  func decodeMemory(_ bytes: [UInt8]) -> Bool
  /// The bytes of memory that it takes, about.
  var memoryBytes: Int { get }
  /// Of each property of facts, whether something happened that it speaks of.
  var exercised: [Bool] { get }
  /// The steps that were left out so far.
  var skippedSteps: SkippedSteps { get }
  /// Notes that something happened that some of them speak of.
  func exercise(_ properties: [Bool], hasDiscarded: Bool)
}

/// What one worker knows of all that was met, by number.
struct WorkerCache: Sendable {
  var localKeys: [Fingerprint128] = []
  var localLetters: [UInt64] = []
  var factKeys: [Fingerprint128] = []
  var factLetters: [UInt64] = []
  var moves: [Move] = []
  var sendings: [Sending] = []
}

extension ClusterCore {
  func blank(_ place: Int) -> UInt32 { locked { number(blank: place) } }

  /// The same, under the lock.
  func number(blank place: Int) -> UInt32 {
    let seat = Seat<N>(
      place: place, stores: members[place].stores.count, timers: bounds.timerCounts)
    return number(seat: number(seat), inbox: number(ofInbox: [], at: place))
  }

  func learn(into known: inout WorkerCache) {
    // Only what is new is copied.
    func extend<Thing>(_ list: inout [Thing], _ all: [Thing]) {
      if list.count < all.count { list += all[list.count...] }
    }
    locked {
      extend(&known.localKeys, localKeys)
      extend(&known.localLetters, localLetters)
      extend(&known.factKeys, facts.keys)
      extend(&known.factLetters, facts.letters)
      extend(&known.moves, moves)
      extend(&known.sendings, sendings)
    }
  }

  var exercised: [Bool] { locked { facts.exercised } }
  var skippedSteps: SkippedSteps {
    locked {
      skipped.discardedFacts = facts.hasDiscarded
      return skipped
    }
  }

  func exercise(_ properties: [Bool], hasDiscarded: Bool) {
    locked {
      facts.exercise(properties)
      if hasDiscarded { facts.hasDiscarded = true }
    }
  }

  func marks(of input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64) {
    locked { marksOf(input) }
  }

  private func marksOf(_ input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64) {
    switch inputs[input] {
    case .message(let message, _): (message.label, message.view, message.slot)
    case .timer(let timer): (timer.label, timer.view, timer.slot)
    }
  }

  func kind(of move: Move, at place: Int) -> Fingerprint128 {
    locked { kindOf(move, at: place) }
  }

  /// The same, under the lock.
  func kindOf(_ move: Move, at place: Int) -> Fingerprint128 {
    var writer = CanonicalWriter(capacity: 32)
    writer.put(UInt8(move.kind.rawValue))
    writer.put(UInt16(place))
    writer.put(move.store)
    if move.input != .max {
      writer.put(sender(move.input))
      let marks = marksOf(move.input)
      writer.put(marks.label)
      writer.put(marks.view)
      writer.put(marks.slot)
    }
    return Fingerprint.hash128(writer.bytes)
  }

  func restrict(to kinds: LookupTable<Fingerprint128, Bool>) {
    locked {
      allowed = kinds
      (movesOf, runsOf) = (LookupTable(), LookupTable())
    }
  }

  func isConstructed(_ move: Move) -> Bool {
    locked { move.kind == .deliver && canConstruct(sender(move.input)) }
  }

  func told(apart detail: Detail) -> ClusterCore {
    locked {
      let core = ClusterCore(setting, names, detail)
      core.allowed = allowed
      return core
    }
  }

  func likeness(of move: Move, without omissions: Omissions) -> MoveLikeness {
    locked {
      var writer = CanonicalWriter(capacity: 128)
      // A message that is anybody's may be another's here.
      let isSenderIndependent =
        !omissions.isEmpty && move.input != .max && isSenderIndependent(inputs[move.input])
      writer.put(isSenderIndependent ? .max - UInt32(move.kind.rawValue) : move.action)
      writer.put(move.store)
      if move.input != .max { writer.put(bytes: bytes(of: inputs[move.input], without: omissions)) }
      return MoveLikeness(
        cause: Fingerprint.hash128(writer.bytes), effect: effect(of: move, without: omissions))
    }
  }

  /// The node afterwards, and what it has sent: all that the choices of a node can make different at once.
  private func effect(of move: Move, without omissions: Omissions) -> Fingerprint128 {
    let seat = seats[locals[Int(move.local)].seat]
    var writer = CanonicalWriter(capacity: 256)
    writer.omissions = omissionsThatHold(omissions, for: seat)
    writer.encode(seat.node)
    for number in 0..<Int(move.sendCount) {
      let sending = sendings[Int(move.firstSend) + number]
      writer.put(sending.place)
      writer.put(bytes: bytes(of: inputs[sending.input], without: omissions))
    }
    return Fingerprint.hash128(writer.bytes)
  }

  func message(of input: UInt32) -> (bytes: [UInt8], sender: NodeID) {
    locked {
      guard case .message(let message, let sender) = inputs[input] else {
        preconditionFailure("a timer is no message")
      }
      return (message.canonicalBytes, routes.identity(Int(sender)))
    }
  }

  // MARK: Words

  func text(of move: Move) -> String? {
    locked {
      if move.input == .max { return nil }
      switch inputs[move.input] {
      case .message(let message, _): return Self.text(message) + message.valuesText
      case .timer(let timer): return Self.text(timer)
      }
    }
  }

  private static func text(_ value: some Labelled) -> String {
    var text = value.labelText
    if value.view > 0 { text += " view \(value.view)" }
    if value.slot > 0 { text += " slot \(value.slot)" }
    return text
  }

  func text(local: UInt32) -> (seat: String, inbox: String) {
    locked {
      let known = seats[locals[Int(local)].seat]
      var text =
        known.node.map(textOfNode)
        ?? (adversary.contains(NodeID(Int(known.place))) ? "Byzantine" : "down")
      for (number, store) in known.stores.enumerated() {
        let name = members[Int(known.place)].stores[number]
        if !store.durable.isEmpty { text += "; \(name) keeps \(store.durable.count)" }
        if !store.pending.isEmpty { text += ", writes \(store.pending.count)" }
      }
      let waiting = inbox(of: local).map(text(ofInput:))
      return (text, waiting.isEmpty ? "nothing" : waiting.joined(separator: ", "))
    }
  }

  private func text(ofInput input: UInt32) -> String {
    switch inputs[input] {
    case .message(let message, let sender):
      "\(Self.text(message)) of \(names.members[Int(sender)])"
    case .timer(let timer): Self.text(timer)
    }
  }

  func news(from local: UInt32, to other: UInt32) -> [String] {
    locked {
      var before = inbox(of: local)
      return inbox(of: other).filter { input in
        guard let place = before.firstIndex(of: input) else { return true }
        before.remove(at: place)
        return false
      }.map(text(ofInput:))
    }
  }

  func differences(from local: UInt32, to other: UInt32) -> [ModelVariable]? {
    locked {
      guard let before = seats[locals[Int(local)].seat].node,
        let after = seats[locals[Int(other)].seat].node
      else { return nil }
      return differencesOfNodes.map { $0(before, after) }
    }
  }
}
