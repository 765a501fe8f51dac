import NocturneOutcomes

/// A suite of tests in JUnit's XML.
///
/// CI follows a test from night to night by its name and its suite's. So neither has a seed or a
/// result in it.
struct JUnitSuite {
  /// The result of a test. The highest value is the worst.
  enum Status: Comparable {
    case passed
    case skipped(String)
    /// Also an inconclusive test, because a skipped one would leave the build green.
    case failed(String)

    init(failure: String?) { self = failure.map(Self.failed) ?? .passed }

    var isFailed: Bool { if case .failed = self { true } else { false } }
    fileprivate var isSkipped: Bool { if case .skipped = self { true } else { false } }
  }

  typealias Test = (name: String, status: Status)

  let name: String
  let tests: [Test]
  var note = ""

  fileprivate var markup: Markup {
    let cases = tests.map { test -> Markup in
      let result: Markup =
        switch test.status {
        case .passed: ""
        case .skipped(let reason): "<skipped message='\(reason)'/>"
        // GitLab reads only the text, and not the attribute.
        case .failed(let reason): "<failure message='\(reason)'>\(reason)</failure>"
        }
      return "<testcase classname='\(name)' name='\(test.name)'>\(result)</testcase>\n"
    }
    let output: Markup = note.isEmpty ? "" : "<system-out>\(note)</system-out>\n"
    let skipped = tests.count(where: \.status.isSkipped)
    let skips: Markup = skipped == 0 ? "" : " skipped='\(skipped)'"
    let counts: Markup =
      "tests='\(cases.count)' failures='\(tests.count(where: \.status.isFailed))' errors='0'\(skips)"
    return "<testsuite name='\(name)' \(counts)>\n\(cases)\(output)</testsuite>\n"
  }

  /// Joins suites of one name. CI shows only one test of each name, so the worst one stays.
  fileprivate static func joining(_ suites: [Self]) -> Self {
    let tests = suites.flatMap(\.tests)
    let worst = Dictionary(tests.map { ($0.name, $0.status) }, uniquingKeysWith: max)
    return Self(
      name: suites[0].name,
      tests: tests.map(\.name).withoutDuplicates.map { ($0, worst[$0] ?? .passed) },
      note: suites.map(\.note).filter { !$0.isEmpty }.withoutDuplicates.joined(separator: "; "))
  }
}

extension [JUnitSuite] {
  var xml: String {
    let byName = Dictionary(grouping: self, by: \.name)
    let suites = map(\.name).withoutDuplicates.compactMap { byName[$0] }.map(JUnitSuite.joining)
    return
      ("<?xml version='1.0' encoding='UTF-8'?>\n<testsuites>\n\(suites.map(\.markup))</testsuites>\n"
      as Markup).text
  }
}
