import Determinism
import Faults
import Machine
import Outcomes

/// A `ClusterCore` with its node type erased. Frequent calls use `SpecialisedCore` instead.
protocol AnyClusterCore: AnyObject, Sendable {
  func unstartedState(_ nodeIndex: Int) -> UInt32
  func startMoves(of nodeIndex: Int) -> MoveRange
  /// Returns the IDs of the single moves that make up a compound move.
  func componentMoves(of run: Move) -> [UInt32]
  /// Adds the inbox of `local` to that of `other`, and returns the resulting local state's ID.
  func mergeInbox(of local: UInt32, into other: UInt32) -> UInt32
  func overhear(_ batch: UInt32, in environment: UInt32) -> UInt32
  func advanceClock(in environment: UInt32) -> UInt32

  func fairInputs(of move: Move) -> FairInputs
  /// For each binding of a fact property's variables, its letter in each monitor state.
  func instances(of property: Int) -> [[UInt64]]
  /// Returns the local state with its timers due, as a round after GST begins.
  func releasingTimers(of local: UInt32, onlyResends: Bool) -> UInt32
  func isReleased(_ timer: UInt32) -> Bool

  /// Returns a node's moves for an input, ignoring the budgets; empty if the input is not enabled.
  func forceMoves(_ pending: PrefixInput, at local: UInt32, goalState: UInt32) -> [ForcedMove]
  func describeStart(_ move: Move, goalState: UInt32) -> ForcedMove
  /// Whether the prefix's `until` condition with this index has held.
  func isGoalReached(_ goal: Int, in goalState: UInt32) -> Bool
  /// Returns the ID of a timer in an inbox, with its due time; nil if it is not set.
  func findTimer(_ timer: UInt32, in local: UInt32) -> UInt32?
  /// Returns the ID of a message that the adversary can send; nil if it cannot.
  func findForgery(_ bytes: [UInt8], by sender: NodeID, in environment: UInt32) -> UInt32?
  /// Returns the local state with its full budgets for timers and forgeries.
  func renewingBudgets(of local: UInt32) -> UInt32

  var permutations: Permutations { get }
  /// Returns an ID under each node permutation; empty if the symmetry check failed.
  func permutedStates(of id: UInt32, _ part: StatePart) -> [UInt32]
  /// Two nodes that were declared interchangeable but behave differently.
  var asymmetry: (String, String)? { get }

  /// The label of a message or timer, and the sender of a message.
  func inputHeader(of input: UInt32) -> (label: UInt8, sender: UInt16)
  func describe(input: UInt32) -> String
  /// Describes a node's state and inbox for traces.
  func describeNodeAndInbox(local: UInt32) -> (snapshot: String, inbox: String)
  /// Describes the messages that the adversary has received.
  func describeKnowledge(in environment: UInt32) -> String
  /// Lists the node's fields that differ; nil if the node is down or the system cannot compare
  /// them.
  func nodeStateChanges(from local: UInt32, to other: UInt32) -> [StateChange]?
  func describeNewInputs(from local: UInt32, to other: UInt32) -> [String]
  /// Converts the moves of a counterexample to events.
  func buildTrace(_ moves: [TracedMove], explaining property: String) -> ClusterTrace
  func scheduleStep(for traced: TracedMove, isFirstStart: Bool) -> Schedule.Step?

  func encodeTables() -> [UInt8]
  func restoreTables(_ bytes: [UInt8]) -> Bool
  /// The approximate size of all tables.
  var memoryBytes: Int { get }
  /// For each property over emitted facts, whether any of those facts occurred (a vacuity check).
  var exercised: [Bool] { get }
  var searchRecord: SearchRecord { get }
  func recordLimit(_ limit: ReachedLimit)
  func hasTimeRunOut() -> Bool
  var specResult: SpecResult? { get }
}

/// One worker's copy of the shared tables, indexed by ID. Reading it needs no lock.
struct WorkerCache: Sendable {
  var localKeys: [Fingerprint128] = []
  var localLetters: [UInt64] = []
  var monitorKeys: [Fingerprint128] = []
  var monitorSummaries: [MonitorSummary] = []
  var environmentKeys: [Fingerprint128] = []
  var conditionIDs: [UInt32] = []
  /// The clock's reading in each environment.
  var ticks: [UInt32] = []
  var moves: [Move] = []
  var sentMessages: [SentMessage] = []
}

extension ClusterCore {
  func unstartedState(_ nodeIndex: Int) -> UInt32 {
    withLock { internUnstartedState(at: nodeIndex) }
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
      appendNewEntries(&cache.monitorSummaries, stepMonitor?.summaries ?? monitors.summaries)
      appendNewEntries(&cache.moves, moves)
      appendNewEntries(&cache.sentMessages, sentMessages)
      for id in cache.ticks.count..<environments.conditionIDs.count {
        cache.environmentKeys.append(environments.states.keys[id])
        cache.conditionIDs.append(environments.conditionIDs[id])
        cache.ticks.append(environments.states[UInt32(id)].tick)
      }
    }
  }

  var exercised: [Bool] {
    withLock { stepMonitor.map { [$0.result.matched > 0] } ?? monitors.exercised }
  }

  var searchRecord: SearchRecord {
    withLock {
      var all = record
      all.hasDiscardedFacts = monitors.hasDiscarded
      all.needsSingleSteps = monitors.hasLastingPulse
      return all
    }
  }

  func recordLimit(_ limit: ReachedLimit) { withLock { record.reached.insert(limit) } }

  func hasTimeRunOut() -> Bool { withLock(mustStop) }

  func instances(of property: Int) -> [[UInt64]] { withLock { monitors.instances(of: property) } }

  func isReleased(_ timer: UInt32) -> Bool {
    withLock { inputSummaries[Int(timer)].due == PendingInput<N.S>.releasedAfterGST }
  }

  func inputHeader(of input: UInt32) -> (label: UInt8, sender: UInt16) {
    withLock { (inputSummaries[Int(input)].label, senderOfInput(input)) }
  }

  // MARK: Descriptions

  func describe(input: UInt32) -> String {
    withLock {
      switch inputs[input] {
      case .message(_, let message):
        Self.describeHeader(message) + valueNamer.describe(message).text
      case .timer(let timer, _): Self.describeHeader(timer)
      }
    }
  }

  func describeKnowledge(in environment: UInt32) -> String {
    withLock { list(environments.states[environment].knowledge) }
  }

  private func list(_ inputs: [UInt32]) -> String {
    inputs.isEmpty ? "nothing" : inputs.map(name(of:)).joined(separator: ", ")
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
        snapshot.node.map(setting.describeNode)
        ?? (isAdversary(snapshot.nodeIndex) ? "Byzantine" : "down")
      for (number, store) in snapshot.stores.enumerated() {
        let name = nodes[Int(snapshot.nodeIndex)].stores[number]
        if !store.durable.isEmpty { text += "; \(name) keeps \(store.durable.count)" }
        if !store.pending.isEmpty { text += ", writes \(store.pending.count)" }
      }
      return (text, list(inbox(of: local)))
    }
  }

  private func name(of input: UInt32) -> String {
    switch inputs[input] {
    case .message(let sender, let message):
      "\(Self.describeHeader(message)) of \(actionTable.nodeNames[Int(sender)])"
    case .timer(let timer, _): Self.describeHeader(timer)
    }
  }

  func describeNewInputs(from local: UInt32, to other: UInt32) -> [String] {
    withLock {
      var before = inbox(of: local)
      return inbox(of: other).filter { input in
        guard let position = before.firstIndex(of: input) else { return true }
        before.remove(at: position)
        return false
      }.map(name(of:))
    }
  }

  func nodeStateChanges(from local: UInt32, to other: UInt32) -> [StateChange]? {
    withLock {
      guard let before = snapshots[locals[Int(local)].snapshot].node,
        let after = snapshots[locals[Int(other)].snapshot].node
      else { return nil }
      return setting.differences.map { $0(before, after) }
    }
  }
}
