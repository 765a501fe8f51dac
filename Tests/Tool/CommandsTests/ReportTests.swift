import NocturneTestScale
import Testing

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

@testable import NocturneCommands
@testable import NocturneHost
@testable import NocturneReporting

@Suite("Reports, shards and the index")
struct ReportTests {
  private static let crypto = TestScale.input("", quick: "crypto: ideal\n")
  private static let lively = """
    clients: {lanes: 64, load: {rate: 20/s, commands: \(TestScale.count(40, quick: 24))}}
    links: {default: {delay: {uniform: [5 ms, 15 ms]}}}
    \(crypto)
    """

  private func numbers(in json: String) throws -> [String: UInt64] {
    try JSONDecoder().decode(JSONNumbers.self, from: Data(json.utf8)).byPath
  }

  @Test("The page has its sections in order, and its figures are those of result.json")
  func page() throws {
    let last = TestScale.count(4, quick: 2)
    let folder = try TemporaryFolder()
    let partition =
      "partitions: [{from: 500 ms, until: 1 s, sides: [[replicas 0..1], [replicas 2..3]]}]\nabout: <b>&"
    _ = try folder.run(Self.lively + partition, "--seeds", "1..\(last)", "--report")
    let place = folder.path + "/trial/repaired/default/1-\(last)/"
    let html = try fileText(place + "report.html")
    let json = try fileText(place + "result.json")
    let sections = html.matches(of: /<section id='(\w+)'/).map { String($0.1) }
    #expect(
      sections == [
        "answer", "latency", "throughput", "gauges", "faults", "verdicts", "diagram", "again",
      ])
    let figures = html.matches(of: /data-json='([^']+)'>([^<]+)/)
    #expect(figures.count > 40)
    let numbers = try numbers(in: json)
    for figure in figures {
      #expect(numbers["/" + figure.1] == UInt64(figure.2.filter(\.isNumber)), "\(figure.1)")
    }
    for part in ["&lt;b&gt;&amp;", "class='band'", "class='dropped'", "recoveryUs", "intervalsUs"] {
      #expect(html.contains(part), "\(part)")
    }
  }

  @Test("A pause shows in the latency from the due time, and not in the time that consensus takes")
  func pause() throws {
    let scenario = """
      clients: {lanes: 64, load: {rate: 1/s, commands: 3}}
      links: {default: {delay: 1 ms}}
      pauses: [{node: replicas, at: 900 ms, until: 1200 ms}]
      """
    let json = try TemporaryFolder().run(Self.crypto + scenario, "--json").output
    // Three writes to the log and three hops decide; the ledger's write and two more hops make it
    // final.
    let expected: [(String, UInt64)] = [
      ("latencyUs/consensus/max", 9_000), ("latencyUs/final/min", 112_000),
      ("latencyUs/final/max", 311_000),
      ("faultWindows/0/recoveryUs", 111_000), ("phasesUs/0/value", 202_000),
      ("phasesUs/5/value", 300_000),
    ]
    let numbers = try numbers(in: json)
    for (path, number) in expected {
      #expect(numbers["/cases/0/" + path] == number, "\(path)")
    }
  }

  @Test(
    "Sixteen shards, merged, are one run byte for byte; a missing one is named",
    .needsFullScale)
  func shards() throws {
    let folder = try TemporaryFolder()
    let one = folder.path + "/one"
    let parts = folder.path + "/parts"
    let merged = folder.path + "/merged"
    let scenario = """
      clients: {lanes: 8, load: {rate: 20/s, commands: 4}}
      links: {default: {delay: {uniform: [5 ms, 15 ms]}, loss: 5 %}}
      crashes: [{node: replica 1, at: 50 ms, restart: 90 ms}]
      sweep: {mutant: [none, showBeforeDurable]}
      seeds: 1..20
      """
    let whole = try folder.run(scenario, "--json", "--report", "--out", one)
    for shard in 1...16 {
      if shard == 16 { #expect(nocturne(["merge", parts]).errors.contains("are missing: 16")) }
      _ = try folder.run(scenario, "--shard", "\(shard)/16", "--out", parts)
    }
    let answer = nocturne(["merge", parts, parts, "--json", "--report", "--out", merged])
    #expect(whole.exit == .unmet && answer.exit == .unmet)
    #expect(answer.output == whole.output)
    #expect(
      try Subprocess(executable: "/usr/bin/diff", arguments: ["-r", one, merged]).run().exitCode
        == 0)
    _ = try folder.file("trial.yaml", "name: trial\nsystem: nocturne")
    #expect(nocturne(["merge", parts, "--json", "--out", merged]).output == whole.output)
  }

  @Test("Slower stores are called slower, with exit code 1")
  func compare() throws {
    let folder = try TemporaryFolder()
    let old = folder.path + "/old"
    let new = folder.path + "/new"
    let alone = "n: 1\nproperties: [Agreement]\n" + Self.lively
    _ = try folder.run(alone, "--seeds", "1..10", "--out", old)
    _ = try folder.run(
      alone + "stores: {ledger: {delay: 108.5 ms}}", "--seeds", "1..10", "--out", new)
    for (subject, baseline, words, exit) in [
      (new, old, "slower", ExitCode.unmet), (old, new, "faster", .met),
      (old, old, "no difference", .met),
    ] {
      let answer = nocturne(["report", subject, "--compare", baseline])
      #expect(answer.output.hasPrefix(words) && answer.exit == exit, "\(answer)")
    }
  }

  @Test("Lost requests count as slower, and no run hides another")
  func hidden() throws {
    let folder = try TemporaryFolder()
    let good = folder.path + "/good"
    let bad = folder.path + "/bad"
    let few =
      TestScale.input("", quick: "properties: [L1]\n")
      + "n: 1\nsettle: 1\nclients: {load: {commands: 4}}\nduration: 5 s\nseeds: 1..8\n"
    _ = try folder.run(few, "--out", good)
    _ = try folder.run(few + "crashes: [{node: replicas, at: 500 ms}]", "--out", bad)
    #expect(nocturne(["report", bad, "--compare", good]).exit == .unmet)
    #expect(nocturne(["report", good, bad, "--format", "junit"]).output.contains("<failure"))
    _ = try folder.run(few, "--set", "n=2", "--out", good)
    #expect(nocturne(["report", good, "--compare", bad]).errors.contains("2 different runs"))
  }

  @Test("Seeds without the violation that a sweep is to find are no failures")
  func expectedViolation() throws {
    let folder = try TemporaryFolder()
    let root = folder.path
    let words = ["run", "signed-vote", "--case", "broken", "--seeds", "1..20", "--fail-fast", "1"]
    #expect(nocturne(words + ["--out", root]).exit == .met)
    #expect(try FileSystem.entryNames(in: root + "/signed-vote/main/broken") == ["1-20"])
    #expect(nocturne(["replay", root + "/signed-vote/main/broken/1-20"]).exit == .met)
  }

  @Test("A changed result is refused, and somebody's file is not replaced")
  func refusals() throws {
    let folder = try TemporaryFolder()
    _ = try folder.run("n: 1\nclients: {load: {commands: 1}}")
    let mine = try folder.file("mine.html", "mine")
    let page = folder.path + "/page.html"
    let exits = [mine, page, page].map { nocturne(["report", folder.path, "--out", $0]).exit }
    #expect(exits == [.inputOutput, .met, .met])
    _ = try folder.file("trial/repaired/default/1/record.bin", "nocturne record 1\n")
    let exit = nocturne(["report", folder.path, "--format", "csv"]).exit
    #expect(exit == .badInput)
  }

  @Test("The list of results follows the folders")
  func list() throws {
    let folder = try TemporaryFolder()
    let root = folder.path
    func list(_ words: String...) -> String {
      nocturne(["results", "list", "--out", root] + words).output
    }
    _ = try folder.run("clients: {load: {commands: 1}}")
    _ = nocturne(["check", "two-phase-commit", "--variant", "hasty", "--out", root])
    let run = #"{"path":"trial/repaired/default/1","met":"yes","seeds":1,"violated":null}"#
    #expect(list("trial", "--json").contains(#""rows":[\#(run)]"#))
    #expect(list().contains("trial/") && list().contains("Consistent"))
    try FileSystem.remove(root + "/trial")
    #expect(!list().contains("trial/") && list().contains("Consistent"))
  }

  @Test("A table of one's own gives links their delays, and its mistakes have their lines")
  func regions() throws {
    let folder = try TemporaryFolder()
    let scenario = """
      regions: {replicas: east, clients: west, table: trips.csv, jitter: false}
      clients: {load: {commands: 1}}
      expect: {west.max: 186 ms}
      """
    _ = try folder.file("trips.csv", "from,to,rtt_p50_ms,rtt_p90_ms\r\neast,west,80,90\r\n")
    let good = try folder.run(scenario)
    #expect(good.exit == .met, "\(good)")
    _ = try folder.file("trips.csv", "east,west,80,90\neast,east,2\n")
    let bad = try folder.run(scenario)
    #expect(bad.errors.contains("trips.csv:2:1: error"), "\(bad)")
  }

  @Test(
    "A streamed trace is the one that a folder of results holds",
    arguments: TestScale.sample([TraceFormat.perfetto, .shiviz], quick: 1))
  func traces(form: TraceFormat) throws {
    let folder = try TemporaryFolder()
    let file = try folder.file(
      "t.yaml",
      """
      name: t
      system: three-phase
      crypto: ideal
      costs: {verify.3p: 1 ms}
      parameters: {slots: 175, payload: 8 B}
      """)
    #expect(nocturne(["run", file, "--trace", form.rawValue, "--out", folder.path]).exit == .met)
    let place = folder.path + "/t/main/default/1/"
    let isSame =
      try nocturne(["replay", place, "--trace", form.rawValue]).output
      == fileText(place + form.fileName)
    #expect(isSame)
    let events = try numbers(in: fileText(place + "result.json"))["/cases/0/events"] ?? 0
    #expect(events > 4_096)
  }
}

/// The whole numbers of a JSON document, by paths such as `/cases/0/events`.
private struct JSONNumbers: Decodable {
  var byPath: [String: UInt64] = [:]

  init(from decoder: any Decoder) throws {
    let value = try decoder.singleValueContainer()
    byPath[""] = try? value.decode(UInt64.self)
    var children = (try? value.decode([String: Self].self)) ?? [:]
    for (index, child) in ((try? value.decode([Self].self)) ?? []).enumerated() {
      children["\(index)"] = child
    }
    for (key, child) in children {
      for (path, number) in child.byPath { byPath["/\(key)\(path)"] = number }
    }
  }
}
