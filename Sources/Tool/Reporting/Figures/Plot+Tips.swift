extension Plot {
  /// A strip for each value of x, which shows the values there while the pointer is over it.
  ///
  /// The style sheet does that alone, so the page needs no script.
  func tips(along axis: Axis) -> Markup {
    var values: [Double: [Markup]] = [:]
    for line in lines where !line.isReference {
      for case (let index, let point?) in line.points.enumerated() {
        let bound: String = line.unfinished.contains(index) ? "≥ " : ""
        values[point.x, default: []].append("<br>\(line.name): \(bound)\(Self.rounded(point.y))")
      }
    }
    let places: [Double] = values.keys.sorted()
    let centres: [Double] = places.map(axis.relativePosition)
    let edges: [Double] = [0] + zip(centres, centres.dropFirst()).map { ($0 + $1) / 2 } + [1]
    let strips: [Markup] = places.enumerated().map { index, x in
      let place: String =
        xUnit.map { "\(Self.rounded(x)) \($0)" } ?? "\(xTitle): \(Self.rounded(x))"
      let title: String = categories.isEmpty ? place : categories[Int(x)]
      let side: Markup = edges[index + 1] > 0.55 ? " class='late'" : ""
      let left: String = Axis.percentage(edges[index])
      let width: String = Axis.percentage(edges[index + 1] - edges[index])
      return
        "<i\(side) style='left:\(left)%;width:\(width)%'><span>\(title)\(values[x] ?? [])</span></i>"
    }
    return "<div class='tips' aria-hidden='true'>\(strips)</div>"
  }

  private static func rounded(_ value: Double) -> String {
    value < 10 ? NumberFormat.decimal(value) : NumberFormat.decimal(value + 0.05, decimals: 1)
  }
}
