import NocturneTemporalLogic

@testable import struct NocturneTemporalLogic.Automaton

/// A naive emptiness check for small graphs. It builds the whole product. For each set of
/// eventually disabled actions, it finds the SCCs by transitive closure and tests each of them.
struct GraphOracle {
  private struct Edge {
    var (source, target): (Int, Int)
    var (marks, taken): (UInt64, UInt64)
  }

  private let graph: SmallGraph
  private let automaton: Automaton
  private var edges: [Edge] = []
  private var count: Int { graph.steps.count * automaton.stateCount }

  /// Builds the product; fails if it has more than 64 states.
  init?(_ graph: SmallGraph, _ automaton: Automaton, _ stuttering: StutteringPolicy) {
    self.graph = graph
    self.automaton = automaton
    if count > 64 { return nil }
    for (state, steps) in graph.allSteps(stuttering).enumerated() {
      for (step, _) in steps {
        for (number, leaving) in automaton.edges.enumerated() {
          for edge in leaving where takes(edge.label, step.letter) {
            edges.append(
              Edge(
                source: productState(state, number), target: productState(step.target, edge.target),
                marks: edge.marks, taken: step.taken))
          }
        }
      }
    }
  }

  private func takes(_ label: BDD, _ letter: UInt64) -> Bool {
    automaton.diagrams.evaluate(label) { variable in
      guard let bit = graph.propositions.firstIndex(of: automaton.atoms[variable]) else {
        return false
      }
      return letter >> UInt64(bit) & 1 == 1
    }
  }

  private func productState(_ state: Int, _ automaton: Int) -> Int {
    state * self.automaton.stateCount + automaton
  }

  private func enabled(_ productState: Int) -> UInt64 {
    graph.enabled[productState / automaton.stateCount]
  }

  /// The transitive closure, as one bit set per state.
  private func closure(_ edges: [Edge]) -> [UInt64] {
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
    var reachable: UInt64 = 0
    for state in graph.initialStates {
      let start = productState(state, automaton.initial)
      reachable |= all[start] | 1 << UInt64(start)
    }
    return (0..<UInt64(1) << UInt64(graph.fairness.count)).contains { disabled in
      hasRun(in: reachable, disabled: disabled)
    }
  }

  /// Whether a fair accepting run exists on which the actions in `disabled` eventually stay
  /// disabled.
  private func hasRun(in reachable: UInt64, disabled: UInt64) -> Bool {
    let kept = edges.filter {
      reachable >> UInt64($0.source) & 1 == 1 && enabled($0.source) & disabled == 0
        && enabled($0.target) & disabled == 0
    }
    let reached = closure(kept)
    return (0..<count).contains { state in
      let within = kept.filter {
        ([$0.source, $0.target] as [Int]).allSatisfy {
          reached[state] >> UInt64($0) & 1 == 1 && reached[$0] >> UInt64(state) & 1 == 1
        }
      }
      if within.isEmpty { return false }
      let hasMarks = (0..<automaton.markCount).allSatisfy { mark in
        within.contains { $0.marks >> UInt64(mark) & 1 == 1 }
      }
      return hasMarks
        && graph.fairness.indices.allSatisfy { number in
          let bit: UInt64 = 1 << UInt64(number)
          return within.contains { edge in
            edge.taken & bit != 0
              || graph.fairness[number].strength == .weak && enabled(edge.source) & bit == 0
          } || graph.fairness[number].strength == .strong && disabled & bit != 0
        }
    }
  }
}
