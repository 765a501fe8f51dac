import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults

/// Detects fields that are set but cannot affect the run.
extension ScenarioValidator {
  func reportIneffectiveFields() {
    // After an error some values are placeholders, which would cause false diagnostics.
    guard !context.hasErrors else { return }
    if !scenario.usesDelta { section.reject([\.delta], "without 'gst' or 'liveness'") }
    for group in scenario.activeClientGroups where scenario.schedule == nil {
      guard let end = scenario.plannedEndTime(of: group.load), group.load.start > end else {
        continue
      }
      reportIneffectiveField(
        group.path.split(separator: ".").map(String.init) + ["load", "start"],
        "the load never starts",
        hint: "start it before \(durationText(end)), or raise 'duration'", isError: true)
    }
    // Warn once for the file, not for each seed.
    guard context.warnsOfIdleFields else { return }
    for group in scenario.activeClientGroups where scenario.schedule == nil {
      let end = scenario.duration - (group.load.drainTime ?? .zero)
      guard let cut = group.load.timedStages.first(where: { $0.time.upperBound > end }) else {
        continue
      }
      reportIneffectiveField(
        group.path.split(separator: ".").map(String.init) + ["load", "stages", cut.name],
        "the stage '\(cut.name)' lasts until \(durationText(cut.time.upperBound)), "
          + "but the load ends at \(durationText(end))",
        hint: "raise 'duration', or shorten the stages; a later stage would never begin")
    }
    checkOverriddenLinks()
    checkOverriddenBandwidth()
    let costs = scenario.costs + scenario.classes.flatMap(\.value.costs)
    if scenario.cores > 1, costs.allSatisfy({ $0.value == .zero }) {
      reportIneffectiveField(
        ["cores"], "'cores' has no effect: no work takes time", hint: "set 'costs'")
    }
    for field in ["crashes", "pauses", "partitions"] {
      warnIfStartsAfterRun([field], scenario[field: field].map(\.from))
    }
    // The steps of a schedule can go beyond the duration.
    guard scenario.schedule == nil else { return }
    warnIfStartsAfterRun(["operator"], scenario.operatorRules.map(\.time), of: "this request")
    warnIfStartsAfterRun(["byzantine"], scenario.byzantine.map(\.from))
    for rule in scenario.linkRules {
      warnIfStartsAfterRun(["links", rule.name], [rule.value.since], of: "this rule")
    }
    for rule in scenario[field: "clocks"] {
      warnIfStartsAfterRun(["clocks", rule.name], [rule.from])
    }
    if scenario.gst != .never { warnIfStartsAfterRun(["gst"], [scenario.gst], of: "synchrony") }
    for store in scenario.stores {
      let path = ["stores", store.name, "faults"]
      let faults = scenario.faults(ofStore: store.name)
      warnIfStartsAfterRun(path, faults.map(\.from))
      if let ineffective = faults.firstIndex(where: { $0.kind == .delay && $0.by == .zero }) {
        reportIneffectiveField(
          path + ["\(ineffective)"], "this fault delays no write",
          hint: "set 'by', as in 'by: 20 ms'")
      }
    }
  }

  /// Reports that the field at `path` has no effect. Points at its parent if the file omits the
  /// field.
  private func reportIneffectiveField(
    _ path: [String], _ message: String, hint: String, isError: Bool = false
  ) {
    context.report(
      .noEffect, section.node.location(of: path) ?? section.node.location,
      severity: isError ? .error : .warning, message, hint: hint)
  }

  private func warnIfStartsAfterRun(
    _ path: [String], _ times: [Ticks], of subject: String = "this fault"
  ) {
    guard let late = times.firstIndex(where: { $0 > scenario.duration }) else { return }
    reportIneffectiveField(
      path + ["\(late)"], "\(subject) begins after the end of the run",
      hint:
        "'duration' is \(durationText(scenario.duration)); a run goes on only to decide liveness")
  }

  /// Reports a bandwidth rule that is empty, or whose rate later rules replace at every node.
  private func checkOverriddenBandwidth() {
    var incoming = NodeSet()
    var outgoing = NodeSet()
    for (name, rule) in scenario.namedBandwidth.reversed().map({ ($0.name, $0.value) }) {
      func reportIfOverridden(_ key: String, _ covered: inout NodeSet) {
        defer { covered = covered.union(rule.nodes) }
        guard rule.nodes.subtracting(covered).isEmpty else { return }
        let path = ["bandwidth", name, key]
        reportIneffectiveField(
          path, "'\(key)' has no effect: later rules replace it at every node",
          hint: "'default' applies first, then the other rules in order",
          isError: context.overriddenPaths.contains(path))
      }
      if rule.nodes.isEmpty || rule.incoming == nil && rule.outgoing == nil {
        reportIneffectiveField(
          ["bandwidth", name], "this rule limits nothing", hint: "it needs nodes, and 'in' or 'out'"
        )
        continue
      }
      if rule.incoming != nil { reportIfOverridden("in", &incoming) }
      if rule.outgoing != nil { reportIfOverridden("out", &outgoing) }
    }
  }

  /// Reports a field of a link rule that later rules or regions replace on every link.
  ///
  /// This is a warning, as the field may be a fallback. It is an error if a case, a sweep or
  /// `--set` sets the field, because all its values would give the same run. It is also an error
  /// in a rule with times, which would count as a fault that has happened.
  private func checkOverriddenLinks() {
    let rules = scenario.links
    let names = scenario.namedLinks.map(\.name)
    guard let written = section.node["links"].flatMap(context.resolveReference),
      written.entries.count * rules.count * scenario.nodeCount <= 1 << 20
    else { return }
    let fields = zip(names, rules).map { name, rule in
      written[name].flatMap(context.resolveReference)?.entries.map(\.key)
        ?? (rule.delay == nil ? [] : ["delay"]) + (rule.bytesPerSecond == nil ? [] : ["bandwidth"])
    }
    for (index, rule) in rules.enumerated() {
      for entry in written[names[index]]?.entries ?? []
      where !["from", "to", "since", "until", "hold"].contains(entry.key)
        && entry.location != ParseContext.noLocation
      {
        let later = rules.indices.filter { $0 > index && fields[$0].contains(entry.key) }.map {
          rules[$0]
        }.filter { $0.since <= rule.since && $0.until >= rule.until }
        func affectsAnyLink(despite others: [LinkRule]) -> Bool {
          rule.from.contains { sender in
            let covering = others.filter { $0.from.contains(sender) }
            return !covering.reduce(rule.to.subtracting([sender])) { $0.subtracting($1.to) }.isEmpty
          }
        }
        guard !affectsAnyLink(despite: later), affectsAnyLink(despite: []) else { continue }
        context.report(
          .noEffect, entry.location,
          severity: rule.isTimed
            || context.overriddenPaths.contains(["links", names[index], entry.key])
            ? .error : .warning,
          "'\(entry.key)' has no effect: later rules or 'regions' replace it on every link",
          hint: "'default' applies first, then 'regions', then the other rules in order")
      }
    }
  }
}
