import NocturneRegistration
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Checks of models")
struct CheckTests {
  private static func check(_ words: String...) -> (exit: ExitCode, output: String) {
    let console = CapturedConsole()
    let exit = Command.main(["check"] + words, console: console)
    return (exit, console.output)
  }

  @Test("The document has the keys of the contract, in their order")
  func keys() {
    let (exit, output) = Self.check(
      "philosophers", "--bounds", "seats=3", "--property", "EverybodyEats", "--json")
    #expect(exit == .met)
    let keys = [
      "schema", "command", "version", "exit", "model", "variant", "engine", "search", "workers",
      "network", "bounds", "reductions", "complete", "limit", "distinct", "generated", "depth",
      "initial", "deadlocks", "collisionProbability", "properties", "name", "verdict", "expected",
      "met", "steps", "lasso", "stem", "cycle", "fairness", "saved", "replay", "actions", "cpuUs",
      "memory", "tableBytes", "frontierBytes", "peakBytes", "findings",
    ]
    var rest = output[...]
    for key in keys {
      let place = rest.firstRange(of: "\"\(key)\":")
      #expect(place != nil, "\(key) is missing, or stands before its place")
      if let place { rest = rest[place.upperBound...] }
    }
    #expect(output.contains(#""lasso":{"stem":1,"cycle":3}"#))
    #expect(
      output.contains(#""fairness":["WF philosopher 0","WF philosopher 1","WF philosopher 2"]"#))
    #expect(output.contains(#""engine":"compiled""#) && output.contains(#""network":null"#))
  }

  @Test("The variant's expectations decide the exit code, except with --no-expect")
  func exits() {
    #expect(Self.check("peterson", "--variant", "impatient").exit == .met)
    #expect(Self.check("peterson", "--variant", "impatient", "--no-expect").exit == .unmet)
    #expect(Self.check("peterson", "--no-expect").exit == .met)
    // A deadlock is a violation. A model that may end expects its own.
    let stuck = Self.check(
      "philosophers", "--variant", "right-handed", "--property", "NoDeadlock", "--no-expect")
    #expect(stuck.exit == .unmet)
    let ended = Self.check("two-phase-commit-bag", "--bounds", "managers=2", "--no-expect")
    #expect(ended.exit == .unmet)
    #expect(ended.output.contains("verdict: NoDeadlock violated"))
    let again = Self.check(
      "two-phase-commit-bag", "--bounds", "managers=2", "--property", "NoDeadlock")
    #expect(again.exit == .unmet)
    let byDefault = Self.check("two-phase-commit-bag", "--verbose", "--bounds", "managers=2")
    #expect(byDefault.exit == .met)
    #expect(!byDefault.output.contains("deadlock"))
    // Found before the limit, so the limit does not matter.
    let found = Self.check(
      "two-phase-commit", "--variant", "hasty", "--depth", "8", "--property", "Consistent")
    #expect(found.exit == .met)
    let open = Self.check("two-phase-commit", "--depth", "5", "--property", "Consistent")
    #expect(open.exit == .inconclusive)
  }

  @Test("The report does not depend on the number of workers, nor on when it is made")
  func reports() {
    let (bounds, states) = TestScale.input(("managers=5", "8,832"), quick: ("managers=4", "1,568"))
    let one = Self.check(
      "two-phase-commit", "--bounds", bounds, "--workers", "1", "--verbose")
    let four = Self.check(
      "two-phase-commit", "--bounds", bounds, "--workers", "4", "--verbose")
    #expect(one.output == four.output && one.exit == four.exit)
    #expect(one.output.contains("\(states) distinct"))
  }

  @Test(
    "A limit of time or memory is no success", arguments: [("--time", "1ms"), ("--memory", "1kB")])
  func limits(option: String, value: String) {
    let (exit, output) = Self.check(
      "two-phase-commit", "--bounds", "managers=7", "--property", "Consistent", option, value)
    #expect(exit == .inconclusive)
    #expect(output.contains("verdict: Consistent inconclusive"))
    #expect(output.contains("stopped at the limit on \(option.dropFirst(2))"))
  }

  @Test("The replay line of a violation finds it again")
  func replay() throws {
    let (_, output) = Self.check("token-ring", "--variant", "few-values", "--bounds", "machines=4")
    let line = try #require(output.split(separator: "\n").first { $0.contains("replay: ") })
    let words = line.split(separator: " ").dropFirst(3).map(String.init)
    let again = CapturedConsole()
    #expect(Command.main(["check"] + words, console: again) == .met)
    #expect(again.output.contains("verdict: Stabilises violated"))
  }

  @Test("Amounts are parsed with their units")
  func amounts() {
    func value(_ amount: QuantitySyntax, _ text: String) -> UInt64? {
      try? amount.parse(text)
    }
    #expect(value(.memory, "4 GiB") == 4 << 30 && value(.memory, "2MB") == 2_000_000)
    #expect(value(.states, "50M") == 50_000_000 && value(.states, "7") == 7)
    #expect(value(.time, "2min") == 120_000 && value(.time, "30 s") == 30_000)
    for text in ["", "4", "x", "0 GiB", "99999999999999999999 B", "9999999999 GiB", "-1 B"] {
      #expect(value(.memory, text) == nil, "\(text)")
    }
  }
}
