public import Cryptography
public import Determinism

/// What a node may use during one step.
///
/// The engine owns it and reuses its storage, so that a step allocates nothing; a node only calls
/// its methods. Effects keep their order.
@frozen
@safe
public struct Context<S: System>: ~Copyable {
  /// The node that takes the step.
  @inlinable
  public var me: NodeID { node }

  /// The node's own clock, in microseconds since the start of the run; zero in untimed exploration.
  ///
  /// Clock faults can make it skew, drift and jump. Timers follow its drift, but ignore jumps.
  /// Links, stores and charged work use true time.
  @inlinable
  public var now: Ticks { clock }

  /// The virtual time of work that the step has charged so far.
  @inlinable
  public var cost: Ticks { spent }

  @usableFromInline
  var node = NodeID(0)
  @usableFromInline
  var clock = Ticks.zero
  @usableFromInline
  var spent = Ticks.zero
  @usableFromInline
  var used = 0
  @usableFromInline
  var key: SigningKey?
  @usableFromInline
  var grants: [Grant] = []
  @usableFromInline
  var nextTicket: UInt32 = 0
  @usableFromInline
  let cryptographer: Cryptographer
  @usableFromInline
  let prices: CostModel
  @usableFromInline
  var choices: Choices
  @usableFromInline
  var buffer: UnsafeMutablePointer<Effect<S>>
  @usableFromInline
  var capacity: Int
  /// Whether ``measure(_:)`` has an effect; the simulator turns it on.
  public var takesMetrics = false
  /// The number of effects so far: a mark that ``rewrite(since:_:)`` takes.
  @inlinable
  public var count: Int { used }

  /// Makes the context of a run or an exploration.
  ///
  /// - Parameters:
  ///   - cryptographer: The keys, the verification memo and the counters of the run.
  ///   - prices: What each cryptographic operation and each named piece of work costs.
  ///   - choices: Where the answers of ``choose(_:)`` come from.
  @inlinable
  public init(cryptographer: Cryptographer, prices: CostModel, choices: Choices) {
    self.cryptographer = cryptographer
    self.prices = prices
    self.choices = choices
    capacity = 64
    // The only owner of this memory, which `deinit` gives back.
    unsafe buffer = UnsafeMutablePointer<Effect<S>>.allocate(capacity: 64)
  }

  @inlinable
  deinit {
    // `count` effects from the start are initialised.
    unsafe buffer.deinitialize(count: used)
    unsafe buffer.deallocate()
  }

  // MARK: For nodes

  /// Sends a message to one node; to itself it arrives like any other.
  @inlinable
  @inline(__always)
  public mutating func send(_ message: consuming S.Message, to receiver: NodeID) {
    append(.send(message, to: receiver))
  }

  /// Sends one shared message to each of some nodes, in ascending order.
  @inlinable
  @inline(__always)
  public mutating func broadcast(_ message: consuming S.Message, to receivers: NodeSet) {
    append(.broadcast(message, to: receivers))
  }

  /// Schedules ``Input/timerFired(_:)`` after a delay on the node's clock. Replaces a timer of the
  /// same name.
  @inlinable
  @inline(__always)
  public mutating func setTimer(_ timer: S.Timer, after delay: Ticks) {
    append(.setTimer(timer, after: delay))
  }

  /// Cancels a timer, if it is set.
  @inlinable
  @inline(__always)
  public mutating func cancelTimer(_ timer: S.Timer) { append(.cancelTimer(timer)) }

  /// Writes a record to one of the node's stores.
  ///
  /// - Returns: The ticket that ``Input/stored(_:)`` or ``Input/storeFailed(_:)`` will carry.
  @inlinable
  public mutating func write(_ record: consuming S.Record, to store: StoreID) -> Ticket {
    let ticket = Ticket(nextTicket)
    nextTicket += 1
    append(.write(record, to: store, ticket: ticket))
    return ticket
  }

  /// Deletes a store's records up to and including a ticket. A restart no longer returns them.
  ///
  /// Use it to truncate a log once a checkpoint is durable. It takes no time and is not
  /// acknowledged. A pending write is still acknowledged, but not kept. Records from before a
  /// restart have earlier tickets.
  @inlinable
  public mutating func forget(upTo ticket: Ticket, in store: StoreID) {
    append(.forget(upTo: ticket, in: store))
  }

  /// Emits a fact for the properties to check.
  @inlinable
  @inline(__always)
  public mutating func observe(_ fact: consuming S.Fact, _ latch: FactChange = .latch) {
    append(.observe(fact, latch))
  }

  /// Reports something for the figures of a run. Outside the simulator it does nothing.
  @inlinable
  public mutating func measure(_ metric: @autoclosure () -> Metric) {
    if takesMetrics { append(.measure(metric())) }
  }

  /// A number from 0 up to, not including, `count`.
  ///
  /// In a run it is drawn from the node's own stream; in exploration the step is run again for every answer.
  ///
  /// - Precondition: `count` is positive.
  @inlinable
  public mutating func choose(_ count: Int) -> Int {
    precondition(count > 0, "a choice among \(count)")
    return choices.answer(for: me, among: count)
  }

  /// Returns an index into `weights`, with a probability proportional to its weight. The model
  /// checker tries each index that has a positive weight.
  ///
  /// - Precondition: No weight is negative, and at least one is positive.
  @inlinable
  public mutating func choose(weights: [Int]) -> Int {
    let possible = weights.indices.filter { weights[$0] > 0 }
    if possible.count == 1 { return possible[0] }
    if case .scripted = choices { return possible[choose(possible.count)] }
    var (index, remainder) = (0, choose(weights.reduce(0, +)))
    while remainder >= weights[index] {
      remainder -= weights[index]
      index += 1
    }
    return index
  }

  /// Charges a time of work to the step.
  @inlinable
  public mutating func work(_ time: Ticks) { spent = spent + time }

  /// Charges the cost of a named piece of work.
  @inlinable
  public mutating func work(_ operation: Tag) { charge(.work, operation) }

  /// The effects of the step so far, in order; for wrappers and tests.
  public var effects: [Effect<S>] {
    // `count` effects from the start are initialised.
    (0..<used).map { unsafe buffer[$0] }
  }

  /// Edits what a wrapped node did since a mark; for wrappers around nodes.
  ///
  /// - Parameters:
  ///   - mark: The ``count`` of effects when the wrapped node began.
  ///   - edit: Changes the effect in place; the effect stays when it returns true.
  @inlinable
  public mutating func rewrite(since mark: Int, _ edit: (inout Effect<S>) -> Bool) {
    var kept = mark
    for index in mark..<used {
      // Both positions are below `count`, hence initialised.
      if unsafe edit(&buffer[index]) {
        if kept != index { unsafe swap(&buffer[kept], &buffer[index]) }
        kept += 1
      }
    }
    // The effects from `kept` on were dropped, and are initialised.
    unsafe (buffer + kept).deinitialize(count: used - kept)
    used = kept
  }

  /// Removes and returns a wrapped node's effects since a mark. Pass those to keep to
  /// ``perform(_:)``.
  public mutating func withdraw(since mark: Int) -> [Effect<S>] {
    // Positions from the mark up to `count` are initialised; all of them move out.
    let withdrawn = (mark..<used).map { unsafe (buffer + $0).move() }
    used = mark
    return withdrawn
  }

  /// Does what an effect says; for wrappers around nodes.
  @inlinable
  public mutating func perform(_ effect: consuming Effect<S>) { append(effect) }

  @inlinable
  @inline(__always)
  mutating func append(_ effect: consuming Effect<S>) {
    if used == capacity { grow() }
    // There is room for one more, not yet initialised.
    unsafe (buffer + used).initialize(to: effect)
    used += 1
  }

  @usableFromInline
  @inline(never)
  mutating func grow() {
    let larger = UnsafeMutablePointer<Effect<S>>.allocate(capacity: capacity * 2)
    // The effects move; the old memory is left uninitialised and given back.
    unsafe larger.moveInitialize(from: buffer, count: used)
    unsafe buffer.deallocate()
    unsafe buffer = larger
    capacity *= 2
  }
}
