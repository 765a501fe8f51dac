import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// The IDs of a node's snapshot and inbox.
struct LocalState {
  let snapshot: UInt32
  let inbox: UInt32
}

/// The properties of a snapshot that a search needs, whatever its node's type.
struct SnapshotSummary {
  let key: Fingerprint128
  /// The propositions that hold for the node, as a bit set.
  let letter: UInt64
  let nodeIndex: Int
  let isUp: Bool
  let mayCrash: Bool
  let mayStart: Bool
  let timerBudgets: [UInt8]
  /// Whether the node is in the last view that the bounds allow, where no timer fires.
  let isInLastView: Bool
  /// Whether the node is a client whose load has a further request.
  let hasRequest: Bool
  let receivedForgeries: [ForgeryKey]
  /// The oldest write in flight to each store.
  let pendingWrites: [WriteTicket?]
}

/// Gives each local state an ID. A global state holds one such ID per node.
final class LocalStates {
  let rules: ClusterRules
  let inputs: InputTable
  var snapshots: [SnapshotSummary] = []
  /// Each inbox lists the IDs of a node's pending messages and timers.
  private(set) var inboxes = Interner<[UInt32]>()
  private(set) var all: [LocalState] = []
  private(set) var keys: [Fingerprint128] = []
  private(set) var letters: [UInt64] = []
  private var ids = LookupTable<UInt64, UInt32>()

  init(_ rules: ClusterRules) {
    self.rules = rules
    inputs = InputTable(rules)
  }

  subscript(local: UInt32) -> LocalState { all[Int(local)] }

  func summary(of local: UInt32) -> SnapshotSummary { snapshots[Int(self[local].snapshot)] }

  /// Returns the input IDs of a local state, in canonical order.
  func inbox(of local: UInt32) -> [UInt32] { inboxes[self[local].inbox] }

  func intern(snapshot: UInt32, inbox list: [UInt32]) -> UInt32 {
    let bytes = inputs.encoding(of: list, tag: UInt32(snapshots[Int(snapshot)].nodeIndex))
    let inbox = inboxes.intern(bytes: bytes) { list }
    let key = UInt64(snapshot) << 32 | UInt64(inbox)
    if let known = ids[key] { return known }
    let id = UInt32(all.count)
    ids.insert(key, id)
    all.append(LocalState(snapshot: snapshot, inbox: inbox))
    let own = snapshots[Int(snapshot)].key
    let waiting = inboxes.fingerprintOfValue(inbox)
    keys.append(Fingerprint128(high: own.high &+ waiting.high, low: own.low &+ waiting.low))
    letters.append(snapshots[Int(snapshot)].letter)
    return id
  }

  func replaceInbox(of local: UInt32, with inbox: [UInt32]) -> UInt32 {
    intern(snapshot: self[local].snapshot, inbox: inbox)
  }

  func addInput(_ input: UInt32, to local: UInt32) -> UInt32 {
    let receiver = summary(of: local)
    let mayWait = receiver.mayStart && !rules.isOnConnection(inputs[input], to: receiver.nodeIndex)
    guard receiver.isUp || mayWait else { return local }
    var inbox = inbox(of: local)
    inputs.insert(input, into: &inbox, of: receiver.nodeIndex)
    return replaceInbox(of: local, with: inbox)
  }

  /// Adds the inbox of `local` to that of `other`, and returns the resulting local state's ID.
  func mergeInbox(of local: UInt32, into other: UInt32) -> UInt32 {
    var inbox = inbox(of: local)
    let receiver = summary(of: other).nodeIndex
    for input in self.inbox(of: other) { inputs.insert(input, into: &inbox, of: receiver) }
    return replaceInbox(of: other, with: inbox)
  }

  /// Returns the inputs of a local state without their deadlines.
  func identities(in local: UInt32) -> [UInt32] { inbox(of: local).map { inputs[$0].identity } }

  /// Returns the timers of a local state that can fire after GST.
  func timersAfterGST(of local: UInt32) -> [UInt32] {
    let snapshot = summary(of: local)
    if rules.isByzantine(snapshot.nodeIndex) || !snapshot.isUp { return [] }
    return inbox(of: local).filter {
      let input = inputs[$0]
      return rules.isResendTimer(input)
        || !input.isMessage && !rules.exceedsViewBound(input, isInLastView: snapshot.isInLastView)
    }
  }

  /// Returns the local state after some time has passed after GST.
  func passing(_ time: Ticks, in local: UInt32, beginsRound: Bool) -> UInt32 {
    let timers = timersAfterGST(of: local)
    let inbox = inbox(of: local).map { id in
      guard timers.contains(id) else { return id }
      let old = inputs[id].deadline
      let new = Deadline(delay: old.delay - time, isAwaited: old.isAwaited || beginsRound)
      return inputs.timer(id, due: new.delay == .zero ? .releasedAfterGST : new)
    }
    return replaceInbox(of: local, with: inbox)
  }
}
