import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// Something that a scenario does to its nodes, and that a milder scenario can do without.
package enum FaultItem: Equatable, Sendable {
  case fault(Fault)
  case request(OperatorRule)
  /// A rule of `links:` that changes the delays for a while, or that a hunt has added.
  case slowLinks(Named<LinkRule>)

  /// Whether it comes by chance. Any run without it is then a run of its scenario too.
  package var isRandom: Bool {
    guard case .fault(let fault) = self else { return false }
    return switch fault.effect {
    case .link(.loss(let chance), _), .link(.duplicate(let chance), _),
      .link(.corrupt(let chance), _), .store(_, _, let chance, _):
      chance != .always
    case .link(.reorder(let reordering), _): reordering.chance != .always
    case .link(.hold, _), .crash, .pause, .partition, .byzantine, .clock: false
    }
  }
}

extension Named<LinkRule> {
  /// Begins the name of a rule by which a hunt makes links slow for the whole run.
  package static let slowForGoodPrefix = "asynchrony"

  var isSlowForGood: Bool { name.hasPrefix(Self.slowForGoodPrefix) }

  fileprivate var isSlow: Bool {
    isSlowForGood || value.isTimed && (value.delay ?? value.jitter ?? value.relay) != nil
  }
}

extension Fault {
  /// Whether it stops a node for good, or loses the last messages of these dead nodes.
  package func belongsToDeath(of dead: NodeSet) -> Bool {
    stopsForGood || separation != nil && times?.until == .never && nodes.subtracting(dead).isEmpty
  }
}

extension Scenario {
  package var faultItems: [FaultItem] {
    faults.map(FaultItem.fault) + operatorRules.map(FaultItem.request)
      + linkRules.filter(\.isSlow).map(FaultItem.slowLinks)
  }

  /// Whether it has each of these items.
  package func has(_ items: [FaultItem]) -> Bool {
    items.isEmpty || items.allSatisfy(faultItems.contains)
  }

  /// Removes some items. The result is not validated.
  package mutating func removeFaultItems(where isRemoved: (FaultItem) -> Bool) {
    faults.removeAll { isRemoved(.fault($0)) }
    operatorRules.removeAll { isRemoved(.request($0)) }
    linkRules = linkRules.compactMap { rule in
      guard rule.isSlow, isRemoved(.slowLinks(rule)) else { return rule }
      var plain = rule
      plain.value.delay = nil
      plain.value.jitter = nil
      plain.value.relay = nil
      let hasFaults = self[field: "links"].contains { $0.name == rule.name }
      return plain.value.isEmpty && !hasFaults ? nil : plain
    }
  }

  /// The place of an item in the file, such as `crashes.0` or `links.default.loss`.
  package func path(of item: FaultItem) -> String {
    switch item {
    case .request(let rule): return "operator.\(operatorRules.firstIndex(of: rule) ?? 0)"
    case .slowLinks(let rule): return "links.\(rule.name).delay"
    case .fault(let fault):
      switch fault.effect {
      case .link(let effect, _): return "links.\(fault.name).\(effect.key)"
      case .store(_, let store, _, _):
        let own = self[field: "stores"].filter {
          if case .store(_, store, _, _) = $0.effect { true } else { false }
        }
        return "stores.\(stores[Int(store.index)].name).faults.\(own.firstIndex(of: fault) ?? 0)"
      case .crash, .pause, .partition, .byzantine, .clock:
        return fault.name.isEmpty ? path(of: fault) : "\(fault.field).\(fault.name)"
      }
    }
  }

  /// The kind of fault that a bug needs if it needs this item; nil if it counts as no fault.
  ///
  /// - Parameter forProgress: Only progress distinguishes a lost message from a late one.
  package func need(for item: FaultItem, forProgress: Bool) -> SavedBug.Need? {
    switch item {
    case .fault(let fault): need(for: fault, forProgress: forProgress)
    case .request: .request
    case .slowLinks: forProgress ? .delay : .lossOrDelay
    }
  }

  func need(for fault: Fault, forProgress: Bool) -> SavedBug.Need? {
    let lost: SavedBug.Need = forProgress ? .loss : .lossOrDelay
    let late: SavedBug.Need = forProgress ? .delay : .lossOrDelay
    switch fault.effect {
    case _ where fault.isEndless && fault.belongsToDeath(of: nodesThatMayStop): return .death
    case .byzantine: return .byzantine
    case .crash: return .restart
    // A write that survives a crash is no fault of the disk.
    case .store(.lostAck, _, _, _): return nil
    case .store: return .store
    case .clock: return .clock
    case .pause: return .delay
    case .partition: return faultModel.links == .reliable ? late : lost
    case .link(.loss, _), .link(.corrupt, _): return lost
    case .link(.reorder, _), .link(.hold, _): return late
    case .link(.duplicate, _): return .duplicate
    }
  }
}

extension Fault.LinkEffect {
  /// Its field in a rule.
  fileprivate var key: String {
    switch self {
    case .loss: "loss"
    case .duplicate: "duplicate"
    case .reorder: "reorder"
    case .corrupt: "corrupt"
    case .hold: "hold"
    }
  }
}
