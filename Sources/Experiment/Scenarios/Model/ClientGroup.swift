import NocturneDeterminism
import NocturneOutcomes

/// Clients that share one load and one request mix.
public struct ClientGroup: Hashable, Sendable {
  /// The key under `clients.groups`; nil if the scenario does not divide its clients.
  public internal(set) var name: String?
  public internal(set) var nodes = NodeSet()
  public var count = 1
  /// The maximum number of requests that one client has in flight.
  public var lanes = 1
  public var payloadBytes = 200
  public var load = ClientLoadSettings()
  /// The weight of each request kind, in the order of ``SystemSchema/requestKinds``.
  public internal(set) var mix: [Int] = []
  var weights: [Named<Int>]?
  /// In the section `clients:`, the groups that take the place of its other fields.
  package var groups: [Named<ClientGroup>] = []

  package init() {}

  /// The path of the group's fields, as `--set` writes it.
  package var path: String { name.map { "clients.groups.\($0)" } ?? "clients" }

  /// The number of clients in the section `clients:`.
  var total: Int { groups.isEmpty ? count : groups.reduce(0) { $0 + $1.value.count } }

  private static let fields: [Field<Self>] = [
    Field("count", \.count, .integerInRange(0...NodeSet.capacity))
      .about("How many clients there are."),
    Field("lanes", \.lanes, .integerInRange(1...65_535))
      .about("How many commands a client can have in flight. Further commands wait in the client."),
    Field("payload", \.payloadBytes, .byteSizeInRange(0...(64 << 10), "0 B to 64 KiB"))
      .about("The size of a command's payload."),
    Field("load", \.load, ClientLoadSettings.type).about("When they send their commands."),
    Field(
      "mix", \.weights,
      .dictionary(from: "kinds of request", to: .integerInRange(0...1_000_000)) {
        // If the system declares no request kinds, `check` reports the error.
        let kinds = $1.system.requestKinds
        return kinds.isEmpty || $1.validateKey($0, "request kind", among: kinds, .unknownWord)
      }, ifNil: "equal weights"
    )
    .about(
      "How often each kind of request is drawn, as in `{read: 9, write: 1}`. Unnamed kinds",
      "are not sent."),
  ]

  private static let group = FieldType.mapping("a client group", Self()) {
    fields
  } check: {
    $0.check($1)
  }

  static let type = FieldType.mapping("clients", Self()) {
    fields
    Field("groups", \.groups, .dictionary(from: "names of groups", to: group), .described("none"))
      .about(
        "Groups of clients, each with its own load and latency figures; in place of the",
        "other fields.")
  } check: { clients, section in
    if clients.groups.isEmpty { return clients.check(section) }
    section.reject(fields.map(\.property), "beside 'groups'", hint: "set it in each group")
    section.hide(fields.map(\.property))
  }

  private func check(_ section: Section<Self>) {
    section.reject([\.lanes], unless: .lanes)
    section.reject([\.payloadBytes], unless: .payload)
    guard let weights, case let system = section.context.system, !system.isUnknown else { return }
    if system.requestKinds.count < 2 {
      section.reject([\.weights], "in the system '\(system.name)', which has one kind of request")
    } else if weights.allSatisfy({ $0.value == 0 }), !section.context.hasErrors {
      section.report(
        .outOfRange, at: \.weights, "no kind of request has a weight above 0",
        hint: "write, for example, 'mix: {\(system.requestKinds[0]): 1}'")
    }
  }

  /// Returns the groups of the section `clients:`, each with its name, its nodes and its mix.
  func assigning(_ nodes: NodeSet, kinds: [String]) -> [ClientGroup] {
    var unassigned = ArraySlice(nodes)
    return (groups.isEmpty ? [Named("", self)] : groups).map { named in
      var group = named.value
      group.name = groups.isEmpty ? nil : named.name
      group.nodes = NodeSet(unassigned.prefix(group.count))
      group.mix = kinds.map { kind in
        group.weights.map { $0.first { $0.name == kind }?.value ?? 0 } ?? 1
      }
      unassigned = unassigned.dropFirst(group.count)
      return group
    }
  }
}

extension Scenario {
  /// The groups that have at least one client.
  public var activeClientGroups: [ClientGroup] { clientGroups.filter { $0.count > 0 } }

  /// The requests of all clients with this kind of load; nil if one has no limit.
  package func offeredCommands(_ model: ClientLoadSettings.LoopKind) -> Int? {
    let groups = activeClientGroups.filter { $0.load.model == model }
    let counts = groups.compactMap { group in
      group.load.eventTimes?.joined().count ?? group.load.commands.map { $0 * group.count }
    }
    return counts.count == groups.count ? counts.reduce(0, +) : nil
  }

  /// `open`, `closed`, or `mixed` if the client groups differ.
  package var loadModelName: String {
    let models = activeClientGroups.map(\.load.model)
    return models.contains(.closed) ? (models.contains(.open) ? "mixed" : "closed") : "open"
  }

  /// The time at which the last open-loop load ends; nil if any client is closed-loop.
  package var loadEnd: Ticks? {
    let ends = activeClientGroups.map { plannedEndTime(of: $0.load) }
    return ends.contains(nil) ? nil : ends.compactMap(\.self).max()
  }

  /// Returns the time at which an open-loop load stops; nil for a closed-loop load.
  package func plannedEndTime(of load: ClientLoadSettings) -> Ticks? {
    guard load.model == .open else { return nil }
    let length =
      load.eventTimes.map { ($0.joined().max() ?? .zero) + Ticks(1) }
      ?? load.commands.map { commands in
        let rounds = UInt128((commands + load.batchSize - 1) / load.batchSize)
        if let curve = load.curve { return curve.time(exceeding: rounds * LoadCurve.request) }
        return Ticks(
          UInt64(clamping: rounds * UInt128(load.rate.span.microseconds) / UInt128(load.rate.count))
        )
      } ?? load.curve?.length
    return min(load.start + (length ?? .never), duration - (load.drainTime ?? .zero))
  }
}
