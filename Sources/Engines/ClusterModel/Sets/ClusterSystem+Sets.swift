import NocturneDeterminism
import NocturneFaults
import NocturneModelChecking

/// The way in which a set search delivers messages.
package enum SetDelivery: Sendable {
  /// A sent message stays deliverable. A proof then covers any loss, duplication and order.
  case repeated
  /// Messages arrive as the bounds say, so each node's local state counts what it has received.
  case exact
}

/// The reason why a set search has no verdict, although it has reached no limit.
package enum SetObstacle: Equatable, Sendable {
  /// A node changes each time that a message of this type arrives again.
  case countsDuplicates(String)
  /// With duplicates, a node keeps sending new messages of this type.
  case endlessVersions(String)
  /// A duplicate may have led to a step that the bounds withhold.
  case withheldStep
  /// This property fails on a run whose deliveries the bounds do not allow.
  case runBeyondBounds(String)
  /// A node sends the same message of this type again and again.
  case endlessSending(String)
  /// A node's local states seem to have no end.
  case endlessStates
  /// A property depends on the step at which a pulse ends, and that step may be silent.
  case lastingPulse
  /// The setting has a feature that the search lacks, given as a noun phrase.
  case unsupported(String)
}

extension ClusterSystem {
  /// Nil unless ``exploreSets(_:_:)`` has given up.
  package var setObstacle: SetObstacle? { shared { $0.meter.obstacle } }

  /// Searches for finite runs that violate the properties over facts, with sets of local states.
  ///
  /// Each counterexample is a path of this system within its bounds, but need not be a shortest.
  /// The search has one worker and no limit of depth. It changes the system, which then serves
  /// only to describe its counterexamples.
  ///
  /// - Precondition: The setting has no clock, connections, symmetry, fairness, step monitor or
  ///   limit on deaths, and no drops on reliable links. A `set` network needs
  ///   ``SetDelivery/repeated``.
  /// - Throws: `ExplorationError.notRepeatable` if a counterexample does not replay.
  @inline(never)
  package func exploreSets(_ delivery: SetDelivery, _ options: SearchOptions)
    throws(ExplorationError) -> Exploration
  {
    let (search, runs) = shared { tables in
      let search = SetSearch(tables, delivery, options)
      for row in initialRuns.map(\.row) where !search.isCut {
        search.addInitialState(
          Array(row[..<nodeCount]), budgets: Budgets(word: row[budgetWord]),
          monitor: row[monitorWord], environment: UInt32(environment(of: row.span)))
      }
      search.run()
      let runs = factProperties.indices.map {
        search.violations[$0].map { SetPath(to: $0, in: search) }
      }
      return (search, runs)
    }
    var system = self
    var paths = [StatePath?]()
    for (index, (name, run)) in zip(factProperties, runs).enumerated() {
      let path = try run.flatMap { run throws(ExplorationError) in
        try system.replay(run, untilViolationOf: index)
      }
      paths.append(path)
      guard run != nil, path == nil, !record.isStopped, setObstacle == nil else { continue }
      if delivery == .exact { throw .notRepeatable }
      shared { $0.meter.obstacle = .runBeyondBounds(name) }
    }
    let coverage: Coverage = search.isCut ? .partial : .complete
    return Exploration(
      counts: search.counts, limit: search.limit, coverage: coverage,
      properties: zip(factProperties, paths).map {
        PropertyResult($0, path: $1, coverage: coverage)
      })
  }

  /// Repeats a run with the moves of the plain search; nil if the bounds do not allow it.
  private mutating func replay(_ run: SetPath, untilViolationOf property: Int)
    throws(ExplorationError) -> StatePath?
  {
    var row = initialRuns[run.start].row
    var ordinals = [Int?]()
    func isViolated() -> Bool {
      let monitor = Int(row[monitorWord])
      return shared { $0.typed.monitors.summaries[monitor].violations >> property & 1 == 1 }
    }
    for (index, wanted) in run.moves.enumerated() where !isViolated() {
      let enabled = enabledMoves(from: row.span).ids.map { cache.moves[$0] }
      func find(_ kind: ActionTable.Kind) -> Int? {
        enabled.firstIndex {
          ($0.kind, $0.node, $0.input, $0.result) == (
            kind, wanted.node, wanted.input, wanted.result
          )
        }
      }
      let needsCopy = shared { tables in
        tables.steps.setDelivery == .repeated && wanted.kind == .deliver
          && run.moves[index...].count(where: wanted.hasSameEvent)
            > tables.locals.inbox(of: row[Int(wanted.node)]).count { $0 == wanted.input }
      }
      guard let ordinal = (needsCopy ? find(.duplicate) : nil) ?? find(wanted.kind) else {
        return nil
      }
      ordinals.append(ordinal)
      row = successor(of: row, by: enabled[ordinal])
    }
    guard isViolated() else { return nil }
    return try StatePath(replaying: ordinals, from: run.start, on: &self)
  }
}
