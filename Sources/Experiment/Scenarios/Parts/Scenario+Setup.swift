import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

// What a scenario simulates, in the words of a report.
extension Scenario {
  package var setup: CaseSetup {
    var setup = CaseSetup()
    setup.system = system
    setup.nodes = countByRole(NodeSet(0..<nodeCount))
    setup.regions = regions.map { CaseSetup.Region($0.name, countByRole($0.value)) }
    setup.replicas = cluster.replicas
    setup.quorum = cluster.replicas == 0 ? 0 : cluster.quorum
    setup.stake = cluster.stake
    setup.computesInNoTime = names.declared.computesInNoTime
    setup.clients = clientNodes.count
    setup.loads = activeClientGroups.map(describe)
    setup.stages = stagesOfAllClients
    setup.hardware = hardwareText
    setup.network = networkText
    setup.duration = duration
    setup.warmup = warmup
    setup.drawn = draw.map(\.name)
    let planned: [PlannedFault] = plannedFaults
    setup.faults = planned.map { CaseSetup.PlannedFault($0.window, text: describe($0)) }
    if knowsWhoIsConnected { setup.stretches = stretches(of: planned) }
    setup.otherFaults = faults.compactMap(describeUnplanned).withoutDuplicates
    return setup
  }

  private func countByRole(_ nodes: NodeSet) -> [CaseSetup.Nodes] {
    groups.map { group in
      let own: NodeSet = group.nodes.intersection(nodes)
      var counted = CaseSetup.Nodes(own.count, singular: group.singular, plural: group.plural)
      if group.role == .replicas, !cluster.stake.isEmpty { counted.stake = cluster.stake(of: own) }
      return counted
    }.filter { $0.count > 0 }
  }

  private var stagesOfAllClients: [CaseSetup.Stage] {
    var all: [CaseSetup.Stage] = []
    for group in activeClientGroups {
      let share: UInt64 = UInt64(group.count * group.load.batchSize)
      for stage in group.load.timedStages {
        let index: Int = all.firstIndex { $0.name == stage.name } ?? all.count
        if index == all.count {
          all.append(.init(stage.name, from: stage.time.lowerBound, until: stage.time.upperBound))
        }
        for (sum, level) in [(\CaseSetup.Stage.first, stage.first), (\.last, stage.last)] {
          let rate: UInt128 = UInt128(level.steps) * UInt128(share)
          all[index][keyPath: sum] = UInt64(clamping: UInt128(all[index][keyPath: sum]) + rate)
        }
      }
    }
    return all
  }

  private var hardwareText: String {
    let prices: [String] = costs.filter { $0.value != .zero }.map {
      "\($0.name) \(FieldType<CPUTime>.cpuTime.write($0.value, ParseContext()).flowText)"
    }
    let more: [String] = prices.count > 3 ? ["and \(prices.count - 3) more"] : []
    let parts: [String?] = [
      prices.isEmpty
        ? nil
        : "\(cores) \(cores == 1 ? "core" : "cores") a node, with the costs "
          + (prices.prefix(3) + more).joined(separator: ", "),
      classes.isEmpty ? nil : "some nodes have hardware of their own",
      bandwidth.isEmpty && links.allSatisfy { $0.bytesPerSecond ?? 0 == 0 }
        ? nil : "limited bandwidth",
    ]
    return parts.compactMap(\.self).joined(separator: "; ")
  }

  private var networkText: String {
    let own: Int = linkEntries.count { $0.name != "default" && !$0.value.isTimed }
    let rules: String = own == 0 ? "" : ", with \(own) further \(own == 1 ? "rule" : "rules")"
    guard regions.isEmpty else { return "delays from the round trips between regions" + rules }
    let delay: Delay = defaultLink.delay ?? .none
    let text: String = FieldType<Delay>.delay.write(delay, ParseContext()).flowText
    return "a one-way delay of \(text.count > 60 ? "several values" : text)" + rules
  }

  private func describe(_ group: ClientGroup) -> String {
    let load: ClientLoadSettings = group.load
    let each: String = group.count == 1 ? "" : " for each client"
    var text: String
    if let times = load.eventTimes {
      text = "\(times.joined().count) events at their own times"
    } else if load.model == .closed {
      text = "\(load.outstanding) in flight\(each), with a new request after each answer"
    } else {
      let stages: [String] = load.timedStages.map {
        $0.first == $0.last
          ? "\($0.name) at \($0.first.text)" : "\($0.name) from \($0.first.text) to \($0.last.text)"
      }
      let what: String =
        switch load.pattern {
        case .constant: "evenly spaced requests"
        case .poisson: "requests at random times"
        case .burst: "bursts of \(load.burst) requests"
        }
      text =
        stages.isEmpty
        ? "\(what), \(load.rate)\(each)" : "\(what)\(each): " + stages.joined(separator: ", ")
      if load.start > .zero { text += ", from \(durationText(load.start)) on" }
    }
    if let commands = load.commands, load.eventTimes == nil {
      text += ", \(commands) in all\(each)"
    }
    let kinds = zip(names.declared.requestKinds, group.mix).filter { $1 > 0 }
    if group.mix.count > 1 {
      let total: Int = kinds.reduce(0) { $0 + $1.1 }
      let shares: [String] = kinds.prefix(6).map { "\(($1 * 200 / total + 1) / 2) % \($0)" }
      text += " (\(shares.joined(separator: ", "))\(kinds.count > 6 ? ", …" : ""))"
    }
    return group.name.map { "\($0) (\(group.count)): \(text)" } ?? text
  }

  private func describe(_ planned: PlannedFault) -> String {
    let nodes: String = planned.sides[0] == "all" ? "all nodes" : planned.sides[0]
    let others: String = planned.sides.dropFirst().joined(separator: " and ")
    guard let fault = planned.fault else {
      let change = planned.window.kind == "hold" ? "held their messages" : "had other settings"
      return "the links from \(nodes) to \(others) \(change)"
    }
    // A region and a single node are singular.
    let isOne: Bool =
      fault.nodes.count == 1 || regions.count > 1 && regions.contains { $0.value == fault.nodes }
    let subject = "\(nodes) \(isOne ? "was" : "were")"
    return switch fault.effect {
    case .crash: "\(subject) down"
    case .pause(let task): task == nil ? "\(subject) paused" : "a task of \(nodes) was paused"
    case .partition(let separation) where separation.shape == .oneWay:
      "no message passed from \(nodes) to \(others)"
    case .partition(let separation):
      "\(subject) \(separation.shape == .symmetric ? "" : "repeatedly ")cut off from \(others)"
    case .byzantine(let behaviours):
      "\(subject) Byzantine"
        + (behaviours.isEmpty ? "" : " (\(behaviours.map(\.kind).joined(separator: ", ")))")
    case .clock: "the clock was wrong at \(nodes)"
    case .store, .link: "a store had the fault '\(planned.window.kind)' at \(nodes)"
    }
  }

  private func describeUnplanned(_ fault: Fault) -> String? {
    if fault.trigger != nil { return "faults that follow an event" }
    if fault.rounds != nil { return "partitions of single rounds" }
    return switch fault.linkEffect {
    case .loss(let chance) where chance != .never: "\(chance.percentText) lost messages"
    case .duplicate(let chance) where chance != .never: "\(chance.percentText) duplicated messages"
    case .corrupt(let chance) where chance != .never: "\(chance.percentText) corrupted messages"
    case .reorder: "reordered messages"
    default: nil
    }
  }

}
