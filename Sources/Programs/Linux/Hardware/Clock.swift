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

    init(number: Int) throws(Errno) {
      let atomicTime: Int = 11
      switch number {
      case Self.all.indices: self = Self.all[number]
      case atomicTime: self = .wall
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
    return start(of: kind) + fraction
  }

  /// The monotonic time at which a clock will show this time.
  func deadline(at time: Int, of kind: Kind) -> Int {
    max(time - start(of: kind), 0) + monotonicStart
  }

  /// Lets the vDSO read again. Returns whether it had used up its readings.
  func renewReadings() -> Bool {
    defer { hardware[clockWord: Word.readingsLeft] = Self.readingsWithoutCall }
    return hardware[clockWord: Word.readingsLeft] < 0
  }
}

extension [UInt8] {
  /// A `timespec`, or with the unit of a microsecond a `timeval`.
  init(time: Int, unit: Int = 1) {
    self.init(words: [time / Nanoseconds.second, time % Nanoseconds.second / unit])
  }
}

extension Memory {
  /// Reads a `timespec`, or with the unit of a microsecond a `timeval`.
  func time(at address: Int, unit: Int = 1) throws(Errno) -> Int {
    let parts: [Int] = try words(2, at: address)
    guard parts[0] >= 0, 0..<Nanoseconds.second / unit ~= parts[1] else { throw .einval }
    let maxSeconds: Int = 5_000_000_000
    return min(parts[0], maxSeconds) * Nanoseconds.second + parts[1] * unit
  }
}
