import NocturneKit

// Every drawn fault passes through here, so no source needs to know the fault model.
extension FaultGenerator {
  /// A kind of fault that was refused or cut short, with the reason. A hunt lists it as not tried.
  typealias Refusal = Named<String>

  /// Holds a fault against the fault model, and against the time at which progress is due.
  ///
  /// - Returns: The part of the fault that is allowed, and the reason if that is not all of it.
  func admit(_ drawn: Fault) -> (fault: Fault?, refusal: Refusal?) {
    var fault = drawn
    if fault.restarts { fault.nodes = fault.nodes.intersection(scenario.recoveringNodes) }
    let excess = edited.excess(of: fault.nodes.isEmpty ? drawn : fault).first?.refusal
    if let refusal = excess ?? refusalOfFaultyNodes(fault) { return (nil, refusal) }
    if fault.nodes.isEmpty || fault.separation?.others.contains([]) == true { return (nil, nil) }
    return clip(fault)
  }

  /// Adds the part of a fault that is allowed. Returns false if there is none.
  @discardableResult
  mutating func add(_ drawn: Fault) -> Bool {
    let (fault, refusal) = admit(drawn)
    if let refusal { refusals.append(refusal) }
    guard let fault else { return false }
    if case .store = fault.effect {
      guard attempt({ $0.add(fault) }) else { return false }
    } else {
      edited.add(fault)
    }
    addedCount += 1
    return true
  }

  /// Whether a message, a node or a store may be slower than the scenario says.
  var mayDelay: Bool { scenario.excess(of: Fault(.pause(), of: allNodes, until: .zero)).isEmpty }

  /// The time from which the scenario itself demands progress.
  var stabilisation: Ticks { edited.liveness?.after ?? edited.gst }

  private func refusalOfFaultyNodes(_ fault: Fault) -> Refusal? {
    guard fault.stopsForGood || !fault.behaviours.isEmpty else { return nil }
    let roles = edited.allowances
    guard let group = roles.first(where: { fault.nodes.contains(where: $0.nodes.contains) })?.group
    else { return nil }
    var trial = edited
    trial.add(fault)
    var faultyCount = 0
    var hasChanged = false
    for allowed in roles where allowed.group == group {
      let (byzantine, dead) = trial.faultyNodes(in: allowed)
      faultyCount += byzantine.count + dead.count
      if (byzantine, dead) == edited.faultyNodes(in: allowed) { continue }
      hasChanged = true
      if let excess = allowed.excess(byzantine: byzantine, dead: dead).first {
        return excess.refusal
      }
    }
    guard hasChanged else { return nil }
    if fault.stopsForGood, edited.operatorRules.contains(where: { $0.member != nil }) {
      return Refusal("dead \(group.plural)", "the operator changes the members")
    }
    let needsOne = demandsProgress || [.replicas, .clients].contains(group.role)
    return needsOne && faultyCount == group.count
      ? Refusal("faults of all \(group.plural)", "each role needs a correct node") : nil
  }

  /// Ends a fault by the time at which progress is due.
  private func clip(_ drawn: Fault) -> (fault: Fault?, refusal: Refusal?) {
    var fault = drawn
    // A node may stop for good after GST. That postpones the liveness phase that the hunt adds.
    let mayComeLate = fault.stopsForGood && edited.liveness == nil && mayMovePhase
    let due = mayComeLate ? .never : stabilisation
    if fault.trigger != nil, edited.liveness == nil {
      fault.trigger?.until = due
      return (due > .zero ? fault : nil, due < edited.duration ? lateFaults : nil)
    }
    guard case (let from, var until)? = fault.times else { return (fault, nil) }
    let refusal = until >= due && due < edited.duration ? lateFaults : nil
    switch fault.effect {
    case .byzantine: return (fault, nil)
    case .clock: return from <= due ? (fault, nil) : (nil, refusal)
    case .store(let kind, let store, let chance, let by):
      // The last slow write must be complete by then too.
      let end = min(due, edited.duration)
      let delay = min(by, Ticks((end - from).microseconds / 2))
      fault.effect = .store(kind, of: store, chance: chance, by: delay)
      until = min(until, end - delay)
    case .crash, .pause, .partition, .link:
      if fault.isEndless {
        fault.from = min(from, fault.stopsForGood ? due : .never, edited.duration)
        return (fault, nil)
      }
      until = min(until, due)
    }
    fault.until = until
    return (from < min(until, edited.duration) ? fault : nil, refusal)
  }

  private var lateFaults: Refusal {
    let time =
      edited.liveness == nil ? "after \(durationText(edited.gst))" : "in the liveness phase"
    return Refusal("outages and store faults " + time, "progress is due from then on")
  }
}

extension ExcessFault {
  fileprivate var refusal: FaultGenerator.Refusal { Named(text, assumption.rawValue) }
}
