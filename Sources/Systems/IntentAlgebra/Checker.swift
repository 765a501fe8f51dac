import NocturneKit

/// The mathematics of the FLATNET paper (section 2, appendix B.1), as a system of one node.
enum IntentAlgebra: System {
  typealias Message = Law

  @Canonical @Labelled
  enum Fact: Labelled, CustomStringConvertible {
    /// The checker has tried a law on its whole domain.
    case tried(Law, counterexample: String?)

    var description: String {
      switch self {
      case .tried(let law, let example):
        law.labelText + (example.map { " fails \($0)" } ?? " holds")
      }
    }
  }
}

/// Tries one law in each step. A step is exhaustive, so `run` and `check` prove the same.
@Canonical
struct Checker: Node {
  let reading: Reading
  let bug: PlantedBug?
  let laws: [Law]

  mutating func step(_ input: Input<IntentAlgebra>, _ context: inout Context<IntentAlgebra>) {
    var next = laws.first
    if case .received(let law, _) = input {
      let counterexample = law.counterexample(reading, bug: bug)
      context.observe(.tried(law, counterexample: counterexample))
      next = laws.first { $0.label > law.label }
    } else {
      let (failures, orders) = Law.nonAssociativeOrders(reading)
      context.measure(.count("orders", by: UInt32(orders)))
      context.measure(.count("non-associative orders", by: UInt32(failures)))
    }
    if let next { context.send(next, to: context.me) }
  }
}

/// Gives formulas the result of each law.
struct LawProjection: FactProjection {
  static let schema = FactSchema([
    Proposition(
      "tried", [.init("law", .number), .init("result", .name)],
      "The checker has tried a law. The result is a counterexample, or empty."),
    Proposition("held", [.init("law", .number)], "The law holds on its whole domain."),
  ])

  mutating func project(
    _ fact: IntentAlgebra.Fact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    guard case .tried(let law, let counterexample) = fact else { return }
    base.insert(0, FactValues(UInt64(law.label), base.internName(counterexample ?? "")))
    if counterexample == nil { base.insert(1, FactValues(UInt64(law.label))) }
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}

extension SystemEntry {
  /// The algebra of intents in the FLATNET paper, and the laws that replace it.
  package static let intentAlgebra = SystemEntry(
    IntentAlgebra.schema,
    Blueprint<Checker>(properties: IntentAlgebra.properties) { scenario, _ in
      let checker = Checker(
        reading: Reading.allCases.first { "\($0)" == scenario.parameters.word("timestamp") }
          ?? .min,
        bug: PlantedBug.allCases.first { "\($0)" == scenario.mutant },
        laws: Law.allCases.filter { scenario.properties.contains($0.labelText) })
      return Cluster([.init(group: "checker", index: 0, node: checker)])
    }
  ).reporting(counters: ["orders", "non-associative orders"])
}

extension IntentAlgebra {
  fileprivate static var schema: SystemSchema {
    var schema = SystemSchema(
      name: "intent-algebra",
      about: "The ring axioms of the FLATNET paper, tried on all small intents")
    schema.groups = [.init("checker", "checkers", count: .fixed(1))]
    schema.parameters = [
      .init(
        "timestamp", .word(Reading.allCases.map { "\($0)" }), "min",
        about: "which operand's timestamp a composition or a sum has")
    ]
    schema.mutants = PlantedBug.allCases.map { .init("\($0)", breaks: "M11") }
    return schema
  }

  fileprivate static var properties: [Property<Fact>] {
    let text = Law.allCases.map { law in
      let spec = law == .repairedAlgebra ? #" (tla: "MtorAlgebra!M11")"# : ""
      return """
        /// \(law.summary)
        property \(law.labelText)\(spec) =
          forall example: G (tried(law: \(law.label), result: example) -> held(law: \(law.label)))

        """
    }
    return PropertyFile<LawProjection>(SourceText(name: "laws", text: text.joined())).all
  }
}
