/// A line chart.
///
/// Positions are percentages and text keeps its size, so one picture serves a phone and a wide screen, and the page's
/// style sheet colours it. The SVG of a plotting program has fixed colours, and text that shrinks with the picture.
struct Plot {
  /// A series. Each has its own colour and dash pattern.
  struct Line {
    var name: String
    /// Nil leaves a gap.
    var points: [(x: Double, y: Double)?]
    /// The position of a point that is circled.
    var ringed: Int?
  }

  var title: String
  var xTitle: String
  var lines: [Line]
  /// The right end of the x axis, if the data shall not decide it.
  var end: Double?
  /// Names for x = 0, 1, …, in place of numbers.
  var categories: [String] = []
  var bands: [(name: String, from: Double, until: Double)] = []
  var whiskers: [(x: Double, low: Double, high: Double)] = []
  /// Whether values that span more than a factor of 20 get a logarithmic axis.
  var allowsLogarithm = false

  var markup: Markup {
    let points = lines.flatMap(\.points).compactMap(\.self)
    let x = categories.isEmpty ? Axis(points.map(\.x), end: end) : Axis(categories)
    let y = Axis(points.map(\.y) + whiskers.map(\.high), allowsLogarithm: allowsLogarithm)
    func at(_ share: Double) -> String { Axis.text(share * 100, decimals: 2) }
    var svg = shades(x)
    for (value, text) in y.ticks {
      let height = at(1 - y.share(value))
      svg +=
        "<line class='grid' x2='100%' y1='\(height)%' y2='\(height)%'/><text class='y' x='-6' y='\(height)%' dy='4'>\(text)</text>"
    }
    for (value, text) in x.ticks {
      svg += "<text class='x' x='\(at(x.share(value)))%' y='100%' dy='20'>\(text)</text>"
    }
    svg += "<text class='x' x='50%' y='100%' dy='38'>\(xTitle)</text>"
    for (place, low, high) in whiskers {
      let left = at(x.share(place))
      svg +=
        "<line class='whisker' x1='\(left)%' x2='\(left)%' y1='\(at(1 - y.share(low)))%' y2='\(at(1 - y.share(high)))%'/>"
    }
    var legend: Markup = ""
    for (number, line) in lines.enumerated() {
      var (path, dots) = ("", [Markup]())
      for (index, point) in line.points.enumerated() {
        guard let point else { continue }
        let (left, top) = (at(x.share(point.x)), at(1 - y.share(point.y)))
        let starts = index == 0 || line.points[index - 1] == nil
        let ends = index == line.points.count - 1 || line.points[index + 1] == nil
        path += "\(starts ? "M" : "L")\(left) \(top)"
        if line.points.count <= 16 || starts && ends {
          dots.append("<circle cx='\(left)%' cy='\(top)%' r='3'/>")
        }
        if index == line.ringed {
          dots.append("<circle class='ring' cx='\(left)%' cy='\(top)%' r='8'/>")
        }
      }
      svg +=
        "<g class='s\(number % 7)'><svg viewBox='0 0 100 100' preserveAspectRatio='none'><path d='\(path)'/></svg>\(dots)</g>"
      legend =
        "\(legend)<span><svg class='s\(number % 7)' width='26' height='8'><path d='M0 4H26'/></svg> \(line.name)</span> "
    }
    let scale = y.isLogarithmic ? ", log scale" : ""
    return
      "<figure><figcaption><b>\(title)\(scale)</b> \(legend)</figcaption><div class='plot'><svg role='img' aria-label='\(title)'>\(svg)</svg></div></figure>"
  }

  /// The bands. One is named only if its name cannot touch the name before it, even on a phone.
  private func shades(_ axis: Axis) -> Markup {
    var (svg, free): (Markup, Double) = ("", 0)
    for (name, from, until) in bands where axis.share(from) < 1 {
      let (left, right) = (axis.share(from) * 100, axis.share(until) * 100)
      svg +=
        "<rect class='band' x='\(Axis.text(left, decimals: 2))%' width='\(Axis.text(max(right - left, 0.3), decimals: 2))%' height='100%'><title>\(name)</title></rect>"
      let width = Double(name.count) * 2.8 + 2
      guard min(left, 105 - width) >= free else { continue }
      svg += "<text x='\(Axis.text(min(left, 105 - width), decimals: 2))%' y='-6'>\(name)</text>"
      free = left + width
    }
    return svg
  }
}

/// A range of values with round ticks.
struct Axis {
  private(set) var ticks: [(value: Double, text: String)] = []
  private(set) var isLogarithmic = false
  private var low = 0.0
  private var high = 1.0

  init(_ names: [String]) {
    ticks = names.enumerated().map { (Double($0), $1) }
    (low, high) = (-0.3, Double(names.count) - 0.7)
  }

  init(_ values: [Double], end: Double? = nil, allowsLogarithm: Bool = false) {
    let (least, most) = (values.min() ?? 0, end ?? values.max().flatMap { $0 > 0 ? $0 : nil } ?? 1)
    let powers = sequence(first: 0.001) { $0 < 1e20 ? $0 * 10 : nil }
    var marks: [Double]
    if allowsLogarithm, least >= 0.001, most > 20 * least {
      isLogarithmic = true
      marks = powers.filter { $0 * 10 > least && $0 < most }
      (low, high) = (marks[0], most * 1.2)
    } else {
      let step = powers.flatMap { [$0, 2 * $0, 5 * $0] }.first { $0 * 5 >= most } ?? most
      high = end ?? (most / step).rounded(.up) * step
      marks = Array(stride(from: 0, through: high + step / 1_000, by: step))
    }
    ticks = marks.map {
      (
        $0,
        $0 >= 1e6
          ? Self.text($0 / 1e6) + "M" : $0 >= 1e5 ? Self.text($0 / 1e3) + "k" : Self.text($0)
      )
    }
  }

  /// Where a value lies, from 0 to 1.
  func share(_ value: Double) -> Double {
    let value = min(max(value, low), high)
    return isLogarithmic
      ? Self.log(value / low) / Self.log(high / low) : (value - low) / (high - low)
  }

  /// A number without trailing zeros.
  static func text(_ value: Double, decimals: Int = 3) -> String {
    var text = Quantity.thousandths(UInt64(min(max(value, 0) * 1_000, 1e19).rounded())).dropLast(
      3 - decimals)
    while text.last == "0" { text.removeLast() }
    return String(text.last == "." ? text.dropLast() : text)
  }

  /// The natural logarithm by a series, because the last digits of the C library's differ between machines.
  private static func log(_ value: Double) -> Double {
    let z = (value.significand - 1) / (value.significand + 1)
    let square = z * z
    let series: Double = 1 + square / 3 + square * square / 5
    return Double(value.exponent) * 0.693_147 + 2 * z * series
  }
}
