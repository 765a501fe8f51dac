import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// An event that changes a node, such as a delivery, a timer firing or a crash.
struct Event {
  let kind: ActionTable.Kind
  var cost = Budgets.free
  var sender: UInt16 = 0
  /// The ID of the message or timer; `.max` for other events.
  var input: UInt32 = .max
  var store: UInt8 = 0
}

extension Event {
  init(of move: Move) {
    self.init(kind: move.kind, cost: move.cost, input: move.input, store: move.store)
  }
}

/// The interned result of an event: the node's next snapshot, and the facts and messages it emits.
struct StepResult {
  var snapshot: UInt32
  var factBatch: UInt32 = 0
  var firstSend: UInt32 = 0
  var sendCount: UInt32 = 0
  var overheard: UInt32 = 0
  /// The changes to the node's own inbox: timers, and messages to itself.
  var edits: [InboxEdit] = []
  /// The answers to the node's choices. For a crash, the pending writes that survive, from 1.
  var choices: [Int] = []
  /// The file calls that have failed. For a crash, the failed writes before one that survives.
  var failedWrites = 0
  var readsClock = false
  /// With a clock, whether the step may take time in a simulation.
  var takesTime = false
  /// Whether the step sets a timer whose tick is not its true deadline.
  var leavesGrid = false

  var hasNoOutput: Bool { sendCount == 0 && factBatch == 0 && overheard == 0 && edits.isEmpty }
}

/// Runs each event once for each snapshot, and stores its results and what it has sent.
final class StepTable {
  let locals: LocalStates
  let meter: SearchMeter
  private(set) var results: [StepResult] = []
  var sentMessages: [SentMessage] = []
  /// The messages that one step sends to the adversary. ID 0 is the empty list.
  var overheard = Interner<[UInt32]>()
  /// The results by snapshot and input. Table 0 has the steps that do not depend on the time, and
  /// table `tick + 1` has the others.
  private(set) var ranges = [LookupTable<UInt64, IndexRange>()]
  private(set) var origins = SnapshotOrigins()
  var log = StepLog()
  /// Set once a set search has begun. Its tables leave out what cannot matter for safety.
  var setDelivery: SetDelivery?
  private let rules: ClusterRules

  init(_ locals: LocalStates, _ meter: SearchMeter) {
    self.locals = locals
    self.meter = meter
    rules = locals.rules
    _ = overheard.intern(bytes: [UInt32]().canonicalBytes) { [] }
  }

  func send(
    _ input: UInt32, to receivers: NodeSet, from nodeIndex: Int, _ result: inout StepResult,
    _ overheard: inout [UInt32]
  ) {
    for receiver in receivers {
      guard let target = rules.routes.receiverIndex(from: nodeIndex, to: receiver) else { continue }
      if rules.isAdversary(receiver.index) {
        guard rules.bounds.adversary.isActive, !overheard.contains(input) else { continue }
        if let limit = rules.limit(onMessage: locals.inputs[input]), limit.kind == .undelivered {
          meter.reach(limit)
        } else {
          overheard.append(input)
        }
      } else if target == nodeIndex {
        result.edits.append(.send(input))
      } else {
        sentMessages.append(SentMessage(receiver: UInt32(target), input: input))
      }
    }
  }

  /// Adds a timer to a step's result, and records a delay that does not fit the clock's grid.
  func setTimer(_ timer: UInt32, after delay: Ticks, _ result: inout StepResult) {
    meter.record.addTimerDelay(delay)
    let step = rules.bounds.clock?.step.microseconds
    result.edits.append(.setTimer(timer, delay: step != nil || rules.stabilises ? delay : .zero))
    if result.takesTime { result.leavesGrid = true }
    guard let step, !delay.microseconds.isMultiple(of: step) else { return }
    meter.reach(ReachedLimit(.roundedDelay, rules.timerLabels[Int(locals.inputs[timer].label)]))
    result.leavesGrid = true
  }

  /// Returns an event's results, one for each outcome of the nondeterministic choices.
  func run(_ event: Event, at id: UInt32, tick: UInt32, _ typed: TypedCode) -> IndexRange {
    // A restart differs from the first start, which has no cost.
    let eventKey =
      event.input != .max
      ? locals.inputs[event.input].identity
      : ~(UInt32(event.kind.rawValue) << 9 | (event.cost == .free ? 0 : 256) | UInt32(event.store))
    let key = UInt64(id) << 32 | UInt64(eventKey)
    let timed = Int(tick) + 1
    if let known = ranges[0][key] { return known }
    if timed < ranges.count, let known = ranges[timed][key] { return known }
    meter.onWork?()
    var found: [StepResult] = []
    let firstNew = locals.snapshots.count
    if !meter.isStopped {
      found =
        event.kind == .crash ? typed.nodes.crashResults(at: id) : typed.runStep(event, id, tick)
    }
    if meter.mustStop() {
      meter.interruptions += 1
      return IndexRange(first: 0, count: 0)
    }
    if locals.snapshots.count > firstNew { origins.add(from: firstNew, by: event, at: id, locals) }
    log.add(found, of: event, at: id, tick: tick)
    let readsClock = found.contains { $0.readsClock }
    if readsClock, rules.bounds.clock == nil { meter.reach(ReachedLimit(.clock)) }
    if let setDelivery, event.kind == .deliver, rules.bounds.network != .fifo,
      found.allSatisfy({ $0.snapshot == id && $0.hasNoOutput })
    {
      // An ignored message can stay in flight. Most are, and this search hardly asks twice.
      if setDelivery == .repeated { return IndexRange(first: 0, count: 0) }
      found = []
    }
    let range = IndexRange(first: UInt32(results.count), count: UInt32(found.count))
    results += found
    while readsClock, ranges.count <= timed { ranges.append(LookupTable()) }
    ranges[readsClock ? timed : 0].insert(key, range)
    return range
  }
}

/// A type that works on the IDs of a ``StepTable``, and on the tables below it.
protocol StepTableUser { var steps: StepTable { get } }

extension StepTableUser {
  var meter: SearchMeter { steps.meter }
  var locals: LocalStates { steps.locals }
  var inputs: InputTable { steps.locals.inputs }
  var rules: ClusterRules { steps.locals.rules }
}
