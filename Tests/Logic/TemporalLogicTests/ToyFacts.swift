import NocturneDeterminism

@testable import NocturneTemporalLogic

/// A test fact: inserts or revokes one tuple.
struct ToyFact: Sendable {
  let proposition: Int
  let values: [UInt64]
  var isRevoked = false
}

/// Maps test facts to their propositions.
struct ToyProjection: FactProjection {
  static let schema = FactSchema(
    [
      Proposition("p", [.init("x", .number), .init("y", .number)], "A pair."),
      Proposition("q", [.init("x", .number)], "One."),
      Proposition("r", [.init("y", .number)], "Another."),
      Proposition("u", [.init("x", .number)], "For a moment.", lifetime: .pulsed),
      Proposition(
        "v", [.init("x", .number), .init("y", .number)], "Until taken back.", lifetime: .revocable),
      Proposition("go", [], "From now on."),
      Proposition(
        "w", [.init("slot", .number), .init("x", .number), .init("y", .number)], "Of a slot.",
        slot: 0),
      Proposition("over", [.init("slot", .number)], "Garbage-collects up to this slot."),
      Proposition("set", [.init("value", .number)], "Sets the parameter."),
    ], parameters: ["limit"])

  mutating func project(
    _ fact: ToyFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    switch Self.schema.propositions[fact.proposition].name {
    case "over": base.collectGarbage(upTo: fact.values[0])
    case "set": base.set(parameter: 0, to: fact.values[0])
    default:
      var values = FactValues(count: fact.values.count)
      for (index, value) in fact.values.enumerated() { values[index] = value }
      if fact.isRevoked {
        base.revoke(fact.proposition, values)
      } else {
        base.insert(fact.proposition, values)
      }
    }
  }
}

extension ToyFact {
  /// A fact by the name of its proposition.
  init(_ name: String, _ values: UInt64..., isRevoked: Bool = false) {
    self.init(
      proposition: ToyProjection.schema.propositionIndex(of: name) ?? -1, values: values,
      isRevoked: isRevoked
    )
  }
}
