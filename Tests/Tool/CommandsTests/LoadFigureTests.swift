import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneReporting

@Suite("Figures of load and latency")
struct LoadFigureTests {
  private static let cheap = TestScale.input("", quick: "crypto: ideal\nproperties: [Agreement]\n")

  /// A run of a cluster that answers in 30 ms.
  private final class Run {
    let answer: Answer
    private let folder: TemporaryFolder

    lazy var page: String = {
      _ = nocturne(["report", folder.path, "--out", folder.path + "/page.html"])
      return (try? fileText(folder.path + "/page.html")) ?? ""
    }()

    init(_ lines: String...) throws {
      let cluster = [
        "crypto: ideal", "properties: [Agreement]", "links: {default: {delay: 5 ms}}",
        "stores: {wal: {delay: 0 ms}, ledger: {delay: 0 ms}}",
      ]
      let folder = try TemporaryFolder()
      answer = try folder.run((cluster + lines).joined(separator: "\n"), "--json")
      self.folder = folder
    }

    /// The first value of a key in the JSON document.
    subscript(key: String) -> Substring? {
      answer.output.firstRange(of: "\"\(key)\":").map {
        answer.output[$0.upperBound...].prefix { !",}".contains($0) }.filter { $0 != "\"" }[...]
      }
    }

    /// The points of the first line of a plot, in percent from the top left.
    func points(_ title: String) throws -> [(x: Double, y: Double)] {
      let start = try #require(page.firstRange(of: "aria-label='\(title)"))
      let path = try #require(page[start.upperBound...].firstMatch(of: /<path d='([^']*)/))
      return path.1.matches(of: /([0-9.]+) ([0-9.]+)/).map {
        (Double($0.1) ?? -1, Double($0.2) ?? -1)
      }
    }
  }

  @Test(
    "A bound on latency fails in a stall, and is undecided if the stall has just begun",
    arguments: [("400 ms", ExitCode.unmet), ("990 ms", .inconclusive), ("5 s", .met)],
    TestScale.sample(["final", "consensus"], quick: 1))
  func bound(stall: (from: String, exit: ExitCode), stage: String) throws {
    let run = try Run(
      "clients: {lanes: 20, load: {rate: 10/s}}", "duration: 1010 ms",
      "expect: {\(stage).max: at most 100 ms}", "requireCoverage: false",
      "partitions: [{from: \(stall.from), sides: [[replicas 0..1], [replicas 2..3]]}]")
    #expect(run.answer.exit == stall.exit)
  }

  @Test(
    "Requests count when their client is busy, paused or down",
    arguments: TestScale.sample(
      [
        "costs: {sign.cmd: 500 ms}", "pauses: [{node: clients, at: 90 ms, until: 9 s}]",
        "crashes: [{node: clients, at: 90 ms}]",
        "costs: {sign.cmd: 20 ms}\ncrashes: [{node: clients, at: 10 ms, restart: 200 ms}]",
      ], quick: 2))
  func due(trouble: String) throws {
    let run = try Run(
      "clients: {lanes: 10, load: {rate: 20/s, commands: 10}}", "duration: 2 s", trouble,
      "expect: {offered: 10, completed: at least 0}")
    let counts: [Int] = ["completed", "censored", "missed"].compactMap { Int(run[$0] ?? "") }
    let total = counts.reduce(0, +)
    #expect(total == 10)
    #expect(run.answer.exit == .met)
    #expect(run["max"].flatMap { Int($0) } ?? 0 >= 1_900_000)
  }

  @Test("Throughput is the offered rate, and nothing limits a load that is served")
  func served() throws {
    let run = try Run("clients: {load: {pattern: burst, burst: 4, rate: 5/s, commands: 12}}")
    #expect(run["perSecondMilli"] == "20000" && run["limitedBy"] == "null")
    #expect(run.page.contains("from 0 s to 0.6 s.") && !run.page.contains("limited by"))
    #expect(try Run("clients: {load: {rate: 100/s, commands: 10}}")["limitedBy"] == "lanes")
  }

  @Test("The warm-up is in the counts, but not in latency or throughput")
  func warmup() throws {
    let load = "clients: {load: {rate: 4/s, commands: 8}}"
    let run = try Run(
      load, "warmup: 1 s", "pauses: [{node: replicas, at: 1 ms, until: 300 ms}]",
      "expect: {throughput: 4/s, completed: 8, final.count: 4, final.max: at most 35 ms}")
    #expect(run.answer.exit == .met && run.page.contains("from 1 s to 2 s"))
    #expect(try Run(load, "warmup: 2 s").answer.exit == .badInput)
  }

  @Test(
    "An outage from the start is the limit, and the lanes are not", arguments: ["3 s", "never"])
  func outage(until: String) throws {
    let run = try Run(
      "clients: {load: {commands: 2}}", "duration: 10 s",
      "partitions: [{from: 0 s, until: \(until), sides: [[replica 1], [replica 2], [replica 3]]}]")
    #expect(run["limitedBy"] == "faults")
  }

  @Test("A fault shows its longest gap, and is not recovered from while a client starves")
  func gaps() throws {
    let load = "clients: {count: 2, load: {rate: 2/s}}\nduration: 4 s"
    let starved = try Run(load, "partitions: [{from: 1 s, sides: [[client 1], [replicas]]}]")
    #expect(starved["recovered"] == "false" && starved["longestGapUs"] == "2750000")
    let backup = try Run(load, "crashes: [{node: replica 3, at: 1 s}]")
    #expect(backup["recovered"] == "true" && backup["longestGapUs"] == "30000")
    let primary = try Run(load, "crashes: [{node: replica 0, at: 1 s, restart: 3 s}]")
    #expect(primary["longestGapUs"].flatMap { Int($0) } ?? 0 > 500_000)
  }

  @Test(
    "Clients do not start together",
    arguments: TestScale.sample(
      [
        "every: 9 s", "every: 9 s, pattern: poisson", "every: 9 s, pattern: burst",
        "model: closed, think: 9 s",
      ], quick: 2))
  func phases(load: String) throws {
    let run = try Run(
      "n: 1", "clients: {count: 4, load: {commands: 1, \(load)}}", "costs: {verify.cmd: 1 ms}")
    #expect(run["completed"] == "4" && run["min"] == run["max"])
  }

  private static let closed = "clients: {load: {model: closed, think: 1 s, commands: "
  private static let open = "clients: {lanes: 9, load: {rate: 4/s}}\n"
  private static let dead = "crashes: [{node: clients, at: 500 ms}]"
  private static let stall = "pauses: [{node: replicas, at: 10 ms, until: 1 s}]\n"
  static let screens: [(String, String)] = [
    ("\(closed)unlimited}}", "from 0 s to 3 s"), ("\(closed)2}}\n\(dead)", "from 0 s to 3 s"),
    ("\(closed)1}}\nwarmup: 1 s", "ended within the warm-up"),
    ("\(closed)2}}\n\(stall)warmup: 20 ms\nexpect: {final.max: below 900 ms}", "FAILED"),
    (open + dead, "NOT SERVED"), (open + dead, "longest gap ≥ 2,500"),
    ("\(open)crashes: [{node: clients, at: 1 s, restart: 1600 ms}]", "a fault (crash)"),
    ("\(open)bandwidth: {a: {out: 4 kB/s}, default: {out: 1 GB/s}}", "outbound bandwidth of"),
    ("\(stall)sweep: {cores: [1, 2]}", " gap"),
    ("\(stall)expect: {final.p99: below 2 s}", "PASSED"),
    (
      "\(stall)expect: {final.p99: below 500 ms}", ": there are too few samples"
    ),
    ("\(stall)expect: {final.p99: below 1 ms}", "FAILED"),
  ]

  @Test(
    "The screen hides no stall, dead client or lack of samples",
    arguments: TestScale.sample(screens, quick: 4))
  func screen(scenario: String, words: String) throws {
    let answer = try TemporaryFolder().run("duration: 3 s\ncrypto: ideal\n" + scenario)
    #expect(answer.output.contains(words), "\(answer)")
  }

  @Test(
    "A late or idle setting is reported, and is an error if no load starts",
    arguments: TestScale.sample(
      [
        "clients: {load: {start: 2 s}}", "gst: 2 s", "clocks: {a: {skew: 1 s, from: 2 s}}",
        "byzantine: [{nodes: replica 0, behaviours: [silent], from: 2 s}]",
        "stores: {wal: {faults: [{kind: torn, from: 2 s}]}}",
        "stores: {wal: {faults: [{kind: delay}]}}", "bandwidth: {a: {nodes: all}}",
        "bandwidth: {a: {in: 1 B/s}, b: {in: 1 GB/s}}",
      ], quick: 3))
  func idle(field: String) throws {
    let answer = try TemporaryFolder().run("duration: 1 s\n" + Self.cheap + field)
    #expect("\(answer)".contains("[no-effect]"))
    #expect((answer.exit == .badInput) == field.hasPrefix("clients"))
  }

  @Test("A page stays until one of its results is replaced")
  func stalePage() throws {
    let folder = try TemporaryFolder()
    let text = Self.cheap + "n: 1\nduration: 1 s\nsweep: {cores: [1, 2]}"
    _ = try folder.run(text, "--seeds", "1..2", "--report")
    for seeds in ["1..1", "1..1", "1..2"] {
      _ = try folder.run(text, "--seeds", seeds, "--case", "cores=1")
      #expect(((try? fileText(folder.path + "/trial/report.html")) == nil) == (seeds == "1..2"))
    }
  }

  @Test(
    "The plot of a steady rate is level to its end",
    arguments: TestScale.input(["1 s", "1010 ms"], quick: ["1010 ms"]))
  func level(duration: String) throws {
    let points = try Run("clients: {load: {rate: 16/s}}", "duration: \(duration)").points(
      "Requests per")
    #expect(points.count == 8 && points.allSatisfy { abs($0.y - points[0].y) < 10 })
  }

  @Test(
    "A sweep of the load has a knee",
    arguments: TestScale.sample(
      ["rate: [10/s, 1800/min, 90/s]", "every: [10 ms, 33 ms, 0.1 s]"], quick: 1))
  func knee(sweep: String) throws {
    let page = try Run("clients: {load: {commands: 6}}", "sweep: {clients.load.\(sweep)}").page
    #expect(page.contains("class='ring'") && page.contains("30/s at 30 ms"))
  }

  @Test(
    "The axis of a sweep converts units",
    arguments: TestScale.sample(
      [
        "links.default.bandwidth: [1 Gbit/s, 12.5 MB/s, 500 Mbit/s]",
        "clients.payload: [100 B, 0.5 kB, 1 kB]",
        "links.default.duplicate: [1000 ppm, 1/200, 1 %]", "clients.lanes: [100, 500, 1k]",
      ], quick: 1))
  func axis(sweep: String) throws {
    let run = try Run("n: 1", "clients: {load: {commands: 1}}", "sweep: {\(sweep)}")
    #expect(try run.points("Mean latency").map(\.x) == [10, 50, 100])
  }
}
