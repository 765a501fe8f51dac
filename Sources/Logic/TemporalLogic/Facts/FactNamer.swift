import NocturneDeterminism

/// Follows the facts of a run through their projection, so that a trace shows what formulas see.
package struct FactNamer: Sendable {
  private var projection: any FactProjection
  private var base: FactBase
  /// Whether each tuple that was ever true is true now.
  private var isTrue = LookupTable<UInt64, Bool>()
  private var latestChanges: [FactBase.LoggedChange] = []
  /// For each proposition, the last step at which it held for new values.
  package private(set) var lastNewFacts = OrderedMap<String, RunPosition>()

  /// Starts a run with these correct nodes.
  package init(_ type: any FactProjection.Type, correct: NodeSet) {
    projection = type.init()
    base = FactBase(type.schema, projections: [])
    base.log = []
    projection.runDidStart(correct: correct, &base)
    takeChanges(at: RunPosition(step: 0, microseconds: 0, node: 0))
  }

  /// Takes the next fact of a correct node.
  package mutating func observe(_ fact: Any, _ change: FactChange, at moment: RunPosition) {
    projection.project(untyped: fact, change, at: moment, &base)
    takeChanges(at: moment)
  }

  /// Takes the start of the liveness phase.
  package mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition
  ) {
    projection.networkDidStabilise(core: core, within: bound, at: moment, &base)
    takeChanges(at: moment)
  }

  /// The propositions that the last call has changed, such as `+final(replica: 1)`.
  package var latestTexts: [String] {
    latestChanges.map { change in
      let proposition = base.schema.propositions[change.proposition]
      let sign = change.kind == .removed ? "-" : proposition.lifetime == .pulsed ? "" : "+"
      let fields = proposition.fields.enumerated().map {
        "\($1.name): \(base.formatValue(change.values[$0], $1.kind))"
      }
      return sign + proposition.name + (fields.isEmpty ? "" : "(\(fields.joined(separator: ", ")))")
    }
  }

  /// The names of the propositions that the last call has made true.
  package var latestNames: [String] {
    latestChanges.filter { $0.kind == .inserted }.map {
      base.schema.propositions[$0.proposition].name
    }
  }

  private mutating func takeChanges(at moment: RunPosition) {
    latestChanges.removeAll(keepingCapacity: true)
    for change in base.log ?? [] where change.kind != .released {
      let proposition = base.schema.propositions[change.proposition]
      let holds = change.kind == .inserted
      let key = change.values.hash &+ UInt64(change.proposition)
      let held = isTrue[key]
      // A projection may repeat a state that has not changed.
      if holds ? held == true && proposition.lifetime == .durable : held != true { continue }
      if held == nil { lastNewFacts[proposition.name] = moment }
      isTrue.insert(key, holds)
      latestChanges.append(change)
    }
    base.log?.removeAll(keepingCapacity: true)
  }
}

extension FactSchema {
  /// Numbers facts in one byte: first the emitted labels, then the names that only formulas have.
  package func names(after labels: [String]) -> [String] {
    Array((labels + own.map(\.name).filter { !labels.contains($0) }).prefix(256))
  }
}

extension FactProjection {
  fileprivate mutating func project(
    untyped fact: Any, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    if let fact = fact as? Fact { project(fact, change, at: moment, &base) }
  }
}
