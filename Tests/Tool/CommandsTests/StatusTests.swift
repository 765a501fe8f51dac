import NocturneCatalog
import NocturneCryptography
import NocturneScenarios
import NocturneDeterminism
import FoundationEssentials
import NocturneOutcomes
import NocturneReporting
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneResults
@testable import NocturneRunner

@Suite("One status for a run and its stored results")
final class StatusTests {
  static let vote = """
    name: v
    system: signed-vote
    n: 4
    crypto: ideal
    seeds: 1..4
    links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
    byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
    formulas: {Agreement: "G (count v: decided(value: v) <= 1)"}
    cases: [{name: good}, {name: bad, set: {parameters.votesOnce: false}}]

    """
  private let sound = vote.replacing("false", with: "true")
  private let folder: TemporaryFolder
  private var root: String { folder.path + "/r" }
  private var good: String { root + "/v/main/good/1-4" }

  init() throws { folder = try TemporaryFolder() }

  /// Runs a command line in which `@` stands for the test's folder.
  @discardableResult
  private func call(_ line: String) -> Answer {
    nocturne(line.split(separator: " ").map { String($0).replacing("@", with: folder.path) })
  }

  @discardableResult
  private func run(_ text: String, _ options: String = "--out @/r") throws -> Answer {
    call("run \(try folder.file("v.yaml", text)) \(options)")
  }

  private func expectEverywhere(_ exit: ExitCode, at place: SourceLocation = #_sourceLocation) {
    let answers = [
      "--format junit", "--json", "--format markdown", "--format csv", "--out @/p.html",
    ].map { call("report @/r \($0)") }
    #expect(answers.allSatisfy { $0.exit == exit }, "\(answers[0])", sourceLocation: place)
    let passes = [
      answers[0].output.contains("<testsuite") && !answers[0].output.contains("<failure"),
      answers[1].output.contains(#""met":true,"cases""#),
      answers[2].output.prefix { $0 != "\n" }.contains("PASSED"),
      !call("results list --out @/r").output.contains(/\s(NO|inconclusive|DAMAGED)\s/),
    ]
    #expect(passes.allSatisfy { $0 == (exit == .met) }, "\(passes)", sourceLocation: place)
  }

  /// Changes a record and renews its seal.
  private func forge(_ path: String, _ change: (inout ResultRecord) -> Void) throws {
    var record = try #require(StoredResult(path).record)
    change(&record)
    let settings = RunSettings(
      command: ["nocturne", "run", "v", "--out", folder.path + "/elsewhere"], settings: [])
    try ResultFolder(record: record.bytes, at: Path.name(of: path), settings: settings).write(
      below: Path.parent(of: path))
  }

  private func forgeCase(_ path: String, _ change: (inout CaseReport) -> Void) throws {
    var report = try #require(StoredResult(path).report)
    change(&report.cases[0])
    try forge(path) { $0.content = .result(report) }
  }

  private func planned(_ text: String) throws -> ScenarioRun {
    let line = try ArgumentParser.parse(["run", folder.file("v.yaml", text), "--out", root])
    let run = try ScenarioRun(
      LoadedScenario(line.operands[0], line, Systems.all), nil, line, CapturedConsole())
    try run.validateAndWritePlan()
    return run
  }

  @Test("A result of another file, or of before the shards, does not stand in for the planned one")
  func standIn() throws {
    let failed = try TemporaryFolder()
    let passed = try TemporaryFolder()
    let scenario = "n: 1\ncrypto: ideal\nclients: {load: {commands: 1}}\n"
    #expect(try failed.run(scenario + "expect: {completed: 9}").exit == .unmet)
    #expect(try passed.run(scenario).exit == .met)
    let copy = ["-c", "rm -r $1/trial/*/; cp -r $0/trial/*/ $1/trial", passed.path, failed.path]
    #expect(try Subprocess(executable: "/bin/sh", arguments: copy).run().exitCode == 0)
    #expect(nocturne(["report", failed.path, "--json"]).exit != .met)
    #expect(nocturne(["report", passed.path, "--json"]).exit == .met)
    #expect(try passed.run(scenario, "--shard", "1/2").exit == .met)
    #expect(nocturne(["report", passed.path, "--json"]).exit == .inconclusive)
  }

  @Test("A failed result does not pass by being damaged or lost")
  func lost() throws {
    try run(Self.vote)
    expectEverywhere(.unmet)
    _ = try folder.file("r/v/main/bad/1-4/result.json", "{")
    // The folder of the failing seed can still be read.
    expectEverywhere(.unmet)
    #expect(call("results list bad/1-4 --out @/r").output.contains("DAMAGED"))
    #expect(call("results show v/main/bad/1-4 --out @/r").exit == .badInput)
    try FileSystem.remove(root + "/v/main/bad")
    expectEverywhere(.inconclusive)
    try FileSystem.remove(root + "/v/1-4.plan.bin")
    expectEverywhere(.inconclusive)
    #expect(call("report \(good) --json").exit == .met)
  }

  @Test("A result of a later version is named, and is not called damaged")
  func laterVersion() throws {
    try run(sound)
    let head = Array("nocturne record 99 9.0.0\nanything".utf8)
    let settings = RunSettings(command: ["nocturne", "run", "w"], settings: [])
    try ResultFolder(record: head + Hashing.blake2b(head).bytes, at: "w/1", settings: settings)
      .write(below: root)
    let alone = call("report @/r/w --json")
    #expect(alone.exit == .badInput && alone.errors.contains("Nocturne 9.0.0 wrote"), "\(alone)")
    let beside = call("report @/r --json")
    #expect(beside.exit == .inconclusive && beside.output.contains("Nocturne 9.0.0 wrote"))
    #expect(!(alone.errors + beside.errors).contains("damaged"))
  }

  @Test("A killed run is undecided, also over the results of an earlier one")
  func killed() throws {
    try run(sound)
    expectEverywhere(.met)
    _ = try planned(sound)
    expectEverywhere(.inconclusive)
    try run(sound)
    expectEverywhere(.met)
  }

  @Test("A case is undecided if Ctrl-C came before its canary")
  func interrupted() throws {
    let run = try planned(sound + "canary: {set: {parameters.votesOnce: false}, seeds: 1..4}")
    var report = try run.runAllCases()
    #expect(report.isMet)
    report.isInterrupted = true
    report.canaries = []
    try run.writeResultFolders(run.sweep.markingIncompleteCases(report))
    expectEverywhere(.inconclusive)
    #expect(call("replay \(good).interrupted").exit == .inconclusive)
  }

  @Test(
    "The replay line and the folder show a failure of the whole sweep",
    arguments: ["expect: {virtualTime: at most 20 ms}", "canary: {set: {n: 5}, seeds: 1..2}"])
  func sweepFailure(field: String) throws {
    let output = try run(sound + field).output
    expectEverywhere(.unmet)
    let line = try #require(output.firstMatch(of: /replay: nocturne (.*)/)).1
    #expect(call(line.hasPrefix("run") ? "\(line) --out @/again" : "\(line)").exit == .unmet)
    #expect(call("replay \(good)").exit == .unmet)
    #expect(call("replay \(good) --seed 1").exit == .met)
    #expect(try fileText(good + "/report.txt").contains("FAILED"))
  }

  @Test(
    "A run after a fix replaces the failed one",
    arguments: TestScale.sample(
      [("", "renamed"), ("--fail-fast 1", "bad"), ("--case bad", "bad")], quick: 2))
  func fixed(options: String, name: String) throws {
    #expect(try run(Self.vote, "--out @/r \(options)").exit == .unmet)
    try run(sound.replacing("bad", with: name))
    expectEverywhere(.met)
  }

  @Test("A wider sweep of one case does not hide another case")
  func hidden() throws {
    try run(Self.vote, "--out @/r --case good --seeds 1..9")
    try run(Self.vote, "--out @/r --case bad")
    expectEverywhere(.unmet)
  }

  @Test("Results replay and merge without the scenario's file and table")
  func selfContained() throws {
    for number in 1...2 {
      _ = try folder.file("\(number)/t.csv", "from,to,rtt_p50_ms,rtt_p90_ms\na,b,80,90\n")
      _ = try folder.file("\(number)/v.yaml", sound + "regions: {replicas: [a, b], table: t.csv}")
      #expect(call("merge @/r --out @/r").exit == .badInput)
      call("run @/\(number)/v.yaml --shard \(number)/2 --out @/r")
      try FileSystem.remove(folder.path + "/\(number)")
    }
    expectEverywhere(.badInput)
    #expect(call("merge @/r --out @/r --each").exit == .met)
    expectEverywhere(.met)
    #expect(call("replay \(good)").exit == .met)
    try forgeCase(good) { $0.listedSeeds[0].traceDigest = "another build" }
    let replay = call("replay \(good)")
    #expect(replay.exit == .unmet)
    #expect(replay.output.hasPrefix("FAILED"))
  }

  @Test(
    "A shard in the format of 0.1.0 fails only with a violation that is not expected",
    arguments: [
      ("--case good", ExitCode.met), ("--case bad", .unmet),
      ("--case bad --set expect.Agreement=violated", .met),
    ])
  func oldShard(options: String, exit: ExitCode) throws {
    try run(Self.vote, "--shard 1/1 --out @/s \(options)")
    let stored = StoredResult.loadAll(below: folder.path + "/s").first { $0.isShard }
    var reader = CanonicalReader(try #require(stored?.record).canonicalBytes)
    let layouts = [RecordFormat.currentLayout] + RecordFormat.released.map(\.differences)
    let value = try RecordLayout(layouts[0]).read("ResultRecord", from: &reader) { _, _ in }
    var writer = CanonicalWriter()
    RecordLayout(layouts.joined(separator: "\n")).write(value, as: "ResultRecord", into: &writer)
    guard case .record(let old, _) = ResultRecord.read("nocturne record 11\n".utf8 + writer.bytes),
      case .shard(let shard) = old.content
    else {
      Issue.record("the record is no shard")
      return
    }
    #expect(shard.exit == exit)
  }

  @Test("A shard supplies no option, and must hold its planned seeds")
  func forgedShard() throws {
    #expect(try run(Self.vote, "--shard 1/1 --out @/s").exit == .unmet)
    let path = folder.path + "/s/v/shards/1-4/shard-1-of-1"
    try forge(path) { _ in }
    #expect(call("merge @/s --out @/r").exit == .unmet)
    #expect(FileSystem.kind(of: folder.path + "/elsewhere") == nil)
    for (count, cases) in [(0, 2), (1, 1), (1, 2)] {
      try run(sound, "--shard 1/1 --out @/s")
      try forge(path) {
        $0.content = .shard(
          Shard(
            part: .init(number: 1, count: count), sums: .init(repeating: CaseTotals(), count: cases)
          ))
      }
      #expect(call("merge @/s --out @/r").exit == .badInput)
    }
  }

  @Test("A forged record injects nothing and crashes nothing")
  func forgedRecord() throws {
    try run(sound)
    try forgeCase(good) { $0.name = "=1<img>[a](b)" }
    #expect(call("report \(good) --format csv").output.contains("\n'=1"))
    #expect(call("report \(good) --format markdown").output.contains(#"=1&lt;img>\[a\](b)"#))
    try forgeCase(good) { $0.measured.messages.drops = [.max, .max] }
    let outcome = try runFixtureProgram(["report", good, "--format", "csv"])
    #expect(outcome.exitCode == 65 && outcome.errorText.contains("[unreadable-record]"))
  }

  @Test("Links among results are refused")
  func links() throws {
    try run(sound)
    try FileSystem.makeFolders(folder.path + "/outside")
    for (name, target) in [("loop", "."), ("w", "../outside"), ("dangling", "../outside/db")] {
      try FileManager.default.createSymbolicLink(
        atPath: root + "/" + name, withDestinationPath: target)
    }
    #expect(call("results list --out @/r").output.ranges(of: "DAMAGED").count == 3)
    let commands = ["report @/r --json": ExitCode.inconclusive, "merge @/r --out @/m": .badInput]
    for (command, exit) in commands {
      let answer = call(command)
      #expect(answer.exit == exit && answer.errors.contains("it is a link"), "\(answer)")
    }
    #expect(try run(sound, "--set name=w --out @/r").exit == .inputOutput)
    #expect(try FileSystem.entryNames(in: folder.path + "/outside").isEmpty)
  }

  @Test("The file of --out has the form that its name says, and a page replaces only a page")
  func output() throws {
    try run(sound)
    call("report @/r --out @/x.json")
    #expect(try fileText(folder.path + "/x.json").hasPrefix("{"))
    for options in ["x.pdf", "x.csv --format junit", "x.csv --compare @/r"] {
      #expect(call("report @/r --out @/\(options)").exit == .usage)
    }
    try ChecksummedFile.write(sound, to: folder.path + "/small.yaml")
    #expect(call("report @/r --format html --out @/small.yaml").exit == .inputOutput)
  }

  @Test("A comparison does not pass a failure, a lost case or another scenario")
  func comparison() throws {
    try run(sound)
    let expected = Self.vote.replacing("false}", with: "false}, expect: {Agreement: violated}")
    let rows: [(String, String, ExitCode, String)] = [
      (Self.vote, "", .unmet, "failed"), (expected, "", .unmet, "failed"),
      (sound, "--case good", .inconclusive, "inconclusive"),
    ]
    for (index, (text, options, exit, word)) in rows.enumerated() {
      try run(text, "--out @/\(index) \(options)")
      #expect(call("report @/\(index) --compare @/r --out @/\(index).txt").exit == exit)
      #expect(try fileText(folder.path + "/\(index).txt").hasPrefix(word))
    }
    #expect(call("report @/r --compare @/0").exit == .inconclusive)
    try run(sound, "--set name=w --out @/w")
    #expect(call("report @/w --compare @/r").errors.contains("is of 'v', but the result is of 'w'"))
  }
}
