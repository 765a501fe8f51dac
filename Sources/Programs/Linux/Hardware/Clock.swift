/// The clocks of a node, in nanoseconds. The engine sets them at each input, in microseconds.
///
/// Within a microsecond, each reading is a nanosecond later. So programs that take the time as a
/// seed or as a unique name get different ones. The vDSO does the same, from the same page.
final class Clock {
  enum Kind {
    case wall, monotonic
    /// The time that the node has worked. It follows from the number of its system calls.
    case processor

    /// The kinds by Linux's numbers, as far as the page has them.
    static let all: [Kind] = [
      .wall, .monotonic, .processor, .processor, .monotonic, .wall, .monotonic, .monotonic,
    ]

    init(id: Int) throws(Errno) {
      switch id {
      case Self.all.indices: self = Self.all[id]
      case CLOCK_TAI: self = .wall
      case ..<0: self = .processor
      default: throw .einval
      }
    }
  }

  /// The page's words. The seconds and nanoseconds of each clock follow them.
  private enum Word {
    static let readingsLeft: Int = 0
    static let fraction: Int = 1
    static let firstClock: Int = 2
  }

  /// After so many readings the vDSO makes a system call, so that time passes in a loop.
  static let readingsWithoutCall: Int = 64
  /// Later times would overflow.
  private static let maxMicroseconds: Int = 4_000_000_000_000_000

  private let hardware: any Hardware
  private let firstFraction: Int
  private var wallStart: Int = 0
  private var monotonicStart: Int = 0
  var processorTime: Int = 0

  /// - Parameter firstFraction: The nanoseconds with which each microsecond begins.
  init(_ hardware: any Hardware, firstFraction: Int) {
    self.hardware = hardware
    self.firstFraction = firstFraction
  }

  /// A program can write to the page.
  private var fraction: Int { min(hardware[clockWord: Word.fraction].bounded, 999) }

  /// The monotonic time, without a reading.
  var now: Int { monotonicStart + fraction }

  /// The time that the engine gives a change of a file.
  var timeOfFiles: Int { wallStart }
  /// The wall clock's reading when the monotonic one was zero. It changes when that clock jumps.
  var bootTime: Int { wallStart - monotonicStart }

  func set(wallMicroseconds wall: Int, monotonicMicroseconds monotonic: Int) {
    let start: Int = min(monotonic, Self.maxMicroseconds) * Nanoseconds.microsecond
    if start > monotonicStart {
      monotonicStart = start
      hardware[clockWord: Word.fraction] = firstFraction
    }
    wallStart = min(wall, 2 * Self.maxMicroseconds) * Nanoseconds.microsecond
    for (number, kind) in Kind.all.enumerated() {
      let time: Int = self.start(of: kind)
      hardware[clockWord: Word.firstClock + 2 * number] = time / Nanoseconds.second
      hardware[clockWord: Word.firstClock + 2 * number + 1] = time % Nanoseconds.second
    }
  }

  private func start(of kind: Kind) -> Int {
    switch kind {
    case .wall: wallStart
    case .monotonic: monotonicStart
    case .processor: processorTime
    }
  }

  func read(_ kind: Kind) -> Int {
    if kind == .processor { return processorTime }
    hardware[clockWord: Word.fraction] = fraction + 1
    return peek(kind)
  }

  /// The time of a clock, without a reading.
  func peek(_ kind: Kind) -> Int { kind == .processor ? processorTime : start(of: kind) + fraction }

  /// The monotonic time of a deadline, unless its clock jumps before; `Int.max` if there is none.
  func monotonicTime(of deadline: Deadline) -> Int {
    if deadline.clock == .monotonic { return deadline.time }
    let rest: Int = max(deadline.time - start(of: deadline.clock), 0)
    return monotonicStart + min(rest, .max - monotonicStart)
  }

  /// Lets the vDSO read again. Returns whether it had used up its readings.
  func renewReadings() -> Bool {
    defer { hardware[clockWord: Word.readingsLeft] = Self.readingsWithoutCall }
    return hardware[clockWord: Word.readingsLeft] < 0
  }
}

/// The end of a wait, as a time of some clock. So it follows each jump of that clock.
struct Deadline: Equatable {
  static let never: Deadline = Deadline(.max, on: .monotonic)

  let time: Int
  let clock: Clock.Kind

  init(_ time: Int, on clock: Clock.Kind) {
    self.time = time
    self.clock = clock
  }
}

extension Timespec {
  /// With the unit of a microsecond, it is a `timeval`.
  init(_ nanoseconds: Int, unit: Int = 1) {
    let (seconds, rest): (Int, Int) = nanoseconds.quotientAndRemainder(
      dividingBy: Nanoseconds.second)
    self.init(
      tv_sec: seconds - (rest < 0 ? 1 : 0),
      tv_nsec: (rest + (rest < 0 ? Nanoseconds.second : 0)) / unit)
  }

  /// The time of a file, which may lie before 1970.
  var nanoseconds: Int {
    min(max(tv_sec, -(1 << 31)), 9_000_000_000) * Nanoseconds.second + tv_nsec
  }

  /// The nanoseconds of a wait. With the unit of a microsecond, it reads a `timeval`.
  func duration(unit: Int = 1) throws(Errno) -> Int {
    guard tv_sec >= 0, 0..<Nanoseconds.second / unit ~= tv_nsec else { throw .einval }
    let maxSeconds: Int = 5_000_000_000
    return min(tv_sec, maxSeconds) * Nanoseconds.second + tv_nsec * unit
  }
}
