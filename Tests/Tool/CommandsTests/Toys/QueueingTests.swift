import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Servers whose capacity follows from arithmetic")
struct QueueingTests {
  private let fields = """
    n: 1
    clients: {lanes: 1000, mix: {read: 1}, load: {rate: 15/s}}
    parameters: {retry: 100 s, retryLimit: 100 s, congestionControl: false}
    duration: 3 s

    """

  /// The capacity of a server that takes the newest requests as a batch. It needs 50 ms for each
  /// request, and `overhead` ms for each batch.
  private func capacity(batch: Int, overhead: UInt64, bound: String, duration: String = "3 s")
    throws -> UInt64
  {
    // The batch in progress stands first, and a 0 separates it from the waiting requests.
    let system = ToyService.servers { input, memory, context in
      switch input {
      case .start: memory = [0]
      case .received(.request(let id, _), _): memory.append(id)
      default: while memory[0] != 0 { ToyService.answer(memory.removeFirst(), &context) }
      }
      guard memory[0] == 0, memory.count > 1 else { return }
      let size = min(batch, memory.count - 1)
      memory = Array(memory.suffix(size) + memory.dropLast(size))
      context.setTimer(.alarm(0), after: .milliseconds(50 * UInt64(size) + overhead))
    }
    let json = try Workbench(system, fields)
      .expect(.met, "capacity", "--latency", "reply.p50=" + bound, "--set", "duration=" + duration)
    return try #require(json.values(at: "cases.0.perSecondMilli").first?.number)
  }

  @Test("Quick answers to the newest requests hide no backlog", .needsFullScale)
  func newestFirst() throws {
    #expect((19_000...21_000).contains(try capacity(batch: 1, overhead: 0, bound: "15s")))
  }

  @Test("A short overload is no reason to give up", .needsFullScale)
  func shortOverload() throws {
    let found = try capacity(batch: 1, overhead: 50, bound: "1s", duration: "1 s")
    #expect((9_500...10_500).contains(found))
  }

  @Test("Batches that grow to a limit are no backlog", .needsFullScale)
  func growingBatches() throws {
    // At 18/s a batch takes 10 s, and the median request waits for one and a half.
    #expect((17_100...18_900).contains(try capacity(batch: .max, overhead: 1000, bound: "15s")))
  }

  /// The interval for the capacity of a queue with Poisson arrivals, in requests a second.
  private func interval(
    service: Sampler, bound: String, seed: Int = 1, precision: Int? = nil
  ) throws -> ClosedRange<Double> {
    let system = ToyService.servers { input, _, context in
      guard case .received(.request(let id, _), _) = input else { return }
      var random = RandomStream(seed: UInt64(context.choose(1 << 16)), name: "service", index: id)
      context.work(Ticks(service.draw(from: &random)))
      ToyService.answer(id, &context)
    }
    let bench = try Workbench(system, fields + "links: {default: {delay: 0 ms}}\nseeds: \(seed)")
    let settings = ["clients.load={pattern: poisson, rate: 45/s}", "duration=10 s"]
    let answer = bench.answer(
      ["capacity", bench.scenario, "--json", "--latency", bound] + settings.map { "--set=" + $0 }
        + (precision.map { ["--precision=\($0)"] } ?? []))
    let ends = try JSON(parsing: Array(answer.output.utf8.dropLast()))
      .texts(at: "cases.0.intervalPerSecondMilli.*").compactMap(Double.init)
    try #require(answer.exit == .met && ends.count == 2, "\(answer)")
    return ends[0] / 1000...ends[1] / 1000
  }

  @Test("The interval holds the capacity of a queue for most seeds", .needsFullScale)
  func coverageOfInterval() throws {
    let rows: [(service: Sampler, bound: String, capacity: Double)] = [
      // M/M/1: the latency is exponential with the rate 100 - λ, so λ = 100 - ln(100) / 0.1.
      (try .exponential(mean: 10_000), "reply.p99=100ms", 53.948),
      // M/D/1, by the formula of Pollaczek and Khinchine.
      (try .constant(10_000), "reply.mean=20ms", 200 / 3),
    ]
    for row in rows {
      let intervals = try stride(from: 1, to: 2000, by: 100).map {
        try interval(service: row.service, bound: row.bound, seed: $0)
      }
      #expect(intervals.count { $0.contains(row.capacity) } >= 17, "\(intervals)")
    }
  }

  @Test("The interval lies around the capacity, and longer runs narrow it", .needsFullScale)
  func widthOfInterval() throws {
    let wide = try interval(service: .constant(10_000), bound: "reply.mean=20ms")
    #expect(wide.contains(200 / 3) && wide.lowerBound > 40 && wide.upperBound < 90, "\(wide)")
    let narrow = try interval(service: .constant(10_000), bound: "reply.mean=20ms", precision: 4)
    let limit: Double = min(wide.upperBound - wide.lowerBound, 0.08 * 70)
    #expect(narrow.upperBound - narrow.lowerBound < limit)
  }

  @Test("A store limits only a node that waits for it")
  func limitingStore() throws {
    for overlaps in [false, true] {
      let system = ToyService.servers { input, waiting, context in
        var writes = false
        if case .received(.request(let id, _), _) = input {
          waiting.append(id)
          writes = overlaps || waiting.count == 1
        } else if case .stored = input {
          ToyService.answer(waiting.removeFirst(), &context)
          writes = !overlaps && !waiting.isEmpty
        }
        if writes { _ = context.write(.value(0), to: .disk) }
      }
      let more = "stores: {disk: {delay: 200 ms}}\nexpect: {reply.max: at most 1 ms}"
      let json = try Workbench(system, fields + more).expect(.unmet, "run")
      #expect(json.texts(at: "cases.0.load.limitedBy") == [overlaps ? "null" : "store"])
    }
  }
}
