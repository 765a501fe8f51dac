import NocturneModelChecking
import NocturneTemporalLogic

@testable import struct NocturneTemporalLogic.Automaton

/// A naive reference for liveness checking, independent of the checker's state graph.
///
/// It builds the product with the automaton of the negated formula. For each set of eventually
/// disabled actions, it computes the transitive closure and looks for a fair accepting component.
struct ReferenceLiveness<System: TransitionSystem> {
  private struct Edge {
    var (source, target): (Int, Int)
    var (marks, taken): (UInt64, UInt64)
  }

  private var system: System
  private let automaton: Automaton
  private var rows: [[UInt32]] = []
  private var enabled: [UInt64] = []
  private var edges: [Edge] = []
  private var starts: UInt64 = 0

  /// Builds the product; nil if it has more than 64 states.
  init?(_ system: System, _ automaton: Automaton, _ stuttering: StutteringPolicy) {
    self.system = system
    self.automaton = automaton
    let initial = ReferenceSearch.initial(&self.system).map(\.row)
    var waiting = initial
    while let row = waiting.popLast() {
      if rows.contains(row) { continue }
      rows.append(row)
      waiting += ReferenceSearch.steps(of: row, &self.system).map(\.row)
    }
    if rows.count * automaton.stateCount > 64 { return nil }
    for row in rows { addSteps(of: row, stuttering) }
    for row in initial {
      let letter = self.system.truePropositions(in: row.span)
      for edge in automaton.edges[automaton.initial] where takes(edge.label, letter) {
        starts |= 1 << UInt64(productState(row, edge.target))
      }
    }
  }

  private mutating func addSteps(of row: [UInt32], _ stuttering: StutteringPolicy) {
    let successors = ReferenceSearch.steps(of: row, &system)
    var steps = successors.map { step in
      let taken = system.fairness.indices.reduce(0 as UInt64) {
        let isTaken = system.fairness[$1].actions.contains(step.action) && step.row != row
        return $0 | (isTaken ? 1 << UInt64($1) : 0)
      }
      return (row: step.row, pulses: step.pulses, taken: taken)
    }
    enabled.append(steps.reduce(0) { $0 | $1.taken })
    if stuttering == .everywhere || stuttering == .inDeadlocks && steps.isEmpty {
      steps.append((row, 0, 0))
    }
    for step in steps {
      let letter = system.truePropositions(in: step.row.span) | step.pulses
      for (number, leaving) in automaton.edges.enumerated() {
        for edge in leaving where takes(edge.label, letter) {
          edges.append(
            Edge(
              source: productState(row, number), target: productState(step.row, edge.target),
              marks: edge.marks,
              taken: step.taken))
        }
      }
    }
  }

  private func takes(_ label: BDD, _ letter: UInt64) -> Bool {
    automaton.diagrams.evaluate(label) { variable in
      guard let bit = system.propositions.firstIndex(of: automaton.atoms[variable]) else {
        return false
      }
      return letter >> UInt64(bit) & 1 == 1
    }
  }

  private func productState(_ row: [UInt32], _ state: Int) -> Int {
    (rows.firstIndex(of: row) ?? 0) * automaton.stateCount + state
  }

  private func enabled(at index: Int) -> UInt64 { enabled[index / automaton.stateCount] }

  /// Returns, for each state, the bit set of states reachable by at least one edge.
  private func closure(_ edges: [Edge]) -> [UInt64] {
    let count = rows.count * automaton.stateCount
    var reached = [UInt64](repeating: 0, count: count)
    for edge in edges { reached[edge.source] |= 1 << UInt64(edge.target) }
    for middle in 0..<count {
      for state in 0..<count where reached[state] >> UInt64(middle) & 1 == 1 {
        reached[state] |= reached[middle]
      }
    }
    return reached
  }

  /// Whether there is a fair accepted run.
  func hasRun() -> Bool {
    let all = closure(edges)
    let reachable = all.indices.reduce(starts) {
      $0 | (starts >> UInt64($1) & 1 == 1 ? all[$1] : 0)
    }
    return (0..<UInt64(1) << UInt64(system.fairness.count)).contains { disabled in
      hasRun(in: reachable, disabled: disabled)
    }
  }

  private func hasRun(in reachable: UInt64, disabled: UInt64) -> Bool {
    let kept = edges.filter {
      reachable >> UInt64($0.source) & 1 == 1 && enabled(at: $0.source) & disabled == 0
        && enabled(at: $0.target) & disabled == 0
    }
    let reached = closure(kept)
    return reached.indices.contains { state in
      let within = kept.filter { edge in
        ([edge.source, edge.target] as [Int]).allSatisfy {
          reached[state] >> UInt64($0) & 1 == 1 && reached[$0] >> UInt64(state) & 1 == 1
        }
      }
      if within.isEmpty { return false }
      let hasMarks = (0..<automaton.markCount).allSatisfy { mark in
        within.contains { $0.marks >> UInt64(mark) & 1 == 1 }
      }
      return hasMarks
        && system.fairness.indices.allSatisfy { number in
          let bit: UInt64 = 1 << UInt64(number)
          let demand = system.fairness[number].condition
          return within.contains { edge in
            edge.taken & bit != 0
              || demand.strength == .weak && enabled(at: edge.source) & bit == 0
          } || demand.strength == .strong && disabled & bit != 0
        }
    }
  }
}
