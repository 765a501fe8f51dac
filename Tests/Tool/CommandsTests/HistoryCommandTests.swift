import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Linearizability on the command line")
struct HistoryCommandTests {
  static let staleRead = """
    {:process 0, :type :invoke, :f :write, :value 1}
    {:process 0, :type :ok, :f :write, :value 1}
    {:process 1, :type :invoke, :f :write, :value 2}
    {:process 1, :type :ok, :f :write, :value 2}
    {:process 2, :type :invoke, :f :read, :value nil}
    {:process 2, :type :ok, :f :read, :value 1}

    """

  private static let forged = [
    "replicated-counter", "--case", "two-byzantine", "--crypto", "ideal", "--set",
    "clients={mix: {increment: 1}, load: {model: closed, commands: 2}}",
  ]

  private func check(_ texts: String..., options: [String] = []) throws -> Answer {
    let folder = try TemporaryFolder()
    let files = try texts.enumerated().map { try folder.file("\($0).edn", $1) }
    return nocturne(["history", "check"] + files + options)
  }

  @Test("The guide shows what the program prints")
  func timeline() throws {
    let answer = try check(Self.staleRead)
    let guide = try fileText(Path.join(ReferenceTests.root, "Sources/Guides/Properties.md"))
    let evidence = answer.output.drop { $0 != "\n" }
    #expect(answer.exit == .unmet && evidence.contains("<- impossible") && guide.contains(evidence))
  }

  @Test("The exit code is that of the worst file")
  func exitCodes() throws {
    let good = Self.staleRead.replacing(":read, :value 1", with: ":read, :value 2")
    #expect(try check(good).exit == .met)
    #expect(try check(good, Self.staleRead, good).exit == .unmet)
    #expect(try check(good, options: ["--limit", "1"]).exit == .inconclusive)
    #expect(try check("{:process 0, :type :invoke, :f :read}").exit == .inconclusive)
    #expect(nocturne(["history", "check", "no-such-file.edn"]).exit == .badInput)
    let bad = try check(Self.staleRead, "{:process 0, :type :invok, :f :read}")
    #expect(bad.exit == .badInput && bad.errors.contains("1.edn:1:20: error: unknown type"))
  }

  @Test(
    "A damaged answer is refused, because to skip it could hide a violation",
    arguments: [
      "INFO jepsen.util - 0 ok :cas [1 2]", "INFO jepsen.util - c0 :ok :cas [1 2]",
      "{:process 0, :type :ok, :f :cas, :value [1 2]}", "0 :ok :cas false", "0 :ok :cas [1 3]",
    ])
  func damagedAnswer(line: String) throws {
    #expect(try check("INFO jepsen.util - 0 :invoke :cas [1 2]\n" + line).exit == .badInput)
  }

  @Test("Keywords are values, an empty file is no pass, and entries must be in order")
  func wholeHistories() throws {
    #expect(try check(Self.staleRead.replacing(":value 1", with: ":value :red")).exit == .unmet)
    #expect(try check("").exit == .inconclusive)
    let unsorted = Self.staleRead.replacing(":process 0,", with: ":time 9, :process 0,")
      .replacing(":process 2,", with: ":time 1, :process 2,")
    #expect(try check(unsorted).errors.contains("0.edn:5:8: error: this time contradicts"))
  }

  @Test(
    "Every report of a run draws the timeline",
    arguments: TestScale.sample(["run", "replay", "shrink", "hunt"], quick: 2))
  func reports(command: String) throws {
    let folder = try TemporaryFolder()
    let options =
      switch command {
      case "run": ["--seed", "1", "--out", folder.path]
      case "replay": ["--seed", "1"]
      case "shrink": ["--seed", "1", "--property", "Linearizable", "--budget", "5"]
      default: ["--runs", "1", "--budget", "5", "--set", "expect={}", "--out", folder.path]
      }
    let answer = nocturne([command] + Self.forged + options)
    #expect(answer.output.contains("  |--|  client 0: increment -> 2  (steps "), "\(answer)")
    guard command == "run" else { return }
    _ = nocturne(["report", folder.path, "--out", folder.path + "/page.html"])
    #expect(try fileText(folder.path + "/page.html").contains("<pre>|--"))
  }

  @Test("'check' explores the property")
  func modelChecking() throws {
    let folder = try TemporaryFolder()
    let words = ["check", "replicated-counter", "--case", "two-byzantine", "--out", folder.path]
    #expect(nocturne(words).output.contains("verdict: Linearizable violated"))
  }
}
