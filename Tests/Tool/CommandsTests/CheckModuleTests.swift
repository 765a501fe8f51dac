import Catalog
import NocturneKit
import Testing

@testable import Commands
@testable import Host
@testable import Runner

@Suite("Checks of the shipped TLA+ modules")
struct CheckModuleTests {
  private func check(_ line: String) -> Answer {
    nocturne(["check"] + line.split(separator: " ").map(String.init))
  }

  @Test("The default variant has TLC's counts")
  func counts() {
    let answer = check("projection --json")
    #expect(answer.exit == .met && answer.output.contains(#""engine":"tla""#))
    #expect(answer.output.contains(#""distinct":737,"#))
  }

  @Test("A bound sets a constant, and the expectation stays")
  func bounds() {
    let line = "projection --variant published --property ExactlyOnce"
    #expect(check(line).exit == .met && check(line + " --no-expect").exit == .unmet)
    // The published projector applies an event twice only after a crash.
    for name in ["MaxCrashes", "crashes"] {
      let answer = check(line + " --bounds \(name)=0")
      #expect(answer.exit == .unmet && answer.output.contains("verdict: ExactlyOnce holds"))
    }
    #expect(check("projection --bounds Variant=1").exit == .usage)
  }

  @Test("A property of another variant has no expectation")
  func otherProperty() {
    let answer = check("projection --property NeverRestartedAndDone --json")
    #expect(answer.exit == .unmet && answer.output.contains(#""violated","expected":null"#))
  }

  @Test("A false assumption is an error at its line", arguments: ["", " --explore"])
  func assumption(option: String) {
    let answer = check("hysteresis-pub --bounds Window=0" + option)
    #expect(answer.exit == .badInput && answer.errors.contains("HysteresisPub.tla:3"))
  }

  @Test(
    "An option that a module does not support is refused",
    arguments: ["--search random", "--spill nowhere", "--checkpoint nowhere", "--reduce symmetry"])
  func refused(option: String) { #expect(check("projection " + option).exit == .usage) }

  @Test("A limit leaves the properties undecided")
  func limit() { #expect(check("teleport --property I1 --states 100").exit == .inconclusive) }

  @Test("The graph has TLC's number of states")
  func graph() throws {
    let folder = try TemporaryFolder()
    let answer = nocturne(["check", "fairness-forms", "--graph", Path.join(folder.path, "a.dot")])
    #expect(answer.exit == .met && answer.output.hasSuffix(", 16 states\n"))
  }

  @Test("No model hides a scenario of the same name")
  func names() { #expect(Set(Models.all.names).isDisjoint(with: ScenarioLocator.names)) }
}
