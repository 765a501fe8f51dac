import NocturneKit

/// The state machine that a ``PBFTReplica`` replicates, and the source of its proposals.
///
/// The replica calls the application, never the reverse. An application that serves clients can
/// delegate the first group of requirements to a ``RequestPool``.
public protocol ReplicatedApplication: Canonical {
  associatedtype S: PBFTSystem

  // MARK: Proposing

  /// Whether the replica would have something to propose as primary.
  var hasPendingCommands: Bool { get }
  /// Takes the commands of the next batch: at least one, without duplicates, in any order.
  ///
  /// Stop once the large commands reach a total size of `byteLimit`. Each hash is the command's
  /// ``PBFTCommand/digest(_:)``.
  mutating func takeCommands(byteLimit: Int, _ context: inout Context<S>) -> [(
    hash: Digest, command: S.Command
  )]
  /// Called at a new primary for each batch that it carries over from an earlier view. Optional.
  mutating func didRepropose(_ batch: Batch<S>, hashes: [Digest])
  /// Whether the replica, as a backup, expects the primary to order something.
  var backlog: Backlog { get }
  /// Called when the request timer starts. The timer covers the whole current backlog.
  mutating func didStartRequestTimer()
  /// Called when a new view starts. Commands that were taken but not executed may be lost.
  mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<S>)

  // MARK: Voting and executing

  /// Decides whether a backup votes for a batch. Earlier slots may not be executed yet.
  ///
  /// - Parameters:
  ///   - batch: A well-formed batch that the primary has signed.
  ///   - isFresh: False if a NEWVIEW carries the batch over. It may then be decided already, so
  ///     do not reject it for a reason that depends on time or on local state.
  ///   - context: Verifies signatures, and sends requests for missing data.
  mutating func validate(_ batch: Batch<S>, isFresh: Bool, _ context: inout Context<S>)
    -> Validation
  /// Whether the data that a decided batch needs is present; true by default.
  ///
  /// A quorum can decide a batch that this replica never validated. After returning false, fetch
  /// the data and call ``PBFTReplica/resume(_:)``. Crash recovery does not ask: store the data.
  mutating func canExecute(_ batch: Batch<S>, _ context: inout Context<S>) -> Bool
  /// Executes the next slot deterministically. Crash recovery calls it again for stored slots.
  ///
  /// A command can be decided in several slots; the application must detect duplicates.
  ///
  /// - Returns: One hash for each command, and the digest of the new state.
  mutating func execute(
    _ batch: Batch<S>, hashes: [Digest], _ status: ReplicaStatus, _ context: inout Context<S>
  ) -> (outcomes: [S.OutcomeHash], state: Digest)

  // MARK: State transfer

  /// The state after the last executed slot.
  var state: S.State { get }
  /// The digest of a peer's state, as `execute` computes it; nil if the state is malformed.
  func digest(of state: S.State, _ context: inout Context<S>) -> Digest?
  /// Replaces the state by a verified snapshot.
  mutating func install(_ snapshot: Snapshot<S>, _ status: ReplicaStatus)
  /// The last slot that the application will never need from the log again; by default, any.
  ///
  /// A stable checkpoint lets the cluster delete slots. So an application that keeps something of
  /// them outside its ``state`` must store that first. The replica votes for no later checkpoint.
  /// When this number grows, call ``PBFTReplica/voteForCheckpoints(after:_:)``.
  var lastDisposableSlot: UInt64 { get }

  // MARK: Optional notifications

  /// Called when a slot and all before it are durable here. Replies to clients may now be sent.
  ///
  /// Not called for old slots that the replica fetches to catch up.
  mutating func didCommit(_ slot: UInt64, _ log: inout ExecutionLog<S>, _ context: inout Context<S>)
  /// Called when a slot is known to be durable at a quorum.
  mutating func didFinalise(
    _ slot: UInt64, isCatchingUp: Bool, _ log: inout ExecutionLog<S>, _ context: inout Context<S>)
  /// Returns the replies to store in a snapshot of `state`, before the log is compacted.
  mutating func cacheReplies(
    for state: S.State, _ log: inout ExecutionLog<S>, _ context: inout Context<S>
  ) -> [S.CachedReply]
  /// Reports progress. Emit facts and metrics here.
  mutating func observe(_ event: PBFTEvent, _ log: ExecutionLog<S>, _ context: inout Context<S>)
}

extension ReplicatedApplication {
  public var lastDisposableSlot: UInt64 { .max }
  public func didRepropose(_ batch: Batch<S>, hashes: [Digest]) {}
  public func canExecute(_ batch: Batch<S>, _ context: inout Context<S>) -> Bool { true }
  public func didCommit(_ slot: UInt64, _ log: inout ExecutionLog<S>, _ context: inout Context<S>) {
  }
  public func didFinalise(
    _ slot: UInt64, isCatchingUp: Bool, _ log: inout ExecutionLog<S>, _ context: inout Context<S>
  ) {}
  public func cacheReplies(
    for state: S.State, _ log: inout ExecutionLog<S>, _ context: inout Context<S>
  ) -> [S.CachedReply] { [] }
  public func observe(_ event: PBFTEvent, _ log: ExecutionLog<S>, _ context: inout Context<S>) {}
}

/// An application's verdict on a proposed batch.
public enum Validation: Sendable {
  case accept
  /// Postpones the vote on this slot and all later slots. The replica asks again on
  /// ``PBFTReplica/resume(_:)``, and on its resend timer.
  case wait
  /// The primary is faulty. The replica starts a view change.
  case reject
}

/// Whether a backup waits for commands to be ordered, and whether its timer covers them.
public enum Backlog: Sendable {
  case empty
  /// The oldest command arrived after the request timer last started.
  case untimed
  /// The oldest command was already waiting when the request timer last started.
  case timed
}

/// A replica's role in its current view.
public struct ReplicaStatus: Sendable {
  public let isPrimary: Bool
  /// The node to forward requests to. Nil at the primary, and during a view change.
  public let relayTarget: NodeID?
}
