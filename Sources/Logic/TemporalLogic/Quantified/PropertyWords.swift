import Determinism

/// Describes violations and pending obligations for reports.
struct PropertyWords {
  private let plan: PropertyPlan
  private let base: FactBase
  private let sequences: [SequenceTable]

  /// The maximum number of facts listed for one lookup.
  private static let most = 6

  init(_ plan: PropertyPlan, _ base: FactBase, _ sequences: [SequenceTable]) {
    (self.plan, self.base, self.sequences) = (plan, base, sequences)
  }

  /// Describes a safety violation: each atom's value, with the facts behind it.
  func violation(
    _ bindings: Bindings, _ letter: UInt64, at moment: Moment
  ) -> Violation {
    var steps: [UInt64] = []
    let parts = plan.atoms.indices.map { place -> String in
      let (facts, told) = facts(of: plan.atoms[place], bindings)
      steps += told
      let holds = letter >> UInt64(place) & 1 == 1
      let head = "\(plan.atomTexts[place]) \(holds ? "holds" : "fails")"
      return facts.isEmpty ? head : "\(head), by \(facts.joined(separator: " and "))"
    }
    var violation = Violation(
      at: moment, lead(bindings) + parts.joined(separator: "; "))
    violation.against = unique(steps).filter { $0 != moment.step }
    violation.headline = disagreement(bindings)
    return violation
  }

  /// The headline for a property `count d: p(…) <= 1`: which nodes disagree, and about what.
  private func disagreement(_ bindings: Bindings) -> String? {
    guard plan.atoms.count == 1, case .compare(let left, .atMost, let right) = plan.atoms[0],
      right.parts.isEmpty, right.constant == 1, left.constant == 0, left.parts.count == 1,
      case .aggregate(.count, _, let query) = left.parts[0].part, query.steps.count == 1,
      case .find(let lookup) = query.steps[0], lookup.open.count == 1
    else { return nil }
    let (view, key) = (base.views[lookup.pattern.view], base.key(lookup, bindings))
    let one = view.isCompact ? -1 : view.table.first(lookup.index, key)
    let other = one < 0 ? -1 : view.table.next(lookup.index, key, after: one)
    if other < 0 { return nil }
    let proposition = base.schema.propositions[view.proposition]
    let nodes = [one, other].map { view.table.origin($0).node }.sorted()
    let who = "node \(nodes[0])" + (nodes[0] == nodes[1] ? "" : " and node \(nodes[1])")
    let what = Self.plural(proposition.fields[view.fields[lookup.open[0]]].name)
    let places = lookup.key.map { place in
      let field = proposition.fields[view.fields[place]]
      return "\(field.name) \(base.text(view.table.row(one)[place], field.kind))"
    }
    return "\(who) \(proposition.verb) different \(what)"
      + (places.isEmpty ? "" : " for " + places.joined(separator: ", "))
  }

  static func plural(_ noun: String) -> String {
    noun + (["s", "x", "ch", "sh"].contains(where: noun.hasSuffix) ? "es" : "s")
  }

  /// Describes a missed deadline.
  func late(_ bindings: Bindings, since: Moment, limit: UInt64, at moment: Moment) -> Violation {
    Violation(
      at: moment, "\(waiting(bindings, since, moment)); the bound is \(Ticks(limit))",
      against: since.step)
  }

  /// Describes a pending obligation and its age.
  func obligation(_ bindings: Bindings, since: Moment, at moment: Moment) -> String {
    waiting(bindings, since, moment)
  }

  private func waiting(_ bindings: Bindings, _ since: Moment, _ moment: Moment) -> String {
    let age = moment.microseconds - min(since.microseconds, moment.microseconds)
    return "\(lead(bindings))\(plan.text.bodyText) is open since step \(since.step) at "
      + "\(Ticks(since.microseconds)), for \(Ticks(age))"
  }

  private func unique(_ steps: [UInt64]) -> [UInt64] {
    var found: [UInt64] = []
    for step in steps.sorted() where step > 0 && found.last != step { found.append(step) }
    return found
  }

  private func lead(_ bindings: Bindings) -> String {
    let parts = (0..<plan.text.quantified).map { variable in
      let (name, kind) = plan.text.variables[variable]
      return "\(name) = \(base.text(bindings[variable], kind))"
    }
    return parts.isEmpty ? "" : parts.joined(separator: ", ") + ": "
  }

  // MARK: Facts

  /// The facts that determine an atom's value, and the steps that emitted them.
  private func facts(of atom: AtomPlan, _ bindings: Bindings) -> ([String], [UInt64]) {
    switch atom {
    case .member(let lookup): return facts(of: lookup, bindings)
    case .exists(let query): return facts(of: query, bindings)
    case .compare(let left, _, let right):
      var (facts, steps): ([String], [UInt64]) = ([], [])
      for case .aggregate(_, _, let query) in (left.parts + right.parts).map(\.part) {
        let found = self.facts(of: query, bindings)
        facts += found.0.filter { !facts.contains($0) }
        steps += found.1
      }
      return (facts, steps)
    case .increasing(let number):
      guard let (one, other) = sequences[number].broken(bindings) else { return ([], []) }
      let (_, first, second) = plan.sequences[number]
      let text = { (pair: SequenceTable.Pair) in
        let kinds = plan.text.variables
        return "\(kinds[first].name) = \(base.text(pair.first, kinds[first].kind)) with "
          + "\(kinds[second].name) = \(base.text(pair.second, kinds[second].kind))"
      }
      return ([text(one), text(other)], [one.step, other.step])
    }
  }

  private func facts(of query: QueryPlan, _ bindings: Bindings) -> ([String], [UInt64]) {
    guard case .find(let lookup)? = query.steps.first else { return ([], []) }
    return facts(of: lookup, bindings)
  }

  private func facts(of lookup: Lookup, _ bindings: Bindings) -> ([String], [UInt64]) {
    let view = base.views[lookup.pattern.view]
    if view.isCompact { return ([], []) }
    let key = base.key(lookup, bindings)
    var (facts, steps): ([String], [UInt64]) = ([], [])
    var row = view.table.first(lookup.index, key)
    while row >= 0 {
      let origin = view.table.origin(row)
      if facts.count < Self.most {
        facts.append("\(text(view.table.row(row), view)) at node \(origin.node)")
      }
      steps.append(origin.step)
      row = view.table.next(lookup.index, key, after: row)
    }
    // Include the steps that revoked matching facts: they explain why a fact is missing.
    for (number, tuple, step) in base.revocations
    where !lookup.key.isEmpty && number == lookup.pattern.view && tuple.picked(lookup.key) == key {
      steps.append(step)
    }
    // The index lists the newest row first. Report the oldest first.
    return (facts.reversed(), steps)
  }

  private func text(_ tuple: FactValues, _ view: FactBase.View) -> String {
    let proposition = base.schema.propositions[view.proposition]
    let parts = view.fields.enumerated().map { place, field in
      let field = proposition.fields[field]
      return "\(field.name): \(base.text(tuple[place], field.kind))"
    }
    return "\(proposition.name)(\(parts.joined(separator: ", ")))"
  }
}
