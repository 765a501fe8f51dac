import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// A case whose open load can be set to any rate, by overrides that `run --set` takes too.
///
/// Rates are those of one client of the first group, per million seconds. Other groups keep their
/// proportion to it. If clients are added, those that replace one client share its rate.
struct VariableLoad {
  private static let millionSeconds = Ticks.seconds(1_000_000)

  private let input: LoadedScenario
  let original: ScenarioCase
  /// The labels of the axes of `sweep:` that only set a rate.
  private let rateAxes: [String]
  /// By how much every run is longer than the scenario's.
  var addedTime = Ticks.zero
  /// The overrides that take limits from the clients.
  private(set) var clientSettings: [Setting] = []
  /// The groups that have left `lanes` to its default, by their paths.
  let growingGroups: [String]
  /// The number of clients that take the place of each client of these groups.
  var clientFactor = 1

  /// Returns the cases of a scenario. Those that differ only in their rate count as one.
  static func all(in input: LoadedScenario) throws(RunFailure) -> [Self] {
    let axes = input.cases[0].point.coordinates.map(\.name).filter { label in
      input.cases.allSatisfy { item in
        let value = item.point.coordinates.first { $0.name == label }
        return item.scenario.activeClientGroups.contains { group in
          value?.unit == "1/s"
            ? value?.steps == rate(of: group)
            : label.hasSuffix("every") && value?.steps == group.load.interval?.microseconds
        }
      }
    }
    var all: [Self] = []
    for item in input.cases {
      let growing = item.scenario.activeClientGroups.map(\.path).filter {
        !item.sets($0 + ".lanes")
      }
      let next = Self(input: input, original: item, rateAxes: axes, growingGroups: growing)
      if let (problem, hint) = next.problem {
        let subject = input.hasSingleCase ? "'\(input.reference)'" : "the case '\(item.name)'"
        throw CommandLineText(["capacity", input.reference]).inputError(
          RunDiagnostic.noCapacity, at: 1, "\(subject) \(problem)", hint: hint)
      }
      if !all.contains(where: { $0.name == next.name }) { all.append(next) }
    }
    return all
  }

  private static func rate(of group: ClientGroup) -> UInt64 {
    let rate = group.load.rate
    let count = UInt128(rate.count) * UInt128(millionSeconds.microseconds)
    return max(UInt64(clamping: count / UInt128(rate.span.microseconds)), 1)
  }

  private var scenario: Scenario { original.scenario }
  private var groups: [ClientGroup] { scenario.activeClientGroups }
  private var schema: SystemSchema { input.system(of: scenario).variant(for: scenario).schema }

  /// With several groups, a swept rate changes their mix, so it stays in the name.
  var name: String { groups.count == 1 ? withoutRates(original.name) : original.name }
  /// The rate in the file.
  var rate: UInt64 { Self.rate(of: groups[0]) }
  var hasThrottle: Bool { scenario.parameters.boolean("congestionControl") == true }
  var eventCounts: [Int] { scenario.events.byClient.map(\.count) }

  private var shortestRest: Ticks { groups.map { $0.load.drainTime ?? .zero }.min() ?? .zero }

  /// For how long any group sends, after the warm-up.
  var measuredTime: Ticks {
    let start = groups.map(\.load.start).min() ?? .zero
    return scenario.duration + addedTime - shortestRest - max(start, scenario.warmup)
  }

  private var longestBound: Ticks? {
    scenario.expectations.compactMap { expectation -> Ticks? in
      guard case .figure(_, let bound) = expectation.content, bound.isUpper,
        LatencyRecord.split(figure: expectation.subject) != nil
      else { return nil }
      return Ticks(bound.expected)
    }.max()
  }

  private var problem: (String, hint: String)? {
    if groups.isEmpty || schema.stages.isEmpty {
      return ("has no clients", "a capacity needs requests whose latency is measured")
    }
    if let closed = groups.first(where: { $0.load.model == .closed }) {
      return (
        "has a closed load, which has no rate", "add --set '\(closed.path).load={rate: 10/s}'"
      )
    }
    if let staged = groups.first(where: { $0.load.curve != nil }) {
      return (
        "has a load in stages, which has no single rate",
        "add --set '\(staged.path).load={pattern: poisson, rate: 10/s}'"
      )
    }
    if scenario.schedule != nil { return ("follows a schedule", "remove 'schedule:'") }
    if let longestBound {
      let least = max(min(longestBound, .seconds(1)), .milliseconds(1))
      if scenario.fullLoadTime >= least { return nil }
      return (
        "has its full load for \(durationText(scenario.fullLoadTime)), which is too short",
        "all clients must send together for at least \(durationText(least)); "
          + "raise 'duration', or lower 'start', 'rest' or 'warmup'"
      )
    }
    let stages = schema.stages.joined(separator: ", ")
    return ("has no bound on a latency", "add --latency STAGE.p99=300ms; the stages are: \(stages)")
  }

  private func withoutRates(_ name: String) -> String {
    let parts = name.split(separator: ",").filter { part in
      !rateAxes.contains { part.hasPrefix($0 + "=") }
    }
    return parts.isEmpty ? "default" : parts.joined(separator: ",")
  }

  /// Returns the rate at which a run has about so many requests.
  func rate(for requests: UInt64) -> UInt64 {
    let load = groups[0].load
    let time = max(
      (scenario.duration + addedTime - load.start - (load.drainTime ?? .zero)).microseconds, 1_000)
    let total = UInt128(requests) * UInt128(Self.millionSeconds.microseconds) / UInt128(time)
    return max(UInt64(clamping: total * UInt128(rate) / UInt128(max(original.point.load, rate))), 1)
  }

  /// Returns the longest time from one burst to the next; zero without bursts.
  func burstInterval(at rate: UInt64) -> Ticks {
    groups.filter { $0.load.pattern == .burst }.map {
      Ticks(Self.millionSeconds.microseconds / scaled(rate, to: $0))
    }.max() ?? .zero
  }

  private func scaled(_ rate: UInt64, to group: ClientGroup) -> UInt64 {
    max(UInt64(clamping: UInt128(rate) * UInt128(Self.rate(of: group)) / UInt128(self.rate)), 1)
  }

  /// The load lasts for the whole duration. Then the run goes on, so that requests can finish.
  ///
  /// With extra time, all groups send to the same end, so that no backlog shrinks before it.
  private func settings(rate: UInt64, extra: Ticks) -> [Setting] {
    let needsRest = extra > .zero || shortestRest <= (longestBound ?? .zero) * 2
    let rest = max((longestBound ?? .zero) * 2, min(scenario.duration, .seconds(10)))
    var settings: [Setting] = []
    for group in groups {
      func set(_ field: String, _ value: String) {
        settings.append(Setting(key: "\(group.path).load.\(field)", value: value))
      }
      let factor = UInt64(factor(of: group))
      if factor > 1 {
        settings.append(Setting(key: "\(group.path).count", value: "\(count(of: group))"))
      }
      set(
        "rate",
        decimalText(max((scaled(rate, to: group) + factor / 2) / factor, 1), scale: 6) + "/s")
      if group.load.interval != nil { set("every", "off") }
      if group.load.commands != nil { set("commands", "unlimited") }
      let drainTime = extra > .zero ? shortestRest : group.load.drainTime ?? .zero
      if needsRest { set("rest", durationText(rest + drainTime)) }
    }
    // Progress that comes long after the end shows too much load.
    settings.append(Setting(key: "settle", value: "2"))
    let longer = Setting(key: "duration", value: durationText(scenario.duration + extra + rest))
    return settings + (needsRest ? [longer] : [])
  }

  /// Returns the case with clients that have no congestion control, and perhaps more lanes.
  func freeingClients(lanes: Bool) -> Self {
    var free = self
    if hasThrottle {
      free.clientSettings = [.init(key: "parameters.congestionControl", value: "false")]
    }
    for group in groups where lanes {
      let count = min(max(Int(group.lanes) * 16, 256), 4_096)
      free.clientSettings.append(Setting(key: "\(group.path).lanes", value: "\(count)"))
    }
    return free
  }

  /// Loads only this case, at a rate.
  func load(rate: UInt64, seeds: SeedRange, longerBy extra: Ticks)
    throws(RunFailure) -> LoadedScenario
  {
    var source = input.source
    let own = settings(rate: rate, extra: addedTime + extra) + clientSettings
    source.settings = source.settings.filter { old in !own.contains { $0.key == old.key } } + own
    source.caseName = input.hasSingleCase ? nil : original.name
    if input.isIdealByDefault { source.crypto = CryptoMode.ideal.rawValue }
    let loaded = try LoadedScenario(stored: source, path: input.path, seeds: seeds, input.systems)
    if input.hasSingleCase || loaded.caseNames.contains(original.name) { return loaded }
    // An override of a swept field has changed the names of the cases.
    source.caseName = loaded.caseNames.first { withoutRates($0) == withoutRates(original.name) }
    guard source.caseName != nil else {
      throw CommandLineText(["capacity", input.reference]).inputError(
        RunDiagnostic.noCapacity, at: 1, "the sweep varies a field that the search must set",
        hint: "choose one value by --set; the search sets " + own.map(\.key).joined(separator: ", ")
      )
    }
    return try LoadedScenario(stored: source, path: input.path, seeds: seeds, input.systems)
  }
}

extension Scenario {
  /// For how long all groups send together, after the warm-up.
  var fullLoadTime: Ticks {
    let loads = activeClientGroups.map(\.load)
    let end = duration - loads.compactMap(\.drainTime).reduce(.zero, max)
    return end - loads.map(\.start).reduce(warmup, max)
  }
}
