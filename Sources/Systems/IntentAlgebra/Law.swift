import NocturneKit

/// A law of the algebra. Each law is one property. As a message, it asks the checker to try it.
@Canonical
@Labelled(
  "NullAbsorbs", "SumAssociates", "SumCommutes", "NullIsNeutral", "SumHasInverses", "Associates",
  "HasUnit",
  "LeftDistributes", "RightDistributes", "AssociatesInOrder", "NeverCommutes",
  "StateIsSum", "M11")
enum Law: Labelled, CaseIterable {
  case nullAbsorbs, sumAssociates, sumCommutes, nullIsNeutral, sumHasInverses, associates, hasUnit
  case leftDistributes, rightDistributes, associatesInOrder, neverCommutes
  case stateIsSum, repairedAlgebra

  var summary: String {
    switch self {
    case .sumAssociates: "Theorem 2.1: (a+b)+c = a+(b+c)."
    case .sumCommutes: "Theorem 2.1: a+b = b+a."
    case .nullIsNeutral: "Theorem 2.1: a+∅ = a."
    case .sumHasInverses: "Theorem 2.1: some e gives a+e = ∅."
    case .associates: "Theorem 2.1: (a∘b)∘c = a∘(b∘c)."
    case .hasUnit: "Theorem 2.1, for a ring with a unit: one e gives e∘a = a∘e = a for all a."
    case .leftDistributes: "Theorem 2.1: a∘(b+c) = a∘b + a∘c."
    case .rightDistributes: "Theorem 2.1: (a+b)∘c = a∘c + b∘c."
    case .nullAbsorbs: "True in every ring: ∅∘a = ∅."
    case .associatesInOrder: "Appendix B.1: composition associates if the timestamps ascend."
    case .neverCommutes: "Appendix B.1: a∘b and b∘a differ if the timestamps differ."
    case .stateIsSum: "Theorem 2.2: the state is the sum of the changes that the intents make."
    case .repairedAlgebra:
      "Union is a semilattice, the state ignores the order of arrival, and composition with the "
        + "earlier timestamp is associative and idempotent."
    }
  }

  /// Tries the law on its whole domain. Returns a smallest counterexample; nil if it holds.
  func counterexample(_ reading: Reading, bug: PlantedBug?) -> String? {
    let null = Element.null(reading)
    let candidates = [null] + Intent.all.map { Element($0, reading) }
    switch self {
    case .sumAssociates:
      return reading.search(3) {
        differ("(a+b)+c", ($0[0] + $0[1]) + $0[2], "a+(b+c)", $0[0] + ($0[1] + $0[2]))
      }
    case .sumCommutes:
      return reading.search(2) { differ("a+b", $0[0] + $0[1], "b+a", $0[1] + $0[0]) }
    case .nullIsNeutral: return reading.search(1) { differ("a+∅", $0[0] + null, "a", $0[0]) }
    case .sumHasInverses:
      return reading.search(1) { a in
        candidates.contains { (a[0] + $0).effects == 0 } ? nil : "no e gives a+e = ∅"
      }
    case .associates: return reading.search(3, Self.associationFailure)
    case .hasUnit:
      return reading.search(2) { pair in
        let hasUnit = candidates.contains { e in
          pair.allSatisfy { (e * $0).effects == $0.effects && ($0 * e).effects == $0.effects }
        }
        return hasUnit ? nil : "no e is a unit for both"
      }
    case .leftDistributes:
      return reading.search(3) {
        let a = $0[0]
        let b = $0[1]
        let c = $0[2]
        return differ("a∘(b+c)", a * (b + c), "a∘b + a∘c", a * b + a * c)
      }
    case .rightDistributes:
      return reading.search(3) {
        let a = $0[0]
        let b = $0[1]
        let c = $0[2]
        return differ("(a+b)∘c", (a + b) * c, "a∘c + b∘c", a * c + b * c)
      }
    case .nullAbsorbs: return reading.search(1) { differ("∅∘a", null * $0[0], "∅", null) }
    case .associatesInOrder:
      return reading.search(3) {
        let ascends = $0[0].timestamp <= $0[1].timestamp && $0[1].timestamp <= $0[2].timestamp
        return ascends ? Self.associationFailure($0) : nil
      }
    case .neverCommutes:
      return reading.search(2) {
        let a = $0[0]
        let b = $0[1]
        return a.timestamp != b.timestamp && (a * b).effects == (b * a).effects ? "a∘b = b∘a" : nil
      }
    case .stateIsSum: return Self.stateSumCounterexample
    case .repairedAlgebra:
      return Self.arrivalCounterexample(bug) ?? Self.unionCounterexample(bug)
        ?? Reading.min.search(1) { differ("a∘a", $0[0] * $0[0], "a", $0[0]) }
        ?? Reading.min.search(2) {
          let composite = $0[0] * $0[1]
          return differ("(a∘b)∘(a∘b)", composite * composite, "a∘b", composite)
        }
        ?? Reading.min.search(3, Self.associationFailure)
    }
  }

  /// Tries association on the 27 ways to give x, y and z a timestamp.
  static func nonAssociativeOrders(_ reading: Reading) -> (failures: Int, orders: Int) {
    let triples = (0..<3).reduce([[]]) { (triples: [[Element]], effect) in
      let choices = Intent.all.filter { $0.effect == effect }
      return triples.flatMap { triple in choices.map { triple + [Element($0, reading)] } }
    }
    return (triples.count { associationFailure($0) != nil }, triples.count)
  }

  private static func associationFailure(_ operands: [Element]) -> String? {
    let a = operands[0]
    let b = operands[1]
    let c = operands[2]
    return differ("(a∘b)∘c", (a * b) * c, "a∘(b∘c)", a * (b * c))
  }

  /// The paper's Φ maps an intent to one change, whatever the state. Here it is the change from S₀.
  private static var stateSumCounterexample: String? {
    Intent.all.smallestCounterexample(of: 2) { arrivals in
      let log = IntentLog(arrivals, bug: nil)
      let sum = log.intents.reduce(0) { $0 + IntentLog([$1], bug: nil).register }
      return sum == log.register
        ? nil : "the writes leave \(log.register) in a register, but their changes add up to \(sum)"
    }
  }

  /// Compares each order of arrival with those that swap two adjacent intents. That covers all.
  private static func arrivalCounterexample(_ bug: PlantedBug?) -> String? {
    func failure(_ arrivals: [Intent]) -> String? {
      for index in arrivals.indices.dropLast() {
        var swapped = arrivals
        swapped.swapAt(index, index + 1)
        let state = IntentLog(arrivals, bug: bug).state
        let other = IntentLog(swapped, bug: bug).state
        if state != other {
          return "this order of arrival gives the state \(state), another \(other)"
        }
      }
      return nil
    }
    return Intent.all.smallestCounterexample(of: 2, failure)
      ?? Intent.all.smallestCounterexample(of: 3, failure)
  }

  private static func unionCounterexample(_ bug: PlantedBug?) -> String? {
    let logs = IntentLog.all(bug: bug)
    let empty = IntentLog([], bug: bug)
    return logs.smallestCounterexample(of: 1) {
      differ("a∪a", $0[0] | $0[0], "a", $0[0]) ?? differ("∅∪a", empty | $0[0], "a", $0[0])
    }
      ?? logs.smallestCounterexample(of: 2) { differ("a∪b", $0[0] | $0[1], "b∪a", $0[1] | $0[0]) }
      ?? logs.smallestCounterexample(of: 3) {
        let a = $0[0]
        let b = $0[1]
        let c = $0[2]
        return differ("(a∪b)∪c", (a | b) | c, "a∪(b∪c)", a | (b | c))
      }
  }
}

/// Describes the first instant at which two terms differ; nil if there is none.
///
/// Only effects are compared. The paper gives a result no timestamp.
private func differ(_ name: String, _ left: Element, _ other: String, _ right: Element) -> String? {
  if left.effects == right.effects { return nil }
  return Element.instants.first { left.text(at: $0) != right.text(at: $0) }.map {
    "at t = \($0), \(name) does \(left.text(at: $0)), but \(other) does \(right.text(at: $0))"
  }
}

private func differ(_ name: String, _ left: IntentLog, _ other: String, _ right: IntentLog)
  -> String?
{
  left.intents == right.intents ? nil : "\(name) is \(left), but \(other) is \(right)"
}
