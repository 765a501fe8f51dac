import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The option --variant")
struct VariantOptionTests {
  private static let scenario = """
    n: 4
    clients: {count: 1, load: {rate: 10/s, commands: 2}}
    duration: 5 s
    cases:
      - name: as-printed
        set: {variant: published}
      - name: as-mended
        expect: {Agreement: holds, Integrity: holds, Validity: holds, S2f: holds}

    """

  @Test("It selects the cases that are written for the variant")
  func selectsCases() throws {
    let folder = try TemporaryFolder()
    let answer = try folder.run(Self.scenario, "--variant", "published")
    #expect(answer.exit == .met)
    #expect(answer.errors.contains("only the cases written for 'published': 1 of 2"))
    #expect(!answer.output.contains("as-mended"))
  }

  @Test("A scenario for another variant gives a few errors and one hint")
  func explainsOtherVariant() throws {
    let folder = try TemporaryFolder()
    let answer = try folder.run(Self.scenario, "--variant", "crdt")
    #expect(answer.exit == .badInput)
    #expect(answer.errors.split(separator: "\n").count { $0.contains(": error: ") } == 3)
    #expect(answer.errors.contains("is written for 'published' and 'repaired', not for 'crdt'"))
  }
}
