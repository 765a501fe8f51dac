import NocturneDeterminism

/// The modes that the nodes of one run reported, over time.
@Canonical
package struct ModeHistory: Canonical {
  /// The seed of the run. Of several runs, the history of the lowest seed is kept.
  package var seed: UInt64
  /// The end of the run, and so of each band's last span.
  package var until: Ticks
  /// One band for each node that reported a mode.
  package var bands: [Band]

  package init(seed: UInt64, until: Ticks, bands: [Band]) {
    self.seed = seed
    self.until = until
    self.bands = bands
  }

  /// The state of a node during a span.
  @Canonical
  package enum State: Canonical, Equatable {
    case mode(String)
    /// The node has crashed.
    case down
    /// The node has restarted, and has not reported a mode yet.
    case unreported
    /// Several short spans, which were merged to save memory.
    case mixed

    /// The name in reports.
    package var name: String {
      switch self {
      case .mode(let name): name
      case .down: "down"
      case .unreported: "unreported"
      case .mixed: "rapid changes"
      }
    }
  }

  /// A state that lasts until the next span begins.
  @Canonical
  package struct Span: Canonical {
    package var from: Ticks
    package var state: State
  }

  /// The states of one node.
  @Canonical
  package struct Band: Canonical {
    package static let maxSpans = 128

    package var node = ""
    package var isByzantine = false
    package private(set) var spans: [Span] = []

    package init() {}

    /// Begins a span. Beyond ``maxSpans``, the two shortest finished neighbours are merged.
    package mutating func append(_ state: State, at now: Ticks) {
      if spans.last?.state == .unreported, spans.last?.from == now { spans.removeLast() }
      if spans.last?.state != state { spans.append(Span(from: now, state: state)) }
      func pairLength(_ index: Int) -> Ticks { spans[index + 2].from - spans[index].from }
      guard spans.count > Self.maxSpans,
        let shortest = spans.indices.dropLast(2).min(by: { pairLength($0) < pairLength($1) })
      else { return }
      spans[shortest].state = .mixed
      spans.remove(at: shortest + 1)
    }
  }

  /// Returns the spans of a band with their ends.
  package func intervals(of band: Band) -> [(state: State, from: Ticks, until: Ticks)] {
    zip(band.spans, band.spans.dropFirst().map(\.from) + [until]).map { ($0.state, $0.from, $1) }
  }
}
