import NocturneDeterminism
import NocturneOutcomes

/// A chart with one band for each node, which shows the node's modes over time.
struct ModeBands: Figure {
  static let maxBands = 32
  /// The height of a band with the space around it, in pixels. Faults show through the space.
  private static let rowHeight = 28

  let history: ModeHistory
  /// The names of all modes, in the order of their colours.
  let modes: [String]
  /// The plot whose time axis and shaded faults the chart shares.
  let timeline: Plot

  var markup: Markup {
    let axis = Axis([], end: timeline.end)
    let bands = history.bands.prefix(Self.maxBands)
    var svg = timeline.renderShadedIntervals(axis)
    for (row, band) in bands.enumerated() {
      svg += render(band, top: row * Self.rowHeight + 5, axis)
    }
    let drawn = bands.flatMap(\.spans).map(\.state)
    let legend = (modes.map(ModeHistory.State.mode) + [.down, .mixed]).filter(drawn.contains).map {
      "<span><svg width='14' height='10'><rect class='\(style(of: $0))' width='14' height='10'/></svg> \($0.name)</span> "
        as Markup
    }
    let footnote: Markup = bands.contains(where: \.isByzantine) ? "<span>* Byzantine</span>" : ""
    return
      "<figure><figcaption><b>Mode of each node</b> \(legend)\(footnote)</figcaption><div class='plot' style='height:\(bands.count * Self.rowHeight)px'><svg role='img' aria-label='Mode of each node'>\(svg)\(timeline.renderLabels(of: axis))</svg></div></figure>"
  }

  private func render(_ band: ModeHistory.Band, top: Int, _ axis: Axis) -> Markup {
    func position(_ time: Ticks) -> Double {
      axis.relativePosition(Double(time.microseconds) / 1e6) * 100
    }
    var svg: Markup =
      "<text class='y' x='-6' y='\(top + 13)'>\(band.node)\(band.isByzantine ? "*" : "")</text>"
    // Long spans are drawn first, so that they do not cover a short one that was widened.
    for (state, from, until) in history.intervals(of: band).sorted(by: {
      $0.until - $0.from > $1.until - $1.from
    }) where state != .unreported {
      let left = NumberFormat.decimal(position(from))
      let width = position(until) - position(from)
      let times = [from, until].map { NumberFormat.seconds($0.microseconds) }
      svg +=
        "<rect class='\(style(of: state))' x='\(left)%' y='\(top)' width='\(NumberFormat.decimal(max(width, 0.3)))%' height='18'><title>\(state.name), \(times[0]) to \(times[1])</title></rect>"
      // A letter takes about 0.8 % of a full page. A narrow page hides the names.
      guard width >= 0.8 * Double(state.name.count + 1) else { continue }
      svg +=
        "<svg class='clip' x='\(left)%' y='\(top)' width='\(NumberFormat.decimal(width))%' height='18'><text class='in' x='3' y='13'>\(state.name)</text></svg>"
    }
    return svg
  }

  private func style(of state: ModeHistory.State) -> String {
    guard case .mode(let name) = state else { return state == .down ? "down" : "mixed" }
    return "m\((modes.firstIndex(of: name) ?? 0) % 6)"
  }
}
