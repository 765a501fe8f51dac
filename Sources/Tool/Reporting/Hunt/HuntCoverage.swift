import NocturneDeterminism

extension HuntReport {
  /// The parts of a system that simulated runs have reached.
  package struct Coverage: Equatable, Sendable {
    /// The things that a hunt can miss.
    package enum Kind: String, CaseIterable, Sendable {
      /// A property that was pending at the end of a run to which no liveness phase can be added.
      case progress
      /// A property that a scenario beyond the fault bound expects to fail.
      case leftOut
      /// A property that some runs leave out, because their strategy could break it without a bug.
      case omitted
      /// A property of the system that the scenario does not check.
      case checked = "unchecked"
      case `case` = "cases"
      /// A property that was vacuous in every run.
      case property = "properties"
      case fact = "facts"
      /// A fact that shares its count with others, as those of a ledger's application do.
      case uncounted
      case message = "messages"
      /// A Byzantine behaviour that no run gave to a node.
      case behaviour = "behaviours"
      /// The panic of a Byzantine node, after which it is silent.
      case attack = "attacks"
      /// A fault that never had an effect.
      case fault = "faults"

      var title: String {
        switch self {
        case .progress: "progress not required in some runs, because their faults never end"
        case .leftOut: "properties left out, because the scenario expects them to fail"
        case .omitted: "properties checked only in some runs"
        case .checked: "properties that this scenario does not check"
        case .case: "cases that never ran"
        case .property: "properties that were vacuous in every run"
        case .fact: "facts never emitted by a correct node"
        case .uncounted: "facts that share one counter, so some may never have been emitted"
        case .message: "messages never sent"
        case .behaviour: "behaviours never tried"
        case .attack: "attacks cut short, because the Byzantine node itself panicked"
        case .fault: "faults that never had an effect"
        }
      }
    }

    /// Whether any run was simulated.
    package var isMeasured = false
    private var listed: [Kind: Set<String>] = [:]
    private var reached: [Kind: Set<String>] = [:]

    package mutating func add(_ kind: Kind, _ names: [String], areReached: Bool) {
      if areReached {
        reached[kind, default: []].formUnion(names)
      } else {
        listed[kind, default: []].formUnion(names)
      }
    }

    mutating func merge(_ other: Self) {
      isMeasured = isMeasured || other.isMeasured
      listed.merge(other.listed) { $0.union($1) }
      reached.merge(other.reached) { $0.union($1) }
    }

    /// The names of a kind that no run has reached, sorted.
    package func unreached(_ kind: Kind) -> [String] {
      let needsRun = ![.checked, .case, .leftOut].contains(kind)
      guard isMeasured || !needsRun else { return [] }
      return listed[kind, default: []].subtracting(reached[kind] ?? []).sorted()
    }

    package func all(_ kind: Kind) -> [String] {
      listed[kind, default: []].union(reached[kind] ?? []).sorted()
    }
  }

}

extension HuntReport.Coverage: Canonical {
  package func encode(into writer: inout CanonicalWriter) {
    writer.encode(isMeasured)
    for kind in Kind.allCases {
      for names in [listed, reached] { writer.encode(names[kind]?.sorted()) }
    }
  }

  package init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    isMeasured = try reader.decode()
    for kind in Kind.allCases {
      listed[kind] = try [String]?(decoding: &reader).map(Set.init)
      reached[kind] = try [String]?(decoding: &reader).map(Set.init)
    }
  }
}
