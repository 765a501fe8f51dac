import NocturneReporting
import NocturneSimulation
import NocturneKit
import NocturneOutcomes

/// The times, rounds and events of one run of a scenario. A hunt aims its faults at these.
struct RunProfile: Sendable {
  /// An event that can trigger a fault, with its count in the run.
  typealias Event = (kind: FaultTrigger.Event, count: UInt64)

  private(set) var eventCount: UInt64 = 0
  /// A sample of the times at which the system has done something, in microseconds. Never empty.
  private(set) var times: [UInt64] = [0]
  /// The time by which the system has made its first ``sampleSize`` steps that do something.
  private(set) var endOfFirstWork = Ticks.zero
  /// The last time at which a client's message arrived; nil without clients.
  private(set) var endOfLoad: Ticks?
  /// The time until the system works: until its first answer, or else its last type of message.
  private(set) var startup = Ticks.zero
  /// The types of message that clients have sent.
  private(set) var clientTypes: [UInt8] = []
  /// The phases of a round: the message types between servers, in the order of first arrival.
  private(set) var messageTypes: [UInt8] = []
  private(set) var rounds: ClosedRange<UInt64> = 0...0
  private(set) var lastSlot: UInt64 = 0
  private(set) var events: [Event] = []
  /// Those of `events` that are writes, one for each store.
  private(set) var writes: [Event] = []
  /// The rare facts, and the types of message that few servers send in a round.
  private(set) var leaderEvents: [Event] = []
  let sightings: [Sighting]
  /// The properties that the run has not exercised.
  let vacuous: [String]

  private static let sampleSize = 2_000
  private static let bulkSize: Int = 100
  private static let maxEvents: UInt64 = 100_000

  /// The request for a run from which a profile can be made.
  static func request(seed: UInt64) -> RunRequest {
    var request = RunRequest(seed: seed, crypto: .ideal, captured: 1..<maxEvents)
    request.maxEvents = maxEvents
    request.goal = .none
    return request
  }

  init(_ outcome: RunOutcome?, _ scenario: Scenario, _ schema: SystemSchema) {
    let record = outcome?.record ?? RunRecord(seed: 0)
    sightings = record.sightings
    vacuous = record.properties.filter { $0.result.verdict == .vacuous }.map(\.name)
    let work = Self.withoutPolling(Self.withoutBulkWrites(outcome?.captured ?? []))
    let trace = work.prefix(Self.sampleSize)
    eventCount = record.events
    let end = (scenario.liveness?.after ?? scenario.duration).microseconds
    let early = work.prefix { $0.microseconds < end }
    let gap = early.count / Self.sampleSize + 1
    times += stride(from: (early.count + gap - 1) % gap, to: early.count, by: gap).map {
      early[$0].microseconds
    }
    endOfFirstWork = Ticks(early.prefix(Self.sampleSize).last?.microseconds ?? 0)
    let servers = Set(scenario.serverNodes.map(scenario.name))
    let clients = Set(
      scenario.groups.filter { $0.role == .clients }.flatMap(\.nodes).map(scenario.name))
    endOfLoad = early.last { clients.contains($0.from ?? "") }.map { Ticks($0.microseconds) }
    let exchanged = trace.filter {
      servers.contains($0.node) && servers.contains($0.from ?? "")
        && schema.messages.contains($0.label)
    }
    // A server that is still starting sends packets to its clients too.
    let answer =
      early.first { $0.facts.contains { $0.hasPrefix("answered(") } }
      ?? early.first { clients.contains($0.node) && servers.contains($0.from ?? "") }
    let firsts = schema.messages.compactMap { type in exchanged.first { $0.label == type } }
    startup = Ticks(answer?.microseconds ?? firsts.map(\.microseconds).max() ?? 0)
    clientTypes =
      trace.filter { clients.contains($0.from ?? "") }.compactMap {
        schema.messages.firstIndex(of: $0.label).map { UInt8($0) }
      }.withoutDuplicates
    let numbered = exchanged.filter { $0.view > 0 || $0.slot > 0 }
    for entry in numbered.isEmpty ? exchanged : numbered {
      let label = UInt8(schema.messages.firstIndex(of: entry.label) ?? 0)
      if !messageTypes.contains(label) { messageTypes.append(label) }
    }
    let views = numbered.map { UInt64($0.view) }
    rounds = (views.min() ?? 0)...(views.max() ?? 0)
    lastSlot = numbered.map(\.slot).max() ?? 0
    events =
      schema.emittedFacts.indices.map { index in
        (.fact(UInt8(index)), record.factCounts.dropFirst(index).first ?? 0)
      }
    events += schema.messages.enumerated().map { index, type in
      let sent = record.messages.byType.first { $0.label == type }?.sent ?? 0
      return (.message(UInt8(index)), (sent + 1) / 2)
    }
    let written = (outcome?.captured ?? []).filter { $0.action == "stored" }.map(\.label)
    writes = schema.stores.map { store in
      (.write(store.name), UInt64(written.count { $0 == store.name }))
    }
    events += writes
    findLeaderEvents(in: exchanged, serverCount: servers.count, schema)
  }

  /// Of the timers in a row at one node, it keeps only the first, second, fourth and so on.
  private static func withoutPolling(_ trace: [TraceEntry]) -> [TraceEntry] {
    var timersInRow: [String: Int] = [:]
    return trace.filter { entry in
      let isPoll = entry.action == "timer" && entry.facts.isEmpty
      let count = isPoll ? timersInRow[entry.node, default: 0] + 1 : 0
      timersInRow[entry.node] = count
      return count.nonzeroBitCount <= 1
    }
  }

  /// Thins out in the same way each long series of writes at one node, as when it loads its data.
  ///
  /// Timers do not end a series, but a message or a fact does.
  private static func withoutBulkWrites(_ trace: [TraceEntry]) -> [TraceEntry] {
    var series: [[Int]] = []
    var open: [String: Int] = [:]
    for (index, entry) in trace.enumerated() {
      if entry.action == "stored", entry.facts.isEmpty {
        let number: Int = open[entry.node] ?? series.count
        if number == series.count { series.append([]) }
        open[entry.node] = number
        series[number].append(index)
      } else if entry.action != "timer" || !entry.facts.isEmpty {
        open[entry.node] = nil
      }
    }
    let dropped: Set<Int> = Set(
      series.filter { $0.count > bulkSize }.flatMap { zip(1..., $0) }
        .filter { $0.0.nonzeroBitCount > 1 }.map(\.1))
    return trace.indices.filter { !dropped.contains($0) }.map { trace[$0] }
  }

  private mutating func findLeaderEvents(
    in exchanged: [TraceEntry], serverCount: Int, _ schema: SystemSchema
  ) {
    leaderEvents = events.filter { event in
      guard case .message(let label) = event.kind else {
        return event.count > 0 && event.count < serverCount
      }
      let sent = exchanged.filter { $0.label == schema.messages[Int(label)] }
      let senders = Set(
        sent.filter { ($0.view, $0.slot) == (sent[0].view, sent[0].slot) }.map(\.from))
      return !sent.isEmpty && senders.count * 2 <= serverCount
    }
  }
}
