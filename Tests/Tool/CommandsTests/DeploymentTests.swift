import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Regions, stages, and the first screen of a page")
struct DeploymentTests {
  private static let cluster = """
    crypto: ideal
    properties: [Agreement]
    n: 7
    regions: {replicas: [us-east-1, eu-west-1, us-west-2], clients: [us-east-1, eu-west-1, us-west-2]}
    stores: {wal: {delay: 0 ms}, ledger: {delay: 0 ms}}
    clients: {count: 6, load: {rate: 1/s, commands: 4}}
    duration: 12 s

    """

  private static let single = """
    crypto: ideal
    properties: [Agreement]
    n: 1
    links: {default: {delay: 5 ms}}
    stores: {wal: {delay: 0 ms}, ledger: {delay: 0 ms}}

    """

  private func words(_ scenario: String, _ options: String...) throws -> String {
    let folder = try TemporaryFolder()
    let file = try folder.file("t.yaml", "name: t\nsystem: nocturne\n" + scenario)
    let answer = nocturne(["run", file, "--out", folder.path] + options)
    return (answer.output + answer.errors).split(whereSeparator: \.isWhitespace)
      .joined(separator: " ")
  }

  @Test(
    "A region, and all the others, are the nodes that one could list",
    arguments: TestScale.sample(
      [
        "[eu-west-1, others]", "[[region EU-West-1], [all]]", "[eu-west-1, [us-east-1, us-west-2]]",
        "[[replicas in eu-west-1, clients in eu-west-1], others]",
      ], quick: 1))
  func sides(text: String) throws {
    func digest(_ sides: String) throws -> Substring? {
      try words(Self.cluster + "partitions: [{from: 1 s, until: 2 s, sides: \(sides)}]", "--quiet")
        .firstMatch(of: /digest: (\w{64})/)?.1
    }
    let listed = "[[1, 4, client 1, client 4], [0, 2, 3, 5, 6, client 0, clients 2..3, client 5]]"
    let found = try digest(text)
    #expect(try found != nil && found == digest(listed))
  }

  @Test(
    "The answer gives a cause only as far as it follows",
    arguments: TestScale.sample(
      [
        (
          "partitions: [{from: 1 s, until: 3 s, sides: [us-east-1, others]}]",
          "us-east-1 was cut off from the others from 1 s to 3 s, and the remaining 4 of 7 replicas are no quorum"
        ),
        (
          "partitions: [{from: 1 s, until: 3 s, sides: [eu-west-1, others]}]",
          "so 2 of 6 clients could not reach a quorum"
        ),
        (
          "partitions: [{from: 1 s, until: 3 s, sides: [clients, replicas]}]",
          "so no client could reach a quorum"
        ),
        (
          "partitions: [{from: 1 s, until: 4 s, sides: [clients, replicas]}]\n"
            + "crashes: [{node: 6, at: 0.1 s}, {node: replicas 4..5, at: 0.2 s, restart: 0.3 s}]",
          "s: clients were cut off from replicas from 1 s to 4 s, so no client could reach a quorum"
        ),
        ("crashes: [{node: replica 0, at: 1 s}]", "although 6 of 7 replicas are still a quorum"),
        (
          "crashes: [{node: replicas in eu-west-1, at: 0.5 s}, {node: 6, at: 1 s, restart: 3 s}]",
          "replica 6 in us-east-1 was down from 1 s to 3 s, and the remaining 4 of 7 replicas are no quorum"
        ),
        (
          "partitions: [{from: 1 s, until: 3 s, sides: [0, replicas 1..6]}, "
            + "{from: 1 s, until: 3 s, sides: [replicas 1..2, [0, replicas 3..6]]}]",
          "4 of 7 replicas are no quorum"
        ),
        (
          "crashes: [{node: 0, at: 1 s}]\nclocks: {late: {nodes: 3, skew: 1 ms, from: 1.2 s}}",
          "while replica 0 in us-east-1 was down from 1 s on and the clock was wrong at replica 3"
        ),
        (
          "crashes: [{node: us-east-1, at: 1 s, restart: 4 s}]\ndraw: {crashes.0.at: {between: [1 s, 2 s]}}",
          "No client got an answer for"
        ),
      ], quick: 3))
  func cause(fault: String, sentence: String) throws {
    let answer = try words(Self.cluster + fault)
    #expect(answer.contains(sentence), "\(answer)")
  }

  @Test(
    "Mistakes in these names are refused",
    arguments: TestScale.sample(
      [
        (
          "crashes: [{node: replicas in sa-east-1, at: 1 s}]",
          "no node is in the region 'sa-east-1'"
        ),
        ("partitions: [{sides: [others, all]}]", "two sides have all the other nodes"),
        ("partitions: [{sides: [[replicas, clients], others]}]", "this side has no nodes"),
        (
          "pauses: [{node: 1, at: 1 s, until: 2 s}]\nexpect: {before-pause.censored: 0}",
          "next fault"
        ),
        ("expect: {p99: 1 s}", "as in 'visible.p99'"),
        ("expect: {during-crash.p50: 1 s}", "the run has no part 'during-crash'"),
        ("cases: [{name: a, set: {clients.load.stages: {a: {duration: 1 s}}}}]", "no stage sends"),
        (
          "cases: [{name: a, set: {clients.load: {stages: {final: {duration: 1 s, rate: 1/s}}}}}]",
          "'final' already names"
        ),
      ], quick: 4))
  func refusals(field: String, message: String) throws {
    let answer = try words(Self.cluster + field)
    #expect(answer.contains("error: ") && answer.contains(message), "\(answer)")
  }

  @Test("Each stage has the requests of its rate", arguments: ["constant", "burst, burst: 1"])
  func stages(pattern: String) throws {
    let answer = try words(
      Self.single + """
        clients:
          count: 2
          load: {pattern: \(pattern), start: 1 s, stages: {
            up: {duration: 2 s, rampTo: 10/s}, flat: {duration: 1 s}, idle: {duration: 1 s, rate: 0/s},
            down: {duration: 1 s, rate: 8/s, rampTo: 0/s}}}
        duration: 7 s
        expect: {up.count: 20, flat.count: 20, idle.count: 0, down.count: 8, offered: 48}
        """)
    #expect(answer.hasPrefix("PASSED"), "\(answer)")
  }

  @Test(
    "A bound on a part does not pass by what lies outside it",
    arguments: TestScale.sample(
      [
        "during-pause.availability: at least 1 %",
        "spike.p50: at most 50 ms",
        "outage: at most 1 s", "during-pause.p99: at most 500 ms",
      ], quick: 2))
  func evidence(bound: String) throws {
    let answer = try words(
      Self.single + """
        clients:
          groups:
            steady: {lanes: 99, load: {rate: 40/s}}
            far: {load: {stages: {spike: {duration: 1 s, rate: 2/s}}}}
        pauses: [{node: replicas, at: 2006 ms, until: 3900 ms}]
        classes: {slow: {nodes: client 1, costs: {sign.cmd: 100 ms}}}
        duration: 5 s
        expect: {\(bound)}
        """)
    #expect(answer.hasPrefix("FAILED"), "\(answer)")
  }

  @Test(
    "What is still open at the end does not pass",
    arguments: [
      (
        "crashes: [{node: replicas, at: 1.9 s, restart: 3 s}]\nexpect: {outage: at most 1 s}",
        "INCONCLUSIVE"
      ),
      ("costs: {verify.cmd: 70 ms}\nexpect: {w.censored: 0}", "FAILED"),
      ("expect: {outage: at most 100 ms}", "PASSED"),
    ])
  func end(fields: String, word: String) throws {
    let load = "clients: {groups: {w: {lanes: 99, load: {rate: 20/s}}}}\nduration: 2 s\n"
    let answer = try words(Self.single + load + fields)
    #expect(answer.hasPrefix(word), "\(answer)")
  }

  @Test("A comparison has a page with the plots of both results")
  func comparison() throws {
    let folder = try TemporaryFolder()
    let commands = TestScale.count(30, quick: 5)
    let scenario = Self.single + "clients: {load: {rate: 20/s, commands: \(commands)}}\nseeds: 1..8"
    _ = try folder.run(scenario, "--out", folder.path + "/a")
    _ = try folder.run(scenario, "--out", folder.path + "/b", "--set", "links.default.delay=9 ms")
    let page = folder.path + "/page.html"
    let answer = nocturne([
      "report", folder.path + "/b", "--compare", folder.path + "/a", "--out", page,
    ])
    #expect(answer.exit == .unmet)
    for text in ["class='unmet'>slower", "a one-way delay of 5 or 9 ms", "</svg> baseline"] {
      #expect(try fileText(page).contains(text), "\(text)")
    }
  }

  @Test("The end of a ramp overloads the cores, and the clients are not blamed")
  func ramp() throws {
    let answer = try words(
      Self.single + """
        costs: {verify.cmd: 50 ms}
        clients: {lanes: 2, load: {stages: {
          ramp: {duration: 4 s, rampTo: 30/s}, calm: {duration: 5 s, rate: 1/s}}}}
        duration: 10 s
        """)
    #expect(
      answer.contains(/limited by the cores: replica 0 .* at the peak of 'ramp'/), "\(answer)")
  }

  @Test("The first screen stands alone, and a user's text stays text")
  func page() throws {
    let folder = try TemporaryFolder()
    _ = try folder.run(
      Self.cluster + """
        about: "<script>x</script>"
        expect: {final.max: at most 1 s}
        cases:
          - name: calm
          - {name: cut, set: {partitions: [{from: 2 s, sides: [us-east-1, others]}]}}
        """, "--report")
    let page = try fileText(folder.path + "/trial/report.html")
    let first = try #require(page.firstRange(of: "<nav>").map { page[..<$0.lowerBound] })
    for text in [
      "It misses 1 of 2 bounds, in case cut", "7 replicas (a quorum is 5) and 6 clients",
      "us-east-1: 3 replicas, 2 clients", "meets ≤ 1 s", "MISSED, needs ≤ 1 s", "are no quorum",
      "class='track outage'", "&lt;script&gt;",
    ] {
      #expect(first.contains(text), "\(text)")
    }
    for text in ["bound on max: ≤ 1 s", "× unfinished", "class='tips'", "during-partition"] {
      #expect(page.contains(text), "\(text)")
    }
    #expect(!page.contains("<script") && !page.contains("src="))
  }

  @Test("The intervals of the histogram log follow each other, and cover the measured time")
  func histogramLog() throws {
    let folder = try TemporaryFolder()
    _ = try folder.run(Self.single + "clients: {load: {rate: 9/s}}\nwarmup: 1.3 s\nduration: 4 s")
    let lines = nocturne(["report", folder.path, "--format", "hlog"]).output.split(separator: "\n")
    var end = 1_300
    for line in lines where line.first?.isNumber == true {
      let times = line.split(separator: ",").prefix(2).map { Int($0.filter(\.isNumber)) ?? -1 }
      #expect(times[0] == end && times[1] < 100)
      end += times[1]
    }
    #expect(end == 4_000)
  }
}
