import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// One fault of a scenario, in whichever field the file has written it.
///
/// A crash under `crashes:` and one under `triggers:` differ only in their ``trigger``. So code
/// that reads ``Scenario/faults`` treats both alike.
public struct Fault: Equatable, Sendable {
  /// The thing that happens to the nodes.
  public enum Effect: Equatable, Sendable {
    case crash
    /// A pause of the whole node, or of one of its tasks.
    case pause(task: Int? = nil)
    case partition(Separation)
    case byzantine([Behaviour])
    /// The values are those of a `StoreFault`.
    case store(StoreFault.Kind, of: StoreID, chance: Probability = .always, by: Ticks = .zero)
    /// The values are those of a `ClockFault`.
    case clock(skew: Int64, drift: Int64 = 0)
    /// A fault of the links from the nodes to these receivers, in the rule ``Fault/name``.
    case link(LinkEffect, to: NodeSet)
  }

  /// The steps that start a fault. The fields are those of a `FaultTrigger`.
  public struct Trigger: Equatable, Sendable {
    package var event: FaultTrigger.Event
    public var occurrences: ClosedRange<UInt64>
    public var delay = Ticks.zero
    /// The time for which the fault then lasts.
    public var length = Ticks.never
    public var until = Ticks.never

    package init(_ event: FaultTrigger.Event, nth: ClosedRange<UInt64> = 1...1) {
      self.event = event
      occurrences = nth
    }
  }

  /// The links that a partition blocks. The fault's nodes are its first side.
  public struct Separation: Equatable, Sendable {
    /// The other sides. After a trigger, none stands for all other nodes.
    public var others: [NodeSet]
    package var shape: Partition.Shape
    /// The types of message and the slots to which a partition of rounds is limited.
    public var messages: [UInt8] = []
    public var slots: ClosedRange<UInt64>?

    package init(from others: [NodeSet] = [], _ shape: Partition.Shape = .symmetric) {
      self.others = others
      self.shape = shape
    }
  }

  /// The thing that happens to messages. A chance of 0 is no fault, but a setting of its rule.
  public enum LinkEffect: Equatable, Sendable {
    case loss(Probability)
    case duplicate(Probability)
    case reorder(Reordering)
    case corrupt(Probability)
    /// The messages wait until the fault ends.
    case hold
  }

  public var effect: Effect
  public var nodes: NodeSet
  /// The first start and end of a fault that has no ``trigger`` and no ``rounds``.
  public var from = Ticks.zero
  public var until = Ticks.never
  /// The time after which a crash repeats.
  public var period = Ticks.never
  /// Starts a crash, a pause or a partition, at the one of the nodes that has taken the step.
  public var trigger: Trigger?
  /// Limits a partition to the messages of some rounds.
  public var rounds: ClosedRange<UInt64>?
  /// The name of its rule under `links:` or `clocks:`, or its index under `rounds:`.
  public var name = ""

  /// Creates a fault with fixed times. By default it lasts for the whole run.
  package init(
    _ effect: Effect, of nodes: NodeSet, from: Ticks = .zero, until: Ticks = .never,
    named name: String = ""
  ) {
    self.effect = effect
    self.nodes = nodes
    self.name = name
    self.from = from
    self.until = until
  }

  package init(_ effect: Effect, of nodes: NodeSet, after trigger: Trigger, for length: Ticks) {
    self.init(effect, of: nodes)
    self.trigger = trigger
    self.trigger?.length = length
  }
}

extension Fault {
  /// The first start and end; nil if only a run shows them.
  public var times: (from: Ticks, until: Ticks)? {
    trigger == nil && rounds == nil ? (from, until) : nil
  }

  public var isEndless: Bool { trigger?.length ?? until == .never }
  /// Whether it crashes or pauses a node for good. A liveness phase may still bring that back.
  public var stopsForGood: Bool { isEndless && (effect == .crash || effect == .pause()) }
  /// Whether it crashes a node and restarts it.
  package var restarts: Bool { effect == .crash && !isEndless }

  /// Nil unless it is a partition.
  package var separation: Separation? {
    get { if case .partition(let separation) = effect { separation } else { nil } }
    set { effect = newValue.map(Effect.partition) ?? effect }
  }

  /// Its nodes, and the other sides of a partition.
  package var sides: [NodeSet] { [nodes] + (separation?.others ?? []) }

  /// The task that it pauses, if any.
  package internal(set) var task: Int? {
    get { if case .pause(let task) = effect { task } else { nil } }
    set { effect = .pause(task: newValue) }
  }

  /// Empty unless it is Byzantine.
  public var behaviours: [Behaviour] {
    get { if case .byzantine(let behaviours) = effect { behaviours } else { [] } }
    set { effect = .byzantine(newValue) }
  }

  /// Nil unless it is a fault of links.
  package var linkEffect: LinkEffect? {
    if case .link(let effect, _) = effect { effect } else { nil }
  }

  /// The top-level field under which a file has it.
  public var field: String {
    switch effect {
    case _ where trigger != nil: "triggers"
    case .crash: "crashes"
    case .pause: "pauses"
    case .partition: rounds == nil ? "partitions" : "rounds"
    case .byzantine: "byzantine"
    case .store: "stores"
    case .clock: "clocks"
    case .link: "links"
    }
  }

  /// Those fields, in the order of a scenario's faults.
  static let fields = [
    "byzantine", "stores", "crashes", "pauses", "partitions", "triggers", "rounds", "clocks",
    "links",
  ]
}
