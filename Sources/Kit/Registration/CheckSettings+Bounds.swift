import NocturneClusterModel
import NocturneDeterminism
import NocturneFaults
import NocturneScenarios

extension CheckSettings {
  /// The bounds of the `check:` section, in the engine's form.
  var bounds: ClusterBounds {
    var bounds = ClusterBounds(network: network)
    bounds.clock = clock
    bounds.adversary = byzantine
    switch timers {
    case .unlimited: break
    case .all(let count): bounds.timers = count
    case .kinds(let counts):
      bounds.timerKinds = counts.map { TimerBound($0.label, UInt8(clamping: $0.count)) }
    }
    bounds.views = views.map { UInt32($0) }
    bounds.undelivered = undelivered
    bounds.hasSlowWrites = hasSlowWrites
    bounds.drops = budgets.drop
    bounds.duplicates = budgets.duplicate
    bounds.crashes = budgets.crash
    bounds.crashing = crashing.isEmpty ? nil : crashing
    bounds.restarts = budgets.restart
    bounds.storeFaults = budgets.store
    bounds.requests = commands
    return bounds
  }

  /// The bounds with the names that reports print. The first is `commands`.
  var namedBounds: [(name: String, value: Int)] {
    let timerBounds: [(String, Int)] =
      switch timers {
      case .unlimited: []
      case .all(let count): [("timers", count)]
      case .kinds(let counts): counts.map { ("timers.\($0.name)", $0.count) }
      }
    return [("commands", commands)] + timerBounds + (views.map { [("views", $0)] } ?? []) + [
      ("drop", budgets.drop), ("duplicate", budgets.duplicate), ("crash", budgets.crash),
      ("restart", budgets.restart), ("store", budgets.store),
    ]
  }
}

extension Scenario {
  /// The bounds of a search. `commands` includes closed loads, and is absent if one is unlimited.
  func reportedBounds(_ check: CheckSettings) -> [(name: String, value: Int)] {
    var bounds = check.namedBounds
    let size = [(name: "n", value: cluster.replicas)]
    guard let closed = offeredCommands(.closed) else { return size + bounds.dropFirst() }
    if !activeClientGroups.isEmpty {
      bounds[0].value = closed + min(bounds[0].value, offeredCommands(.open) ?? .max)
    }
    return size + bounds
  }

  /// Throws for the first field that the model checker does not support.
  func refuseUnsupportedFields(in check: CheckSettings) throws(ModelCheckError) {
    if check.budgets.restart == 0, let bound = boundOnDeaths(in: check),
      !crashingReplicas(in: check).contains(where: { bound.admits([$0]) })
    {
      throw .unsupported(
        "check.budgets.crash", "no replica can crash, since at most \(bound.amount) stake may die",
        hint: "allow a 'restart', let a lighter replica crash, or set 'unsafe: true'")
    }
    if check.clock != nil, check.stabilises {
      throw .unsupported(
        "check.heals", "after GST timers fire in rounds, which needs a frozen clock")
    }
    if check.clock != nil, check.prefix.contains(where: \.value.firesTimer) {
      throw .unsupported(
        "check.prefix", "no time passes in a prefix, so its timers would fire early",
        hint: "write 'clock: frozen', or leave the timers to the search")
    }
    if check.clock == nil, let late = byzantine.firstIndex(where: { $0.from > .zero }) {
      throw .unsupported(
        "byzantine.\(late).from", "the clock is frozen, so this behaviour would never begin")
    }
    if !check.byzantine.nodes.isEmpty, !faultPlan.byzantine.isEmpty {
      throw .unsupported(
        "check.byzantine",
        "it has nodes under 'byzantine:' too; only one of the two can be explored",
        hint: "add 'with: {byzantine: []}' under 'check:'; 'run' still uses the behaviours")
    }
    if check.byzantine.isActive,
      activeClientGroups.contains(where: {
        $0.load.model == .open && $0.nodes.contains(where: check.byzantine.nodes.contains)
      })
    {
      throw .unsupported(
        "check.byzantine", "a Byzantine client would never send the requests of an open load",
        hint: "give it a closed load")
    }
    if !check.byzantine.sendsEarly, check.byzantine.nodes.count > 1 {
      throw .unsupported(
        "check.byzantine.closure.early",
        "no quorum would ever have the votes of two Byzantine nodes",
        hint: "remove 'early: false'")
    }
    if faultPlan.twins.contains(where: { $0.side == nil }) {
      throw .unsupported("byzantine", "exploration needs a 'side' for 'twins'")
    }
    if let kind = byzantine.flatMap(\.behaviours).map(\.kind).first(
      where: ["mutate", "tamper", "inject"].contains)
    {
      throw .unsupported(
        "byzantine", "'\(kind)' is random; 'check.byzantine' tries every message instead")
    }
    if offeredCommands(.open) == 0, let offered = offeredCommands(.closed),
      check.commands > max(offered, 1)
    {
      throw .unsupported(
        "check.commands",
        "only an open load takes 'commands' from here; the clients send \(offered)")
    }
  }

  /// Throws for a field that a search of a system with connections cannot obey.
  func refuseObstaclesToConnections(in check: CheckSettings) throws(ModelCheckError) {
    if check.network == .set {
      throw .unsupported(
        "check.network", "a 'set' network repeats messages, and a connection does not",
        hint: "use 'bag'; a 'drop' of the budgets resets a connection")
    }
    if !check.byzantine.nodes.isEmpty {
      throw .unsupported(
        "check.byzantine", "the adversary's messages would bypass the connections",
        hint: "give the nodes behaviours under 'byzantine:'")
    }
    if !check.prefix.isEmpty { throw .unsupported("check.prefix", "a prefix has no connections") }
    if nodesExceptClients.contains(where: { $0.index > UInt8.max }) {
      throw .unsupported("n", "a search connects at most 256 nodes")
    }
  }
}

extension PrefixStep {
  fileprivate var firesTimer: Bool {
    switch self {
    case .run(_, let timers, _): !timers.isEmpty
    case .single(let step): step.firesTimer
    case .lose, .forge: false
    }
  }
}

extension Schedule.Step {
  var firesTimer: Bool { if case .timer = action { true } else { false } }
}
