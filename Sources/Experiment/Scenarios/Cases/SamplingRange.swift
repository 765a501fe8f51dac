import NocturneDeterminism

/// The inclusive range of a `between:` draw, such as `[1 ms, 20 ms]`.
struct SamplingRange: Sendable {
  /// The range in base units, such as microseconds.
  let steps: ClosedRange<Int64>
  private let form: Notation

  /// The notation of the range's values.
  private enum Notation: Sendable {
    case duration
    case scaled(Int, unit: String)
    /// A node name, such as `replica 3`. The associated value is the group.
    case nodeName(String)
  }

  private static let dimensions: [(QuantityKind, Notation)] = [
    (.signedDuration, .duration), (.probability, .scaled(7, unit: " %")),
    (.size, .scaled(0, unit: " B")),
    (.bandwidth, .scaled(0, unit: " B/s")), (.drift, .scaled(3, unit: " ppm")),
    (.throughput, .scaled(3, unit: "/s")),
    (.integerInRange(-(1 << 53 - 1)...(1 << 53 - 1)), .scaled(0, unit: "")),
    (.decimalInMillionths(-(1 << 53 - 1)...(1 << 53 - 1), "-9 to 9 billion"), .scaled(6, unit: "")),
  ]

  /// Parses the bounds. Returns nil if their dimensions differ or `first` exceeds `last`.
  init?(from first: String, to last: String) {
    for (dimension, form) in Self.dimensions {
      guard let low = try? dimension.parse(first), let high = try? dimension.parse(last) else {
        continue
      }
      guard low <= high else { return nil }
      steps = low...high
      self.form = form
      return
    }
    let left = first.split(separator: " ")
    let right = last.split(separator: " ")
    guard left.count == 2, right.count == 2, left[0] == right[0], let low = UInt16(left[1]),
      let high = UInt16(right[1]), low <= high
    else { return nil }
    steps = Int64(low)...Int64(high)
    form = .nodeName(String(left[0]))
  }

  /// Formats a value in the syntax of scenario files.
  func formattedValue(of step: Int64) -> String {
    let sign = step < 0 ? "-" : ""
    return switch form {
    case .duration: sign + durationText(Ticks(step.magnitude))
    case .scaled(let scale, let unit): sign + decimalText(step.magnitude, scale: scale) + unit
    case .nodeName(let word): "\(word) \(step)"
    }
  }

  /// Returns a uniformly random value of the range.
  func sampleValue(from stream: inout RandomStream) -> String {
    let span = UInt64(steps.upperBound - steps.lowerBound)
    return formattedValue(of: steps.lowerBound + Int64(stream.randomBelow(span + 1)))
  }
}
