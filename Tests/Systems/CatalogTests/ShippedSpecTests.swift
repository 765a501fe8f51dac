import NocturneDiagnostics
import NocturneModelChecking
import NocturneKit
import NocturneOutcomes
import NocturneTLAModel
import NocturneTLAPlus
import NocturneTestScale
import Testing

@Suite("The modules of specs/")
struct ShippedSpecTests {
  private static let configurations = SpecLibrary.paths.filter { $0.hasSuffix(".cfg") }
  /// These two violations come after many states, and an `expect` line has no count for them.
  private static let deep = ["LogMatching", "StateMachineSafety"].map {
    "specs/classics/RaftMembership/MCRaftMembership_published_\($0).cfg"
  }
  fileprivate static let large: [String] = configurations.filter { path in
    let states: Int? = SpecLibrary.file(path).flatMap { try? SpecExpectation(in: $0)?.distinct }
    guard TestScale.isFull else { return states ?? .max > 128 }
    return deep.contains(path) || states ?? 0 > 80_000
  }

  @Test(
    "The verdict, the counts and the length of the trace equal TLC's",
    arguments: TestScale.sample(configurations.filter { !large.contains($0) }, quick: 8))
  func agreement(file: String) throws { #expect(try Self.differences(file) == []) }

  @Test("An edit to a guard changes the result")
  func editedGuard() throws {
    let differences = try Self.differences("MCProjection_repaired.cfg") {
      $0.replacing("budget.crashes > 0", with: "budget.crashes > 1")
    }
    #expect(differences.contains("distinct"))
  }

  /// The keys of a configuration's `expect` line whose values the checker does not reproduce.
  fileprivate static func differences(_ file: String, edit: (String) -> String = { $0 }) throws
    -> [String]
  {
    let source = try #require(SpecLibrary.file(file))
    let expected = try #require(try SpecExpectation(in: source))
    let name = try #require(source.name.split(separator: "/").last).prefix {
      $0 != "_" && $0 != "."
    }
    let root = try #require(SpecLibrary.module(String(name)))
    let modules = try ModuleSet(root: root) { name in
      SpecLibrary.module(name).map { SourceText(name: $0.name, text: edit($0.text)) }
    }
    let check: SpecCheck
    do {
      check = try SpecCheck(
        Specification(modules, Configuration(parsing: source)), SearchOptions())
    } catch {
      if expected.verdict == .refused { return [] }
      throw error
    }
    let verdict =
      switch check.kind {
      case nil: check.record.limit == nil ? "holds" : "unfinished"
      case .invariant, .action, .temporal: "violated"
      case let kind?: kind.rawValue
      }
    let counts = [
      ("traceStates", expected.traceStates, check.trace?.tlcForm.states.count ?? 0),
      ("distinct", expected.distinct, check.record.counts.distinct),
      ("generated", expected.generated, check.record.counts.generated),
      ("depth", expected.depth, check.record.counts.depth),
    ]
    return (expected.verdict.rawValue == verdict ? [] : ["verdict"])
      + (expected.violated == check.violated ? [] : ["violated"])
      + counts.filter { $0.1 != nil && $0.1 != $0.2 }.map(\.0)
  }

  @Test("No two files have the same name")
  func fileNames() {
    let names = SpecLibrary.paths.map { $0.split(separator: "/").last }
    #expect(Set(names).count == names.count)
  }
}

/// Run in release.
@Suite("The modules of specs/, slow", .slow)
struct ShippedSpecTestsSlow {
  @Test(
    "The verdict, the counts and the length of the trace equal TLC's",
    arguments: ShippedSpecTests.large)
  func agreement(file: String) throws { #expect(try ShippedSpecTests.differences(file) == []) }
}
