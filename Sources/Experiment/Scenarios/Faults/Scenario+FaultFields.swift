import Determinism
import Faults
import Machine

// The translation between faults and the fields of a file.
extension Scenario {
  /// All faults, in the order of their fields. Link delays and chosen leaders are no faults.
  public package(set) var faults: [Fault] {
    get {
      var all = byzantine.map {
        Fault(.byzantine($0.behaviours), of: $0.nodes, from: $0.from, until: $0.until)
      }
      all += stores.flatMap(\.value.faults).map {
        Fault(
          .store($0.kind, of: $0.store, chance: $0.chance, by: $0.by), of: $0.nodes, from: $0.from,
          until: $0.until)
      }
      all += crashes.map { $0.fault(.crash) } + pauses.map { $0.fault(.pause(task: $0.task)) }
      all += partitionRules.map(\.fault) + triggers.map(\.asFault) + rounds.compactMap(\.fault)
      all += clocks.map {
        Fault(
          .clock(skew: $0.value.skew, drift: $0.value.drift), of: $0.value.nodes,
          from: $0.value.from, named: $0.name)
      }
      return all + linkRules.flatMap { $0.value.faults(named: $0.name) }
    }
    set {
      var rest = newValue
      (byzantine, crashes, pauses, partitionRules, triggers, clocks) = ([], [], [], [], [], [])
      for index in stores.indices { stores[index].value.faults = [] }
      // A partition that stays keeps its place beside its leader.
      rounds = rounds.compactMap { rule in
        guard let index = rule.fault.flatMap(rest.firstIndex) else {
          return rule.leader.map { RoundRule(rule.rounds, leader: $0) }
        }
        rest.remove(at: index)
        return rule
      }
      // So does a link rule, because later ones override it.
      let names = rest.filter { $0.field == "links" }.map(\.name)
      linkRules.removeAll { $0.value.isTimed && !names.contains($0.name) }
      for index in linkRules.indices { linkRules[index].value.messageFaults = [] }
      for fault in rest { add(fault) }
    }
  }

  /// Appends to ``faults``.
  ///
  /// - Precondition: A file can express the fault; see ``Fault/Start``.
  package mutating func add(_ fault: Fault) {
    if let trigger = fault.trigger { return triggers.append(FaultTrigger(fault, trigger)) }
    if case .rounds(let range) = fault.start, let separation = fault.separation {
      return rounds.append(RoundRule(range, fault.nodes, separation))
    }
    guard let (from, until) = fault.times else { preconditionFailure("no field has \(fault)") }
    var outage = Outage(fault.nodes, from: from, until: until)
    switch fault.effect {
    case .crash:
      if case .every(let period, _) = fault.start { outage.every = period }
      crashes.append(outage)
    case .pause(let task):
      outage.task = task
      pauses.append(outage)
    case .partition(let separation):
      let sides = [fault.nodes] + separation.others
      partitionRules.append(PartitionRule(separation.shape, sides: sides, from: from, until: until))
    case .byzantine(let behaviours):
      var group = ByzantineGroup(fault.nodes, behaviours)
      (group.from, group.until) = (from, until)
      byzantine.append(group)
    case .store(let kind, let store, let chance, let by):
      var added = StoreFault(
        kind, of: store, at: fault.nodes, from: from, until: until, chance: chance, by: by)
      added.isInByzantineSystem = faultModel.isByzantine
      stores[Int(store.index)].value.faults.append(added)
    case .clock(let skew, let drift):
      clocks.append(
        Named(fault.name, ClockFault(fault.nodes, skew: skew, drift: drift, from: from)))
    case .messages(let added): self[link: fault.name].messageFaults.append(added)
    case .links(var rule):
      (rule.from, rule.since, rule.until) = (fault.nodes, from, until)
      self[link: fault.name] = rule
    }
  }

  /// The path of a fault's item under `crashes:`, `pauses:` or `triggers:`, for a diagnostic.
  public func path(of fault: Fault) -> String {
    "\(fault.field).\(faults.filter { $0.field == fault.field }.firstIndex(of: fault) ?? 0)"
  }
}

extension Outage {
  fileprivate func fault(_ effect: Fault.Effect) -> Fault {
    var fault = Fault(effect, of: nodes, from: from, until: until)
    if every != .never { fault.start = .every(every, from: from) }
    return fault
  }
}

extension PartitionRule {
  fileprivate var fault: Fault {
    let separation = Fault.Separation(from: Array(sides.dropFirst()), partition.shape)
    return Fault(.partition(separation), of: sides.first ?? [], from: from, until: until)
  }
}

extension RoundRule {
  fileprivate var fault: Fault? {
    guard let first = sides.first else { return nil }
    var separation = Fault.Separation(
      from: Array(sides.dropFirst()), direction == .oneWay ? .oneWay : .symmetric)
    (separation.messages, separation.slots) = (messages, slots)
    var fault = Fault(.partition(separation), of: first)
    fault.start = .rounds(rounds)
    return fault
  }

  fileprivate init(_ rounds: ClosedRange<UInt64>, _ first: NodeSet, _ separation: Fault.Separation)
  {
    self.init(rounds)
    (sides, messages, slots) = ([first] + separation.others, separation.messages, separation.slots)
    direction = separation.shape == .oneWay ? .oneWay : .symmetric
  }
}

extension FaultTrigger {
  fileprivate var asFault: Fault {
    var trigger = Fault.Trigger(event, nth: occurrences)
    (trigger.delay, trigger.until) = (delay, until)
    let effect: Fault.Effect =
      switch fault {
      case .crash: .crash
      case .pause: .pause(task: task)
      case .isolate: .partition(.init(from: peers.map { [$0] } ?? []))
      }
    return Fault(effect, of: nodes, after: trigger, for: duration)
  }

  fileprivate init(_ fault: Fault, _ trigger: Fault.Trigger) {
    let action: Action =
      switch fault.effect {
      case .crash: .crash
      case .pause: .pause
      case .partition: .isolate
      case .byzantine, .store, .clock, .messages, .links:
        preconditionFailure("no trigger has \(fault)")
      }
    let length = if case .after(let length) = fault.end { length } else { Ticks.never }
    self.init(action, after: trigger.event, at: fault.nodes, for: length)
    (occurrences, delay, until) = (trigger.occurrences, trigger.delay, trigger.until)
    (task, peers) = (fault.task, fault.separation?.others.first)
  }
}

extension LinkRule {
  fileprivate func faults(named name: String) -> [Fault] {
    (isTimed ? [.links(self)] : messageFaults.map(Fault.Effect.messages)).map {
      Fault($0, of: from, from: since, until: until, named: name)
    }
  }

  /// The rule's random faults. A chance of 0 is none, and stays: it overrides earlier rules.
  package var messageFaults: [Fault.MessageFault] {
    get {
      var faults: [Fault.MessageFault] = []
      if let loss, loss != .never { faults.append(.loss(loss)) }
      if let duplicate, duplicate != .never { faults.append(.duplicate(duplicate)) }
      if let corrupt, corrupt != .never { faults.append(.corrupt(corrupt)) }
      if let reorder, reorder.chance != .never { faults.append(.reorder(reorder)) }
      return faults
    }
    set {
      for path in [\Self.loss, \.duplicate, \.corrupt] where self[keyPath: path] != .never {
        self[keyPath: path] = nil
      }
      if reorder?.chance != .never { reorder = nil }
      for fault in newValue {
        switch fault {
        case .loss(let chance): loss = chance
        case .duplicate(let chance): duplicate = chance
        case .corrupt(let chance): corrupt = chance
        case .reorder(let reordering): reorder = reordering
        }
      }
    }
  }
}
