import Determinism
import Machine
import Outcomes

/// A `ClusterCore` with its node type erased. Frequent calls use `SpecialisedCore` instead.
protocol AnyClusterCore: AnyObject, Sendable {
  /// Returns the IDs of the single moves that make up a compound move.
  func componentMoves(of run: Move) -> [UInt32]
  /// The fields that state comparison ignores.
  var omissions: OmittedState { get }
  /// Fingerprints a move, so that it can be matched in the unreduced system.
  func fingerprint(of move: Move, without omissions: OmittedState) -> MoveFingerprint
  func startMoves(of nodeIndex: Int) -> IndexRange
  /// Adds the inbox of `local` to that of `other`, and returns the resulting local state's ID.
  func mergeInbox(of local: UInt32, into other: UInt32) -> UInt32
  /// Continues a run after GST, and returns the ID of the final monitor state.
  func runAfterGST(_ nodes: [(local: UInt32, inputs: [UInt32])], _ monitorState: UInt32) -> UInt32
  func unstartedState(_ nodeIndex: Int) -> UInt32

  /// Returns a node's moves for an input, ignoring the budgets; empty if the input is not enabled.
  func forceMoves(_ pending: PrefixInput, at local: UInt32, goalState: UInt32) -> [ForcedMove]
  func describeStart(_ move: Move, at nodeIndex: Int, goalState: UInt32) -> ForcedMove
  /// Whether the prefix's `until` condition with this index has held.
  func isGoalReached(_ goal: Int, in goalState: UInt32) -> Bool
  func isInInbox(_ input: UInt32, of local: UInt32) -> Bool
  /// Returns the local state with its full budgets for timers and forgeries.
  func renewingBudgets(of local: UInt32) -> UInt32

  var permutations: Permutations { get }
  /// Returns the local state's ID under each node permutation; empty if the symmetry check failed.
  func permutedStates(of local: UInt32) -> [UInt32]
  func permutedStates(ofMonitorState state: UInt32) -> [UInt32]
  /// Two nodes that were declared interchangeable but behave differently.
  var asymmetry: (String, String)? { get }

  func inputHeader(of input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64)
  /// Identifies a move by its kind, node, store, sender and input header. The payload is ignored.
  func moveKeyWithoutPayload(of move: Move, at nodeIndex: Int) -> Fingerprint128
  /// Disables every move whose key is not in the table. The nodes' first starts stay enabled.
  func restrictMoves(to kinds: LookupTable<Fingerprint128, Bool>)
  func deliversForgery(_ move: Move) -> Bool
  /// Whether a node only sends forged messages, instead of running the protocol.
  func isAdversary(_ nodeIndex: UInt16) -> Bool
  /// The canonical bytes of a message, and its sender.
  func encodedMessage(of input: UInt32) -> (bytes: [UInt8], sender: NodeID)
  func describeInput(of move: Move) -> String?
  /// Describes a node's state and inbox for traces.
  func describeNodeAndInbox(local: UInt32) -> (snapshot: String, inbox: String)
  /// Lists the node's fields that differ; nil if the node is down or the system cannot compare
  /// them.
  func nodeStateChanges(from local: UInt32, to other: UInt32) -> [StateChange]?
  func describeNewInputs(from local: UInt32, to other: UInt32) -> [String]
  /// Converts the moves of a counterexample to events.
  func buildTrace(_ moves: [TracedMove], explaining property: String) -> ClusterTrace
  func encodeTables() -> [UInt8]
  func restoreTables(_ bytes: [UInt8]) -> Bool
  /// The approximate size of all tables.
  var memoryBytes: Int { get }
  /// For each property over emitted facts, whether any of those facts occurred (a vacuity check).
  var exercised: [Bool] { get }
  var skippedSteps: SkippedSteps { get }
  var specResult: SpecResult? { get }
  /// Merges another search's vacuity flags and skipped steps into this search.
  func mergeCoverageFlags(_ properties: [Bool], skipped other: SkippedSteps)
}

/// One worker's copy of the shared tables, indexed by ID. Reading it needs no lock.
struct WorkerCache: Sendable {
  var localKeys: [Fingerprint128] = []
  var localLetters: [UInt64] = []
  var monitorKeys: [Fingerprint128] = []
  var monitorLetters: [UInt64] = []
  var moves: [Move] = []
  var sentMessages: [SentMessage] = []
}

extension ClusterCore {
  func unstartedState(_ nodeIndex: Int) -> UInt32 {
    withLock { internUnstartedState(at: nodeIndex) }
  }

  /// Interns a node's local state before its first start. The caller holds the lock.
  func internUnstartedState(at nodeIndex: Int) -> UInt32 {
    let snapshot = NodeSnapshot<N>(
      nodeIndex: nodeIndex, stores: nodes[nodeIndex].stores.count, timerBudgets: bounds.timerBudgets
    )
    return internLocalState(snapshot: intern(snapshot), inbox: internInbox([], at: nodeIndex))
  }

  func refreshWorkerCache(_ cache: inout WorkerCache) {
    // The tables only grow, so copy just the new entries.
    func appendNewEntries<Value>(_ list: inout [Value], _ all: [Value]) {
      if list.count < all.count { list += all[list.count...] }
    }
    withLock {
      appendNewEntries(&cache.localKeys, localKeys)
      appendNewEntries(&cache.localLetters, localLetters)
      appendNewEntries(&cache.monitorKeys, stepMonitor?.keys ?? monitors.keys)
      appendNewEntries(&cache.monitorLetters, stepMonitor?.letters ?? monitors.letters)
      appendNewEntries(&cache.moves, moves)
      appendNewEntries(&cache.sentMessages, sentMessages)
    }
  }

  var exercised: [Bool] {
    withLock { stepMonitor.map { [$0.result.matched > 0] } ?? monitors.exercised }
  }
  var skippedSteps: SkippedSteps {
    withLock {
      skipped.discardedFacts = monitors.hasDiscarded
      return skipped
    }
  }

  func mergeCoverageFlags(_ properties: [Bool], skipped other: SkippedSteps) {
    withLock {
      monitors.markPropertiesExercised(properties)
      if other.discardedFacts { monitors.hasDiscarded = true }
      if other.laterViews { skipped.laterViews = true }
      if other.choicesAfterGST { skipped.choicesAfterGST = true }
    }
  }

  func inputHeader(of input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64) {
    withLock { readInputHeader(input) }
  }

  private func readInputHeader(_ input: UInt32) -> (label: UInt8, view: UInt32, slot: UInt64) {
    switch inputs[input] {
    case .message(let message, _): (message.label, message.view, message.slot)
    case .timer(let timer): (timer.label, timer.view, timer.slot)
    }
  }

  func moveKeyWithoutPayload(of move: Move, at nodeIndex: Int) -> Fingerprint128 {
    withLock { computeKeyWithoutPayload(move, at: nodeIndex) }
  }

  /// Implements `moveKeyWithoutPayload(of:at:)`. The caller holds the lock.
  func computeKeyWithoutPayload(_ move: Move, at nodeIndex: Int) -> Fingerprint128 {
    var writer = CanonicalWriter(capacity: 32)
    writer.put(UInt8(move.kind.rawValue))
    writer.put(UInt16(nodeIndex))
    writer.put(move.store)
    if move.input != .max {
      writer.put(senderOfInput(move.input))
      let header = readInputHeader(move.input)
      writer.put(header.label)
      writer.put(header.view)
      writer.put(header.slot)
    }
    return Fingerprint.hash128(writer.bytes)
  }

  func restrictMoves(to kinds: LookupTable<Fingerprint128, Bool>) {
    withLock {
      allowedMoves = kinds
      (moveCache, compoundMoveCache) = (LookupTable(), LookupTable())
    }
  }

  func deliversForgery(_ move: Move) -> Bool {
    withLock { move.kind == .deliver && isAdversary(senderOfInput(move.input)) }
  }

  func makeReducedCore(to level: ReductionLevel) -> ClusterCore {
    withLock {
      let core = ClusterCore(setting, actionTable, level)
      core.allowedMoves = allowedMoves
      return core
    }
  }

  func fingerprint(of move: Move, without omissions: OmittedState) -> MoveFingerprint {
    withLock {
      var writer = CanonicalWriter(capacity: 128)
      // The reduced search may have used an equal message from another sender.
      let isSenderIndependent =
        !omissions.isEmpty && move.input != .max && isSenderIndependent(inputs[move.input])
      writer.put(isSenderIndependent ? .max - UInt32(move.kind.rawValue) : move.action)
      writer.put(move.store)
      if move.input != .max {
        writer.put(bytes: encoding(of: inputs[move.input], without: omissions))
      }
      return MoveFingerprint(
        event: Fingerprint.hash128(writer.bytes),
        effect: effectFingerprint(of: move, without: omissions))
    }
  }

  /// Fingerprints the node's next state and sent messages, to distinguish its nondeterministic
  /// choices.
  private func effectFingerprint(of move: Move, without omissions: OmittedState) -> Fingerprint128 {
    let snapshot = snapshots[locals[Int(move.local)].snapshot]
    var writer = CanonicalWriter(capacity: 256)
    writer.omissions = omissibleFields(omissions, for: snapshot)
    writer.encode(snapshot.node)
    for sentMessage in sentMessages[move.sends] {
      writer.put(sentMessage.receiver)
      writer.put(bytes: encoding(of: inputs[sentMessage.input], without: omissions))
    }
    return Fingerprint.hash128(writer.bytes)
  }

  func encodedMessage(of input: UInt32) -> (bytes: [UInt8], sender: NodeID) {
    withLock {
      guard case .message(let message, let sender) = inputs[input] else {
        preconditionFailure("the input is a timer")
      }
      return (message.canonicalBytes, routes.nodeID(Int(sender)))
    }
  }

  // MARK: Descriptions

  func describeInput(of move: Move) -> String? {
    withLock {
      if move.input == .max { return nil }
      switch inputs[move.input] {
      case .message(let message, _):
        return Self.describeHeader(message) + valueNamer.describe(message).text
      case .timer(let timer): return Self.describeHeader(timer)
      }
    }
  }

  private static func describeHeader(_ value: some Labelled) -> String {
    var text = value.labelText
    if value.view > 0 { text += " view \(value.view)" }
    if value.slot > 0 { text += " slot \(value.slot)" }
    return text
  }

  func describeNodeAndInbox(local: UInt32) -> (snapshot: String, inbox: String) {
    withLock {
      let snapshot = snapshots[locals[Int(local)].snapshot]
      var text =
        snapshot.node.map(describeNode)
        ?? (adversary.contains(NodeID(Int(snapshot.nodeIndex))) ? "Byzantine" : "down")
      for (number, store) in snapshot.stores.enumerated() {
        let name = nodes[Int(snapshot.nodeIndex)].stores[number]
        if !store.durable.isEmpty { text += "; \(name) keeps \(store.durable.count)" }
        if !store.pending.isEmpty { text += ", writes \(store.pending.count)" }
      }
      let waiting = inbox(of: local).map(describe(input:))
      return (text, waiting.isEmpty ? "nothing" : waiting.joined(separator: ", "))
    }
  }

  private func describe(input: UInt32) -> String {
    switch inputs[input] {
    case .message(let message, let sender):
      "\(Self.describeHeader(message)) of \(actionTable.nodeNames[Int(sender)])"
    case .timer(let timer): Self.describeHeader(timer)
    }
  }

  func describeNewInputs(from local: UInt32, to other: UInt32) -> [String] {
    withLock {
      var before = inbox(of: local)
      return inbox(of: other).filter { input in
        guard let position = before.firstIndex(of: input) else { return true }
        before.remove(at: position)
        return false
      }.map(describe(input:))
    }
  }

  func nodeStateChanges(from local: UInt32, to other: UInt32) -> [StateChange]? {
    withLock {
      guard let before = snapshots[locals[Int(local)].snapshot].node,
        let after = snapshots[locals[Int(other)].snapshot].node
      else { return nil }
      return diffNodes.map { $0(before, after) }
    }
  }
}
