import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The figures of the parts of a run")
struct PartRecountTests {
  // All times are in microseconds.
  private static let second = 1_000_000
  private static let runEnd = 8 * second
  private static let never = Int.max
  private static let regions = ["us-east-1", "eu-west-1", "us-west-2"]
  private static let kinds = ["read", "write"]

  private struct Request {
    let due: Int
    var end = never
    /// Its region and its kind.
    let names: [String]

    var endInRun: Int { min(end, runEnd) }
  }

  /// The time of a part, and the rule by which a request belongs to it.
  private enum Part {
    case between(Range<Int>)
    case during(Range<Int>)
    case stage(Range<Int>)
    case named

    var time: Range<Int> {
      switch self {
      case .between(let time), .during(let time), .stage(let time): time
      case .named: 0..<never
      }
    }

    func includes(_ request: Request) -> Bool {
      switch self {
      case .during: request.due < time.upperBound && request.endInRun >= time.lowerBound
      case .between, .stage, .named: time.contains(request.due)
      }
    }

    /// The time until which it follows its requests.
    var horizon: Int { if case .between = self { time.upperBound } else { never } }
  }

  /// A write takes longer than a read.
  private let store = ToyService.servers { input, _, context in
    if case .received(.request(let id, let kind), _) = input {
      context.setTimer(.alarm(id), after: .milliseconds((kind == 1 ? 90 : 1) + id % 7))
    }
    if case .timerFired(.alarm(let id)) = input { ToyService.answer(id, &context) }
  }

  private func randomScenario(seed: UInt64) -> (fields: String, parts: [String: Part]) {
    var random = RandomStream(seed: seed, name: "parts", index: 0)
    func draw(_ range: ClosedRange<Int>) -> Int {
      range.lowerBound + Int(random.randomBelow(UInt64(range.count)))
    }
    let (ramp, flat) = (draw(1...3) * Self.second, draw(1000...3000) * 1000)
    let start = draw(500...1500) * 1000
    let heals = seed % 5 != 4
    let stop = heals ? start + draw(300...1400) * 1000 : Self.never
    var parts: [String: Part] = [
      "ramp": .stage(0..<ramp), "flat": .stage(ramp..<ramp + flat),
      "spike": .stage(ramp + flat..<ramp + flat + Self.second),
      "before-partition": .between(0..<start), "during-partition": .during(start..<stop),
    ]
    for name in Self.regions + Self.kinds { parts[name] = .named }
    if heals {
      for name in ["after-partition", "before-pause"] { parts[name] = .between(stop..<2_950_000) }
      parts["during-pause"] = .during(2_950_000..<3_200_000)
      parts["after-pause"] = .between(3_200_000..<Self.never)
    }
    let until = heals ? "until: \(stop) us, " : ""
    let fields = """
      n: 1
      regions: {replicas: [us-east-1], clients: \(Self.regions)}
      clients:
        count: \(draw(3...TestScale.count(6, quick: 3)))
        lanes: 500
        mix: {read: 3, write: 1}
        load:
          pattern: \(draw(0...1) == 0 ? "constant" : "poisson")
          stages:
            ramp: {duration: \(ramp) us, rampTo: \(draw(2...9))/s}
            flat: {duration: \(flat) us}
            spike: {duration: 1 s, rate: \(draw(10...20))/s}
      parameters: {congestionControl: false}
      partitions: [{from: \(start) us, \(until)sides: [\(Self.regions[draw(0...2)]), others]}]
      pauses: [\(heals ? "{node: replicas in us-east-1, at: 2950 ms, until: 3200 ms}" : "")]
      duration: 8 s
      seeds: \(draw(0...999))
      """
    return (fields, parts)
  }

  /// With enough lanes, a request is sent when it is due.
  private func requests(in trace: String) throws -> [Request] {
    var requests: [Int: Request] = [:]
    for line in trace.utf8.split(separator: 10) where line.first == UInt8(ascii: "{") {
      let event = try JSON(parsing: Array(line))
      guard let time = event.integer("virtualUs"), time <= Self.runEnd else { continue }
      for fact in event.texts(at: "facts.*") {
        let values = fact.split { !$0.isNumber }.compactMap { Int($0) }
        if fact.hasPrefix("+answered") { requests[values[0]]?.end = time }
        guard fact.hasPrefix("+invoked") else { continue }
        let client = Int(ClientLoad.clientIndex(ofRequest: UInt64(values[0])))
        let names = [Self.regions[client % 3], Self.kinds[values[1]]]
        requests[values[0]] = Request(due: time, names: names)
      }
    }
    return requests.values.sorted { $0.due < $1.due }
  }

  /// A second with a completion is served. One without is unserved if requests wait through it.
  private func availability(_ requests: [Request], in part: Part) -> Int? {
    let (start, stop) = (part.time.lowerBound, part.time.upperBound)
    let earliest = if case .during = part { start } else { 0 }
    var (served, unserved) = (0, 0)
    for first in stride(from: start, to: min(stop, Self.runEnd), by: Self.second) {
      let last = min(first + Self.second, stop)
      if requests.contains(where: { (first..<last).contains($0.end) && $0.due >= earliest }) {
        served += 1
      } else if last <= Self.runEnd, last - first >= Self.second / 2 {
        let waitedUntil = requests.reduce(first) { $1.due <= $0 ? max($0, $1.end) : $0 }
        if waitedUntil >= last { unserved += 1 }
      }
    }
    return served + unserved > 0 ? served * 1_000_000_000 / (served + unserved) : nil
  }

  /// The longest time from a completion, or else from a request, to the next completion.
  private func outage(_ requests: [Request]) -> Int? {
    let ends = Set(requests.map(\.endInRun)).sorted()
    return zip([0] + ends, ends).map { before, end in
      end - max(before, requests.first { $0.end >= end }?.due ?? 0)
    }.max()
  }

  private func recount(_ json: JSON, of report: JSON, _ part: Part, _ all: [Request], seed: UInt64)
  {
    let name = json.texts(at: "name").joined()
    let pool = if case .named = part { all.filter { $0.names.contains(name) } } else { all }
    let own = pool.filter(part.includes)
    let times = own.map { min($0.endInRun, part.horizon) - $0.due }.sorted()
    let longest = own.filter { $0.end < part.horizon }.map { $0.end - $0.due }.max() ?? 0
    let unfinished = own.count { $0.end >= part.horizon && part.horizon - $0.due > longest }
    let completed = pool.count { part.time.contains($0.end) }
    let endOfLoad = report.integer("load.window.untilUs") ?? 0
    let time = min(part.time.upperBound, endOfLoad) - part.time.lowerBound
    func latency(_ key: String) -> Int? { report.integer("latencyUs.\(name).\(key)") }
    var figures: [(name: String, found: Int?, expected: Int?)] = [
      ("unfinished", latency("unfinished"), unfinished),
      ("censored", json.integer("censored"), unfinished),
      ("count", latency("count"), own.count - unfinished),
      ("min", latency("min"), times.first),
      ("max", latency("max"), times.last),
      ("rate", json.integer("perSecondMilli"), time > 0 ? completed * 1_000_000_000 / time : nil),
    ]
    if !Self.kinds.contains(name) {
      figures.append(("availability", json.integer("availability"), availability(pool, in: part)))
    }
    for figure in figures {
      #expect(figure.found == figure.expected, "seed \(seed): \(figure.name) of \(name)")
    }
    guard times.count >= 20 else { return }
    let median = times[(times.count - 1) / 2]
    let error = abs((latency("p50") ?? 0) - median)
    #expect(error <= median / 10_000, "seed \(seed): p50 of \(name)")
  }

  @Test("They agree with a plain recount from the trace")
  func randomRuns() throws {
    for seed in 0..<TestScale.count(UInt64(60), quick: 1) {
      let (fields, parts) = randomScenario(seed: seed)
      let bench = try Workbench(store, fields)
      let report = try ToyService.report(bench)
      let all = try requests(in: bench.answer(["replay", bench.scenario, "--trace=jsonl"]).output)
      let gap = (report.integer("outage.untilUs") ?? 0) - (report.integer("outage.fromUs") ?? 0)
      #expect(report.integer("load.offered") == all.count && gap == outage(all), "seed \(seed)")
      #expect(report.texts(at: "parts.*.name").sorted() == parts.keys.sorted(), "seed \(seed)")
      for json in report.values(at: "parts.*") {
        guard let part = parts[json.texts(at: "name").joined()] else { continue }
        recount(json, of: report, part, all, seed: seed)
      }
    }
  }

  @Test("A request that is open at a fault counts before it, and only a late one breaks a bound")
  func openAtFault() throws {
    let fields = """
      n: 1
      regions: {replicas: [us-east-1], clients: [us-east-1, eu-west-1]}
      links: {firewall: {from: eu-west-1, loss: 100 %}}
      clients: {count: 2, lanes: 50, load: {rate: 20/s}}
      pauses: [{node: replica 0, at: 1001 ms, until: 1100 ms}]
      duration: 2 s
      expect: {before-pause.max: at most 300 ms}
      """
    let bench = try Workbench(store, fields)
    let served = try bench.expect(.met, "run", "--set", "links=off")
    let unserved = try bench.expect(.unmet, "run")
    #expect(served.texts(at: "cases.0.figures.*.met") == ["true"])
    #expect(unserved.integer("cases.0.latencyUs.before-pause.max") ?? 0 > 900_000)
  }

  @Test("Requests that were never sent count for their kinds")
  func unsentRequests() throws {
    let fields = """
      n: 1
      clients: {mix: {read: 1, write: 1}, load: {rate: 10/s}}
      partitions: [{from: 4 s, sides: [replicas, others]}]
      duration: 20 s
      expect: {read.p50: at most 1 s, write.p50: at most 1 s}
      """
    let json = try Workbench(store, fields).expect(.unmet, "run")
    #expect(json.texts(at: "cases.0.figures.*.met") == ["false", "false"])
  }
}

extension JSON {
  fileprivate func integer(_ path: String) -> Int? {
    values(at: path).first?.number.map { Int($0) }
  }
}
