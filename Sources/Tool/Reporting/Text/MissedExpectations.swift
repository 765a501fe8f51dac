import NocturneOutcomes

/// Everything that the cases of a command have missed. A screen has room for only a few sentences.
struct MissedExpectations {
  private let cases: [(name: String, missed: [String])]

  init(_ cases: [(name: String, requirements: [Requirement])]) {
    self.cases = cases.map { name, requirements in
      let unasked: [String] = [CaseReport.subject, RuntimeFailure.property]
      let missed = requirements.filter { $0.result == .unmet && !unasked.contains($0.subject) }
      return (name, missed.map(\.subject).withoutDuplicates)
    }
  }

  /// Such as `Agreement (case a), final.max (cases a, b)`; empty if none is missed.
  var text: String {
    cases.flatMap(\.missed).withoutDuplicates.map { subject in
      let names = cases.filter { $0.missed.contains(subject) }.map(\.name)
      let place = "\(names.count == 1 ? "case" : "cases") \(Text.list(names, within: 40))"
      return cases.count == 1 ? subject : "\(subject) (\(place))"
    }.joined(separator: ", ")
  }

  /// The whole list, unless these sentences name each item.
  func row(besides shown: some Sequence<Headline>) -> Block {
    let isNamed = cases.allSatisfy { name, missed in
      missed.allSatisfy { subject in
        shown.contains {
          $0.sentence.contains(subject)
            && (cases.count == 1 || $0.sentence.hasPrefix("In case \(name),"))
        }
      }
    }
    return .row("missed", isNamed ? "" : text)
  }
}
