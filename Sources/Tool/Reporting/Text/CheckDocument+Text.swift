import Outcomes
import TemporalLogic

extension CheckDocument {
  /// What was found out, in words: always the same for the same model, whatever it took.
  public var text: String {
    var lines = head
    lines.append("")
    lines += actions + figures
    // What is wrong comes first. A search that it has ended says nothing more of the others.
    let violated = record.properties.filter { $0.verdict == .violated }
    let isEnded = !violated.isEmpty && !record.isComplete
    let open = record.properties.filter { isEnded && $0.verdict == .inconclusive }
    let others = record.properties.filter {
      $0.verdict != .violated && !(isEnded && $0.verdict == .inconclusive)
    }
    for property in violated + others {
      lines.append("")
      lines += verdict(property)
    }
    if !open.isEmpty {
      lines.append("")
      lines += open.map(Self.title)
      lines.append("    the search ended before these were decided; '--property NAME' decides one")
    }
    if !record.unchecked.isEmpty {
      let names = record.unchecked.joined(separator: ", ")
      lines +=
        [""]
        + Text.wrapped(
          "NOT checked: \(names); name them under 'check: expect:' or with '--property'", indent: 0,
          hanging: 4)
    }
    return lines.map { $0 + "\n" }.joined()
  }

  private static func title(_ property: CheckRecord.Property) -> String {
    "verdict: \(Text.printable(property.name)) \(property.verdict.rawValue)"
  }

  private var head: [String] {
    var title = ([record.model] + record.settings + ["variant \(record.variant)"])
      .joined(separator: ", ")
    for bound in record.bounds { title += ", \(bound.name)=\(bound.value)" }
    let counts = record.counts
    var search = record.search
    if !record.reductions.isEmpty {
      search += ", reduced by " + record.reductions.joined(separator: ", ")
    }
    search += record.isComplete ? ", complete" : ", partial"
    if let around = record.around {
      search += ": around a run of " + Quantity.of(around, "step", "steps")
    }
    if let limit = record.limit {
      search += limit == "interrupt" ? ": interrupted" : ": it ended at its limit of \(limit)"
    } else if record.usesHints {
      search += ": hints can hide a violation, so this is no proof"
    }
    var table = TextTable([.left(""), .left("")])
    if let network = record.network { table.rows.append(["network", network]) }
    table.rows.append(["search", search])
    if record.search == "random" {
      // Walks do not tell states apart.
      table.rows.append(["steps", "\(Quantity.count(counts.generated)), beginnings among them"])
    } else {
      // Runs may end by design, so such a state is called a deadlock only where it is an error.
      let isError = record.properties.contains { $0.name == "NoDeadlock" }
      table.rows += [
        [
          "states",
          "\(Quantity.count(counts.distinct)) distinct, \(Quantity.count(counts.generated)) generated, "
            + "\(Quantity.count(counts.initial)) initial, depth \(Quantity.count(counts.depth))",
        ],
        isError
          ? ["deadlocks", Quantity.count(counts.deadlocks)]
          : [
            "terminal", Quantity.of(counts.deadlocks, "state", "states") + " without a next step",
          ],
        ["collision", "\(record.collisionProbability) is the probability of one, at most"],
      ]
    }
    return [Text.printable(title), ""] + table.lines()
  }

  /// How often each action was taken, and how many states it was first to find.
  private var actions: [String] {
    var table = TextTable([.left("action"), .right("taken"), .right("new states")])
    table.rows = record.counts.actions.map {
      [Text.printable($0.name), Quantity.count($0.taken), Quantity.count($0.distinct)]
    }
    // Where steps are joined, the last one of them is counted.
    let isJoined =
      record.engine == .cluster && (record.usesHints || record.reductions.contains("por"))
    let never = isJoined ? [] : record.counts.actions.filter { $0.taken == 0 }.map(\.name)
    return table.lines()
      + (never.isEmpty
        ? [] : Text.wrapped("never taken: " + never.joined(separator: ", "), indent: 2, hanging: 4))
  }

  /// What is expected of counts, beside what came.
  private var figures: [String] {
    if record.figures.isEmpty { return [] }
    var table = TextTable([.left("figure"), .right("value"), .right("expected"), .left("met")])
    table.rows = record.figures.map { figure in
      let value = figure.value.map { Quantity.count($0) }
      return [
        Text.printable(figure.name), value ?? "not known", TextReport.limit(figure),
        value == nil ? "-" : figure.isMet ? "yes" : "NO",
      ]
    }
    return ["", "Expected figures"] + table.lines()
  }

  private func verdict(_ property: CheckRecord.Property) -> [String] {
    var lines = [Self.title(property)]
    lines += Text.wrapped(property.about, indent: 4, hanging: 6)
    var notes: [String] = []
    if let expected = property.expected, let isMet = property.isMet {
      notes.append(
        "expected \(expected.rawValue): "
          + (isMet ? "met" : property.isUndecided ? "not known" : "NOT MET"))
    }
    if let tla = property.tla { notes.append("TLA+ \(tla)") }
    if !notes.isEmpty { lines.append("    " + notes.joined(separator: " · ")) }
    if let premise = property.premise { lines += Text.wrapped(premise, indent: 4, hanging: 6) }
    if let example = property.example {
      let first = record.properties.first { $0.verdict == .violated && $0.example == example }
      if property.verdict != .violated {
        lines.append(witness(example))
      } else if let first, first.name != property.name {
        lines.append("    the run that violates \(Text.printable(first.name))")
      } else {
        lines += told(example)
      }
    } else if property.verdict == .violated {
      lines.append("    not reachable")
    } else if property.verdict == .vacuous {
      lines.append("    none of its events happens within these bounds")
    } else if property.verdict == .notFound, !property.isExercised {
      lines.append("    none of its events happened in this search")
    }
    if property.verdict != .holds { lines.append("    replay: " + replay(property.name)) }
    if let saved, saved.property == property.name {
      lines.append("    saved: \(saved.path), for 'nocturne run' and 'nocturne replay'")
    }
    return lines
  }

  private func witness(_ example: CheckRecord.Example) -> String {
    "    seen after " + Quantity.of(example.steps.count, "step", "steps")
  }

  private func told(_ example: CheckRecord.Example) -> [String] {
    var lines: [String] = []
    let count = Quantity.of(example.steps.count, "step", "steps")
    if let stem = example.stem {
      let cycle = example.steps.count - stem
      lines.append(
        "    a run of \(count), of which the last "
          + (cycle == 1 ? "one is" : "\(Quantity.count(cycle)) are") + " repeated for ever:")
    } else {
      lines.append(
        "    a run of \(count)"
          + (!record.givesShortest
            ? "; others may be shorter:"
            : record.around == nil ? "; none is shorter:" : "; none around it is shorter:"))
    }
    lines += step(0, "begins", example.initial)
    for (index, taken) in example.steps.enumerated() {
      if index == example.stem { lines.append("      loop starts here") }
      lines += step(index + 1, taken.action ?? "nothing happens", taken.changes)
    }
    if let stem = example.stem {
      lines.append("      returns to step \(stem)")
      lines += fairness(example.fairness)
      if example.fairness.isEmpty { lines.append("      fair: nothing is demanded") }
    }
    return lines
  }

  /// Why each demand is met; the many that a cluster has and that nothing in the loop is about, together.
  private func fairness(_ demands: [CheckRecord.Fairness]) -> [String] {
    let idle = demands.filter { $0.reason == .neverEnabled }
    let isLong = idle.count > 4
    if isLong && idle.count == demands.count {
      return ["      fair: none of \(demands.count) fair actions is enabled in the loop"]
    }
    var lines = demands.filter { !isLong || $0.reason != .neverEnabled }.flatMap {
      Text.wrapped("fair: \($0.demand): \(Self.words($0.reason))", indent: 6, hanging: 8)
    }
    if isLong {
      let names = idle.map(\.demand).joined(separator: ", ")
      lines += Text.wrapped(
        "fair: \(Self.words(.neverEnabled)): \(names)", indent: 6, hanging: 8)
    }
    return lines
  }

  /// Of what a step changes in a cluster, so much is shown at most: a node has much that a reader never asks for.
  private static let maxChanges = 8
  private static let maxColumns = 80

  private func step(
    _ number: Int, _ action: String, _ variables: [CheckRecord.Example.Variable]
  ) -> [String] {
    var changes = variables.map { (name: $0.name, value: $0.value) }
    var left = 0
    if record.engine == .cluster {
      changes = changes.map { ($0.name, Text.short($0.value)) }
      if number == 0 {
        // How a large node begins tells nobody anything.
        changes.removeAll { $0.value == "nothing" || $0.value.count > Self.maxColumns }
      } else {
        left = max(changes.count - Self.maxChanges, 0)
        changes = changes.dropLast(left).map { ($0.name, Text.cut($0.value, to: Self.maxColumns)) }
      }
    }
    var words = changes.map { "\($0.name) = \($0.value)" }
    if left > 0 { words.append("… \(left) more") }
    let line =
      "\(number). \(action)" + (words.isEmpty ? "" : ": " + words.joined(separator: "; "))
    return Text.wrapped(line, indent: 6, hanging: 9)
  }

  private static func words(_ reason: CheckRecord.Fairness.Reason) -> String {
    switch reason {
    case .taken(let step): "taken by step \(step) of each round"
    case .disabled(let step): "disabled before step \(step), in each round"
    case .neverEnabled: "never enabled in the loop"
    }
  }
}
