/// A suite of tests in JUnit's XML.
struct JUnitSuite {
  let name: String
  let tests: [(name: String, failure: String?)]
  var skipped: [(name: String, reason: String)] = []
  let note: String

  init(_ name: String, _ tests: [(name: String, failure: String?)], note: String = "") {
    (self.name, self.tests, self.note) = (name, tests, note)
  }

  fileprivate var markup: Markup {
    func testCase(_ test: String, _ result: Markup?) -> Markup {
      "<testcase classname='\(name)' name='\(test)'>\(result ?? "")</testcase>\n"
    }
    let cases =
      tests.map { testCase($0.name, $0.failure.map { "<failure message='\($0)'/>" }) }
      + skipped.map { testCase($0.name, "<skipped message='\($0.reason)'/>") }
    let output: Markup = note.isEmpty ? "" : "<system-out>\(note)</system-out>\n"
    let skips: Markup = skipped.isEmpty ? "" : " skipped='\(skipped.count)'"
    let counts: Markup =
      "tests='\(cases.count)' failures='\(tests.count { $0.failure != nil })' errors='0'\(skips)"
    return "<testsuite name='\(name)' \(counts)>\n\(cases)\(output)</testsuite>\n"
  }
}

extension [JUnitSuite] {
  var xml: String {
    ("<?xml version='1.0' encoding='UTF-8'?>\n<testsuites>\n\(map(\.markup))</testsuites>\n"
      as Markup).text
  }
}
