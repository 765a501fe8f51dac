import NocturneCryptography
import NocturneDeterminism

/// A node's interface to the world during one step: network, timers, stores and cryptography.
///
/// The context collects the step's effects in order. The engine reuses its storage, so a step
/// allocates nothing.
@frozen
@safe
public struct Context<S: System>: ~Copyable {
  /// The node that takes the step.
  @inlinable
  public var me: NodeID { node }

  /// The node's own clock, in microseconds since the start of the run; zero if a search freezes it.
  ///
  /// Clock faults can make it skew, drift and jump. Timers follow its drift, but ignore jumps.
  /// Links, stores and charged work use true time.
  @inlinable
  public var now: Ticks {
    exploration?.hasReadClock = true
    return clock
  }

  /// The node's monotonic clock, for durations. It drifts like ``now``, but never jumps.
  ///
  /// It has another origin than ``now``, so only the difference of two readings has a meaning.
  @inlinable
  public var monotonicNow: Ticks {
    Ticks(now.microseconds &+ monotonicLead &+ UInt64(me.index) * 1_000_000_000)
  }

  /// The virtual CPU time that the step has used so far, on all cores together.
  @inlinable
  public var cost: CPUTime { accumulatedCost }

  @usableFromInline
  var node = NodeID(0)
  @usableFromInline
  var clock = Ticks.zero
  /// The monotonic clock minus `clock`, modulo 2⁶⁴. Without clock faults no step has to set it.
  @usableFromInline
  var monotonicLead = Ticks.monotonicOrigin.microseconds
  /// The monotonic time at which `clock` will next jump. A kernel ends some waits then.
  @usableFromInline
  package var nextClockStep: Ticks?
  @usableFromInline
  var accumulatedCost = CPUTime.zero
  @usableFromInline
  var effectCount = 0
  @usableFromInline
  var key: SigningKey?
  @usableFromInline
  var grants: [SharedSigningKey] = []
  @usableFromInline
  var accomplicesByNode = OrderedMap<NodeID, Accomplices<S>>()
  @usableFromInline
  var nextTicket: UInt32 = 0
  @usableFromInline
  let cryptographer: CryptoProvider
  @usableFromInline
  let costs: CostModel
  @usableFromInline
  var choices: ChoiceSource
  @usableFromInline
  var buffer: UnsafeMutablePointer<Effect<S>>
  @usableFromInline
  var capacity: Int
  /// Nil in a simulation.
  @usableFromInline
  var exploration: ExploredStep?
  /// Whether ``measure(_:)`` has an effect; the simulator turns it on.
  public var collectsMetrics = false
  /// The lines from ``log(_:)``; nil unless the engine traces this step.
  public var logLines: [String]?
  /// The effects of a traced step before Byzantine behaviours have changed them.
  package var honestEffects: [Effect<S>]?
  /// The costs of the jobs in each call of ``inParallel(_:)``, until the simulator takes them.
  var parallelGroups: [[CPUTime]] = []
  var isInParallelGroup = false
  /// Nil unless the run has store faults.
  var drawOutcome: ((NodeID, StoreID, StoreAccess) -> WriteOutcome)?
  /// Nil outside the simulator.
  var sizeOfStore: ((NodeID, StoreID) -> Int?)?
  /// The number of effects that the step has produced so far.
  @inlinable
  public var count: Int { effectCount }

  /// Creates the context of a simulation or a model check.
  @inlinable
  public init(cryptographer: CryptoProvider, costs: CostModel, choices: ChoiceSource) {
    self.cryptographer = cryptographer
    self.costs = costs
    self.choices = choices
    capacity = 64
    // Safe: the context owns this memory, and `deinit` frees it.
    unsafe buffer = UnsafeMutablePointer<Effect<S>>.allocate(capacity: 64)
  }

  @inlinable
  deinit {
    // Safe: the first `count` effects are initialised.
    unsafe buffer.deinitialize(count: effectCount)
    unsafe buffer.deallocate()
  }

  // MARK: For nodes

  /// Sends a message. A message to the node itself is delivered like any other.
  @inlinable
  @inline(__always)
  public mutating func send(_ message: consuming S.Message, to receiver: NodeID) {
    append(.send(message, to: receiver))
  }

  /// Sends a message to each receiver, in ascending order of node ID.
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
  public mutating func write(_ record: consuming S.Record, to store: StoreID) -> WriteTicket {
    let ticket = WriteTicket(nextTicket)
    nextTicket += 1
    append(.write(record, to: store, ticket: ticket))
    return ticket
  }

  /// Deletes a store's records up to and including the write that `ticket` identifies.
  ///
  /// Use it to truncate a log once a checkpoint is durable. It takes no time and is not
  /// acknowledged. A pending write is still acknowledged, but not kept. Records from before a
  /// restart have earlier tickets.
  @inlinable
  public mutating func deleteRecords(upTo ticket: WriteTicket, in store: StoreID) {
    append(.deleteRecords(upTo: ticket, in: store))
  }

  /// Emits a fact for the properties to check.
  @inlinable
  @inline(__always)
  public mutating func observe(_ fact: consuming S.Fact, _ latch: FactChange = .latch) {
    append(.observe(fact, latch))
  }

  /// Reports a performance metric. Does nothing outside the simulator.
  @inlinable
  public mutating func measure(_ metric: @autoclosure () -> Metric) {
    if collectsMetrics { append(.measure(metric())) }
  }

  /// Adds a line to this step in traces and counterexamples.
  ///
  /// The text is evaluated only when the step is traced, so it must have no side effects. A log
  /// line changes no digest and no state.
  @inlinable
  public mutating func log(_ text: @autoclosure () -> String) { logLines?.append(text()) }

  /// Chooses a number in `0..<count` nondeterministically.
  ///
  /// The simulator picks at random. The model checker explores every value.
  ///
  /// - Precondition: `count` is positive.
  @inlinable
  public mutating func choose(_ count: Int) -> Int {
    precondition(count > 0, "a choice among \(count)")
    return choices.nextChoice(for: me, among: count, isExploring: exploration != nil)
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
    var index = 0
    var remainder = choose(weights.reduce(0, +))
    while remainder >= weights[index] {
      remainder -= weights[index]
      index += 1
    }
    return index
  }

  /// Adds virtual CPU time to the cost of the step.
  @inlinable
  public mutating func work(_ time: Ticks) { accumulatedCost = accumulatedCost + CPUTime(time) }

  /// Adds the cost of a named operation, from the cost model, to the cost of the step.
  @inlinable
  public mutating func work(_ operation: Tag) { addCPUCost(.work, operation) }

  /// Adds the cost of a named operation `count` times, such as once for each command of a batch.
  @inlinable
  public mutating func work(_ operation: Tag, times count: Int) {
    if !costs.isFree { charge(.work, operation, times: UInt64(clamping: count)) }
  }

  /// Runs `body`, and lets the node's idle cores share the cost of its operations.
  ///
  /// Each call of `verify`, `sign`, `hash` or `work` with a tag is one job for one core. `body`
  /// still runs in order: only the duration of the step changes. A nested call joins the outer one.
  @inlinable
  public mutating func inParallel<Result>(_ body: (inout Self) -> Result) -> Result {
    let isOutermost = !costs.isFree && beginParallelGroup()
    defer { if isOutermost { endParallelGroup() } }
    return body(&self)
  }

  /// The effects of the step so far, in order; for wrappers and tests.
  public var effects: [Effect<S>] { (0..<effectCount).map { effect(at: $0) } }

  /// One effect of the step so far.
  ///
  /// - Precondition: `position` is in `0..<count`.
  @inlinable
  public func effect(at position: Int) -> Effect<S> {
    precondition(position >= 0 && position < effectCount, "no such effect")
    // Safe: the first `count` effects are initialised.
    return unsafe buffer[position]
  }

  /// Removes and returns the effects from index `mark` on. ``perform(_:)`` puts an effect back.
  public mutating func removeEffects(since mark: Int) -> [Effect<S>] {
    // Safe: the elements from `mark` on are initialised, and each is moved out once.
    let withdrawn = (mark..<effectCount).map { unsafe (buffer + $0).move() }
    effectCount = mark
    return withdrawn
  }

  /// Appends an effect to the step; for wrappers around nodes.
  @inlinable
  public mutating func perform(_ effect: consuming Effect<S>) { append(effect) }

  @inlinable
  @inline(__always)
  mutating func append(_ effect: consuming Effect<S>) {
    if effectCount == capacity { growEffectBuffer() }
    // Safe: `effectCount` is below the capacity, and that element is uninitialised.
    unsafe (buffer + effectCount).initialize(to: effect)
    effectCount += 1
  }

  @usableFromInline
  @inline(never)
  mutating func growEffectBuffer() {
    let larger = UnsafeMutablePointer<Effect<S>>.allocate(capacity: capacity * 2)
    // Safe: the move leaves the old buffer uninitialised, so it can be freed.
    unsafe larger.moveInitialize(from: buffer, count: effectCount)
    unsafe buffer.deallocate()
    unsafe buffer = larger
    capacity *= 2
  }
}
