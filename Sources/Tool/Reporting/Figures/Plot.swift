/// A line chart in inline SVG.
///
/// Positions are percentages, so the chart scales to any screen while its text keeps its size. The
/// page's style sheet supplies the colours.
struct Plot: Figure {
  /// A series. Each has its own colour and dash pattern.
  struct Line {
    var name: String
    /// A nil point leaves a gap in the line.
    var points: [(x: Double, y: Double)?]
    /// The index of a point to highlight with a circle.
    var highlightedIndex: Int?
    /// Whether the line is computed for comparison. It is then grey, and has no dots.
    var isReference = false
    /// Whether it is a reference that values must stay under. Its name stands on it.
    var isBound = false
    /// The indices of the points that include unfinished requests.
    var unfinished: [Int] = []
  }

  var title: String
  var xTitle: String
  /// The unit after a value of x where the plot is pointed at; nil to use ``xTitle`` there.
  var xUnit: String?
  var lines: [Line]
  /// The maximum of the x axis; nil to derive it from the data.
  var end: Double?
  /// Names for x = 0, 1, …, in place of numbers.
  var categories: [String] = []
  var bands: [(name: String, from: Double, until: Double)] = []
  var whiskers: [(x: Double, low: Double, high: Double)] = []
  /// Whether values that span more than a factor of 20 get a logarithmic axis.
  var allowsLogScale = false
  /// Whether both axes are logarithmic. All coordinates must then be positive.
  var isLogLog = false
  /// A vertical line, with its text in the legend.
  var violation: (text: String, time: Double)?

  var markup: Markup {
    let points = lines.flatMap(\.points).compactMap(\.self)
    var x = categories.isEmpty ? Axis(points.map(\.x), end: end) : Axis(categories)
    var y = Axis(points.map(\.y) + whiskers.map(\.high), allowsLogScale: allowsLogScale)
    if isLogLog {
      x = Axis(logTicksAt: points.map(\.x))
      y = Axis(logAround: points.map(\.y))
    }
    let percentage = Axis.percentage
    var svg = renderShadedIntervals(x)
    for (value, text) in y.ticks {
      let height = percentage(1 - y.relativePosition(value))
      svg +=
        "<line class='grid' x2='100%' y1='\(height)%' y2='\(height)%'/><text class='y' x='-6' y='\(height)%' dy='4'>\(text)</text>"
    }
    svg = "\(svg)\(renderLabels(of: x))"
    for (xValue, low, high) in whiskers {
      let left = percentage(x.relativePosition(xValue))
      svg +=
        "<line class='whisker' x1='\(left)%' x2='\(left)%' y1='\(percentage(1 - y.relativePosition(low)))%' y2='\(percentage(1 - y.relativePosition(high)))%'/>"
    }
    var legend: Markup = ""
    for (number, line) in lines.enumerated() {
      let style = line.isBound ? "bound" : "s\(line.isReference ? 6 : number % 7)"
      svg += "<g class='\(style)'>\(render(line, x, y))</g>"
      if line.isBound { continue }
      legend =
        "\(legend)<span><svg class='\(style)' width='26' height='8'><path d='M0 4H26'/></svg> \(line.name)</span> "
    }
    if lines.contains(where: { !$0.unfinished.isEmpty }) {
      legend = "\(legend)<span>× unfinished at the end</span> "
    }
    if let (text, time) = violation {
      let left = percentage(x.relativePosition(time))
      svg += "<line class='broken' x1='\(left)%' x2='\(left)%' y2='100%'/>"
      legend = "\(legend)<span class='bad'>┃ \(text)</span>"
    }
    let scale = isLogLog ? ", log-log" : y.isLogarithmic ? ", log scale" : ""
    return
      "<figure><figcaption><b>\(title)\(scale)</b> \(legend)</figcaption><div class='plot'><svg role='img' aria-label='\(title)'>\(svg)</svg>\(tips(along: x))</div></figure>"
  }

  private func render(_ line: Line, _ x: Axis, _ y: Axis) -> Markup {
    var path = ""
    var dots = [Markup]()
    for (index, point) in line.points.enumerated() {
      guard let point else { continue }
      let left = Axis.percentage(x.relativePosition(point.x))
      let top = Axis.percentage(1 - y.relativePosition(point.y))
      let starts = index == 0 || line.points[index - 1] == nil
      let ends = index == line.points.count - 1 || line.points[index + 1] == nil
      path += "\(starts ? "M" : "L")\(left) \(top)"
      if line.unfinished.contains(index) {
        dots.append(
          "<svg class='open' x='\(left)%' y='\(top)%'><path d='M-3-3L3 3M-3 3L3-3'/></svg>")
      } else if !line.isReference, line.points.count <= 16 || starts && ends {
        dots.append("<circle cx='\(left)%' cy='\(top)%' r='3'/>")
      }
      // The name stands at the end that has room for it.
      let isLeft = x.relativePosition(line.points.first??.x ?? 0) < 0.55
      if line.isBound, isLeft ? starts : ends {
        dots.append(
          "<text\(isLeft ? "" : " class='y'" as Markup) x='\(left)%' y='\(top)%' dy='\(hasRoomAbove(point.y, y) ? -4 : 12)'>\(line.name)</text>"
        )
      }
      if index == line.highlightedIndex {
        dots.append("<circle class='ring' cx='\(left)%' cy='\(top)%' r='8'/>")
      }
    }
    return "<svg viewBox='0 0 100 100' preserveAspectRatio='none'><path d='\(path)'/></svg>\(dots)"
  }

  /// Whether the name of a bound fits between it and the next bound, or the top of the plot.
  private func hasRoomAbove(_ value: Double, _ axis: Axis) -> Bool {
    let higher = lines.filter(\.isBound).compactMap { $0.points[0]?.y }.filter { $0 > value }
    return (higher.min().map(axis.relativePosition) ?? 1) - axis.relativePosition(value) > 0.12
  }

  /// Renders the numbers and the title below the x axis.
  func renderLabels(of axis: Axis) -> Markup {
    var svg: Markup = ""
    for (value, text) in axis.ticks {
      svg +=
        "<text class='x' x='\(NumberFormat.decimal(axis.relativePosition(value) * 100, decimals: 2))%' y='100%' dy='20'>\(text)</text>"
    }
    svg += "<text class='x' x='50%' y='100%' dy='38'>\(xTitle)</text>"
    return svg
  }

  /// Renders the shaded bands. Omits labels that could overlap on a narrow screen.
  func renderShadedIntervals(_ axis: Axis) -> Markup {
    var svg: Markup = ""
    var free: Double = 0
    for (name, from, until) in bands where axis.relativePosition(from) < 1 {
      let left = axis.relativePosition(from) * 100
      let right = axis.relativePosition(until) * 100
      svg +=
        "<rect class='band' x='\(NumberFormat.decimal(left, decimals: 2))%' width='\(NumberFormat.decimal(max(right - left, 0.3), decimals: 2))%' height='100%'><title>\(name)</title></rect>"
      let width = Double(name.count) * 2.8 + 2
      guard min(left, 105 - width) >= free else { continue }
      svg +=
        "<text x='\(NumberFormat.decimal(min(left, 105 - width), decimals: 2))%' y='-6'>\(name)</text>"
      free = left + width
    }
    return svg
  }
}

/// A plot axis, with tick marks at round numbers.
struct Axis {
  private(set) var ticks: [(value: Double, text: String)] = []
  private(set) var isLogarithmic = false
  private var low = 0.0
  private var high = 1.0

  init(_ names: [String]) {
    ticks = names.enumerated().map { (Double($0), $1) }
    low = -0.3
    high = Double(names.count) - 0.7
  }

  init(_ values: [Double], end: Double? = nil, allowsLogScale: Bool = false) {
    let minimum = values.min() ?? 0
    let maximum = end ?? values.max().flatMap { $0 > 0 ? $0 : nil } ?? 1
    let powers = sequence(first: 0.001) { $0 < 1e20 ? $0 * 10 : nil }
    var marks: [Double]
    if allowsLogScale, minimum >= 0.001, maximum > 20 * minimum {
      isLogarithmic = true
      let steps: [Double] = maximum > 1_000 * minimum ? [1] : [1, 3]
      let round = powers.flatMap { power in steps.map { $0 * power } }
      let first = round.last { $0 <= minimum } ?? minimum
      marks = round.filter { $0 >= first && $0 < maximum * 1.2 }
      low = marks[0]
      high = maximum * 1.2
    } else {
      let step = powers.flatMap { [$0, 2 * $0, 5 * $0] }.first { $0 * 5 >= maximum } ?? maximum
      high = end ?? (maximum / step).rounded(.up) * step
      marks = Array(stride(from: 0, through: high + step / 1_000, by: step))
    }
    ticks = Self.labelled(marks)
  }

  /// Creates a logarithmic axis over positive values, with ticks at those that have room.
  init(logTicksAt values: [Double]) {
    isLogarithmic = true
    low = (values.min() ?? 1) / 1.1
    high = (values.max() ?? 1) * 1.1
    var marks: [Double] = []
    for value in values.sorted()
    where marks.last.map({ relativePosition(value) - relativePosition($0) > 0.1 }) ?? true {
      marks.append(value)
    }
    ticks = Self.labelled(marks)
  }

  /// Creates a logarithmic axis between the round numbers that enclose positive values.
  init(logAround values: [Double]) {
    let minimum = values.min() ?? 1
    let maximum = values.max() ?? 1
    let steps: [Double] = maximum > 300 * minimum ? [1] : [1, 2, 5]
    let round = sequence(first: 0.001) { $0 < 1e20 ? $0 * 10 : nil }
      .flatMap { power in steps.map { $0 * power } }
    let first = round.last { $0 < minimum } ?? minimum / 2
    let last = round.first { $0 > maximum } ?? maximum * 2
    isLogarithmic = true
    low = first
    high = last
    ticks = Self.labelled(round.filter { $0 >= first && $0 <= last })
  }

  private static func labelled(_ marks: [Double]) -> [(value: Double, text: String)] {
    marks.map { mark in
      if mark >= 1e6 { return (mark, NumberFormat.decimal(mark / 1e6) + "M") }
      return (
        mark, mark >= 1e5 ? NumberFormat.decimal(mark / 1e3) + "k" : NumberFormat.decimal(mark)
      )
    }
  }

  /// The position of `value` along the axis, from 0 to 1.
  func relativePosition(_ value: Double) -> Double {
    let value = min(max(value, low), high)
    return isLogarithmic
      ? Self.naturalLogarithm(value / low) / Self.naturalLogarithm(high / low)
      : (value - low) / (high - low)
  }

  static func percentage(_ fraction: Double) -> String {
    NumberFormat.decimal(fraction * 100, decimals: 2)
  }

  /// Approximates the natural logarithm. The C library's result differs between machines.
  private static func naturalLogarithm(_ value: Double) -> Double {
    let z = (value.significand - 1) / (value.significand + 1)
    let square = z * z
    let series: Double = 1 + square / 3 + square * square / 5
    return Double(value.exponent) * 0.693_147 + 2 * z * series
  }
}
