import NocturneKit
import NocturneOutcomes

/// How the latency changes under a load. If that is 2 % too high, it rises by 2 % of the time.
struct LatencyTrend {
  /// The mean latency of each quarter.
  private var means: [UInt128] = [0, 0, 0, 0]
  /// 2 % of a quarter of the time, in the unit of `means`.
  private let step: UInt128

  /// The trend as the answers show it, and as the open requests do.
  ///
  /// A server that takes the newest request first answers quickly while its backlog grows.
  static func both(of measured: Measurements, over time: Ticks) -> [Self] {
    [Self(ofAnswers: measured, over: time), Self(ofOpenRequests: measured)].compactMap(\.self)
  }

  /// The shortest load whose open requests show a trend: one window for each quarter, and one at
  /// each end.
  static func shortestLoad(in measured: Measurements) -> Ticks {
    Ticks(measured.series.widthUs) * 6
  }

  /// By Little's law, the number of open requests measures the latency too.
  private init?(ofOpenRequests measured: Measurements) {
    let windows = measured.series.windows
    let warmup = Int(clamping: measured.throughput.from.microseconds / measured.series.widthUs)
    var open = [0]
    for window in windows {
      open.append(open[open.count - 1] + Int(window.offered) - Int(window.completed))
    }
    guard let end = windows.lastIndex(where: { $0.offered > 0 }),
      case let length = (end - warmup) / 4, length > 0
    else { return nil }
    let start = end - 4 * length
    step = windows[start..<end].reduce(0) { $0 + UInt128($1.offered) } * UInt128(length) / 200
    for index in 0..<4 * length {
      means[index / length] += UInt128(clamping: open[start + index + 1])
    }
  }

  /// Uses the quarters of the answers, including those after the end of the load.
  private init(ofAnswers measured: Measurements, over time: Ticks) {
    step = UInt128(time.microseconds / 200)
    let warmup = Int(clamping: measured.throughput.from.microseconds / measured.series.widthUs)
    let windows = measured.series.windows.dropFirst(warmup).filter { $0.completed > 0 }
    let total = windows.reduce(0) { $0 + Int($1.completed) }
    // Each answer takes four places, so that a quarter has `total` places.
    var places = 0..<0
    for window in windows {
      places = places.upperBound..<places.upperBound + 4 * Int(window.completed)
      let mean = window.latency.sum / UInt128(window.completed)
      for quarter in means.indices {
        let share = places.clamped(to: quarter * total..<(quarter + 1) * total).count
        means[quarter] += mean * UInt128(share) / UInt128(total)
      }
    }
  }

  /// Whether the last quarter is slower than another. Jitter or a fault can cause that too.
  var endsHigher: Bool { (1...3).contains { means[3] > means[3 - $0] + step * UInt128($0) } }

  /// Whether the rise goes on through the last three quarters.
  var keepsRising: Bool {
    means[3] > means[1] + 2 * step && (2...3).allSatisfy { means[$0] > means[$0 - 1] + step / 2 }
  }
}
