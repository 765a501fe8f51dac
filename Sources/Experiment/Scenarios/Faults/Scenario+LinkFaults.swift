import NocturneDeterminism
import NocturneFaults

// A rule of `links:` is stored as one fault for each effect, and a `LinkRule` with the rest. That
// keeps the rule's place among the others, because later rules override earlier ones.
extension Scenario {
  /// The field `links:`.
  var linkEntries: [Named<LinkRule>] {
    get {
      var entries = linkRules
      var indices = OrderedMap<String, Int>()
      for (index, rule) in entries.enumerated() { indices[rule.name] = index }
      for fault in faults {
        guard case .link(let effect, let receivers) = fault.effect else { continue }
        if indices[fault.name] == nil {
          let rule = LinkRule(
            from: fault.nodes, to: receivers, since: fault.from, until: fault.until)
          indices[fault.name] = entries.count
          entries.append(Named(fault.name, rule))
        }
        entries[indices[fault.name] ?? 0].value.add(effect)
      }
      // A new rule `default` is written first.
      if let index = indices["default"], index >= linkRules.count {
        entries.insert(entries.remove(at: index), at: 0)
      }
      return entries
    }
    set {
      var rules = newValue
      var found: [Fault] = []
      for (index, name) in rules.map(\.name).enumerated() {
        let rule = rules[index].value
        found += rules[index].value.takeEffects().map {
          Fault(
            .link($0, to: rule.to), of: rule.from, from: rule.since, until: rule.until, named: name)
        }
      }
      self[field: "links"] = found
      linkRules = rules
    }
  }

  /// The settings of the rule `default`, which applies before all others.
  package var defaultLink: LinkRule {
    get {
      let all = NodeSet(0..<nodeCount)
      return linkRules.first { $0.name == "default" }?.value ?? LinkRule(from: all, to: all)
    }
    set {
      if let index = linkRules.firstIndex(where: { $0.name == "default" }) {
        linkRules[index].value = newValue
      } else {
        linkRules.insert(Named("default", newValue), at: 0)
      }
    }
  }

  /// Makes a fault of the rule `default`.
  package func faultOfDefaultLink(_ effect: Fault.LinkEffect) -> Fault {
    Fault(.link(effect, to: defaultLink.to), of: defaultLink.from, named: "default")
  }

  /// Removes rules of `links:` with their faults.
  package mutating func removeLinkRules(where isRemoved: (Named<LinkRule>) -> Bool) {
    linkEntries.removeAll(where: isRemoved)
  }

  /// Removes the rules with times that have lost their last fault, and have no setting.
  mutating func removeIdleLinkRules(of earlier: [Fault]) {
    let emptied = Set(earlier.filter { $0.field == "links" }.map(\.name))
      .subtracting(self[field: "links"].map(\.name))
    linkRules.removeAll { emptied.contains($0.name) && $0.value.isTimed && $0.value.isEmpty }
  }
}

extension LinkRule {
  var isEmpty: Bool { self == Self(from: from, to: to, since: since, until: until) }

  fileprivate mutating func add(_ effect: Fault.LinkEffect) {
    switch effect {
    case .loss(let chance): loss = chance
    case .duplicate(let chance): duplicate = chance
    case .reorder(let reordering): reorder = reordering
    case .corrupt(let chance): corrupt = chance
    case .hold: holds = true
    }
  }

  /// Removes and returns the rule's faults. A chance of 0 stays: it overrides earlier rules.
  fileprivate mutating func takeEffects() -> [Fault.LinkEffect] {
    defer { holds = false }
    let effects: [Fault.LinkEffect?] = [
      loss == .never ? nil : loss.take().map { .loss($0) },
      duplicate == .never ? nil : duplicate.take().map { .duplicate($0) },
      reorder?.chance == .never ? nil : reorder.take().map { .reorder($0) },
      corrupt == .never ? nil : corrupt.take().map { .corrupt($0) }, holds ? .hold : nil,
    ]
    return effects.compactMap(\.self)
  }
}
