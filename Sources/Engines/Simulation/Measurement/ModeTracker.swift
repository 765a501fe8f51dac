import NocturneDeterminism
import NocturneOutcomes

/// Records the modes of one node. Its totals stay exact when the band merges short spans.
struct ModeTracker {
  private(set) var band = ModeHistory.Band()
  /// The number of mode changes. A restart counts only if the node then reports another mode.
  private(set) var changes: UInt64 = 0
  /// The first entry into each mode and the time spent in it, in microseconds.
  private(set) var totals = OrderedMap<String, (first: UInt64, time: UInt64)>()
  private var lastMode: String?
  /// The start of the time in `lastMode` that is not in `totals` yet; nil after a crash.
  private var since: UInt64?

  mutating func enter(_ mode: String, at now: UInt64) {
    closeInterval(at: now)
    if let lastMode, lastMode != mode { changes += 1 }
    if totals[mode] == nil { totals[mode] = (now, 0) }
    lastMode = mode
    since = now
    band.append(.mode(mode), at: Ticks(now))
  }

  /// Records a crash or a restart of a node that has reported a mode.
  mutating func interrupt(by state: ModeHistory.State, at now: UInt64) {
    if lastMode == nil { return }
    closeInterval(at: now)
    band.append(state, at: Ticks(now))
  }

  mutating func closeInterval(at now: UInt64) {
    if let lastMode, let since { totals[lastMode]?.time += now - since }
    since = nil
  }
}

extension PerformanceMeter {
  /// Writes the mode history of a finished run, and the mode figures of its correct nodes.
  @inline(never)
  func writeModes(
    of record: inout RunRecord, until end: UInt64,
    hosts: [(name: String, cores: Int, isCorrect: Bool)]
  ) {
    var bands = [ModeHistory.Band]()
    var changes = UInt64(0)
    var totals = OrderedMap<String, (first: UInt64, time: UInt64)>()
    for (node, host) in zip(nodes, hosts) where !node.modes.band.spans.isEmpty {
      var modes = node.modes
      var band = node.modes.band
      band.node = host.name
      band.isByzantine = !host.isCorrect
      bands.append(band)
      guard host.isCorrect else { continue }
      modes.closeInterval(at: end)
      changes += modes.changes
      for (mode, own) in zip(modes.totals.keys, modes.totals.values) {
        let others = totals[mode] ?? (.max, 0)
        totals[mode] = (min(own.first, others.first), own.time + others.time)
      }
    }
    if bands.isEmpty { return }
    record.measured.modes = ModeHistory(seed: record.seed, until: Ticks(end), bands: bands)
    if totals.isEmpty { return }
    let whole = totals.values.reduce(0) { $0 + $1.time }
    record.measured.ranges.append(FigureRange("modes.changes", changes))
    for (mode, total) in zip(totals.keys, totals.values) {
      record.measured.ranges += [
        FigureRange("modes.\(mode).first", total.first),
        FigureRange("modes.\(mode).share", total.time, of: whole),
      ]
    }
  }
}
