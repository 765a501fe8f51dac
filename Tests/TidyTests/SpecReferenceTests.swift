import Testing

@Suite("References to the TLA+ specifications")
struct SpecReferenceTests {
  @Test("Every cited operator is defined, and TLC checks it")
  func repository() {
    let swift = Repository.files.map { (path: $0.path, text: $0.lines.joined(separator: "\n")) }
    let rule = SpecReferences(files: Repository.documents + swift)
    let violations = rule.violations.map(\.description)
    #expect(violations.isEmpty, "\n\(violations.joined(separator: "\n"))")
    // One from a property file, one from Swift, and one whose module is an argument.
    for target in ["EventLedger!S1", "Teleport!I1", "RaftMembership!LogMatching"] {
      #expect(rule.references.contains { $0.target == target }, "\(target)")
    }
  }

  @Test(
    "A broken reference is reported with its line",
    arguments: [
      ("Toy!Safe", nil), ("Toy!Live", nil), ("Toy!Broken", nil), (#"\(tlaModule)!Safe"#, nil),
      ("Toy.Safe", "not of the form Module!Operator"), ("Gone!Safe", "no such module"),
      ("Toy!Saf", "no such operator"), (#"\(tlaModule)!Gone"#, "no such operator"),
      ("Toy!Spec", "no configuration checks it"), ("Toy!Comment", "no configuration checks it"),
      ("Toy!Hidden", "no configuration checks it"), ("Toy!Refused", "no configuration checks it"),
    ] as [(String, String?)])
  func fixture(target: String, problem: String?) {
    for path in ["Sources/Toy.swift", "Sources/Toy.properties"] {
      let source = (path: path, text: "f(tlaModule: \"Toy\")\np(tla:\n  \"\(target)\")")
      let violations = SpecReferences(files: Self.toy + [source]).violations
      let name = target.replacing(#"\(tlaModule)"#, with: "Toy")
      #expect(violations.map(\.message) == (problem.map { ["\(name): \($0)"] } ?? []))
      #expect(violations.allSatisfy { $0.path == path && $0.line == 2 })
    }
  }

  private static let toy: [SpecReferences.File] = [
    (
      "specs/Toy/Toy.tla",
      ["Spec", "Safe", "Live", "Broken", "Comment", "Hidden", "Refused"]
        .map { "\($0) == TRUE\n" }.joined()
    ),
    (
      "specs/Toy/MCToy_repaired.cfg",
      """
      \\* expect: distinct=1 generated=1 depth=1 verdict=holds
      INVARIANTS TypeOK \\* Comment
          Safe
      PROPERTY Live
      SPECIFICATION Spec
      """
    ),
    (
      "specs/Toy/MCToy_published.cfg",
      "\\* expect: verdict=violated violated=Broken\nINVARIANTS Broken Hidden"
    ),
    ("specs/Toy/MCToy_refused.cfg", "\\* expect: verdict=refused\nPROPERTY Refused"),
  ]
}
