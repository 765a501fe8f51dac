import NocturneKit

/// Finds the settings with which the market cannot work, and those that would have no effect.
struct MarketValidator {
  private let scenario: Scenario
  private let rules: MarketRules
  private var errors: [SystemSchema.ValidationError] = []

  private var given: Parameters { scenario.parameters }

  @Sendable
  static func validate(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    var validator = Self(scenario: scenario, rules: MarketRules(scenario))
    validator.checkTimes()
    validator.checkAmounts()
    validator.checkSupply()
    validator.checkEffects()
    if scenario.cluster.replicas == 1 { validator.checkSingleRouter() }
    return validator.errors + Arrivals.thinkTimeErrors(scenario)
      + ClientConfiguration.restartErrors(scenario)
  }

  /// Reports at the line of the first of these parameters that the scenario sets.
  private mutating func refuse(_ names: String..., because problem: String, hint: String) {
    let name = names.first(where: given.written.contains) ?? names[0]
    errors.append(.init("parameters.\(name)", problem, hint: hint))
  }

  private mutating func checkTimes() {
    for name in [
      "period", "heartbeat", "reroute", "retry", "deadline", "attestEvery", "proofDeadline",
    ] where given.time(name) == .zero {
      refuse(name, because: "'\(name)' is 0", hint: "write, for example, '400 ms'")
    }
    if rules.leaseTime <= rules.service {
      refuse(
        "lease", "service", because: "a lease ends before its task can finish",
        hint: "'lease' must be above 'service'")
    }
    if rules.attestEvery > .zero, rules.proofDeadline > rules.attestEvery {
      refuse(
        "proofDeadline", "attestEvery", because: "the next challenge comes before a proof is due",
        hint: "'proofDeadline' must be at most 'attestEvery'")
    }
    if rules.rotation > .zero, rules.rotation <= rules.tunnelStart {
      refuse(
        "rotation", because: "a tunnel is replaced before it has started",
        hint: "'rotation' must be above 'tunnelStart'")
    }
  }

  private mutating func checkAmounts() {
    for (low, high, meaning) in [
      ("floor", "price", "the first price is below the floor"),
      ("price", "ceiling", "the first price is above the ceiling"),
      ("lowestCost", "highestCost", "the range of costs is empty"),
      ("lowestLimit", "highestLimit", "the range of limits is empty"),
      ("lowestCost", "highestLimit", "no client can afford any worker"),
      ("lowestLimit", "funds", "no client can pay the escrow of a task"),
      ("penalty", "stake", "no worker has enough stake"),
    ] where given.number(low) > given.number(high) {
      refuse(low, high, because: meaning, hint: "'\(low)' must be at most '\(high)'")
    }
    if rules.roles.laneCount > 1 << 16 {
      errors.append(
        .init(
          "clients", "the clients have \(rules.roles.laneCount) lanes, and 65536 is the maximum",
          hint: "every client counts with the largest 'lanes'"))
    }
  }

  /// Each client must reach a worker for each of its realms, and two more for an audit.
  private mutating func checkSupply() {
    let registry = Registry(scenario, rules, keys: [], secret: 0)
    let needed = rules.auditPartsPerBillion > 0 ? 3 : 1
    let supply = registry.members.map { members in
      Realm.allCases.map { realm in members.count { registry.workers[$0].realms.contains(realm) } }
    }
    for group in scenario.activeClientGroups {
      for client in group.nodes {
        let trips = registry.roundTrips[
          registry.clientRegions[Int(client.index) - rules.roles.firstClient]]
        for (index, realm) in Realm.allCases.enumerated() where group.mix[index] > 0 {
          let count = zip(supply, trips).map { $1 <= rules.slo ? $0[index] : 0 }.reduce(0, +)
          guard count < needed else { continue }
          return refuse(
            "slo", "realms", "workers", "audit",
            because: "\(scenario.name(of: client)) reaches \(count) of the workers for '\(realm)', "
              + "and \(needed == 1 ? "a task needs 1" : "an audit needs 3")",
            hint: "raise 'workers', 'realms' or 'slo'")
        }
      }
    }
  }

  private mutating func checkEffects() {
    func names(_ names: [String], if isIdle: Bool) -> [String] {
      isIdle ? names.filter(given.written.contains) : []
    }
    let idle = [
      (names(["gain", "price", "floor", "ceiling"], if: rules.isCallMarket), "in a call market"),
      (names(["rotation"], if: rules.roles.relayCount == 0), "without relays"),
      (names(["stake", "penalty"], if: rules.auditPartsPerBillion == 0), "without 'audit'"),
      (names(["slo"], if: scenario.regions.isEmpty), "without 'regions:'"),
      (names(["deadline"], if: scenario.liveness != nil), "beside 'liveness:'; set its 'within'"),
    ]
    for (names, reason) in idle {
      for name in names {
        refuse(name, because: "'\(name)' has no effect \(reason)", hint: "remove it")
      }
    }
  }

  private mutating func checkSingleRouter() {
    let hint = "replicate the router with 'n: 4'"
    for name in given.written
    where !MarketRules.parameters.contains(where: { $0.declaration.name == name }) {
      refuse(name, because: "'\(name)' belongs to PBFT, and there is one router", hint: hint)
    }
    if ["quorumOffByOne", "trustsOneRouter"].contains(scenario.mutant) {
      errors.append(.init("mutant", "this mutant has no effect with one router", hint: hint))
    }
    let defaults = Market.schema.stores.map(\.delay)
    if scenario.stores.map(\.value.delay.description) != defaults
      || !scenario.faultPlan.stores.isEmpty
    {
      errors.append(.init("stores", "a single router has no stores", hint: hint))
    }
    let mayCrash = scenario.check.map {
      $0.budgets.restart > 0 && ($0.crashing.isEmpty || $0.crashing.contains(NodeID(0)))
    }
    if scenario.crashingNodes.contains(NodeID(0)) || mayCrash == true {
      errors.append(
        .init(
          mayCrash == true ? "check.crashing" : "crashes",
          "a single router keeps no log, so a crash would lose the ledger",
          hint: "pause it, or " + hint))
    }
  }
}
