import NocturneKit

/// The state from which the kernel chooses the next thread.
///
/// Threads change only at system calls. A call takes no time, but a thread that makes very many
/// without a wait must rest, ever longer. So time passes for a program that polls.
struct Scheduler {
  /// A pause of the scenario. It stops the thread that comes to the place with its number.
  struct Pause {
    let key: Int
    let task: Int
    /// The calls that have been reached since its start, each with its descriptor.
    var places: Set<[Int]> = []
    var thread: GuestThread?
  }

  /// An ordinary call adds 1 to a thread's work.
  static let maxWork: Int = 1_024
  /// Threads that wake each other never seem busy, so the node as a whole has a limit too.
  static let maxWorkOfNode: Int = 4_096
  static let weightOfNewProcess: Int = 512
  static let weightOfIdlePoll: Int = 16
  static let weightOfYield: Int = 64
  static let firstNap: Int = 16 * Nanoseconds.microsecond
  static let maxDoublingsOfNap: Int = 8

  private var random: RandomStream
  /// Another thread may run before one call in so many. It differs from seed to seed.
  private var switchOdds: Int = 2
  var pauses: [Pause] = []
  /// That of all threads since the node last rested.
  var work: Int = 0
  /// The time for which the engine's timer is set.
  var timerDeadline: Int = .max
  /// Whether a thread has run since those that spin last looked at their memory.
  var hasNewsForSpinners: Bool = false

  init(seed: UInt64) {
    random = RandomStream(seed: seed, name: "threads", index: 0)
    switchOdds <<= draw(below: 8)
  }

  mutating func draw(below count: Int) -> Int {
    count > 1 ? Int(random.randomBelow(UInt64(count))) : 0
  }

  mutating func drawsSwitch() -> Bool { draw(below: switchOdds) == 0 }

  mutating func planPause(key: Int, task: Int) { pauses.append(Pause(key: key, task: task)) }
}

extension Kernel {
  /// Goes on with a thread's call, or runs the thread up to its next one.
  func advance() {
    if current.wait != nil { switchThread() }
    let thread: GuestThread = current
    if process.stopSignal != nil { return thread.block(for: .stopped) }
    if let call = thread.attempt?.call {
      continueCall()
      // The stack of a panic is still there.
      if evidence.log.uncaught?.isOnStack == true { reportUncaughtError() }
      // A thread that has just been woken often overtakes the one that woke it.
      let hasWoken: Bool = call.kind == .futex && thread.registers[.rax] > 0
      if hasWoken, ending == nil, scheduler.draw(below: 2) == 0 { switchThread() }
      return
    }
    if thread.attempt != nil { return continueCall() }
    deliverSignals()
    guard thread.wait == nil, ending == nil, process.stopSignal == nil else { return }
    if memory.watch.openPages.count > StoreWatch.maxOpenPages { sendMappedStores() }
    memory.watchStores()
    handle(inspector.run(thread))
  }

  private func handle(_ stop: Stop) {
    if case .stillSpins = stop {} else { scheduler.hasNewsForSpinners = true }
    switch stop {
    case .call:
      beginCall()
      if let call = attempt.call { preempt(before: call) }
    case .fault(let info) where info.mayBeTrappedInstruction && performTrappedInstruction():
      charge(1)
    case .fault(let info)
    where info.deniedAddress.map({ memory.noteStores(in: $0..<$0 + 1) }) == true:
      break
    case .fault(let info): force(info)
    case .spins:
      current.loop = describeStack()
      charge(Scheduler.weightOfYield)
      if current.wait == nil { current.block(for: .otherThreads) }
    case .stillSpins: current.block(for: .otherThreads)
    case .hangs: endInBusyLoop()
    case .stepped: break
    }
  }

  private func preempt(before call: Call) {
    let hasPolledClock: Bool = clock.renewReadings()
    if !scheduler.pauses.isEmpty, pause(before: call) { return }
    let yields: Bool = call.kind == .schedYield
    charge(yields || hasPolledClock ? Scheduler.weightOfYield : 1)
    if current.wait == nil { mayRestAfterStores() }
    if current.wait == nil, threads.count > 1, yields || scheduler.drawsSwitch() { switchThread() }
  }

  private func charge(_ weight: Int) {
    current.work += weight
    scheduler.work += weight
    clock.processorTime += weight * Nanoseconds.microsecond
    process.processorTime += weight * Nanoseconds.microsecond
    for timer in processorTimers { timer.expire(by: clock) }
    if scheduler.work > Scheduler.maxWorkOfNode {
      let end: Deadline = deadline(after: Scheduler.firstNap << Scheduler.maxDoublingsOfNap)
      for thread in threads where thread.wait == nil { thread.nap(until: end) }
      return
    }
    guard current.work > Scheduler.maxWork else { return }
    let length: Int = Scheduler.firstNap << min(current.naps, Scheduler.maxDoublingsOfNap)
    current.nap(until: deadline(after: length))
  }

  /// Lets the seed choose among the threads that can run. While there is none, the node rests.
  private func switchThread() {
    while true {
      let count: Int = threads.count { $0.wait == nil }
      if count > 0 {
        let index: Int = scheduler.draw(below: count)
        current = threads.lazy.filter { $0.wait == nil }.dropFirst(index).first ?? current
        return
      }
      if scheduler.hasNewsForSpinners {
        scheduler.hasNewsForSpinners = false
        wakeThreads(waitingFor: .otherThreads)
      } else {
        rest()
      }
    }
  }

  func wakeThreads(waitingFor reason: GuestThread.Wait) {
    for thread in threads where thread.wait == reason { thread.wake() }
  }

  // MARK: Pauses

  /// Returns true if the current thread must stand still before this call.
  private func pause(before call: Call) -> Bool {
    let isOnDescriptor: Bool = 0..<ResourceLimits.usualDescriptors ~= call[0]
    let place: [Int] = [call.number, isOnDescriptor ? call[0] : -1]
    for index in scheduler.pauses.indices where scheduler.pauses[index].thread == nil {
      scheduler.pauses[index].places.insert(place)
      let pause: Scheduler.Pause = scheduler.pauses[index]
      // The numbers are those of Go's runtime, which has two kinds of place.
      guard pause.places.count >= (pause.task + 1) / 2 else { continue }
      scheduler.pauses[index].thread = current
      engine.add(effect: "paused", JSON(pause.task))
      let name: String = call.kind?.name ?? "a system call"
      engine.channel.log(Bytes("paused: the thread \(current.id) before \(name)\n".utf8))
      current.block(for: .pause)
      return true
    }
    return false
  }

  func endPause(key: Int) {
    for pause in scheduler.pauses where pause.key == key { pause.thread?.wake() }
    scheduler.pauses.removeAll { $0.key == key }
  }
}
