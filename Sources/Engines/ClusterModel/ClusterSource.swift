import Determinism
import Machine
import ModelChecking

/// A `ClusterCore` with its node type erased. Frequent calls use `SpecialisedCore` instead.
protocol ClusterSource: AnyObject, Sendable {
  /// Returns the IDs of the single moves that make up a compound move.
  func parts(of run: Move) -> [UInt32]
  /// The fields that state comparison ignores.
  var omissions: Omissions { get }
  /// Fingerprints a move, so that it can be matched in the unreduced system.
  func likeness(of move: Move, without omissions: Omissions) -> MoveLikeness
  /// Returns the moves that start a node.
  func boots(of place: Int) -> Part
  /// Returns the local state `other` with the inbox of `local` added to its own.
  func add(waitingFor local: UInt32, to other: UInt32) -> UInt32
  /// Continues a run after GST, and returns the ID of the final monitor state.
  func healed(_ members: [(local: UInt32, waiting: [UInt32])], _ facts: UInt32) -> UInt32
  /// Returns a node's local state before its first start.
  func blank(_ place: Int) -> UInt32

  /// The permutations of interchangeable nodes.
  var permutations: Permutations { get }
  /// Returns the image of a local state under each permutation; empty if the symmetry check failed.
  func images(of local: UInt32) -> [UInt32]
  func images(ofFacts state: UInt32) -> [UInt32]
  /// Two nodes that were declared interchangeable but behave differently.
  var asymmetry: (String, String)? { get }

  func marks(of input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64)
  /// Identifies a move by its kind, node, store, sender and input header. The payload is ignored.
  func kind(of move: Move, at place: Int) -> Fingerprint128
  /// Disables every move whose key is not in the table. The nodes' first starts stay enabled.
  func restrict(to kinds: LookupTable<Fingerprint128, Bool>)
  /// Whether a move delivers a forged message.
  func isConstructed(_ move: Move) -> Bool
  /// Whether a node only sends forged messages, instead of running the protocol.
  func canConstruct(_ place: UInt16) -> Bool
  /// The canonical bytes of a message, and its sender.
  func message(of input: UInt32) -> (bytes: [UInt8], sender: NodeID)
  /// Describes a move's message or timer; nil if it has neither.
  func text(of move: Move) -> String?
  /// Describes a node's state and inbox for traces.
  func text(local: UInt32) -> (seat: String, inbox: String)
  /// Lists the node's fields that differ; nil if the node is down or the system cannot compare
  /// them.
  func differences(from local: UInt32, to other: UInt32) -> [ModelVariable]?
  /// Describes the inputs that are in the inbox of `other` but not of `local`.
  func news(from local: UInt32, to other: UInt32) -> [String]
  /// Encodes the interning tables for a checkpoint.
  func encodeMemory() -> [UInt8]
  func decodeMemory(_ bytes: [UInt8]) -> Bool
  /// The approximate size of all tables.
  var memoryBytes: Int { get }
  /// For each fact property, whether any of its events has occurred. Used to detect vacuity.
  var exercised: [Bool] { get }
  var skippedSteps: SkippedSteps { get }
  /// Merges the vacuity and discarded-fact flags of another search into this search.
  func exercise(_ properties: [Bool], hasDiscarded: Bool)
}

/// One worker's copy of the shared tables, indexed by ID. Reading it needs no lock.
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

  /// Interns a node's local state before its first start. The caller holds the lock.
  func number(blank place: Int) -> UInt32 {
    let seat = Seat<N>(
      place: place, stores: members[place].stores.count, timers: bounds.timerCounts)
    return number(seat: number(seat), inbox: number(ofInbox: [], at: place))
  }

  func learn(into known: inout WorkerCache) {
    // The tables only grow, so copy just the new entries.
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

  /// Implements `restrictionKey(of:at:)`. The caller holds the lock.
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
      // The reduced search may have used an equal message from another sender.
      let isSenderIndependent =
        !omissions.isEmpty && move.input != .max && isSenderIndependent(inputs[move.input])
      writer.put(isSenderIndependent ? .max - UInt32(move.kind.rawValue) : move.action)
      writer.put(move.store)
      if move.input != .max { writer.put(bytes: bytes(of: inputs[move.input], without: omissions)) }
      return MoveLikeness(
        cause: Fingerprint.hash128(writer.bytes), effect: effect(of: move, without: omissions))
    }
  }

  /// Fingerprints the node's next state and sent messages, to distinguish its nondeterministic
  /// choices.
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

  // MARK: Descriptions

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
