import NocturneModelChecking
import NocturneTemporalLogic

/// A naive reference for breadth-first search: one queue, dictionaries and full states.
struct ReferenceSearch<System: TransitionSystem> {
  var counts: (distinct: Int, generated: Int, depth: Int, initial: Int, deadlocks: Int)
  var taken: [Int]
  var first: [Int]
  /// For each property, the states of the first counterexample or witness in queue order.
  var deciding: [[[UInt32]]?]
  var deadlock: [[UInt32]]?

  struct Successor {
    var (action, row, pulses): (Int, [UInt32], UInt64)
  }

  static func initial(_ system: inout System) -> [Successor] {
    var buffer = SuccessorBuffer(width: system.width)
    system.appendInitialStates(to: &buffer)
    return Self.all(buffer)
  }

  static func steps(of row: [UInt32], _ system: inout System) -> [Successor] {
    var buffer = SuccessorBuffer(width: system.width)
    system.appendSuccessors(of: row.span, to: &buffer)
    return Self.all(buffer)
  }

  private static func all(_ buffer: borrowing SuccessorBuffer) -> [Successor] {
    (0..<buffer.count).map { index in
      Successor(
        action: buffer.actionIndex(index), row: buffer.successorState(index),
        pulses: buffer.stepPropositions(index))
    }
  }

  init(_ system: System, _ properties: [StateProperty], stopsAtViolation: Bool) {
    var system = system
    counts = (0, 0, 0, 0, 0)
    taken = system.actions.map { _ in 0 }
    first = taken
    deciding = properties.map { _ in nil }
    var parents: [[UInt32]: [UInt32]?] = [:]
    var next: [[UInt32]] = []

    func path(_ row: [UInt32], from parent: [UInt32]?) -> [[UInt32]] {
      var path = [row]
      var before = parent
      while let row = before {
        path.append(row)
        before = parents[row] ?? nil
      }
      return path.reversed()
    }
    func visit(_ successor: Successor, from parent: [UInt32]?) {
      counts.generated += 1
      if parent != nil { taken[successor.action] += 1 }
      let before = parent ?? []
      let isAllowed =
        !system.hasConstraint || system.satisfiesConstraint(successor.row.span, from: before.span)
      let isNew = isAllowed && parents[successor.row] == nil
      let letter = system.truePropositions(in: successor.row.span) | successor.pulses
      for (number, property) in properties.enumerated() where deciding[number] == nil {
        let asks = isNew || !isAllowed || property.condition.reads & system.pulses != 0
        let isMet = property.condition.isMet(letter)
        if asks, isMet == (property.quantifier == .sometimes) {
          deciding[number] = path(successor.row, from: parent)
        }
      }
      guard isNew else { return }
      parents[successor.row] = .some(parent)
      if parent != nil { first[successor.action] += 1 }
      next.append(successor.row)
    }

    for successor in Self.initial(&system) { visit(successor, from: nil) }
    counts.initial = next.count
    while !next.isEmpty {
      counts.depth += 1
      let isViolated = properties.indices.contains {
        properties[$0].quantifier == .always && deciding[$0] != nil
      }
      if stopsAtViolation, isViolated || deadlock != nil { break }
      let level = next
      next = []
      for row in level {
        let steps = Self.steps(of: row, &system)
        if steps.isEmpty {
          counts.deadlocks += 1
          if deadlock == nil { deadlock = path(row, from: parents[row] ?? nil) }
        }
        for successor in steps { visit(successor, from: row) }
      }
    }
    counts.distinct = parents.count
  }
}
