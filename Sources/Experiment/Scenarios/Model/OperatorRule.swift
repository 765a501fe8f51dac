import NocturneDeterminism
import NocturneMachine

/// An item of `operator:`: one request to some servers.
package struct OperatorRule: Hashable, Sendable {
  package var kind: UInt8 = 0
  package var member: NodeID?
  package var time = Ticks.zero
  /// Nil for all servers.
  package var receivers: NodeSet?

  package init() {}

  static let type = FieldType.mapping("an operator's request", Self()) {
    Field(
      "request", \.kind, .label("request", .unknownWord) { $0.operatorRequests.map(\.name) },
      .required
    )
    .about("The kind of request, as the system declares it.")
    Field("member", \.member, .node, ifNil: "none")
      .about("The server that the request is about, if its kind needs one.")
    Field("at", \.time, .duration, .required).about("The time at which it arrives.")
    Field("to", \.receivers, .nodes, ifNil: "all servers")
      .about("The servers that get it. One that is down misses it.")
  } check: { rule, section in
    guard !section.context.hasErrors,
      let kind = section.context.system.operatorRequests.dropFirst(Int(rule.kind)).first
    else { return }
    if !kind.namesMember {
      section.reject([\.member], "in the request '\(kind.name)'")
    } else if rule.member == nil {
      section.report(
        .missingField, "the request '\(kind.name)' needs a member",
        hint: "name the server that it is about under 'member:'")
    }
  }
}

extension ScenarioValidator {
  /// Checks that requests and spares are about servers, and that connections have what they need.
  func checkOperation() {
    section.reject([\.spares], unless: .spares)
    if context.hasErrors || context.system.isUnknown { return }
    let servers = scenario.serverNodes
    if !scenario.spares.subtracting(servers).isEmpty
      || !servers.isEmpty && scenario.spares == servers
    {
      section.report(.outOfRange, at: \.spares, "the spares must be some of the servers, not all")
    }
    let requests = scenario.operatorRequests
    if requests.indices.contains(where: { requests[..<$0].contains(requests[$0]) }) {
      section.report(
        .overlappingFaults, at: \.operatorRules, "two requests are equal, and would arrive as one",
        hint: "give them different times")
    }
    let size = scenario.cluster
    let members = servers.subtracting(scenario.spares).count
    if !size.isUnsafe, members > 0, members < servers.count,
      members < scenario.sizeModel.sizeBound.minReplicas(faults: size.faults)
    {
      section.report(
        .tooFewReplicas, at: \.spares,
        "the \(members) members without the spares cannot tolerate f = \(size.faults)",
        hint: "write 'f: \(scenario.sizeModel.sizeBound.maxFaults(replicas: members))'")
    }
    for request in requests
    where request.receivers.isEmpty || !request.receivers.subtracting(servers).isEmpty
      || request.member.map(servers.contains) == false
    {
      section.report(.outOfRange, at: \.operatorRules, "'member' and 'to' must name servers")
    }
    // A step on another core could send on a connection that is newer than the one it has seen.
    let cores = scenario.classes.compactMap(\.value.cores).reduce(scenario.cores, max)
    if context.system.hasConnections, cores > 1 {
      section.report(
        .outOfRange, at: scenario.cores > 1 ? \.cores : \.classes,
        "a system with connections has one core in each node")
    }
  }
}
