import NocturneDeterminism
import NocturneHost

/// The PHOLD benchmark on the event queue alone, with the same random numbers as `phold.cpp`.
///
/// It uses libm's `log`, so its results may differ between machines.
enum EventQueueBenchmark {
  static let rows = [1_024, 16_384].map { population in
    Benchmark(
      name: "queue-phold-\(population)", unit: "event", gateMilli: 900,
      baseline: Phold.baseline(population: population), run: { measure(population: population) })
  }

  /// The workload's parameters, equal to those in `phold.cpp`. Times are in nanoseconds.
  static let processes: UInt32 = 1_024
  static let remote = 0.25
  static let mean = 1e9
  static let lookahead = 1e8

  /// The generator of `phold.cpp`: SplitMix64, mapped to (0, 1].
  private struct PholdGenerator {
    var generator: SplitMix64

    @inline(__always)
    mutating func nextUniform() -> Double { Double((generator.next() >> 11) &+ 1) * 0x1p-53 }

    @inline(__always)
    mutating func nextIntegerBelow(_ bound: UInt32) -> UInt32 {
      UInt32(truncatingIfNeeded: ((generator.next() >> 32) &* UInt64(bound)) >> 32)
    }

    @inline(__always)
    mutating func nextDelay() -> UInt64 { UInt64(lookahead - mean * log(nextUniform())) }

    @inline(__always)
    mutating func nextDestination(_ process: UInt32) -> UInt32 {
      nextUniform() < remote ? nextIntegerBelow(processes) : process
    }
  }

  /// Repeatedly pops an event and schedules its successor. Returns picoseconds per event.
  private static func measure(population: Int) -> UInt64 {
    var draws = PholdGenerator(generator: SplitMix64(state: 1))
    var queue = EventQueue()
    var counts = [UInt64](repeating: 0, count: Int(processes))
    var insertion: UInt64 = 0
    var sum: UInt64 = 0
    var now: UInt64 = 0
    for index in 0..<population {
      queue.push(
        EventQueue.Entry(
          time: draws.nextDelay(), order: insertion, slot: UInt32(index % Int(processes)), to: 0,
          from: 0))
      insertion += 1
    }
    let clock = CPUStopwatch()
    for _ in 0..<Phold.events {
      guard let event = queue.pop() else { break }
      now = event.time
      counts[Int(event.slot)] &+= 1
      sum = sum &* 31 &+ UInt64(event.slot) &+ now
      let next = now &+ draws.nextDelay()
      queue.push(
        EventQueue.Entry(
          time: next, order: insertion, slot: draws.nextDestination(event.slot), to: 0, from: 0))
      insertion &+= 1
    }
    // A use of the checksum, so that the compiler keeps the same work as in `phold.cpp`.
    precondition(sum ^ now != 0, "the checksum is zero")
    return clock.picoseconds(per: Phold.events)
  }
}
