import NocturneExternalNodes
import NocturneKit

/// The operating system of one node, from its start to its crash.
///
/// It translates a program's system calls. Those on sockets and files go to the engine; threads,
/// signals and pipes stay here. One thread runs at a time, and the seed decides which.
package final class Kernel {
  let hardware: any Hardware
  let inspector: any Inspector
  let engine: Engine
  let machine: Machine
  let clock: Clock
  let real: RealFiles
  var disk: Disk = Disk()
  var network: Network = Network()
  var scheduler: Scheduler
  let table: CallTable = CallTable()
  /// Nil unless the engine traces the calls.
  var callLog: CallLog?
  var locks: FileLocks = FileLocks()
  var namedPipes: [FileStatus.Identity: Pipe] = [:]
  var segments: [Segment] = []
  var timers: [IntervalTimer] = []
  /// The timers that count CPU time.
  var processorTimers: [IntervalTimer] = []
  /// Nil unless the program is that of `--node`.
  private(set) var channel: Channel?
  var evidence: FailureEvidence = FailureEvidence()
  /// The threads that live, in the order of their creation.
  var threads: [GuestThread]
  /// The processes that live or wait for their parent. The program's own is the first.
  var processes: [GuestProcess]
  /// The thread that runs, or that ran last.
  package var current: GuestThread
  /// Set when the node takes no more inputs, with the last fields of its reply.
  var ending: Ending?
  private var entropy: RandomStream
  private var lastID: Int
  private var lastInode: Int = 0
  /// The monotonic time at which the wall clock will next jump.
  private var nextClockStep: Int = .max

  package var process: GuestProcess { current.process }
  package var memory: Memory { current.process.memory }

  /// - Parameter start: The line with the input `start`.
  package init(
    start: Bytes, real: RealFiles, node: LinuxBinary.Node? = nil, _ hardware: any Hardware,
    _ lines: any EngineChannel,
    _ inspector: any Inspector
  ) throws(Errno) {
    self.hardware = hardware
    self.inspector = inspector
    self.real = real
    engine = Engine(lines)
    machine = Machine(JSON(trusting: start[...]), firstArguments: node?.arguments ?? [])
    entropy = RandomStream(seed: machine.seed, name: "entropy", index: 0)
    scheduler = Scheduler(seed: machine.seed)
    clock = Clock(hardware, firstFraction: scheduler.draw(below: 500))
    lastID = machine.firstProcess
    let first = GuestProcess(id: lastID, memory: Memory(try hardware.makeAddressSpace()))
    current = GuestThread(id: lastID, in: first)
    first.threads = [current]
    threads = [current]
    processes = [first]
    for file in [Device(.null, self), Device(.log, self), Device(.log, self)] {
      _ = try first.descriptors.add(file)
    }
    channel = node.map { Channel(takesPauses: $0.takesPauses, self) }
    callLog = machine.tracesCalls ? CallLog() : nil
    take(input: start)
    first.startTime = clock.now
  }

  /// Runs the program until it ends, and then only serves a debugger.
  package func run() {
    // Machines never start at the same instant.
    let delay: Int = (1 + scheduler.draw(below: 10_000)) * Nanoseconds.microsecond
    current.attempt = Attempt(nil)
    current.block(for: .start, until: deadline(after: delay))
    mountDisk()
    while ending == nil { advance() }
    _ = serveDebugger(reply(ending?.fields ?? []), signal: ending?.signal)
  }

  func makeID() -> Int {
    lastID += 1
    return lastID
  }

  /// A number for a file or a segment that has no path.
  func makeInode() -> Int {
    lastInode += 1
    return lastInode
  }

  func randomBytes(_ count: Int) -> Bytes {
    let words: [Int] = (0..<(count + 7) / 8).map { _ in Int(truncatingIfNeeded: entropy.next()) }
    return Bytes(words: words).resized(to: count)
  }

  // MARK: Steps

  /// Ends the step, because all threads wait, and takes the next input.
  func rest() {
    reportUncaughtError()
    sendMappedStores()
    if threads.allSatisfy({ $0.wait != nil }) { channel?.reportStall() }
    if threads.contains(where: { $0.wait == nil }) { return }
    scheduler.work = 0
    endStep(wakingAt: threads.map(\.wakeTime), after: nil)
  }

  /// Replies, and takes the next input.
  ///
  /// - Parameter failure: That of a child or a thread, which the node survives.
  func endStep(wakingAt waking: [Deadline], after failure: Ending?) {
    let deadlines: [Deadline] = waking + timers.map(\.deadline)
    let followsWall: Bool = deadlines.contains { $0.clock == .wall }
    let first: Int = deadlines.reduce(followsWall ? nextClockStep : .max) {
      min($0, clock.monotonicTime(of: $1))
    }
    if first == .max, scheduler.timerDeadline != .max {
      engine.add(effect: "cancel", JSON(LinuxBinary.timerName))
    } else if first != scheduler.timerDeadline {
      let unit: Int = Nanoseconds.microsecond
      let delay: Int = min((first - 1) / unit + 1 - clock.now / unit, Self.maxTimerMicroseconds)
      engine.add(effect: "timer", JSON(LinuxBinary.timerName), JSON(max(delay, 1)))
    }
    scheduler.timerDeadline = first
    if threads.allSatisfy({ $0.wait != .disk }) { evidence.forgetLatestLack() }
    let spins = threads.first { $0.wait == .otherThreads }.map { [("spins", JSON($0.loop))] }
    let panic: [(String, JSON)] = failure.map { $0.fields + [("survives", JSON(true))] } ?? []
    take(input: serveDebugger(reply((spins ?? []) + panic), signal: failure?.signal))
  }

  /// Returns the next line.
  private func reply(_ fields: [(String, JSON)]) -> Bytes {
    let shown: [GuestThread] = threads.filter { $0.wait != .disk || ending != nil }
    return engine.reply(
      fields + real.takeLoadedFiles() + (callLog?.takeField(showing: shown) ?? []))
  }

  private static let maxTimerMicroseconds: Int = 365 * 86_400 * 1_000_000

  private func take(input line: Bytes) {
    var field: [String: JSON] = [:]
    for (key, value) in JSON(trusting: line[...]).members { field[key.stringValue ?? ""] = value }
    engine.sequenceNumber = field["seq"]?.int ?? 0
    setClocks(
      now: field["now"]?.int ?? 0, monotonic: field["monotonic"]?.int, step: field["step"]?.int)
    channel?.nextTicket = field["ticket"]?.int ?? 0
    switch field["in"]?.stringValue {
    case "timer": scheduler.timerDeadline = .max
    case "sockets": network.take(news: field["news"]?.parts ?? [])
    case "written":
      endWaits(forChange: field["of"]?.int ?? 0)
      endRequests(forChange: field["of"]?.int ?? 0)
    case "sigterm": send(SignalInfo(SIGTERM, from: nil), to: processes[0])
    case "pause" where channel?.takesPauses == true, "resume" where channel?.takesPauses == true:
      channel?.pass(line)
    case "pause": scheduler.planPause(key: field["key"]?.int ?? 0, task: field["task"]?.int ?? 0)
    case "resume": endPause(key: field["key"]?.int ?? 0)
    case "stored", "storeFailed":
      channel?.pass(field["in"] ?? JSON(""), ofWrite: field["of"]?.int ?? 0)
    default: channel?.pass(line)
    }
    for timer in timers { timer.expire(by: clock) }
    for thread in threads where clock.monotonicTime(of: thread.wakeTime) <= clock.now {
      thread.wake()
    }
  }

  /// The values are those of an input, in microseconds. The wire protocol gives their origins.
  private func setClocks(now: Int, monotonic: Int?, step: Int?) {
    let offset: Int = machine.index * 1_000_000_000
    let before: Int = clock.bootTime
    clock.set(
      wallMicroseconds: machine.date * 1_000_000 + now,
      monotonicMicroseconds: (monotonic ?? now + 1_000_000_000_000) + offset)
    nextClockStep = step.map { ($0 + offset) * Nanoseconds.microsecond } ?? .max
    if clock.bootTime != before { for timer in timers { timer.onClockStep?() } }
  }

  /// Answers the lines that ask for gdb, or for the waiting tasks. Returns the first other line.
  private func serveDebugger(_ first: Bytes, signal: Int?) -> Bytes {
    var line: Bytes = first
    while line.starts(with: LinuxBinary.tasksRequest.utf8) {
      let places: [String] = ending == nil ? inspector.waitingTasks(in: processes[0].memory) : []
      line = engine.channel.exchange(Bytes(JSON(list: places.map { JSON($0) }).bytes))
    }
    while line.starts(with: #"{"debug":"#.utf8) {
      let isOpen: Bool = inspector.listen(at: JSON(trusting: line[...])["debug"]?.stringValue ?? "")
      // The engine starts gdb between these two lines.
      line = engine.channel.exchange(Bytes(JSON(isOpen).bytes))
      guard isOpen else { continue }
      let thread: GuestThread? = current.process.hasEnded ? threads.first : current
      inspector.stop(thread ?? current, signal: signal)
      line = engine.channel.exchange(Bytes(JSON(true).bytes))
    }
    return line
  }
}
