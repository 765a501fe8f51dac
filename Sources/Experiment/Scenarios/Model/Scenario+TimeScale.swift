import Cryptography
package import Determinism
import Faults
package import Outcomes

// The times that a scenario itself imposes on a run. Every test of progress must outlast them.
extension Scenario {
  /// The time that a correct system may need: the duration, or a longer delay, cost or fault.
  ///
  /// - Parameters:
  ///   - countingFaults: False if a liveness phase will end the faults.
  ///   - record: A run, which shows how long a slow link or a timer takes.
  package func timeScale(countingFaults: Bool = true, after record: RunRecord? = nil) -> Ticks {
    var times = [duration, gst, longestDelay, record?.timeScale ?? .zero]
    let rates = links.map(\.bytesPerSecond) + bandwidth.flatMap { [$0.incoming, $0.outgoing] }
    if let slowest = rates.compactMap(\.self).filter({ $0 > 0 }).min() {
      let sizes = record?.messages.byType.map { $0.bytes / max($0.sent, 1) } ?? []
      times += sizes.map { Ticks.seconds(1) * ($0 / slowest) }
    }
    if countingFaults { times += [lastChangeOfFaults, longestFaultPeriod] }
    return times.longestFinite
  }

  /// The longest time that a message, a write or an operation takes, without any queue.
  package var longestDelay: Ticks {
    // The longest delay of a heavy tail would be years.
    let rare = UInt64.max - .max / 1_000
    var times = [linkDelay(at: rare)] + links.compactMap(\.reorder?.longest)
    times += stores.map { Ticks($0.value.delay.sampler.quantile(at: rare)) }
    times += stores.flatMap(\.value.faults).map(\.by)
    times += (costs + classes.flatMap(\.value.costs)).map { Ticks($0.value.nanoseconds / 1_000) }
    return times.longestFinite
  }

  /// The last time at which a fault ends, or at which one of the run itself begins.
  package var lastChangeOfFaults: Ticks {
    let storeFaults = stores.flatMap(\.value.faults)
    // The effects of a fault that never ends need their time too.
    let starts: [[Ticks]] = [
      partitions.map(\.from), crashes.map(\.from), pauses.map(\.from), links.map(\.since),
      byzantine.map(\.from), storeFaults.map(\.from),
    ]
    let ends: [[Ticks]] = [
      partitions.map(\.until), crashes.map(\.until), pauses.map(\.until), links.map(\.until),
      byzantine.map(\.until), storeFaults.map(\.until), clocks.map(\.value.from),
    ]
    var times = [gst] + starts.joined().filter { $0 <= duration }
    if let liveness { return (times + [liveness.after ?? .zero]).longestFinite }
    times += ends.joined()
    for trigger in triggers {
      times += [duration + trigger.delay, duration + trigger.delay + trigger.duration]
    }
    return times.longestFinite
  }

  /// The longest period of a crash or a partition that repeats; zero if a liveness phase ends them.
  package var longestFaultPeriod: Ticks {
    guard liveness == nil else { return .zero }
    var times = crashes.map(\.every)
    for case .flapping(let closed, let open) in partitions.map(\.shape) {
      times.append(closed + open)
    }
    return times.longestFinite
  }

  /// A quantile of the slowest link's delay.
  package func linkDelay(at quantile: UInt64) -> Ticks {
    let parts = [\LinkRule.delay, \.jitter, \.relay].map { path in
      links.compactMap { $0[keyPath: path]?.sampler.quantile(at: quantile) }.max() ?? 0
    }
    return parts.reduce(.zero) { $0 + Ticks($1) }
  }
}

extension [Ticks] {
  fileprivate var longestFinite: Ticks { filter { $0 != .never }.max() ?? .zero }
}
