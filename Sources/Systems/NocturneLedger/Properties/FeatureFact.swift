import NocturneKit

/// The facts of an optional part of the ledger. Formulas name each case and its values directly.
protocol FeatureFact: Facts {
  /// One sentence for each case, for `nocturne list --propositions`.
  static var summaries: [String] { get }
  /// The index of the first case's proposition in ``LedgerProjection/schema``.
  static var firstProposition: Int { get }
}

extension FeatureFact {
  /// One proposition for each case. If a latched fact has a field named `slot`, monitors can
  /// discard it after log compaction.
  static var propositions: [Proposition] {
    zip(DirectProjection<Self>.schema.propositions, summaries).map { direct, summary in
      Proposition(
        direct.name, direct.fields, summary, lifetime: direct.lifetime,
        slot: direct.lifetime == .latched ? direct.fields.firstIndex { $0.name == "slot" } : nil,
        verb: "reported")
    }
  }

  var proposition: Int { Self.firstProposition + Int(label) }
}

extension FactBase {
  mutating func insert(_ fact: some FeatureFact) { insert(fact.proposition, valuesOf: fact) }
  mutating func revoke(_ fact: some FeatureFact) { revoke(fact.proposition, fact.values) }

  /// Whether a formula uses one of the named propositions.
  func usesAny(_ names: String...) -> Bool {
    names.contains { schema.propositionIndex(of: $0).map(isUsedByFormula) == true }
  }
}
