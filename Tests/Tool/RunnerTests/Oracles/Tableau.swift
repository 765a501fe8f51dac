/// Decides whether a fair run violates a formula, by guessing the truth of its temporal parts.
///
/// A state has one bit for each part: for a past operator its value at the previous letter, and for
/// a future operator the guess of its value at the next letter.
///
/// - Source: Lichtenstein and Pnueli, *Checking that finite state concurrent programs satisfy their
///   linear specification* (POPL 1985).
struct Tableau {
  /// `postponed` has the bits of the guesses that this letter neither confirms nor refutes.
  private typealias Transition = (bits: Int, postponed: Int)

  private static let beforeFirstLetter = -1

  private let parts: [(formula: PlainFormula, bit: Int, isPast: Bool, isWeak: Bool)]
  private let x: Int
  private var futureBits = 0
  private var known: [Pair: [Transition]] = [:]

  private struct Pair: Hashable {
    let first: Int
    let second: Int
  }

  init(_ formula: PlainFormula, x: Int) {
    var nextBit = 1
    var futureBits = 0
    parts = formula.parts.map { part in
      guard part.isPast || part.isFuture else { return (part, 0, false, false) }
      defer { nextBit *= 2 }
      if part.isFuture { futureBits |= nextBit }
      return (part, nextBit, part.isPast, ["G", "W", "R", "H", "T"].contains(part.name))
    }
    self.x = x
    self.futureBits = futureBits
  }

  /// Whether the formula is false on some run of the graph that neglects no input for ever.
  mutating func isViolated(
    on graph: RunGraph, assumingFairness: Bool = true, fairCoins: Bool = true
  ) -> Bool {
    var states = [Pair(first: 0, second: Self.beforeFirstLetter)]
    var numbers = [states[0]: 0]
    var edges: [[(target: Int, owed: Int, index: Int)]] = []
    while edges.count < states.count {
      let state = states[edges.count]
      edges.append([])
      for (index, edge) in graph.edges[state.first].enumerated() {
        let steps = edge.letter.map { transitions(from: state.second, on: $0) }
        for (bits, postponed) in steps ?? [(state.second, -1)] {
          let next = Pair(first: edge.target, second: bits)
          if numbers[next] == nil {
            numbers[next] = states.count
            states.append(next)
          }
          let owed = postponed << 32 | (assumingFairness ? edge.neglected : 0)
          edges[edges.count - 1].append((numbers[next] ?? 0, owed, index))
        }
      }
    }
    var component = [Int]()
    var count = -1
    // Remove each toss of a coin that lacks an outcome in its component, until none is left.
    while count != edges.joined().count {
      count = edges.joined().count
      component = Self.components(edges.map { $0.map(\.target) })
      var taken = Set<[Int]>()
      for (source, state) in states.enumerated() {
        edges[source].removeAll { component[$0.target] != component[source] }
        for edge in edges[source] { taken.insert([component[source], state.first, edge.index]) }
      }
      for (source, state) in states.enumerated() where fairCoins {
        edges[source].removeAll {
          graph.edges[state.first][$0.index].outcomes.contains {
            !taken.contains([component[source], state.first, $0])
          }
        }
      }
    }
    // A run can take all edges of a component for ever. It is fair if no debt is on all of them.
    var owedThroughout = Array(repeating: -1, count: states.count)
    for source in edges.indices {
      for edge in edges[source] {
        owedThroughout[component[source]] &= edge.owed
      }
    }
    return owedThroughout.contains(0)
  }

  private mutating func transitions(from bits: Int, on letter: Int) -> [Transition] {
    let key = Pair(first: bits, second: letter)
    if let transitions = known[key] { return transitions }
    let guesses = (0...futureBits).filter { $0 & ~futureBits == 0 }
    let transitions = guesses.compactMap { transition(from: bits, on: letter, guessing: $0) }
    known[key] = transitions
    return transitions
  }

  /// Nil if the guess contradicts the previous one, or makes the formula true at the first letter.
  private func transition(from bits: Int, on letter: Int, guessing guess: Int) -> Transition? {
    let isFirst = bits == Self.beforeFirstLetter
    var stack: [Bool] = []
    var next: Int = guess
    var postponed: Int = 0
    for (part, bit, isPast, isWeak) in parts {
      var a = false
      var b = false
      switch part {
      case .atom(_, _, let test):
        stack.append(test(letter, x))
        continue
      case .unary: b = stack.removeLast()
      case .binary:
        b = stack.removeLast()
        a = stack.removeLast()
      }
      func value(ifNeighbourIs neighbour: Bool) -> Bool {
        switch part.name {
        case "F", "O": b || neighbour
        case "G", "H": b && neighbour
        case "U", "W", "S": b || a && neighbour
        default: b && (a || neighbour)
        }
      }
      if bit == 0 {
        stack.append(PlainFormula.boolean(a, part.name, b))
      } else if isPast {
        let now = value(ifNeighbourIs: isFirst ? isWeak : bits & bit != 0)
        if now { next |= bit }
        stack.append(now)
      } else {
        let now = value(ifNeighbourIs: guess & bit != 0)
        if !isFirst, now != (bits & bit != 0) { return nil }
        if now != isWeak, value(ifNeighbourIs: isWeak) != now { postponed |= bit }
        stack.append(now)
      }
    }
    return isFirst && stack[0] ? nil : (next, postponed)
  }

  /// Kosaraju's algorithm: one state of each state's strongly connected component.
  private static func components(_ successors: [[Int]]) -> [Int] {
    var predecessors = successors.map { _ in [Int]() }
    var unvisited = successors
    var isSeen = successors.map { _ in false }
    var path = [Int]()
    var finished = [Int]()
    var roots = successors.indices[...]
    while let state = path.last ?? roots.popFirst() {
      if path.isEmpty {
        if isSeen[state] { continue }
        path = [state]
        isSeen[state] = true
      }
      guard let next = unvisited[state].popLast() else {
        finished.append(path.removeLast())
        continue
      }
      predecessors[next].append(state)
      if !isSeen[next] { path.append(next) }
      isSeen[next] = true
    }
    var component = successors.map { _ in -1 }
    for root in finished.reversed() {
      var open = [root]
      while let state = open.popLast() {
        guard component[state] < 0 else { continue }
        component[state] = root
        open += predecessors[state]
      }
    }
    return component
  }
}
