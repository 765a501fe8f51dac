import NocturneOutcomes
import NocturneTemporalLogic

extension RunReport {
  /// A suite for each case, and one for the laws of scaling.
  ///
  /// A trap or a gap has no test here, because that test would exist only while it fails.
  var junitSuites: [JUnitSuite] {
    let fits: [JUnitSuite.Test] = scaling.map {
      ($0.title, $0.status == .met ? .passed : .failed($0.sentence))
    }
    return cases.map(junitSuite)
      + (fits.isEmpty ? [] : [JUnitSuite(name: suiteName("scaling"), tests: fits)])
  }

  private func suiteName(_ part: String) -> String {
    (["\(scenario).\(part)"] + settings).joined(separator: ", ")
  }

  private func junitSuite(of item: CaseReport) -> JUnitSuite {
    let listed = item.properties.filter { $0.name != RuntimeFailure.property }
    var tests: [JUnitSuite.Test] = listed.map { ($0.name, status(of: $0, in: item)) }
    tests += item.figures.map {
      ($0.name, $0.isMet ? .passed : .failed("\($0.valueText), expected \($0.expectedText)"))
    }
    tests += item.paper.map {
      ("paper \($0.figure.name)", $0.check.isMet ? .passed : .failed($0.sentence))
    }
    tests += canaries.filter { $0.caseName == item.name }.map {
      ("canary \($0.overrides)", $0.isCaught ? .passed : .failed("not caught"))
    }
    let bounds = [describeSpins(at: item.measured.spinPlaces), [item].progressText]
    return JUnitSuite(
      name: suiteName(item.name), tests: tests,
      note: bounds.filter { !$0.isEmpty }.joined(separator: ". "))
  }

  private func status(of property: PropertySummary, in item: CaseReport) -> JUnitSuite.Status {
    var sentence: String { "\(property.verdictSentence(runs: item.runs)) \(property.replay ?? "")" }
    if !property.isExpected { return .failed(sentence) }
    if showsKnownBug, property.hasFailed { return .skipped("known: " + sentence) }
    return .init(failure: (item.gaps + gaps).first { $0.subject == property.name }?.sentence)
  }
}
