import NocturneDeterminism

/// Notices a wait whose premise a log repeats, and whose goal only an earlier line has met.
///
/// A fact stays true unless its pattern says otherwise, so the formula holds. But its author may
/// mean that each line needs an answer. If the two readings differ, the run has no verdict.
struct RepeatedPremises: Sendable {
  /// A repeated premise that no goal has followed. In `G F served`, each goal is the next premise.
  struct Repeat: Sendable {
    let premise: Int
    var isGoal: Bool = false
    let since: RunPosition
    fileprivate let wait: Int
    fileprivate let bindings: VariableBindings
    fileprivate let key: UInt64
  }

  private let waits: [FormulaWait]
  /// The premises so far, as far as the formula tells them apart.
  private var seen: FingerprintSet = FingerprintSet()
  /// The goals that a line has made true for good, although no pattern asks for that.
  private var lastingGoals: [Int] = []
  private var open: [Repeat] = []
  /// The first whose goal has come after the formula's deadline.
  private(set) var late: Repeat?

  init(_ property: ParsedProperty) {
    waits = FormulaWait.all(in: property).filter { !$0.premises.isEmpty || $0.recurs }
  }

  /// - Parameter deadline: The formula's time bound in microseconds, if it has one.
  mutating func note(
    _ fact: LoggedFact, at moment: RunPosition, deadline: UInt64?, _ monitor: PropertyPlan,
    _ base: FactBase
  ) {
    for (number, wait) in waits.enumerated() {
      for bindings in monitor.matches(of: fact, among: wait.premises) where !fact.isSaidToLast {
        let key: UInt64 = FactValues(
          UInt64(number), UInt64(fact.proposition),
          monitor.valuesOfForallVariables(bindings).hash
        ).hash
        let next: Repeat = Repeat(
          premise: fact.proposition, since: moment, wait: number, bindings: bindings, key: key)
        if !seen.insert(key), !open.contains(where: { $0.key == key }),
          restsOnEarlierLine(next, monitor, base)
        {
          open.append(next)
        }
      }
      for bindings in monitor.matches(of: fact, among: wait.goals) {
        let lasts: Bool = base.schema.propositions[fact.proposition].lifetime == .latched
        if lasts, !fact.isSaidToLast, !lastingGoals.contains(fact.proposition) {
          lastingGoals.append(fact.proposition)
        }
        let met: [Repeat] = open.filter {
          $0.wait == number && monitor.areCompatible($0.bindings, bindings)
        }
        late = late ?? met.first { moment.microseconds - $0.since.microseconds > deadline ?? .max }
        open.removeAll { each in met.contains { $0.key == each.key } }
        guard wait.premises.isEmpty, deadline == nil, lasts, !fact.isSaidToLast else { continue }
        let key: UInt64 = FactValues(UInt64(number), monitor.valuesOfForallVariables(bindings).hash)
          .hash
        open.append(
          Repeat(
            premise: fact.proposition, isGoal: true, since: moment, wait: number,
            bindings: bindings, key: key))
      }
    }
  }

  /// The oldest repeat that still lacks its goal.
  func oldest(_ monitor: PropertyPlan, _ base: FactBase) -> Repeat? {
    open.first { restsOnEarlierLine($0, monitor, base) }
  }

  /// False if another goal holds, such as `crashed`, or if the formula itself still waits.
  private func restsOnEarlierLine(_ each: Repeat, _ monitor: PropertyPlan, _ base: FactBase) -> Bool
  {
    let goals: [Int] = waits[each.wait].goals
    let others: [Int] = goals.filter { goal in
      !monitor.property.atoms[goal].allPatterns.contains { lastingGoals.contains($0.proposition) }
    }
    return others.count < goals.count && !others.contains { monitor.holds($0, each.bindings, base) }
  }
}

extension PropertyPlan {
  /// The values of the `forall` variables with which a fact occurs in these atoms.
  fileprivate func matches(of fact: LoggedFact, among atoms: [Int]) -> [VariableBindings] {
    atoms.flatMap { property.atoms[$0].allPatterns }.compactMap { pattern in
      var bindings: VariableBindings = VariableBindings()
      let fits: Bool =
        pattern.proposition == fact.proposition
        && unify(pattern.arguments, with: fact.values, &bindings)
      return fits && isInRange(bindings) ? bindings : nil
    }
  }

  fileprivate func areCompatible(_ left: VariableBindings, _ right: VariableBindings) -> Bool {
    (0..<property.quantifiedCount).allSatisfy {
      !left.isBound($0) || !right.isBound($0) || left[$0] == right[$0]
    }
  }

  /// False unless the bindings are complete.
  fileprivate func holds(_ atom: Int, _ bindings: VariableBindings, _ base: FactBase) -> Bool {
    guard (0..<property.quantifiedCount).allSatisfy(bindings.isBound), sequences.isEmpty,
      let index = table.atoms.firstIndex(of: property.store.atoms[atom])
    else { return false }
    return base.holds(atoms[index], bindings, [])
  }
}
