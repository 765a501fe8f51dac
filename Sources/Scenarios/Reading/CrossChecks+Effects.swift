import Determinism
import Diagnostics
import Faults

/// Fields that are written but would not change the run.
extension CrossChecks {
  func checkEffects() {
    // After an error some values are placeholders, which would cause false diagnostics.
    guard !reader.reading.findings.hasErrors else { return }
    if !reader.has(TopFields.gst), scenario.liveness == nil {
      reader.refuse([TopFields.delta], "without 'gst' or 'liveness'")
    }
    // Warn once for the file, not for each seed.
    guard reader.reading.listsSettings else { return }
    checkOverriddenLinks()
    let starts = [
      ("crashes", scenario.crashes.map(\.from)), ("pauses", scenario.pauses.map(\.from)),
      ("partitions", scenario.partitions.map(\.from)),
    ]
    for (field, times) in starts {
      guard let late = times.firstIndex(where: { $0 > scenario.duration }) else { continue }
      reader.reading.report(
        .noEffect, reader.node.at([field, "\(late)"])?.place ?? reader.node.place,
        severity: .warning,
        "this fault begins after the end of the run",
        hint: "'duration' is \(durationText(scenario.duration))")
    }
  }

  /// Reports a field of a link rule that later rules or regions replace on every link.
  ///
  /// In the file it may be a fallback, and gets a warning. To vary it is an error, as all values give the same run.
  private func checkOverriddenLinks() {
    let (reading, rules) = (reader.reading, scenario.links)
    guard let written = reader.node[TopFields.links.name].flatMap(reading.resolved),
      written.entries.count * rules.count * scenario.nodeCount <= 1 << 20
    else { return }
    let fields = rules.map { rule in
      written[rule.name].flatMap(reading.resolved)?.entries.map(\.key)
        ?? (rule.delay == nil ? [] : ["delay"]) + (rule.bytesPerSecond == nil ? [] : ["bandwidth"])
    }
    for (index, rule) in rules.enumerated() {
      for entry in written[rule.name]?.entries ?? []
      where entry.key != "from" && entry.key != "to" && entry.place != Reading.nowhere {
        let later = rules.indices.filter { $0 > index && fields[$0].contains(entry.key) }.map {
          rules[$0]
        }
        func reachesLink(despite others: [LinkRule]) -> Bool {
          rule.from.contains { sender in
            let covering = others.filter { $0.from.contains(sender) }
            return !covering.reduce(rule.to.subtracting([sender])) { $0.subtracting($1.to) }.isEmpty
          }
        }
        guard !reachesLink(despite: later), reachesLink(despite: []) else { continue }
        reading.report(
          .noEffect, entry.place,
          severity: reading.pinned.contains(["links", rule.name, entry.key]) ? .error : .warning,
          "'\(entry.key)' has no effect: later rules or 'regions' replace it on every link",
          hint: "'default' applies first, then 'regions', then the other rules in order")
      }
    }
  }
}
