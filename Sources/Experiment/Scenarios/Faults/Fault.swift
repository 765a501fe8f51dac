public import Determinism
public import Faults
public import Machine

/// One fault of a scenario, in whichever field the file has written it.
///
/// A crash under `crashes:` and one under `triggers:` differ only in their ``start``. So code that
/// reads ``Scenario/faults`` treats both alike.
public struct Fault: Equatable, Sendable {
  /// The thing that happens to the nodes.
  public enum Effect: Equatable, Sendable {
    case crash
    /// A pause of the whole node, or of one of its tasks.
    case pause(task: Int? = nil)
    case partition(Separation)
    case byzantine([ByzantineGroup.Behaviour])
    /// The values are those of a `StoreFault`.
    case store(StoreFault.Kind, of: StoreID, chance: Probability = .always, by: Ticks = .zero)
    /// The values are those of a `ClockFault`.
    case clock(skew: Int64, drift: Int64 = 0)
    /// A random fault on the links of the rule ``Fault/name``, for the whole run.
    case messages(MessageFault)
    /// Other settings for some links, for a part of the run.
    case links(LinkRule)
  }

  /// The start of a fault.
  public enum Start: Equatable, Sendable {
    case at(Ticks)
    /// For a crash that repeats.
    case every(Ticks, from: Ticks)
    /// For a crash, a pause or a partition. It hits the one of the nodes that has taken the step.
    case after(Trigger)
    /// For a partition of the messages of some rounds.
    case rounds(ClosedRange<UInt64>)
  }

  /// The end of a fault. For one that repeats, the first end.
  public enum End: Equatable, Sendable {
    case never
    case at(Ticks)
    /// The length of a fault that follows a trigger.
    case after(Ticks)
  }

  /// The steps that start a fault. The fields are those of a `FaultTrigger`.
  public struct Trigger: Equatable, Sendable {
    public var event: FaultTrigger.Event
    public var occurrences: ClosedRange<UInt64>
    public var delay = Ticks.zero
    public var until = Ticks.never

    package init(_ event: FaultTrigger.Event, nth: ClosedRange<UInt64> = 1...1) {
      (self.event, occurrences) = (event, nth)
    }
  }

  /// The links that a partition blocks. The fault's nodes are its first side.
  public struct Separation: Equatable, Sendable {
    /// The other sides. After a trigger, none stands for all other nodes.
    public var others: [NodeSet]
    public var shape: Partition.Shape
    /// The types of message and the slots to which a partition of rounds is limited.
    public var messages: [UInt8] = []
    public var slots: ClosedRange<UInt64>?

    package init(from others: [NodeSet] = [], _ shape: Partition.Shape = .symmetric) {
      (self.others, self.shape) = (others, shape)
    }
  }

  /// A random fault of single messages.
  public enum MessageFault: Equatable, Sendable {
    case loss(Probability)
    case duplicate(Probability)
    case corrupt(Probability)
    case reorder(Reordering)
  }

  public var effect: Effect
  public var nodes: NodeSet
  public var start: Start
  public var end: End
  /// The name of its rule under `links:` or `clocks:`.
  public var name = ""

  /// Creates a fault with fixed times. By default it lasts for the whole run.
  package init(
    _ effect: Effect, of nodes: NodeSet, from: Ticks = .zero, until: Ticks = .never,
    named name: String = ""
  ) {
    (self.effect, self.nodes, self.name) = (effect, nodes, name)
    (start, end) = (.at(from), until == .never ? .never : .at(until))
  }

  package init(_ effect: Effect, of nodes: NodeSet, after trigger: Trigger, for length: Ticks) {
    (self.effect, self.nodes) = (effect, nodes)
    (start, end) = (.after(trigger), length == .never ? .never : .after(length))
  }
}

extension Fault {
  /// The first start and end; nil if only a run shows them.
  public var times: (from: Ticks, until: Ticks)? {
    let until = if case .at(let time) = end { time } else { Ticks.never }
    return switch start {
    case .at(let from), .every(_, let from): (from, until)
    case .after, .rounds: nil
    }
  }

  public var trigger: Trigger? {
    get { if case .after(let trigger) = start { trigger } else { nil } }
    set { start = newValue.map(Start.after) ?? start }
  }

  /// Whether it crashes or pauses a node for good. A liveness phase may still bring that back.
  public var stopsForGood: Bool { end == .never && (effect == .crash || effect == .pause()) }
  /// Whether it crashes a node and restarts it.
  public var restarts: Bool { effect == .crash && end != .never }

  /// Nil unless it is a partition.
  public var separation: Separation? {
    if case .partition(let separation) = effect { separation } else { nil }
  }

  /// The task that it pauses, if any.
  public var task: Int? { if case .pause(let task) = effect { task } else { nil } }

  /// Empty unless it is Byzantine.
  public var behaviours: [ByzantineGroup.Behaviour] {
    get { if case .byzantine(let behaviours) = effect { behaviours } else { [] } }
    set { effect = .byzantine(newValue) }
  }

  /// The random faults that it causes on links.
  public var messageFaults: [MessageFault] {
    switch effect {
    case .messages(let fault): [fault]
    case .links(let rule): rule.messageFaults
    case .crash, .pause, .partition, .byzantine, .store, .clock: []
    }
  }

  /// The top-level field under which a file has it.
  public var field: String {
    switch (effect, start) {
    case (_, .after): "triggers"
    case (_, .rounds): "rounds"
    case (.crash, _): "crashes"
    case (.pause, _): "pauses"
    case (.partition, _): "partitions"
    case (.byzantine, _): "byzantine"
    case (.store, _): "stores"
    case (.clock, _): "clocks"
    case (.messages, _), (.links, _): "links"
    }
  }
}
