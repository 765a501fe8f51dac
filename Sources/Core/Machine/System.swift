import NocturneDeterminism

/// The message, timer, record and fact types of a system under test.
///
/// A system is a namespace, typically an empty `enum`. Its nodes conform to ``Node``.
public protocol System: Sendable {
  /// The messages between nodes. Keep a large payload in one array, which receivers can share.
  associatedtype Message: Labelled
  /// The names of the timers that nodes set.
  associatedtype Timer: Labelled = NoTimerOrRecord
  /// The records that nodes write to their durable stores.
  associatedtype Record: Labelled = NoTimerOrRecord
  /// The events that nodes emit and properties check, such as "replica r committed batch b".
  associatedtype Fact: Labelled

  /// The stages of a client's request, in order, such as `visible` and `final`.
  static var stages: [String] { get }
  /// The phases of a request's latency breakdown. The first ends when the request's slot is
  /// proposed, and the last when the request completes. See ``Metric/phase(_:slot:)``.
  /// Reports also add up the phases of a group, whose names have the form `group: phase`.
  static var phases: [String] { get }
  /// The name of the consensus latency (from proposal to decision) in reports; nil to omit it.
  /// Nodes report the two times by ``Metric/phase(_:slot:)`` and ``Metric/decided(slot:)``.
  static var decisionStage: String? { get }
  /// Returns the request progress that a fact stands for, if any, for latency statistics.
  static func milestone(of fact: Fact) -> RequestMilestone?
  /// Returns facts about a node's durable records. The engine emits them when the node restarts.
  ///
  /// `durable` holds the records of all the node's stores, in the order of writing.
  static func facts(recoveredBy member: NodeID, _ durable: [Record]) -> [Fact]
  /// Whether a record belongs to the node's files. Their calls fail at once, and never later.
  static func isFileChange(_ record: Record) -> Bool
  /// Whether such a record only changes the page cache, and so does not wait for the disk.
  static func isCached(_ record: Record) -> Bool
  /// Whether a node's operating system handles a message; see ``Node/kernelAfterCrash(_:)``.
  static func isForKernel(_ message: Message) -> Bool
  /// The bytes that a message takes on a link. With 0, the default, it takes those of its encoding.
  static func declaredSize(of message: Message) -> UInt32
  /// Whether a run cannot go on after this fact, as when the nodes' process has died.
  static func endsRun(_ fact: Fact) -> Bool
  /// Returns the message by which a node learns of an event of its connection to the sender.
  ///
  /// Return a message of its own type for each event, and the links between servers become
  /// connections. See ``ConnectionEvent``. With nil for both, the default, they carry datagrams.
  static func message(for event: ConnectionEvent) -> Message?
  /// The kinds of request that an operator can make. Scenarios schedule them, and hunts draw them.
  static var operatorRequests: [OperatorRequest.Kind] { get }
  /// Returns the timer that fires at a node when the request reaches it. Different requests need
  /// different timers, so keep the whole request in it.
  static func timer(for request: OperatorRequest) -> Timer?
  /// Returns the timer by which a node learns that one of its tasks must wait, or may go on.
  static func timer(pausing pause: TaskPause) -> Timer?
}

extension System {
  public static var stages: [String] { [] }
  public static var phases: [String] { [] }
  public static var decisionStage: String? { nil }
  public static func milestone(of fact: Fact) -> RequestMilestone? { nil }
  public static func facts(recoveredBy member: NodeID, _ durable: [Record]) -> [Fact] { [] }
  public static func isFileChange(_ record: Record) -> Bool { false }
  @inlinable
  public static func isCached(_ record: Record) -> Bool { false }
  public static func isForKernel(_ message: Message) -> Bool { false }
  @inlinable
  public static func declaredSize(of message: Message) -> UInt32 { 0 }
  @inlinable
  public static func endsRun(_ fact: Fact) -> Bool { false }
  public static func message(for event: ConnectionEvent) -> Message? { nil }
  public static var operatorRequests: [OperatorRequest.Kind] { [] }
  public static func timer(for request: OperatorRequest) -> Timer? { nil }
  public static func timer(pausing pause: TaskPause) -> Timer? { nil }
}

/// A value whose cases have names for traces, reports and schedules.
public protocol Labelled: Canonical {
  /// The names of all cases, such as `PREPARE`.
  static var labels: [String] { get }
  /// The index of the value's case in ``labels``.
  var label: UInt8 { get }
  /// The view or round that the value belongs to; 0 where the system has none.
  var view: UInt32 { get }
  /// The slot, height or sequence number of the value; 0 if the system has none.
  var slot: UInt64 { get }
  /// Identifies the subject of a message in a system without rounds, such as a job ID. Messages
  /// are alternatives for equivocation if their type, view, slot and conflict key are equal.
  var conflictKey: UInt64 { get }
}

extension Labelled {
  @inlinable
  public var view: UInt32 { 0 }
  @inlinable
  public var slot: UInt64 { 0 }
  @inlinable
  public var conflictKey: UInt64 { 0 }
  /// The name of the value's case.
  public var labelText: String { Self.labels[Int(label)] }

}

/// A placeholder for the `Timer` or `Record` type of a system that has no timers or stores.
@frozen
public struct NoTimerOrRecord: Labelled {
  public static let labels = ["unused"]

  @inlinable
  public init() {}

  @inlinable
  public var label: UInt8 { 0 }

  @inlinable
  public static var untrustedType: Any.Type? { nil }

  @inlinable
  public func encode(into writer: inout CanonicalWriter) {}

  @inlinable
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {}
}

/// A point in the life of a client's request, for throughput and latency statistics.
///
/// The system gives each request a number that is unique in the run. Under open-loop load, a client
/// reports `offered` or `started` for each due request. An unreported request counts as unfinished.
public enum RequestMilestone: Hashable, Sendable {
  /// The request became due. Latency counts from the due time, even if the client sends it later.
  case offered(request: UInt64)
  /// The request became due and was sent at once: `offered` and `admitted` together.
  case started(request: UInt64)
  /// The client sent the request for the first time.
  case admitted(request: UInt64)
  /// The request reached a stage, an index into ``System/stages``. `completes` marks the stage at
  /// which the request counts as answered.
  case reached(request: UInt64, stage: Int, completes: Bool)
  /// The request was rejected and will not be retried.
  case rejected(request: UInt64)
}

/// A performance measurement from a node. It does not affect properties, digests or model checks.
public enum Metric: Equatable, Sendable {
  /// Increments a per-node counter, such as `slots voted for`. Adding 0 creates the counter.
  case count(String, by: UInt32 = 1)
  /// Sets a per-node gauge, such as `queued tasks`. The value holds until the node sets another.
  case gauge(String, UInt64)
  /// Adds a sample to a named latency that ends now, such as the age of a message on arrival.
  case latency(String, Ticks)
  /// A request was refused, with the reason.
  case refused(String)
  /// A client has got an error as an answer. It may try the request again.
  case errorAnswer(request: UInt64)
  /// The node's program has ended, and only a restart of the node starts it again.
  case programEnded
  /// The node's program has accepted a connection from a client's program.
  case connectionAccepted
  /// A named resource, such as `window`, became saturated (true) or available again (false).
  case saturated(String, Bool)
  /// The node has entered a named mode, such as `SYNC_WS`. Reports draw modes as bands over time.
  case mode(String)
  /// The consensus instance `slot` completed a phase, given as an index into ``System/phases``.
  case phase(UInt8, slot: UInt64)
  /// The same, but the phase ended when this step's input arrived, and so before the step's cost.
  case phaseBeforeStep(UInt8, slot: UInt64)
  /// The node has decided a slot.
  case decided(slot: UInt64)
  /// A request made progress, such as being sent or answered. Properties do not see this event.
  case milestone(RequestMilestone, slot: UInt64 = 0)
  /// A request is of this kind, an index into the schema's `requestKinds`.
  case kind(Int, ofRequest: UInt64)
  /// An operation that is not a request, such as a read, has begun or ended. Reports give its
  /// latency under this name. The ID is unique at the node; a repeated beginning is ignored.
  case operation(String, id: UInt32, hasEnded: Bool)
  /// A ``TaskPause`` has stopped a task, and so counts as effective.
  case taskPaused
}
