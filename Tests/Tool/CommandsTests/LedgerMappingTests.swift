import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// A stricter guard in either module fails `coverage` or `check`. A weaker one lets a mutant pass.
@Suite("The ledger's mappings to EventLedger and Hysteresis")
struct LedgerMappingTests {
  /// The output of a command that meets its expectations, on one line.
  private func output(_ words: String...) throws -> String {
    let folder = try TemporaryFolder()
    let answer = nocturne(words + ["--spec", "--out", folder.path])
    #expect(answer.exit == .met, "\(answer.output)")
    return answer.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
  }

  @Test("The scenario noc-specs matches every action", .needsFullScale)
  func coverage() throws {
    let text = try output("run", "noc-specs", "--verbose")
    for module in ["EventLedger", "Hysteresis"] {
      let row = try Regex(
        "\(module): [0-9,]+ of [0-9,]+ steps match; [^;]+; every action is covered")
      #expect(text.contains(row), "\(text)")
    }
  }

  @Test(
    "Every run of a small case refines its module",
    arguments: TestScale.sample(
      [
        ("noc-pipeline", "alone-again", "EventLedger"),
        ("noc-operators", "mode-change", "Hysteresis"),
      ], quick: 1))
  func check(scenario: String, name: String, module: String) throws {
    let text = try output("check", scenario, "--case", name, "--property", "Spec:" + module)
    #expect(text.contains("verdict: Spec:\(module) holds"), "\(text)")
  }

  @Test(
    "A mutant is caught by the conjunct that states its rule",
    arguments: TestScale.input(
      [
        ("", "frozenSequence", "Append(@, slot)"), ("", "rawBatchTime", "Append(@, slot)"),
        ("", "skipLaneCheck", "Append(@, slot)"), ("", "skipExecutedCheck", "Append(@, slot)"),
        ("", "frozenFloors", "Append(@, slot)"), ("-reads", "skipObjectVersion", "Append(@, slot)"),
        ("", "skipSignatureCheck", "SUBSET submitted"),
        ("", "finalAtOneAnchor", "Stored(p))}) >= Q"),
        ("", "forgetsLedger", "![r] = Stored(r)"), ("", "skipDeliveryOrder", "e.sequence = next"),
        ("-operators", "votesWhenDegraded", "ordersDegraded"),
        ("-operators", "showsUnfinalWhenVerifying", "mode[r] = WS"),
        ("-operators", "noHold", "Min(@ + 1, Hold)"),
        ("-operators", "votersOnlyDegraded", "Append(@, vote)"),
        ("-operators", "peerBlame", "Cardinality(Byzantine)"),
      ],
      quick: [
        ("", "frozenSequence", "Append(@, slot)"), ("-operators", "noHold", "Min(@ + 1, Hold)"),
      ]))
  func mutant(file: String, name: String, conjunct: String) throws {
    let text = try output("run", "noc-mutants" + file, "--case", name, "--crypto", "ideal")
    #expect(text.contains(conjunct), "\(text)")
  }

  @Test("A scenario that EventLedger cannot cover is refused by name")
  func refusal() throws {
    let answer = try TemporaryFolder().run(
      "n: 1\nclients: {count: 2, load: {rate: 1/s, commands: 251}}\nduration: 2 s\n", "--spec")
    #expect(answer.output.contains("EventLedger is NOT checked: the clients' 'commands'"))
    #expect(answer.output.hasPrefix("INCONCLUSIVE") && answer.exit == .inconclusive)
    #expect(!answer.output.contains("Hysteresis"), "'modes' is off, so this module does not apply")
  }
}
