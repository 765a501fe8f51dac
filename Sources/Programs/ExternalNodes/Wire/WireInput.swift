import NocturneKit

/// An input of the wire protocol. "The wire protocol" describes each.
enum WireInput {
  /// The values of a node's first input.
  struct Start {
    let me: NodeID
    /// The fields that are the same for every node.
    let configuration: [UInt8]
    let mayPause: Bool
    let neighbours: [NodeID]?
    let durable: [External.Record]
    let seed: UInt64?
    let role: NodeRole?
    let date: CalendarTime
    /// For a binary, a number that is new at each boot of its machine.
    let bootedAt: Ticks?
    let tracesCalls: Bool
  }

  case start(Start)
  case message(External.Message, from: NodeID)
  /// The message's type is the name of the event.
  case connection(External.Message, peer: NodeID)
  case request(client: Payload, number: Payload, operation: Payload)
  case timer(label: UInt8, key: UInt64)
  case operatorRequest(OperatorRequest)
  case taskPause(TaskPause)
  case stored(WriteTicket), storeFailed(WriteTicket)
  /// The value is the number of a change of files.
  case written(Int)
  case sigterm
  case sockets([SocketNews])
  case forge(seen: [External.Message]), resign(External.Message)
  case generate(name: String, number: UInt64)
  case apply(state: Payload, operation: Payload)

  /// The input's JSON fields, each with a comma before it.
  func fields(_ hello: Hello) -> [UInt8] {
    var line: [UInt8] = []
    line.reserveCapacity(160)
    switch self {
    case .start(let start): line.add(start, hello)
    case .message(let message, let sender):
      line.add(",\"in\":\"message\",\"from\":", sender.index)
      line.add(",\"type\":", name: hello.messages[Int(message.label)])
      line.add(",\"body\":", message.body)
    case .connection(let message, let peer):
      line.add(",\"in\":", name: message.labelText)
      line.add(",\"from\":", peer.index)
    case .request(let client, let number, let operation):
      line.add(",\"in\":\"request\",\"client\":", client)
      line.add(",\"request\":", number)
      line.add(",\"operation\":", operation)
    case .timer(let label, let key):
      line.add(",\"in\":\"timer\",\"name\":", name: hello.timers[Int(label)])
      line.add(",\"key\":", key)
    case .operatorRequest(let request):
      line.add(
        ",\"in\":\"operator\",\"name\":", name: hello.operatorRequests[Int(request.kind)].name)
      if let member = request.member { line.add(",\"member\":", member.index) }
    case .taskPause(let pause):
      line.add(",\"in\":", name: pause.task == nil ? "resume" : "pause")
      line.add(",\"key\":", pause.id)
      if let task = pause.task { line.add(",\"task\":", task) }
    case .stored(let ticket): line.add(",\"in\":\"stored\",\"of\":", ticket.number)
    case .storeFailed(let ticket): line.add(",\"in\":\"storeFailed\",\"of\":", ticket.number)
    case .written(let number): line.add(",\"in\":\"written\",\"of\":", number)
    case .sigterm: line.add(",\"in\":\"sigterm\"")
    case .sockets(let news):
      line.add(",\"in\":\"sockets\"")
      line.add(news: news)
    case .forge(let seen):
      line.add(",\"in\":\"forge\",\"seen\":[")
      for (index, message) in seen.enumerated() {
        line.add(index == 0 ? "{" : ",{", fieldsOf: message)
        line.add("}")
      }
      line.add("]")
    case .resign(let message): line.add(",\"in\":\"resign\",", fieldsOf: message)
    case .generate(let name, let number):
      line.add(",\"in\":\"generate\",\"name\":", name: name)
      line.add(",\"number\":", number)
    case .apply(let state, let operation):
      line.add(",\"in\":\"apply\",\"state\":", state)
      line.add(",\"operation\":", operation)
    }
    return line
  }
}

extension WireInput.Start {
  static func configuration(of scenario: Scenario, _ hello: Hello, hosts: [String]) -> [UInt8] {
    var fields: [UInt8] = []
    if hello.clients != nil { fields.add(",\"clients\":", scenario.clientNodes.count) }
    if let mutant = scenario.mutant { fields.add(",\"mutant\":", name: mutant) }
    let leaders = scenario.chosenLeaders.map {
      [$0.rounds.lowerBound, $0.rounds.upperBound, UInt64($0.node.index)]
    }
    if !leaders.isEmpty { fields += ",\"leaders\":\(leaders)".utf8 }
    if !scenario.spares.isEmpty { fields += ",\"spares\":\(scenario.spares.map(\.index))".utf8 }
    if !hosts.isEmpty { fields += ",\"hosts\":\(JSON(list: hosts.map { JSON($0) }))".utf8 }
    if !scenario.cluster.stake.isEmpty { fields += ",\"stake\":\(scenario.cluster.stake)".utf8 }
    fields.add(",\"n\":", scenario.cluster.replicas)
    fields.add(",\"f\":", scenario.cluster.faults)
    fields.add(",\"quorum\":", scenario.cluster.quorum)
    let values = hello.parameters.map { parameter in
      let text =
        switch scenario.parameters[parameter.name] {
        case .count(let number): "\(number)"
        case .duration(let time): "\(min(time.microseconds, JSON.maxInteger))"
        case .boolean(let flag): "\(flag)"
        case .word(let word): "\"\(word)\""
        default: "null"
        }
      return "\"\(parameter.name)\":\(text)"
    }
    return fields + ",\"parameters\":{\(values.joined(separator: ","))}".utf8
  }
}

extension [UInt8] {
  fileprivate mutating func add(_ start: WireInput.Start, _ hello: Hello) {
    add(",\"in\":\"start\",\"me\":", start.me.index)
    self += start.configuration
    if start.mayPause { add(",\"pauses\":true") }
    if let neighbours = start.neighbours {
      self += ",\"neighbours\":\(neighbours.map(\.index))".utf8
    }
    add(",\"durable\":[")
    for (index, record) in start.durable.filter({ $0.label < hello.stores.count }).enumerated() {
      add(index == 0 ? "{\"store\":" : ",{\"store\":", name: hello.stores[Int(record.label)])
      add(",\"record\":", record.body)
      add("}")
    }
    add("]")
    if let seed = start.seed { add(",\"seed\":", seed) }
    let machine = NodeMachine(date: start.date, node: start.me, role: start.role)
    add(",\"machine\":", Payload(machine.json))
    if let boot = start.bootedAt {
      add(",\"boot\":", Swift.min(boot.microseconds, JSON.maxInteger))
    }
    if start.tracesCalls { add(",\"calls\":true") }
    if let role = start.role { add(",\"role\":", Payload(role.json)) }
    if hello.isProgram {
      let variables = NodeMachine.environment(with: start.role?.variables ?? [])
      add(",\"environment\":", Payload(JSON(list: variables.map { JSON($0) })))
    }
  }

  fileprivate mutating func add(_ text: StaticString, fieldsOf message: External.Message) {
    add(text)
    add("\"type\":", name: message.labelText)
    add(",\"body\":", message.body)
    add(",\"round\":", message.view)
    add(",\"slot\":", message.slot)
    if message.size > 0 { add(",\"size\":", message.size) }
  }
}
