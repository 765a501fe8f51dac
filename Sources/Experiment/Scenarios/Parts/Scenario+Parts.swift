import NocturneDeterminism
import NocturneDiagnostics
import NocturneOutcomes

// The parts of a run that have figures of their own.
extension Scenario {
  /// - Parameter windows: The scenario's ``faultWindows``.
  package func parts(around windows: [FaultWindow]) -> [PartPlan] {
    if names.declared.stages.isEmpty { return [] }
    let regional: [PartPlan] = regions.compactMap { region in
      let clients: NodeSet = region.value.intersection(clientNodes)
      return clients.isEmpty ? nil : PartPlan(RunPart(region.name, .region), clients: clients)
    }
    let kinds: [PartPlan] = names.requestParts.enumerated().compactMap { kind, name in
      activeClientGroups.contains { $0.mix[kind] > 0 }
        ? PartPlan(RunPart(name, .request), requestKind: kind) : nil
    }
    let named: [PartPlan] = stageParts + groupParts + regional + kinds
    let taken: [String] = named.map(\.part.name) + names.declared.stages
    return faultParts(windows).filter { !taken.contains($0.name) }.map { PartPlan($0) } + named
  }

  /// The name of each fault in its parts, such as `crash` and `crash-2`. Empty if it has none.
  private func partNames(of windows: [FaultWindow]) -> [String] {
    windows.indices.map { index in
      let kind: String = windows[index].kind
      let earlier: Int = windows[..<index].count { $0.kind == kind && !$0.isConstant }
      return windows[index].isConstant
        ? "" : FigureRange.hyphenated(kind.lowercased()) + (earlier == 0 ? "" : "-\(earlier + 1)")
    }
  }

  private func faultParts(_ windows: [FaultWindow]) -> [RunPart] {
    zip(windows, partNames(of: windows)).flatMap { window, name -> [RunPart] in
      if name.isEmpty { return [] }
      let previous: Ticks = windows.map(\.until).filter { $0 <= window.from }.max() ?? .zero
      let next: Ticks = windows.map(\.from).filter { $0 >= window.until }.min() ?? .never
      let times: [Ticks] = [previous, window.from, window.until, next]
      return RunPart.Kind.aroundFault.enumerated().map { index, kind in
        RunPart("\(kind.rawValue)-\(name)", kind, from: times[index], until: times[index + 1])
      }.filter { max($0.from, warmup) < $0.until }
    }
  }

  /// Groups that share the name of a stage also share its times, and its part.
  private var stageParts: [PartPlan] {
    var plans: [PartPlan] = []
    for group in activeClientGroups {
      for stage in group.load.timedStages
      where stage.time.lowerBound < duration && warmup < stage.time.upperBound {
        let index: Int = plans.firstIndex { $0.part.name == stage.name } ?? plans.count
        if index == plans.count {
          let time: Range<Ticks> = stage.time
          plans.append(
            PartPlan(RunPart(stage.name, .stage, from: time.lowerBound, until: time.upperBound)))
        }
        plans[index].clients = group.nodes.union(plans[index].clients ?? [])
      }
    }
    return plans
  }

  /// A group has times only if it sends for less than the whole load.
  private var groupParts: [PartPlan] {
    let groups: [ClientGroup] = activeClientGroups
    let start: Ticks? = groups.map(\.load.start).min()
    return groups.compactMap { group in
      guard let name = group.name else { return nil }
      var part = RunPart(name, .group)
      let end: Ticks? = plannedEndTime(of: group.load)
      if group.load.start != start { part.from = group.load.start }
      if let end, end < loadEnd ?? duration { part.until = end }
      return PartPlan(part, clients: group.nodes)
    }
  }
}

extension SystemSchema {
  /// Whether a name is already the prefix of some figures.
  func hasFigures(under name: String, besides count: Int = 0) -> Bool {
    (stages + parts).count { $0 == name } > count
      || Self.commonFigures.contains { $0.name.hasPrefix(name + ".") }
  }

  /// Each kind of request gives its name to its part. If that is taken, the part gets a suffix.
  var namesOfRequestParts: [String] {
    if requestKinds.count < 2 { return [] }
    return requestKinds.map { kind in
      let name: String = FigureRange.hyphenated(kind.replacing(".", with: " "))
      let isTaken: Bool = hasFigures(under: name) || Self.commonFigures.contains { $0.name == name }
      return isTaken ? name + "-requests" : name
    }
  }

  /// Finds the figures of the declared parts, and of those with names such as `during-crash`.
  func parts(boundedIn tree: YAMLNode, _ context: ParseContext) -> [Named<SourceRange>] {
    func keys(_ node: YAMLNode?, depth: Int) -> [YAMLEntry] {
      let entries = context.withoutReporting { node.flatMap(context.resolveReference) }?.entries
      return (entries ?? []).flatMap { [$0] + (depth > 1 ? keys($0.value, depth: depth - 1) : []) }
    }
    var found: [Named<SourceRange>] = []
    for entry in ["expect", "paper", "scaling"].flatMap({ keys(tree[$0], depth: 2) }) {
      let name = String(entry.key.prefix { $0 != "." })
      let isOfFault: Bool = RunPart.Kind.aroundFault.contains { name.hasPrefix($0.rawValue + "-") }
      let isPart: Bool = parts.contains(name) || isOfFault && !hasFigures(under: name)
      if isPart, !stages.contains(name), name != entry.key {
        found.append(Named(entry.key, entry.location))
      }
    }
    return found
  }
}

extension ScenarioValidator {
  /// The name of a group or of a stage is a prefix of figures, so it must be unambiguous.
  func checkNamesOfParts() {
    // The scenario's parts are among the stages too.
    func isTaken(_ name: String) -> Bool { context.system.hasFigures(under: name, besides: 2) }
    func report(_ path: [String], _ message: String, hint: String) {
      let entry = section.node.descendant(path.dropLast())?.entries.first { $0.key == path.last }
      context.report(
        .badName, entry?.location ?? section.location(of: \.clients), message, hint: hint)
    }
    var stages: [ClientLoadSettings.TimedStage] = []
    for group in scenario.clientGroups {
      let path: [String] = group.path.split(separator: ".").map(String.init)
      let taken = "already names a stage, region or figure"
      if let name = group.name, isTaken(name) {
        report(path, "'\(name)' \(taken)", hint: "rename the group")
      }
      for stage in group.load.timedStages {
        let own: [String] = path + ["load", "stages", stage.name]
        if isTaken(stage.name) {
          report(own, "'\(stage.name)' \(taken)", hint: "rename this stage of the load")
        } else if stages.contains(where: { $0.name == stage.name && $0.time != stage.time }) {
          report(
            own, "another group has the stage '\(stage.name)' at other times",
            hint: "rename it, or give both the same times")
        }
        stages.append(stage)
      }
    }
  }

  /// Refuses a bound on a part that the case does not have.
  func checkBoundedParts() {
    // A hunt or a draw may remove a fault or a client, so only the file is held to this.
    guard context.warnsOfIdleFields, !context.hasErrors, !context.names.boundedParts.isEmpty
    else { return }
    let parts: [RunPart] = scenario.parts(around: scenario.faultWindows).map(\.part)
    let known: [String] = parts.map(\.name)
    for figure in context.names.boundedParts {
      let part = Named(String(figure.name.prefix { $0 != "." }), figure.value)
      if let found = parts.first(where: { $0.name == part.name }) {
        guard figure.name.hasSuffix(".censored"), !found.canHaveUnfinished else { continue }
        context.report(
          .noEffect, part.value, "'\(part.name)' follows its requests only until the next fault",
          hint: "bound the unfinished requests during that fault, or those of the whole run")
        continue
      }
      let isOfFault: Bool = RunPart.Kind.aroundFault.contains { part.name.hasPrefix("\($0)-") }
      // A draw may add the clients or the kind that the file lacks.
      guard isOfFault || scenario.draw.isEmpty else { continue }
      let reason: String =
        isOfFault
        ? "it needs such a fault with fixed times in this case"
        : "it has no requests after the warm-up"
      context.report(
        .unknownExpectation, part.value, "the run has no part '\(part.name.prefix(60))': \(reason)",
        hint: known.isEmpty
          ? "put the bound under 'expect' of a case that has this part"
          : DidYouMean.hint(for: part.name, among: known, kind: "parts"))
    }
  }
}
