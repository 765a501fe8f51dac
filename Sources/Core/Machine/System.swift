public import Determinism

/// The types of one system under test, shared by all the roles of its clusters.
///
/// A system is a namespace, usually an empty `enum`; its nodes conform to ``Node``.
public protocol System: Sendable {
  /// What nodes send to each other: a value; a long body is one array, so that a broadcast copies
  /// one reference.
  associatedtype Message: Labelled
  /// The names of the timers that its nodes set.
  associatedtype Timer: Labelled = Unused
  /// What its nodes write to their stores.
  associatedtype Record: Labelled = Unused
  /// The events that nodes emit and properties check, such as `bound(r, s, q, h)`.
  associatedtype Fact: Labelled

  /// The stages that a client's request passes, in the order of reports, such as `visible`, `final`.
  static var stages: [String] { get }
  /// The phases into which the latency of a request divides. The first ends when its slot is proposed, and the
  /// last when the request completes; nodes report the ends with ``Metric/phase(_:slot:)``.
  static var phases: [String] { get }
  /// The name under which reports show the time from proposing a slot to deciding it; nil to omit
  /// it. Nodes report both ends, by ``Metric/phase(_:slot:)`` and ``Metric/decided(slot:)``.
  static var decisionStage: String? { get }
  /// What an observed fact means for load and latency figures, if anything.
  static func milestone(of fact: Fact) -> Milestone?
  /// Facts about what a member's stores hold when it starts. They come from the stores, not the
  /// node.
  ///
  /// - Parameters:
  ///   - member: The node.
  ///   - durable: The records of all its stores, in the order of writing.
  static func facts(keptBy member: NodeID, _ durable: [Record]) -> [Fact]
}

extension System {
  /// No stages: the system serves no requests.
  public static var stages: [String] { [] }
  /// No phases.
  public static var phases: [String] { [] }
  public static var decisionStage: String? { nil }
  /// No milestones.
  public static func milestone(of fact: Fact) -> Milestone? { nil }
  /// No facts.
  public static func facts(keptBy member: NodeID, _ durable: [Record]) -> [Fact] { [] }
}

/// A canonical value whose cases have names, by which traces, reports and schedules call it.
public protocol Labelled: Canonical {
  /// The names of all cases, such as `PREPARE`; ``label`` is a position in this list.
  static var labels: [String] { get }
  /// The position of the value's own case in ``labels``.
  var label: UInt8 { get }
  /// The view or round that the value belongs to; 0 where the system has none.
  var view: UInt32 { get }
  /// The slot, height or sequence number that the value belongs to; 0 where the system has none.
  var slot: UInt64 { get }
  /// Identifies the subject of a message in a system without rounds, such as a job ID. Messages
  /// are alternatives for equivocation if their type, view, slot and conflict key are equal.
  var conflictKey: UInt64 { get }
}

extension Labelled {
  /// No view.
  @inlinable
  public var view: UInt32 { 0 }
  /// No slot.
  @inlinable
  public var slot: UInt64 { 0 }
  @inlinable
  public var conflictKey: UInt64 { 0 }
  /// The name of the value's case.
  public var labelText: String { Self.labels[Int(label)] }

  /// The numbers and flags with a label in the value's case, such as ` value 1`; empty for other types than enumerations.
  @_semantics("optimize.sil.specialize.generic.never")
  public var valuesText: String {
    let mirror = Mirror(reflecting: self)
    guard mirror.displayStyle == .enum,
      let values = mirror.children.first.map({ Mirror(reflecting: $0.value) }),
      values.displayStyle == .tuple
    else { return "" }
    let shown = values.children.compactMap { label, value -> String? in
      guard let label, !label.hasPrefix("."), value is any BinaryInteger || value is Bool else {
        return nil
      }
      // These two are printed anyway.
      return label == "view" && view > 0 || label == "slot" && slot > 0 ? nil : " \(label) \(value)"
    }
    return shown.joined()
  }
}

/// A placeholder for a type that a system does not need, such as the records of one without stores.
@frozen
public struct Unused: Labelled {
  /// One name, which no report shows.
  public static let labels = ["unused"]

  /// The value.
  @inlinable
  public init() {}

  /// Always 0.
  @inlinable
  public var label: UInt8 { 0 }

  /// Appends nothing.
  @inlinable
  public func encode(into writer: inout CanonicalWriter) {}

  /// Reads nothing.
  @inlinable
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {}
}

/// What a fact means for the figures of a run: load offered and served, and latency by stage.
///
/// A request is known by a number that the system chooses, unique in a run. Under an open load, a client reports
/// `offered` or `started` for each due request. One that it never reports counts as unfinished.
public enum Milestone: Hashable, Sendable {
  /// A client was due to make the request: its latencies count from the instant when it was due,
  /// however late the client got to it.
  case offered(request: UInt64)
  /// A client was due to make the request and sent it at once.
  case started(request: UInt64)
  /// The client sent it for the first time.
  case admitted(request: UInt64)
  /// It reached a stage, by position in ``System/stages``; the one that `completes` it ends it.
  case reached(request: UInt64, stage: Int, completes: Bool)
  /// It was refused for good.
  case rejected(request: UInt64)
}

/// What a node reports for the figures of a run. Properties, digests and explorations never see it.
public enum Metric: Equatable, Sendable {
  /// Adds to a counter of the node, such as `slots voted for`. Adding 0 makes reports list the node.
  case count(String, by: UInt32 = 1)
  /// A request was refused for a reason.
  case refused(String)
  /// From now on work waits for a resource of the node, such as `window`; or no longer.
  case full(String, Bool)
  /// A slot has ended a phase, given by its position in ``System/phases``.
  case phase(UInt8, slot: UInt64)
  /// The node has decided a slot.
  case decided(slot: UInt64)
  /// A request has reached a milestone. Use this in place of a fact that no property needs.
  case milestone(Milestone, slot: UInt64 = 0)
}
